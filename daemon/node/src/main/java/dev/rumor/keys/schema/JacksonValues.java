package dev.rumor.keys.schema;

import java.util.function.Supplier;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.toml.TomlFactory;
import tools.jackson.dataformat.toml.TomlMapper;

/// Parses JSON and TOML.
final class JacksonValues {
    private static final StreamReadConstraints LIMITS = StreamReadConstraints.builder()
            .maxNestingDepth(ValueSyntax.MAX_DEPTH)
            .maxNumberLength(ValueSyntax.MAX_DIGITS)
            .build();

    /// A shared table of names would keep the texts of clients.
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(LIMITS)
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .build();

    /// The parts of a message that concern the settings of Jackson.
    private static final Pattern ADVICE =
            Pattern.compile(" \\((start marker at|for \\w+ starting at|not recognized as one|consider enabling).*"
                    + "|: enable `.*|, from `[^`]*`");

    /// A check of the syntax of JSON does not load these classes.
    private static final class Mappers {
        /// With a repeated name, a program could use the value that the schema has not seen.
        static final JsonMapper FOR_JSON = new JsonMapper(JSON.rebuild()
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .streamReadConstraints(
                        LIMITS.rebuild().maxTokenCount(ValueSyntax.MAX_ELEMENTS).build())
                .build());

        static final TomlMapper FOR_TOML = new TomlMapper(
                TomlFactory.builder().streamReadConstraints(LIMITS).build());
    }

    private JacksonValues() {}

    static void checkJson(String text) {
        JsonParser parser = JSON.createParser(ObjectReadContext.empty(), text);
        try {
            if (parser.nextToken() == null) {
                throw InvalidValueException.after(text, "invalid JSON: the text is empty");
            }
            parser.skipChildren();
            if (parser.nextToken() != null) {
                throw invalid(parser.currentTokenLocation(), "invalid JSON: more text follows the value");
            }
        } catch (JacksonException e) {
            throw invalid(hasLine(e) ? e.getLocation() : parser.currentLocation(), describe("JSON", e));
        } finally {
            parser.close();
        }
    }

    static JsonNode parseJson(String text) {
        checkJson(text);
        return read("JSON", () -> Mappers.FOR_JSON.readTree(text));
    }

    /// The parser builds the whole tree before it counts anything. Each element needs one of the counted characters.
    static JsonNode parseToml(String text) {
        if (text.chars().filter(each -> "=,.[".indexOf(each) >= 0).count() > ValueSyntax.MAX_ELEMENTS) {
            throw new InvalidValueException(
                    "the TOML exceeds the limit of " + ValueSyntax.MAX_ELEMENTS + " separators (= , . [)");
        }
        return read("TOML", () -> Mappers.FOR_TOML.readTree(text));
    }

    private static JsonNode read(String format, Supplier<JsonNode> parser) {
        try {
            return parser.get();
        } catch (JacksonException e) {
            String problem = describe(format, e);
            throw hasLine(e) ? invalid(e.getLocation(), problem) : new InvalidValueException(problem);
        }
    }

    private static boolean hasLine(JacksonException failure) {
        return failure.getLocation() != null && failure.getLocation().getLineNr() > 0;
    }

    private static String describe(String format, JacksonException failure) {
        return "invalid " + format + ": "
                + ADVICE.matcher(failure.getOriginalMessage())
                        .replaceAll("")
                        .replace("Unknown token", "unexpected text; a string needs quotes");
    }

    private static InvalidValueException invalid(TokenStreamLocation place, String problem) {
        return InvalidValueException.at(place.getLineNr(), place.getColumnNr(), problem);
    }
}
