package dev.rumor.consul.migration;

import dev.rumor.consul.definitions.AgentSettings;
import dev.rumor.consul.migration.MigrationReport.Kind;
import dev.rumor.consul.syntax.JsonFields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// The settings in all files of an agent. As in Consul, a later file replaces a value, and adds to a list or a map.
/// A path such as `ports.http` names a nested setting.
public final class AgentConfig {

    private static final int MAX_VALUES = 50_000;
    private static final int MAX_FIELDS = 1000;

    private final MigrationReport report;
    private final Map<String, JsonFields> files = new LinkedHashMap<>();
    private final Set<String> untranslated = new TreeSet<>();
    private boolean isComplete = true;
    private int valueCount;

    public AgentConfig(MigrationReport report) {
        this.report = report;
    }

    /// @throws IllegalArgumentException if the settings exceed a limit
    public void add(String file, JsonFields fields) {
        if (fields.names().size() > MAX_FIELDS) {
            throw new IllegalArgumentException("it has more than " + MAX_FIELDS + " settings");
        }
        JsonFields settings = fields.select(settingNames(file, fields));
        if (valueCount + settings.size() > MAX_VALUES) {
            throw new IllegalArgumentException("the settings of all files have more than " + MAX_VALUES + " values");
        }
        valueCount += settings.size();
        untranslated.addAll(settings.names());
        files.put(file, settings);
    }

    private List<String> settingNames(String file, JsonFields fields) {
        List<String> names = new ArrayList<>();
        for (String field : fields.names()) {
            try {
                AgentSettings.identify(fields, field).ifPresent(names::add);
            } catch (IllegalArgumentException unknown) {
                addUnreadable(file, unknown);
            }
        }
        return names;
    }

    public void addUnreadable(String file, Exception reason) {
        isComplete = false;
        report.add(Kind.PROBLEM, file + ": " + reason.getMessage());
    }

    /// False if a setting may be missing because of an error.
    boolean isComplete() {
        return isComplete;
    }

    /// The top-level names that no caller has asked for.
    Set<String> untranslated() {
        return untranslated;
    }

    /// The value of the first path that has one.
    Optional<String> text(String... paths) {
        List<String> values = Stream.of(paths)
                .flatMap(path -> last(path, JsonFields::text).stream())
                .toList();
        return values.stream().filter(value -> !value.isEmpty()).findFirst();
    }

    int port(String name, int defaultPort) {
        return last("ports." + name, JsonFields::integer).orElse(defaultPort);
    }

    /// Those of the paths that have a value other than zero, false or empty.
    List<String> enabled(String paths) {
        return Stream.of(paths.split(" "))
                .filter(path -> last(path, JsonFields::isSet).orElse(false))
                .toList();
    }

    <T> Optional<T> last(String path, BiFunction<JsonFields, String, T> reader) {
        return all(path, reader).stream().reduce((_, later) -> later);
    }

    <T> List<T> all(String path, BiFunction<JsonFields, String, T> reader) {
        List<String> names = List.of(path.split("\\."));
        untranslated.remove(names.getFirst());
        List<T> values = new ArrayList<>();
        files.forEach((file, fields) -> {
            Stream<JsonFields> parents = Stream.of(fields);
            for (String name : names.subList(0, names.size() - 1)) {
                parents = parents.flatMap(each -> each.blocks(name).stream());
            }
            try {
                parents.filter(each -> each.has(names.getLast()))
                        .forEach(each -> values.add(reader.apply(each, names.getLast())));
            } catch (IllegalArgumentException wrongType) {
                addUnreadable(file, wrongType);
            }
        });
        return values;
    }
}
