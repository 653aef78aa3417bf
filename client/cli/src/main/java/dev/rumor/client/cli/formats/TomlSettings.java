package dev.rumor.client.cli.formats;

import dev.rumor.client.RumorException;
import dev.rumor.client.text.InvalidTextException;
import dev.rumor.client.text.Suggestion;
import dev.rumor.client.text.Utf8;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// A TOML file, or one of its [#tables]. Each error is a [RumorException] that names the line.
@NullMarked
public final class TomlSettings {
    private final String text;
    private final Map<String, DocumentNode> fields;

    /// The position of the header of a table, or 0.
    private final int offset;

    private TomlSettings(String text, Map<String, DocumentNode> fields, int offset) {
        this.text = text;
        this.fields = fields;
        this.offset = offset;
    }

    private TomlSettings(byte[] content) {
        offset = 0;
        try {
            text = InputText.withLineFeeds(Utf8.decodeFile(content));
        } catch (InvalidTextException e) {
            throw InputError.at(e.line(), e.problem());
        }
        fields = TomlDocuments.parse(text).get(0) instanceof DocumentNode.Mapping all ? all.fields() : Map.of();
    }

    public TomlSettings(byte[] content, List<String> known) {
        this(content);
        for (String name : fields.keySet()) {
            if (!known.contains(name)) {
                String similar = Suggestion.of(name, known);
                throw error(
                        name, "unknown setting" + (similar.isEmpty() ? "; use " + String.join(", ", known) : similar));
            }
        }
    }

    /// The names of all settings in a file, whether they are known or not.
    public static Set<String> names(byte[] content) {
        return new TomlSettings(content).fields.keySet();
    }

    /// @param parse can throw an [IllegalArgumentException] with the cause
    public <T> Optional<T> text(String name, Function<String, T> parse) {
        return Optional.ofNullable(fields.get(name)).map(node -> convert(name, node, parse));
    }

    /// An empty list is an error, because a generator with a missing variable must not switch a setting off.
    public <T> List<T> list(String name, Function<String, T> parse) {
        DocumentNode node = fields.get(name);
        if (node == null) {
            return List.of();
        }
        if (!(node instanceof DocumentNode.Sequence list) || list.items().isEmpty()) {
            throw error(name, "must be a list of at least one text, as in [\"a\", \"b\"]");
        }
        return list.items().stream().map(each -> convert(name, each, parse)).toList();
    }

    public OptionalLong count(String name) {
        DocumentNode node = fields.get(name);
        if (node instanceof DocumentNode.Scalar value && value.text().matches("[1-9][0-9]{0,8}")) {
            return OptionalLong.of(Long.parseLong(value.text()));
        } else if (node != null) {
            throw error(name, "must be a number from 1 to 999,999,999");
        }
        return OptionalLong.empty();
    }

    /// Like [#text], but also accepts a number without quotes.
    public <T> Optional<T> textOrNumber(String name, Function<String, T> parse) {
        if (!(fields.get(name) instanceof DocumentNode.Scalar value) || !value.isLiteral()) {
            return text(name, parse);
        }
        try {
            return Optional.of(parse.apply(value.text()));
        } catch (IllegalArgumentException e) {
            throw error(name, String.valueOf(e.getMessage()));
        }
    }

    /// The tables `[name."KEY"]` by their keys, in the order of the file.
    public Map<String, TomlSettings> tables(String name, List<String> known) {
        Map<String, TomlSettings> tables = new LinkedHashMap<>();
        String form = "must be a table with a name in quotes, as in [" + name + ".\"*.key\"]";
        if (!(fields.getOrDefault(name, new DocumentNode.Mapping(0, Map.of())) instanceof DocumentNode.Mapping all)) {
            throw error(name, form);
        }
        all.fields().forEach((key, node) -> {
            int header = header(name, key);
            if (!(node instanceof DocumentNode.Mapping mapping)
                    || mapping.fields().values().stream().anyMatch(DocumentNode.Mapping.class::isInstance)) {
                throw header == 0 ? error(name, form) : InputError.at(lineAt(header), name + ": " + form);
            }
            TomlSettings table = new TomlSettings(text, mapping.fields(), header);
            for (String each : mapping.fields().keySet()) {
                if (!known.contains(each)) {
                    String fix = "; write other settings above the first table";
                    throw table.error(each, "a table has only " + String.join(", ", known) + fix);
                }
            }
            tables.put(key, table);
        });
        return tables;
    }

    private int header(String name, String key) {
        Matcher start = Pattern.compile("(?m)^[ \\t\\[]*[\"']?" + Pattern.quote(name) + "[\"']?[ \\t]*\\.[ \\t]*[\"']?"
                        + Pattern.quote(key) + "[\"']?[ \\t]*[=.\\]]")
                .matcher(text);
        return start.find() ? start.start() : 0;
    }

    public boolean flag(String name) {
        DocumentNode node = fields.get(name);
        if (node instanceof DocumentNode.Scalar value && value.text().matches("true|false")) {
            return Boolean.parseBoolean(value.text());
        } else if (node != null) {
            throw error(name, "must be true or false");
        }
        return false;
    }

    private <T> T convert(String name, DocumentNode node, Function<String, T> parse) {
        if (!(node instanceof DocumentNode.Scalar value) || value.isLiteral()) {
            throw error(name, "must be a text in quotes");
        } else if (value.text().isBlank() || value.text().contains("\0")) {
            throw error(name, "must not be empty or contain a zero byte");
        }
        try {
            return parse.apply(value.text());
        } catch (IllegalArgumentException e) {
            String pasted =
                    PastedText.problem(value.text()).map(each -> "; " + each).orElse("");
            throw error(name, e.getMessage() + pasted);
        }
    }

    public RumorException error(String name, String problem) {
        return InputError.at(line(name), KeyWording.shorten(name) + ": " + problem);
    }

    /// The library keeps no positions, but each name begins a line. For an absent name, returns the line of the
    /// table, or 0.
    public int line(String name) {
        Matcher start = Pattern.compile("(?m)^[ \\t\\[]*[\"']?" + Pattern.quote(name) + "[\"']?[ \\t]*[=.\\]]")
                .matcher(text);
        if (start.find(offset)) {
            return lineAt(start.start());
        }
        return offset == 0 ? 0 : lineAt(offset);
    }

    private int lineAt(int position) {
        return 1
                + (int) text.chars()
                        .limit(position)
                        .filter(each -> each == '\n')
                        .count();
    }
}
