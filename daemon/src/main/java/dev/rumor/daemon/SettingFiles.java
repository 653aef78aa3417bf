package dev.rumor.daemon;

import dev.rumor.api.FileProblem;
import dev.rumor.node.NodeConfig;
import dev.rumor.node.NodeFiles;
import dev.rumor.node.NodeSettings;
import dev.rumor.program.ProgramSettings;
import dev.rumor.program.SettingArguments;
import dev.rumor.servicefiles.ServiceDirectory;
import dev.rumor.settings.ConfigSources;
import dev.rumor.settings.Setting;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Compares the settings of a running daemon with those that its next start would read.
@NullMarked
final class SettingFiles {
    /// The systemd unit has its own values for these variables, which apply if the file no longer sets them.
    private static final Set<String> SET_BY_UNIT =
            Set.of(NodeSettings.SECRET_FILE.variable(), NodeSettings.ACCESS_FILE.variable());

    private final SettingArguments arguments;
    private final ConfigSources started;

    /// The `EnvironmentFile` of the systemd service. Its changes do not reach the environment of this process.
    private final Optional<Path> environmentFile;

    private final Optional<Properties> startedVariables;

    /// A pipe can be read only once.
    private final boolean isPipe;

    /// The texts of the changed settings that were last valid. Their validation can wait for a name server.
    private List<String> validTexts = List.of();

    private @Nullable NodeConfig validConfig;

    /// @throws IllegalArgumentException with a sentence for the user if a source is invalid
    SettingFiles(SettingArguments arguments, Map<String, String> environment) {
        this.arguments = arguments;
        started = read(environment);
        environmentFile = Optional.ofNullable(environment.get("CONFIGURATION_DIRECTORY"))
                .map(directories -> Path.of(directories.split(":", -1)[0], "rumor.env"));
        startedVariables = environmentFile.flatMap(SettingFiles::variables);
        isPipe = !arguments.path(environment).map(Files::isRegularFile).orElse(true);
    }

    ConfigSources started() {
        return started;
    }

    private ConfigSources read(Map<String, String> environment) {
        return arguments.addTo(new ConfigSources(ProgramSettings.DAEMON), environment);
    }

    /// The names of the changed settings and variables.
    ///
    /// @throws IllegalArgumentException with a sentence for the user if a file is invalid
    List<String> changes() {
        ConfigSources current = read(started.environment());
        ProgramSettings.config(current);
        Stream<String> settings = ProgramSettings.DAEMON.stream()
                .filter(each -> !Objects.equals(started.text(each), current.text(each)))
                .map(Setting::name);
        Stream<String> variables = environmentFile.stream()
                .flatMap(file -> changedVariables()
                        .orElseThrow(() ->
                                new IllegalArgumentException("cannot read " + file + ", whose changes need a restart"))
                        .keySet()
                        .stream());
        return Stream.concat(settings, variables).toList();
    }

    /// Checks the changed settings, and the files that they name. The node itself checks the files that it uses.
    synchronized List<FileProblem> problems() {
        Map<String, String> environment = nextEnvironment();
        List<Path> files = new ArrayList<>();
        environmentFile
                .filter(any -> !environment.equals(started.environment()))
                .ifPresent(files::add);
        try {
            arguments.path(environment).map(Path::toAbsolutePath).ifPresent(files::add);
            return isPipe || files.isEmpty() ? List.of() : problems(read(environment));
        } catch (IllegalArgumentException invalid) {
            String names = files.stream().map(Path::toString).collect(Collectors.joining(" and "));
            return List.of(FileProblem.of("the settings in " + names, invalid));
        }
    }

    private List<FileProblem> problems(ConfigSources next) {
        List<String> texts = texts(next);
        if (texts.equals(texts(started))) {
            return List.of();
        }
        if (validConfig == null || !texts.equals(validTexts)) {
            validConfig = ProgramSettings.config(next);
            validTexts = texts;
        }
        List<FileProblem> problems = new ArrayList<>(NodeFiles.check(validConfig));
        Optional<Path> services = next.find(ProgramSettings.SERVICES_DIR);
        if (!services.equals(started.find(ProgramSettings.SERVICES_DIR))) {
            services.map(ServiceDirectory::check).ifPresent(problems::addAll);
        }
        // A path is text from the file, and can be a secret that was pasted in its place.
        return problems.stream()
                .map(each -> new FileProblem("it cannot use a file that its changed settings name", each.reason()))
                .toList();
    }

    /// Includes the source, because an empty value differs from a missing one.
    private static List<String> texts(ConfigSources sources) {
        return ProgramSettings.DAEMON.stream()
                .map(each -> sources.sourceIndex(each) + " " + sources.text(each))
                .toList();
    }

    /// systemd reads the file as root, so a file that the daemon cannot read is no problem.
    private Map<String, String> nextEnvironment() {
        Map<String, String> environment = new HashMap<>(started.environment());
        changedVariables().orElse(Map.of()).forEach((name, value) -> {
            if (value.isPresent()) {
                environment.put(name, value.get().strip().replaceFirst("^([\"'])(.*)\\1", "$2"));
            } else if (!SET_BY_UNIT.contains(name)) {
                environment.remove(name);
            }
        });
        return environment;
    }

    /// The new values, with their quotes. Empty without a readable file.
    private Optional<Map<String, Optional<String>>> changedVariables() {
        return startedVariables.flatMap(
                before -> environmentFile.flatMap(SettingFiles::variables).map(now -> difference(before, now)));
    }

    private static Map<String, Optional<String>> difference(Properties before, Properties now) {
        Map<String, Optional<String>> changed = new TreeMap<>();
        Stream.concat(before.stringPropertyNames().stream(), now.stringPropertyNames().stream())
                .filter(name -> name.startsWith("RUMOR_") && !Objects.equals(before.get(name), now.get(name)))
                .forEach(name -> changed.put(name, Optional.ofNullable(now.getProperty(name))));
        return changed;
    }

    /// Empty if the file is unreadable.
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
