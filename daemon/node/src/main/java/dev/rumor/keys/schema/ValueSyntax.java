package dev.rumor.keys.schema;

import dev.rumor.client.text.InvalidTextException;
import dev.rumor.client.text.Utf8;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/// The formats of values. The methods that read a value throw an [InvalidValueException].
enum ValueSyntax {
    JSON,
    YAML,
    TOML,
    NUMBER;

    static final int MAX_DEPTH = 200;
    static final int MAX_DIGITS = 1_000;

    static final long MEMORY_CEILING = 80_000_000;

    /// The limit for a parsed value, and for each [MemoryBudget].
    static final long MAX_MEMORY = Math.min(MEMORY_CEILING, Runtime.getRuntime().maxMemory() / 10);

    /// A parsed value needs up to 400 bytes for an element.
    static final long MAX_ELEMENTS = MAX_MEMORY / 400;

    private static final Pattern DECIMAL = Pattern.compile("\\s*+([-+]?\\d++(\\.\\d++)?([eE][-+]?\\d++)?\\s*+)?");

    static Optional<ValueSyntax> ofKey(String key) {
        return switch (key.substring(Math.max(0, key.lastIndexOf('.'))).toLowerCase(Locale.ROOT)) {
            case ".json" -> Optional.of(JSON);
            case ".yaml", ".yml" -> Optional.of(YAML);
            case ".toml" -> Optional.of(TOML);
            default -> Optional.empty();
        };
    }

    /// Removes a byte order mark.
    static String decode(byte[] value) {
        try {
            return Utf8.decodeFile(value);
        } catch (InvalidTextException e) {
            throw InvalidValueException.at(e.line(), e.column(), "the text is not UTF-8; convert it");
        }
    }

    void check(String text) {
        switch (this) {
            case JSON -> JacksonValues.checkJson(text);
            case YAML, TOML -> parse(text);
            case NUMBER -> checkNumber(text);
        }
    }

    /// Returns at least one document. Only YAML can have several.
    List<JsonNode> parse(String text) {
        try {
            return documents(text);
        } catch (InvalidValueException e) {
            // Text from a web page can have this invisible character.
            int space = text.indexOf('\u00a0');
            throw space < 0
                    ? e
                    : e.withHint(
                            InvalidValueException.after(text.substring(0, space), "a no-break space counts as text")
                                    .problem());
        }
    }

    private List<JsonNode> documents(String text) {
        return switch (this) {
            case JSON, NUMBER -> List.of(JacksonValues.parseJson(text));
            case YAML -> YamlValues.parse(text);
            case TOML -> List.of(JacksonValues.parseToml(text));
        };
    }

    private static void checkNumber(String text) {
        Matcher number = DECIMAL.matcher(text);
        int end = number.lookingAt() ? number.end() : 0;
        if (end < text.length() || text.isBlank()) {
            throw InvalidValueException.after(text.substring(0, end), "expected a number such as 42, -0.5 or 1e6");
        }
    }
}
