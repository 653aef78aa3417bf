package dev.rumor.client.jobs.secrets;

import dev.rumor.client.json.JsonStreams;
import java.io.IOException;
import java.io.StringWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;

/// Reduces the metadata of a SOPS file to its settings and age recipients. It lists the permitted names, because new
/// releases of SOPS add key services.
@NullMarked
final class SopsMetadata {

    private static final String NAME = "(age|recipient|enc|key_groups|shamir_threshold|lastmodified|version|mac"
            + "|mac_only_encrypted|(un)?encrypted_(suffix|regex|comment_regex))";
    private static final Pattern LINE = Pattern.compile("(" + NAME + "__list_\\d{1,4}__map_){0,2}" + NAME + " *=");

    private SopsMetadata() {}

    static IOException damaged() {
        return new IOException("it has neither the header of age nor valid metadata of SOPS");
    }

    /// For dotenv and INI, where a name is a path such as `age__list_0__map_enc`.
    static String filterLines(Stream<String> lines, String prefix) throws IOException {
        // sops refuses a gap in a list, so the remaining key groups get new numbers.
        Map<String, Integer> groups = new HashMap<>();
        Pattern group = Pattern.compile("(?<=^key_groups__list_)\\d+");
        String filtered = lines.map(String::strip)
                .filter(line -> LINE.matcher(line).lookingAt())
                .map(line -> group.matcher(line)
                        .replaceFirst(old -> groups.computeIfAbsent(old.group(), unused -> groups.size())
                                .toString()))
                .collect(Collectors.joining("\n" + prefix, prefix, "\n"));
        return requireRecipient(filtered);
    }

    /// @param yaml a mapping with the name `sops`
    /// @return its value as one line of JSON
    static String filterTree(String yaml) throws IOException {
        LoadSettings settings =
                LoadSettings.builder().setMaxAliasesForCollections(0).build();
        try {
            if (new Load(settings).loadFromString(yaml) instanceof Map<?, ?> root) {
                StringWriter text = new StringWriter();
                try (JsonGenerator json =
                        JsonStreams.builder().build().createGenerator(ObjectWriteContext.empty(), text)) {
                    write(root.get("sops"), json);
                }
                return requireRecipient(text.toString());
            }
            throw damaged();
        } catch (RuntimeException | StackOverflowError invalid) {
            throw damaged();
        }
    }

    private static void write(@Nullable Object node, JsonGenerator json) {
        if (node instanceof Map<?, ?> fields) {
            json.writeStartObject();
            fields.forEach((name, value) -> {
                if (name instanceof String text && text.matches(NAME)) {
                    write(value, json.writeName(text));
                }
            });
            json.writeEndObject();
        } else if (node instanceof List<?> items) {
            json.writeStartArray();
            items.forEach(item -> write(item, json));
            json.writeEndArray();
        } else {
            JsonStreams.writeScalar(json, node);
        }
    }

    private static String requireRecipient(String filtered) throws IOException {
        if (!filtered.contains("BEGIN AGE ENCRYPTED FILE")) {
            throw new IOException("it has no age recipient, and Rumor contacts no key service");
        }
        return filtered;
    }
}
