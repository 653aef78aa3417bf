package dev.rumor.client.cli.formats;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Parses JSON, also with the comments and trailing commas of configuration files.
@NullMarked
final class JsonDocuments {

    private static final JsonFactory JSON = new JsonFactoryBuilder()
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .enable(JsonReadFeature.ALLOW_YAML_COMMENTS)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .build();

    private JsonDocuments() {}

    static List<DocumentNode> parse(String text) throws IOException {
        List<DocumentNode> documents = new ArrayList<>();
        try (JsonParser json = JSON.createParser(text)) {
            try {
                while (json.nextToken() != null) {
                    documents.add(read(json, 0));
                }
            } catch (StreamConstraintsException e) {
                throw InputKey.error(json.currentLocation().getLineNr(), KeyLine.exceededLimit());
            } catch (JsonProcessingException e) {
                throw InputKey.error(
                        e.getLocation().getLineNr(),
                        e.getOriginalMessage().contains("end-of-input")
                                ? "the JSON is incomplete"
                                : "invalid JSON at column " + e.getLocation().getColumnNr());
            }
        }
        return documents;
    }

    private static DocumentNode read(JsonParser json, int depth) throws IOException {
        int line = json.currentTokenLocation().getLineNr();
        DocumentNode.checkDepth(depth, line);
        if (json.hasToken(JsonToken.START_OBJECT)) {
            DocumentNode.Mapping mapping = new DocumentNode.Mapping(line, new LinkedHashMap<>());
            while (json.nextToken() == JsonToken.FIELD_NAME) {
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
        return new DocumentNode.Scalar(line, json.getText(), !json.hasToken(JsonToken.VALUE_STRING));
    }

    /// The names in the first object, which can be in an array, as far as the text is valid JSON.
    static Set<String> firstFields(String text) {
        Set<String> names = new HashSet<>();
        try (JsonParser json = JSON.createParser(text)) {
            if (json.nextToken() == JsonToken.START_ARRAY) {
                json.nextToken();
            }
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                names.add(json.currentName());
                json.nextToken();
                json.skipChildren();
            }
        } catch (IOException invalid) {
            // The text is only the start of the input, and can have another format.
        }
        return names;
    }
}
