package dev.rumor.node;

import dev.rumor.storage.DataDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;

/// The directory in which this program stores persistent data, according to systemd and the XDG Base Directory
/// Specification.
final class StateDirectory {

    private static final int MAX_LISTED_NAMES = 10;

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

    /// The name of a node without `--name` and `--data-dir`. It keeps the directory that release 0.2 would open.
    ///
    /// @param cluster contains one data directory for each name
    static String defaultName(Path cluster) {
        String host = HostName.asNodeName();
        boolean keepsOldName = DataDirectory.exists(cluster.resolve(HostName.UNKNOWN))
                && (!DataDirectory.exists(cluster.resolve(host))
                        || HostName.ifResolvable().isEmpty());
        return keepsOldName ? HostName.UNKNOWN : host;
    }

    /// Warns if the node may have had another [#defaultName] before. It must not simply take the other directory,
    /// which can belong to another daemon, to a host with the same home directory, or to the original of a clone.
    static void warnOfOtherNames(Path directory, Logger log) {
        boolean isNew = !DataDirectory.exists(directory);
        List<String> defaults = List.of(HostName.UNKNOWN, HostName.asNodeName());
        try (Stream<Path> all = Files.list(directory.getParent())) {
            List<String> others = all.filter(each -> !each.equals(directory) && DataDirectory.exists(each))
                    .map(each -> each.getFileName().toString())
                    .filter(name -> isNew || defaults.contains(name))
                    .sorted()
                    .limit(MAX_LISTED_NAMES)
                    .toList();
            if (!others.isEmpty()) {
                log.warn(
                        "this node uses the {} data directory {}, but there is also data of {}; if this host was"
                                + " renamed, start it with --name {} to keep its data",
                        isNew ? "new, empty" : "existing",
                        directory,
                        String.join(", ", others),
                        others.size() == 1 ? others.getFirst() : "OLD-NAME");
            }
        } catch (IOException | UncheckedIOException unreadable) {
            // This is the first start, or opening the directory will report the problem.
        }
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
