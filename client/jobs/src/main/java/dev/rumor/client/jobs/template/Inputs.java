package dev.rumor.client.jobs.template;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.formats.JsonDocuments;
import dev.rumor.client.cli.formats.YamlDocuments;
import dev.rumor.client.text.Utf8;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads the data of a job. It keeps each result, so that a call in a loop uses the budget only once.
@NullMarked
final class Inputs {

    /// The time of a search does not count, so this cost limits their number.
    private static final int SEARCH_BYTES = 4 << 10;

    private final TemplateData data;
    private final Budget budget;
    private final Map<String, Optional<String>> keys = new HashMap<>();
    private final Map<String, Map<String, String>> prefixes = new HashMap<>();
    private final Map<String, List<Map<String, Object>>> services = new HashMap<>();
    private final Map<String, Optional<Object>> json = new HashMap<>();
    private final Map<String, Optional<Object>> yaml = new HashMap<>();
    private @Nullable Map<String, Object> host;
    private @Nullable String revision;

    Inputs(TemplateData data, Budget budget) {
        this.data = data;
        this.budget = budget;
    }

    Optional<String> key(String name) {
        return keys.computeIfAbsent(name, absent -> {
            budget.reserveObjects(2);
            return budget.untimed(() -> data.key(name)).map(value -> decode(name, value));
        });
    }

    /// A single line loses the newline that `echo` and editors add. Longer values, such as private keys, can need it.
    private String decode(String name, byte[] value) {
        budget.reserveText(value.length);
        String text = Utf8.withoutMark(Utf8.decode(value)
                .orElseThrow(() -> RumorException.failed("the key '" + name + "' is not UTF-8 text")));
        int end = text.indexOf('\n');
        return end < 0 || end < text.length() - 1 ? text : text.substring(0, text.endsWith("\r\n") ? end - 1 : end);
    }

    Map<String, String> keys(String prefix) {
        return prefixes.computeIfAbsent(prefix, absent -> {
            Map<String, String> values = new TreeMap<>();
            for (String name : search(() -> data.names(prefix))) {
                key(name).ifPresent(value -> values.put(budget.counted(name.substring(prefix.length())), value));
            }
            return values;
        });
    }

    List<Map<String, Object>> service(String name) {
        return services.computeIfAbsent(name, absent -> search(() -> data.service(name)));
    }

    private <T> List<T> search(Supplier<List<T>> search) {
        budget.reserve(SEARCH_BYTES);
        List<T> found = budget.untimed(search);
        budget.reserveObjects(found.size());
        return found;
    }

    Map<String, Object> host() {
        if (host == null) {
            host = budget.untimed(() -> Map.of("name", data.hostName(), "tags", data.hostTags()));
        }
        return host;
    }

    String revision() {
        if (revision == null) {
            revision = budget.untimed(data::revision);
        }
        return revision;
    }

    @Nullable
    Object fromJson(String text) {
        return json.computeIfAbsent(text, absent -> Documents.read(text, JsonDocuments::parse, budget))
                .orElse(null);
    }

    @Nullable
    Object fromYaml(String text) {
        return yaml.computeIfAbsent(text, absent -> Documents.read(text, YamlDocuments::parse, budget))
                .orElse(null);
    }
}
