package dev.rumor.program;

import dev.rumor.client.text.UserText;
import dev.rumor.settings.ConfigSources;
import dev.rumor.settings.Setting;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The settings on a command line.
///
/// @param file the value of `--config`
@NullMarked
public record SettingArguments(Map<Setting<?>, String> values, Optional<String> file) {

    public static final String FILE = "--config";

    /// Reads a command line without picocli, which is slow to load. Accepts only known options that occur once, each
    /// with a value that cannot be an option. Otherwise, returns empty, and picocli reads it or reports the error.
    ///
    /// @param arguments the command line of the program
    public static Optional<SettingArguments> parse(
            String[] arguments, String command, Collection<Setting<?>> settings) {
        if (arguments.length == 0 || !arguments[0].equals(command)) {
            return Optional.empty();
        }
        Map<String, Setting<?>> byOption = new HashMap<>();
        settings.forEach(each -> byOption.put(each.option(), each));
        Map<Setting<?>, String> values = new HashMap<>();
        Optional<String> file = Optional.empty();
        int next = 1;
        while (next < arguments.length) {
            String[] parts = arguments[next++].split("=", 2);
            Setting<?> setting = byOption.get(parts[0]);
            String value;
            if (setting != null && setting.isFlag()) {
                value = parts.length == 1 ? "true" : "";
            } else if (parts.length == 2) {
                value = parts[1];
            } else {
                value = next < arguments.length ? arguments[next++] : "";
            }
            if (value.isEmpty() || value.startsWith("-")) {
                return Optional.empty();
            } else if (parts[0].equals(FILE) && file.isEmpty()) {
                file = Optional.of(value);
            } else if (setting == null || values.put(setting, value) != null) {
                return Optional.empty();
            }
        }
        return Optional.of(new SettingArguments(values, file));
    }

    /// Adds the command line, the environment and the file to the sources.
    ///
    /// @throws IllegalArgumentException with a sentence for the user if a source contains an unknown setting
    public ConfigSources addTo(ConfigSources sources, Map<String, String> environment) {
        sources.addOptions(values).addEnvironment(environment);
        return path(environment).map(sources::addFile).orElse(sources);
    }

    /// The settings file.
    public Optional<Path> path(Map<String, String> environment) {
        if (file.isPresent()) {
            return Optional.of(UserText.path(file.get()));
        }
        String variable = environment.getOrDefault(ConfigSources.FILE_VARIABLE, "");
        return UserText.value(variable).isEmpty() ? Optional.empty() : Optional.of(UserText.pathOfVariable(variable));
    }
}
