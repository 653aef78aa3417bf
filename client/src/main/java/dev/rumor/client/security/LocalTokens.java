package dev.rumor.client.security;

import dev.rumor.client.text.UserText;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Finds the tokens that the daemons on this host have written to their data directories.
public final class LocalTokens {

    public static final String DATA_DIR_VARIABLE = "RUMOR_DATA_DIR";
    public static final String MARK_PREFIX = "unsecured-";

    /// A state directory contains the data directories as `CLUSTER/NAME`.
    private static final int DEPTH = 2;

    /// The units in `deploy` create this file before the first start of the daemon.
    private static final Path SERVICE_SECRET = Path.of("/etc/rumor/cluster.secret");

    /// @param file shows that a port belongs to a daemon with security
    /// @param mark the file that would end the claim
    public record Claim(Path file, Path mark) {}

    public static List<Token> find(Map<String, String> environment) {
        List<Token> found = new ArrayList<>();
        for (Path root : roots(environment)) {
            // If the node needs an unusable token, its error explains how to pass one.
            search(root, Token.LOCAL_FILE).forEach(file -> read(file).ifPresent(found::add));
        }
        return found;
    }

    /// `$RUMOR_DATA_DIR`, or else all places where a daemon creates its data directory by default. A daemon with this
    /// environment uses the first one.
    public static List<Path> roots(Map<String, String> environment) {
        String dataDir = environment.getOrDefault(DATA_DIR_VARIABLE, "");
        if (!dataDir.isEmpty()) {
            return List.of(UserText.pathOfVariable(dataDir));
        }
        String ofService = environment.getOrDefault("STATE_DIRECTORY", "").split(":", -1)[0];
        List<Path> roots = new ArrayList<>();
        for (String each : List.of(ofService, stateHome(environment) + "/rumor", "/var/lib/rumor")) {
            try {
                if (!each.isEmpty()) {
                    roots.add(Path.of(each));
                }
            } catch (IllegalArgumentException notInThisLocale) {
                // No daemon with this environment can use the directory either.
            }
        }
        return roots;
    }

    public static String stateHome(Map<String, String> environment) {
        String ofUser = environment.getOrDefault("XDG_STATE_HOME", "");
        String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
        return ofUser.startsWith("/") ? ofUser : home + "/.local/state";
    }

    /// A token claims its port on all addresses of this host. A daemon without security ends the claim with an empty
    /// file, the *mark*, in the same root, where other users cannot create one. A secured daemon deletes the marks.
    public static Optional<Claim> claim(Map<String, String> environment, int port) {
        return claim(roots(environment), SERVICE_SECRET, port);
    }

    static Optional<Claim> claim(List<Path> roots, Path secret, int port) {
        // These files name no port. A user who cannot read the secret has no access to its daemon, and loses nothing.
        Optional<Path> ofAllPorts = Optional.of(secret).filter(Files::isReadable);
        boolean isMarked = false;
        for (Path root : roots) {
            if (!search(root, markName(port)).isEmpty()) {
                isMarked = true;
                continue;
            }
            for (Path file : search(root, Token.LOCAL_FILE)) {
                Optional<Token> token = read(file);
                if (token.flatMap(Token::node)
                        .filter(node -> node.port() == port)
                        .isPresent()) {
                    return Optional.of(new Claim(file, root.resolve(markName(port))));
                }
                ofAllPorts = token.isEmpty() ? Optional.of(file) : ofAllPorts;
            }
        }
        return isMarked
                ? Optional.empty()
                : ofAllPorts.map(file -> new Claim(file, roots.get(0).resolve(markName(port))));
    }

    public static String markName(int port) {
        return MARK_PREFIX + port;
    }

    public static List<Path> marks(Map<String, String> environment, int port) {
        List<Path> found = new ArrayList<>();
        roots(environment).forEach(root -> found.addAll(search(root, markName(port))));
        return found;
    }

    private static Optional<Token> read(Path file) {
        try {
            return Optional.of(Token.read(file));
        } catch (IOException unusable) {
            return Optional.empty();
        }
    }

    private static List<Path> search(Path root, String name) {
        List<Path> found = new ArrayList<>();
        search(root.toFile(), name, DEPTH, found);
        return found;
    }

    private static void search(File directory, String name, int depth, List<Path> found) {
        File file = new File(directory, name);
        if (file.isFile()) {
            found.add(file.toPath());
        }
        // A data directory contains no token of another daemon, but a root can have a mark at each level.
        if (depth > 0 && !(file.isFile() && name.equals(Token.LOCAL_FILE))) {
            for (File each : Objects.requireNonNullElse(directory.listFiles(), new File[0])) {
                search(each, name, depth - 1, found);
            }
        }
    }

    private LocalTokens() {}
}
