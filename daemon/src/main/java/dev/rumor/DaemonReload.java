package dev.rumor;

import dev.rumor.node.NodeSettings;
import dev.rumor.security.NodeSecurity;
import dev.rumor.settings.ConfigSources;
import dev.rumor.settings.Setting;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/// Handles SIGHUP for a daemon: reads its credentials again, and names the settings that have changed since its
/// start. A running node cannot change its settings.
@NullMarked
final class DaemonReload {

    private static final List<Setting<?>> CREDENTIALS = List.of(
            NodeSettings.SECRET_FILE,
            NodeSettings.TLS_CERT,
            NodeSettings.TLS_KEY,
            NodeSettings.TLS_CA,
            NodeSettings.ACCESS_FILE);

    private final ConfigSources started;
    private final Supplier<ConfigSources> sources;
    private final Logger log;

    /// The `EnvironmentFile` of the systemd service. Its changes do not reach the environment of this process.
    private final Optional<Path> environmentFile;

    private final Optional<Properties> startedVariables;

    /// @param sources reads the settings again
    DaemonReload(ConfigSources started, Supplier<ConfigSources> sources, Logger log) {
        this.started = started;
        this.sources = sources;
        this.log = log;
        environmentFile = Optional.ofNullable(started.environment().get("CONFIGURATION_DIRECTORY"))
                .map(directories -> Path.of(directories.split(":", -1)[0], "rumor.env"));
        startedVariables = environmentFile.flatMap(DaemonReload::variables);
    }

    synchronized void run(Optional<NodeSecurity> security) {
        if (security.isPresent()) {
            String files = CREDENTIALS.stream()
                    .flatMap(each -> started.find(each).map(Object::toString).stream())
                    .collect(Collectors.joining(", "));
            log.info("SIGHUP: reading {}", files);
            security.get().refresh(log);
        } else {
            log.info("SIGHUP: this node has no secret, certificate or access file to read");
        }
        try {
            List<String> changed =
                    Stream.concat(changedSettings(), changedVariables()).toList();
            if (changed.isEmpty()) {
                log.info("SIGHUP: no setting has changed");
            } else {
                log.warn("SIGHUP: these changed settings need a restart: {}", String.join(", ", changed));
            }
        } catch (IllegalArgumentException invalid) {
            log.warn("SIGHUP: {}; this node continues with its previous settings", invalid.getMessage());
        }
    }

    private Stream<String> changedSettings() {
        ConfigSources current = sources.get();
        ProgramSettings.config(current); // reports the errors that would prevent the next start
        return ProgramSettings.DAEMON.stream()
                .filter(each -> !Objects.equals(started.text(each), current.text(each)))
                .map(Setting::name);
    }

    private Stream<String> changedVariables() {
        if (environmentFile.isEmpty()) {
            return Stream.empty();
        }
        Supplier<IllegalArgumentException> unreadable = () ->
                new IllegalArgumentException("cannot read " + environmentFile.get() + ", whose changes need a restart");
        Properties before = startedVariables.orElseThrow(unreadable);
        Properties now = variables(environmentFile.get()).orElseThrow(unreadable);
        return Stream.concat(before.stringPropertyNames().stream(), now.stringPropertyNames().stream())
                .filter(name -> name.startsWith("RUMOR_") && !Objects.equals(before.get(name), now.get(name)))
                .distinct()
                .sorted();
    }

    /// Empty if the file is unreadable. The values are only compared, so they can keep their quotes.
    private static Optional<Properties> variables(Path file) {
        Properties variables = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            variables.load(in);
        } catch (NoSuchFileException missing) {
            // The file is optional.
        } catch (IOException | IllegalArgumentException unreadable) {
            return Optional.empty();
        }
        return Optional.of(variables);
    }
}
