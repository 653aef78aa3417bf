package dev.rumor.client.text;

import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.SerializableString;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/// A JSON object for output. Its fields keep the order in which they were added.
///
/// This class needs Jackson, which is optional for users of the library. Only the commands and the daemon may use it.
public final class JsonObject {

    private static final JsonFactory JSON = JsonStreams.builder()
            .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
            .disable(JsonWriteFeature.WRITE_NAN_AS_STRINGS)
            .characterEscapes(new Escapes())
            .build();

    /// All releases write backspace and form feed as numbers. Jackson would write `\b` and `\f`.
    private static final class Escapes extends CharacterEscapes {
        private static final long serialVersionUID = 1;

        private final int[] codes = standardAsciiEscapesForJSON();

        private Escapes() {
            codes['\b'] = ESCAPE_STANDARD;
            codes['\f'] = ESCAPE_STANDARD;
        }

        @Override
        public int[] getEscapeCodesForAscii() {
            return codes;
        }

        @Override
        public SerializableString getEscapeSequence(int character) {
            return null;
        }
    }

    record Field(String name, Object value) {}

    private final List<Field> fields = new ArrayList<>();

    /// @param value a string, number, boolean, [JsonObject] or null, or a collection of such values; it must not
    ///     change afterwards
    public JsonObject put(String name, Object value) {
        fields.add(new Field(name, value));
        return this;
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
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            write(json, value);
        }
        return text.toString();
    }

    private static void write(JsonGenerator json, Object value) {
        if (value instanceof JsonObject object) {
            json.writeStartObject();
            for (Field field : object.fields) {
                json.writeName(field.name);
                write(json, field.value);
            }
            json.writeEndObject();
        } else if (value instanceof Collection<?> values) {
            json.writeStartArray();
            for (Object each : values) {
                write(json, each);
            }
            json.writeEndArray();
        } else {
            JsonStreams.writeScalar(json, value);
        }
    }
}
