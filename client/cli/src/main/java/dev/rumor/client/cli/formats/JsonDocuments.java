package dev.rumor.client.cli.formats;

import dev.rumor.client.json.JsonStreams;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/// Parses JSON, also with the comments and trailing commas of configuration files.
@NullMarked
public final class JsonDocuments {

    private static final JsonFactory JSON = JsonStreams.builder()
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .enable(JsonReadFeature.ALLOW_YAML_COMMENTS)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .build();

    private JsonDocuments() {}

    public static List<DocumentNode> parse(String text) {
        List<DocumentNode> documents = new ArrayList<>();
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), text)) {
            try {
                while (json.nextToken() != null) {
                    documents.add(read(json, 0));
                }
            } catch (StreamConstraintsException e) {
                throw InputError.at(json.currentLocation().getLineNr(), KeyLine.exceededLimit());
            } catch (JacksonException e) {
                throw InputError.at(
                        e.getLocation().getLineNr(),
                        e.getOriginalMessage().contains("end-of-input")
                                ? "the JSON is incomplete"
                                : "invalid JSON at column " + e.getLocation().getColumnNr());
            }
        }
        return documents;
    }

    private static DocumentNode read(JsonParser json, int depth) {
        int line = json.currentTokenLocation().getLineNr();
        DocumentNode.checkDepth(depth, line);
        if (json.hasToken(JsonToken.START_OBJECT)) {
            DocumentNode.Mapping mapping = new DocumentNode.Mapping(line, new LinkedHashMap<>());
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = json.currentName();
                json.nextToken();
                mapping.add(name, read(json, depth + 1));
            }
            return mapping;
        }
        if (json.hasToken(JsonToken.START_ARRAY)) {
            List<DocumentNode> items = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                items.add(read(json, depth + 1));
            }
            return new DocumentNode.Sequence(line, items);
        }
        return new DocumentNode.Scalar(line, json.getString(), !json.hasToken(JsonToken.VALUE_STRING));
    }

    /// The names in the first object, which can be in an array, as far as the text is valid JSON.
    static Set<String> firstFields(String text) {
        Set<String> names = new HashSet<>();
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), text)) {
            if (json.nextToken() == JsonToken.START_ARRAY) {
                json.nextToken();
            }
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                names.add(json.currentName());
                json.nextToken();
                json.skipChildren();
            }
        } catch (JacksonException invalid) {
            // The text is only the start of the input, and can have another format.
        }
        return names;
    }
}
