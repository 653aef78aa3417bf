package dev.rumor.security;

import dev.rumor.api.FileProblem;
import dev.rumor.client.security.ClusterSecrets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Reads the files of [NodeSecurity] without an effect on the node.
@NullMarked
public final class SecurityFiles {
    private SecurityFiles() {}

    public static List<FileProblem> check(NodeSecurity.Options options) {
        List<FileProblem> problems = new ArrayList<>(checkMode(options));
        options.accessFile()
                .ifPresent(file -> problems.addAll(
                        FileProblem.find("the access file " + file.toAbsolutePath(), () -> AccessRules.read(file))));
        options.dataDir()
                .filter(directory -> options.mode() instanceof NodeSecurity.Secret)
                .ifPresent(directory -> problems.addAll(FileProblem.find(
                        "https.crt and https.key in " + directory.toAbsolutePath(), () -> SelfSigned.read(directory))));
        return problems;
    }

    private static List<FileProblem> checkMode(NodeSecurity.Options options) {
        return switch (options.mode()) {
            case NodeSecurity.Secret(Path file) ->
                FileProblem.find("the secret file " + file.toAbsolutePath(), () -> ClusterSecrets.read(file));
            case NodeSecurity.Authority files ->
                FileProblem.find(
                        "the TLS files " + files.certificate().toAbsolutePath() + ", "
                                + files.key().toAbsolutePath() + " and "
                                + files.authorities().toAbsolutePath(),
                        () -> TlsMaterial.ofAuthority(files, options.cluster(), options.name(), NodeKey.generate()));
        };
    }

    /// For the directory of a running node. Without the file, its next start creates a key that no member accepts.
    public static List<FileProblem> checkIdentity(Path directory) {
        Path file = directory.toAbsolutePath().resolve(NodeKey.FILE);
        return FileProblem.find("the key file " + file, () -> NodeKey.read(file));
    }
}
