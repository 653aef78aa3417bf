package dev.rumor.node;

import dev.rumor.client.security.CredentialFiles;
import dev.rumor.client.security.LocalTokens;
import dev.rumor.client.security.Token;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/// Shows the clients of the same user whether the node on a port has security; see [LocalTokens#claim].
@NullMarked
record PortMarks(Map<String, String> environment, Optional<Path> dataDir, Logger log) {

    /// Call this before a secured node opens its port, because another user may have taken it.
    void secureDirectory() throws IOException {
        File[] marks = dataDir.orElseThrow().toFile().listFiles((_, name) -> name.startsWith(LocalTokens.MARK_PREFIX));
        for (File each : marks == null ? new File[0] : marks) {
            Files.delete(each.toPath());
        }
    }

    /// Call this when the node has the port, and before it answers a client.
    void portOpened(int port, boolean isSecured) {
        try {
            if (isSecured) {
                for (Path each : LocalTokens.marks(environment, port)) {
                    Files.deleteIfExists(each);
                }
            } else {
                markUnsecured(port);
            }
        } catch (IOException e) {
            log.warn("cannot change the file {}: {}", LocalTokens.markName(port), CredentialFiles.reason(e));
        } catch (IllegalArgumentException invalidVariable) {
            // The node does not use the variable, and no client starts with it.
        }
    }

    /// A host that has never had security gets no file.
    private void markUnsecured(int port) throws IOException {
        if (dataDir.isPresent() && (Files.deleteIfExists(dataDir.get().resolve(Token.LOCAL_FILE)) || isClaimed(port))) {
            create(dataDir.get(), port);
        }
        // The other directories can belong to the service of this host, whose jobs must not follow an experiment.
        if (isClaimed(port)) {
            create(LocalTokens.roots(environment).getFirst(), port);
        }
    }

    private boolean isClaimed(int port) {
        return LocalTokens.claim(environment, port).isPresent();
    }

    private static void create(Path directory, int port) throws IOException {
        Files.write(Files.createDirectories(directory).resolve(LocalTokens.markName(port)), new byte[0]);
    }
}
