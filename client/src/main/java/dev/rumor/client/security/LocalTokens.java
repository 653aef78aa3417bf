package dev.rumor.client.security;

import dev.rumor.client.text.UserText;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Finds the tokens that the daemons on this host have written to their data directories.
public final class LocalTokens {

    public static final String DATA_DIR_VARIABLE = "RUMOR_DATA_DIR";

    /// A state directory contains the data directories as `CLUSTER/NAME`.
    private static final int DEPTH = 2;

    /// Searches `$RUMOR_DATA_DIR`, or else all places where a daemon creates its data directory by default.
    public static List<Token> find(Map<String, String> environment) {
        List<Token> found = new ArrayList<>();
        String dataDir = environment.getOrDefault(DATA_DIR_VARIABLE, "");
        if (!dataDir.isEmpty()) {
            search(UserText.pathOfVariable(dataDir).toString(), found);
            return found;
        }
        String ofService = environment.getOrDefault("STATE_DIRECTORY", "").split(":", -1)[0];
        if (!ofService.isEmpty()) {
            search(ofService, found);
        }
        search(stateHome(environment) + "/rumor", found);
        search("/var/lib/rumor", found);
        return found;
    }

    public static String stateHome(Map<String, String> environment) {
        String ofUser = environment.getOrDefault("XDG_STATE_HOME", "");
        String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
        return ofUser.startsWith("/") ? ofUser : home + "/.local/state";
    }

    private static void search(String directory, List<Token> found) {
        search(new File(directory), DEPTH, found);
    }

    private static void search(File directory, int depth, List<Token> found) {
        File file = new File(directory, Token.LOCAL_FILE);
        if (file.isFile()) {
            try {
                found.add(Token.read(file.toPath()));
            } catch (IOException unusable) {
                // If the node needs this token, its error explains how to pass one.
            }
        } else if (depth > 0) {
            for (File each : Objects.requireNonNullElse(directory.listFiles(), new File[0])) {
                search(each, depth - 1, found);
            }
        }
    }

    private LocalTokens() {}
}
