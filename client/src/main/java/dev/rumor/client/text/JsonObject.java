package dev.rumor.client.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// A JSON object for output. Its fields keep the order in which they were added.
///
/// This class needs Jackson, which is optional for users of the library. Only the commands and the daemon may use it.
public final class JsonObject {

    private static final JsonFactory JSON = new JsonFactoryBuilder()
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
        try (JsonGenerator json = JSON.createGenerator(text)) {
            write(json, value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private static void write(JsonGenerator json, Object value) throws IOException {
        if (value instanceof JsonObject object) {
            json.writeStartObject();
            for (Field field : object.fields) {
                json.writeFieldName(field.name);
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
            json.writeObject(value);
        }
    }
}
