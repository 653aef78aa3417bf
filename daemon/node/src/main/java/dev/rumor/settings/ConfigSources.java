package dev.rumor.settings;

import dev.rumor.client.text.Suggestion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads settings from several sources: the command line, the environment and a file. A source that was added
/// earlier has priority over the later ones.
///
/// An unknown setting is an error in every source, because it is probably misspelt. All errors are
/// [IllegalArgumentException]s with a sentence for the user that names the source.
public final class ConfigSources {

    /// The environment variable that contains the path of the file.
    public static final String FILE_VARIABLE = "RUMOR_CONFIG";

    /// Variables that are not settings of a node: those of the client, of its commands, and of the launcher.
    private static final Set<String> OTHER_VARIABLES = Set.of(
            FILE_VARIABLE,
            "RUMOR_NODE",
            "RUMOR_URL",
            "RUMOR_ID",
            "RUMOR_TOPIC",
            "RUMOR_ORIGIN",
            "RUMOR_TIME",
            "RUMOR_ATTEMPT",
            "RUMOR_GAP",
            "RUMOR_PREFIX",
            "RUMOR_CHANGED",
            "RUMOR_TOKEN_FILE",
            "RUMOR_CLIENT_CERT",
            "RUMOR_CLIENT_KEY",
            "RUMOR_CLIENT_CA",
            "RUMOR_JAVA_OPTS",
            "RUMOR_IMAGE");

    /// Kubernetes and Docker add variables of this form to each container if a service is called `rumor` or
    /// `rumor-client`.
    private static final Pattern SERVICE_LINK = Pattern.compile("RUMOR_(\\w+_)?"
            + "(SERVICE_HOST=.*|SERVICE_PORT(_\\w+)?=\\d*|PORT=\\w+://.*|PORT_\\d+_(TCP|UDP|SCTP)(_\\w+)?=.*)");

    /// @param nameOf returns the name that a setting has in this source
    private record Source(Map<Setting<?>, String> values, Function<Setting<?>, String> nameOf) {}

    private final Collection<Setting<?>> known;
    private final Map<Setting<?>, String> aliases;
    private final List<Source> sources = new ArrayList<>();
    private Map<String, String> environment = System.getenv();

    /// @param known the settings that may appear in the sources
    public ConfigSources(Collection<Setting<?>> known) {
        this(known, Map.of());
    }

    /// @param aliases additional environment variables; those that begin with `RUMOR_` have priority
    public ConfigSources(Collection<Setting<?>> known, Map<Setting<?>, String> aliases) {
        this.known = known;
        this.aliases = aliases;
    }

    public ConfigSources addOptions(Map<Setting<?>, String> values) {
        sources.add(new Source(values, Setting::option));
        return this;
    }

    /// @param variables all environment variables of the process
    public ConfigSources addEnvironment(Map<String, String> variables) {
        environment = variables;
        Map<String, Setting<?>> byVariable = byName(Setting::variable);
        Map<Setting<?>, String> values = new HashMap<>();
        variables.forEach((name, value) -> {
            if (byVariable.containsKey(name)) {
                values.put(byVariable.get(name), byVariable.get(name).withoutComment(value));
            } else if (name.startsWith(Setting.PREFIX)
                    && !OTHER_VARIABLES.contains(name)
                    && !SERVICE_LINK.matcher(name + "=" + value).matches()) {
                throw new IllegalArgumentException("unknown environment variable " + name + suggestVariable(name));
            }
        });
        sources.add(new Source(values, Setting::variable));
        Map<Setting<?>, String> aliasValues = new HashMap<>();
        aliases.forEach((setting, name) -> {
            if (variables.containsKey(name)) {
                aliasValues.put(setting, setting.withoutComment(variables.get(name)));
            }
        });
        sources.add(new Source(aliasValues, aliases::get));
        return this;
    }

    private String suggestVariable(String name) {
        Set<String> variables = new TreeSet<>(OTHER_VARIABLES);
        known.forEach(each -> variables.add(each.variable()));
        return Suggestion.of(name, variables);
    }

    public ConfigSources addFile(Path file) {
        Map<String, String> values = ConfigFile.read(file);
        known.forEach(each -> values.computeIfPresent(each.name(), (name, text) -> each.withoutComment(text)));
        return addValues(values, " in " + file);
    }

    /// @param values by the names of the settings, for example `gossip-interval`
    public ConfigSources addValues(Map<String, String> values) {
        return addValues(values, "");
    }

    private ConfigSources addValues(Map<String, String> given, String location) {
        Map<String, Setting<?>> byName = byName(Setting::name);
        Map<Setting<?>, String> values = new HashMap<>();
        given.forEach((name, value) -> {
            if (byName.containsKey(name)) {
                values.put(byName.get(name), value);
            } else {
                throw new IllegalArgumentException(
                        "unknown setting " + name + location + Suggestion.of(name, new TreeSet<>(byName.keySet())));
            }
        });
        sources.add(new Source(values, setting -> setting.name() + location));
        return this;
    }

    private Map<String, Setting<?>> byName(Function<Setting<?>, String> name) {
        return known.stream().collect(Collectors.toMap(name, each -> each));
    }

    /// The value or the default of a setting that has a default.
    public <T> T get(Setting<T> setting) {
        return find(setting).or(setting::defaultValue).orElseThrow(() -> new IllegalStateException(setting.name()));
    }

    /// The value of a setting if a source contains it. Ignores the default.
    public <T> Optional<T> find(Setting<T> setting) {
        int index = sourceIndex(setting);
        if (index == sources.size()) {
            return Optional.empty();
        }
        try {
            return Optional.of(setting.parse(sources.get(index).values.get(setting)));
        } catch (IllegalArgumentException wrong) {
            throw error(setting, wrong.getMessage());
        }
    }

    /// The value as the user wrote it, or else the default. Empty if there is neither.
    public String text(Setting<?> setting) {
        int index = sourceIndex(setting);
        return index < sources.size() ? sources.get(index).values.get(setting) : setting.defaultText();
    }

    /// The values of all known settings, including the defaults.
    public Map<Setting<?>, Object> values() {
        Map<Setting<?>, Object> values = new HashMap<>();
        for (Setting<?> each : known) {
            find(each).map(Object.class::cast).or(each::defaultValue).ifPresent(value -> values.put(each, value));
        }
        return values;
    }

    /// The error for a value that is valid by itself but does not fit the other settings.
    ///
    /// @param range the valid values in words
    public IllegalArgumentException outOfRange(Setting<?> setting, String range) {
        String value = sources.get(sourceIndex(setting)).values.get(setting);
        return error(setting, Setting.outOfRange(value, range).getMessage());
    }

    private IllegalArgumentException error(Setting<?> setting, String problem) {
        return new IllegalArgumentException(
                sources.get(sourceIndex(setting)).nameOf.apply(setting) + ": " + problem);
    }

    /// The index of the first source that contains the setting, or the number of sources if none does. The
    /// source with the smaller index has priority.
    public int sourceIndex(Setting<?> setting) {
        int index = 0;
        while (index < sources.size() && !sources.get(index).values.containsKey(setting)) {
            index++;
        }
        return index;
    }

    /// All environment variables of the process.
    public Map<String, String> environment() {
        return environment;
    }
}
