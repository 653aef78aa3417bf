package dev.rumor.client.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;

/// A JSON object for output. Its fields keep the order in which they were added.
///
/// This class is part of the library, so it cannot use Jackson.
public final class JsonObject {

    record Field(String name, Object value) {}

    private final List<Field> fields = new ArrayList<>();

    /// @param value a string, number, boolean, [JsonObject] or null, or a collection of such values; it must not
    ///     change afterwards
    public JsonObject put(String name, Object value) {
        fields.add(new Field(name, value));
        return this;
    }

    public JsonObject without(String name) {
        JsonObject rest = new JsonObject();
        fields().stream()
                .filter(each -> !each.name().equals(name))
                .forEach(each -> rest.put(each.name(), each.value()));
        return rest;
    }

    List<Field> fields() {
        return fields;
    }

    public static String array(Collection<?> values) {
        return text(values);
    }

    @Override
    public String toString() {
        return text(this);
    }

    private static String text(Object value) {
        StringBuilder json = new StringBuilder();
        write(json, value);
        return json.toString();
    }

    private static void write(StringBuilder json, Object value) {
        String separator = "";
        if (value instanceof String text) {
            quote(json, text);
        } else if (value == null || value instanceof Number || value instanceof Boolean) {
            json.append(value);
        } else if (value instanceof JsonObject object) {
            json.append('{');
            for (Field field : object.fields) {
                quote(json.append(separator), field.name);
                write(json.append(':'), field.value);
                separator = ",";
            }
            json.append('}');
        } else if (value instanceof Collection<?> values) {
            json.append('[');
            for (Object each : values) {
                write(json.append(separator), each);
                separator = ",";
            }
            json.append(']');
        } else {
            throw new IllegalStateException(
                    "not a JSON value: " + value.getClass().getName());
        }
    }

    private static void quote(StringBuilder json, String text) {
        json.append('"');
        int start = 0;
        for (int k = 0; k < text.length(); k++) {
            char each = text.charAt(k);
            if (each < ' ' || each == '"' || each == '\\') {
                json.append(text.substring(start, k)).append('\\').append(escape(each));
                start = k + 1;
            }
        }
        json.append(text.substring(start)).append('"');
    }

    /// All releases write backspace and form feed as numbers.
    private static String escape(char character) {
        return switch (character) {
            case '"', '\\' -> String.valueOf(character);
            case '\n' -> "n";
            case '\r' -> "r";
            case '\t' -> "t";
            default -> "u" + HexFormat.of().toHexDigits(character);
        };
    }
}
