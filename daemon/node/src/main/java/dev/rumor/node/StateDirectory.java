package dev.rumor.node;

import java.nio.file.Path;
import java.util.Map;

/// The directory in which this program stores persistent data, according to systemd and the XDG Base Directory
/// Specification.
final class StateDirectory {

    private StateDirectory() {}

    /// The first of these that exists in the environment: `$STATE_DIRECTORY`, which systemd sets for a service,
    /// `$XDG_STATE_HOME/rumor`, and `~/.local/state/rumor`.
    ///
    /// @throws IllegalArgumentException with a sentence for the user if the user has no home directory
    static Path in(Map<String, String> environment) {
        String ofService = environment.getOrDefault("STATE_DIRECTORY", "");
        // If a systemd unit has several state directories, they are separated by colons.
        return ofService.isEmpty()
                ? ofUser(environment).resolve("rumor")
                : Path.of(ofService.split(":")[0]).toAbsolutePath();
    }

    private static Path ofUser(Map<String, String> environment) {
        // The specification requires that relative paths are ignored.
        Path state = Path.of(environment.getOrDefault("XDG_STATE_HOME", ""));
        return state.isAbsolute() ? state : home(environment).resolve(".local").resolve("state");
    }

    private static Path home(Map<String, String> environment) {
        Path home = Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")));
        if (!home.isAbsolute()) {
            throw new IllegalArgumentException(
                    "this user has no home directory for the data: set data-dir, or use ephemeral to keep records only "
                            + "in memory");
        }
        return home;
    }
}
