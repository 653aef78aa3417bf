package dev.rumor.consul;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.rumor.http.HttpError;
import java.io.IOException;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/// A JSON object without nested values. As in Go, names ignore the case, and null counts as absent.
final class FlatFields {

    private final Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /// Reads the object that begins at the current token.
    FlatFields(JsonParser json) throws IOException {
        if (!json.hasToken(JsonToken.START_OBJECT)) {
            throw HttpError.invalid("invalid body: a JSON object is missing");
        }
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            if (json.nextToken().isNumeric() || json.hasToken(JsonToken.VALUE_STRING)) {
                fields.put(name, json.getText());
            } else if (!json.hasToken(JsonToken.VALUE_NULL)) {
                throw HttpError.invalid("invalid body: each field must be a string, a number or null");
            }
        }
    }

    String text(String name) {
        return fields.getOrDefault(name, "");
    }

    long unsigned(String name) {
        return ConsulRequest.parseUnsigned(name, fields.getOrDefault(name, "0"));
    }

    /// Go allows line ends and requires padding, without which plain text such as `on` would count as Base64.
    byte[] bytes(String name) {
        String text = text(name).replace("\r", "").replace("\n", "");
        if (text.length() % 4 != 0 || !text.matches("[A-Za-z0-9+/]*+={0,2}")) {
            throw HttpError.invalid("invalid " + name + ": it must be Base64 with padding");
        }
        return Base64.getDecoder().decode(text);
    }
}
