package dev.rumor.maelstrom;

import dev.rumor.client.json.JsonStreams;
import dev.rumor.wire.frame.MalformedException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// A JSON value. If it is read and written again, numbers have the same digits, and fields have the same order.
sealed interface JsonValue {

    /// A number, `true`, `false` or `null`, or any value that is already encoded.
    record Raw(String text) implements JsonValue {

        /// The text is valid JSON, so the first character decides whether it is a number.
        boolean isInteger() {
            char first = text.charAt(0);
            boolean number = first == '-' || first >= '0' && first <= '9';
            return number && text.indexOf('.') < 0 && text.indexOf('e') < 0 && text.indexOf('E') < 0;
        }

        @Override
        public void write(JsonGenerator generator) {
            generator.writeRawValue(text);
        }
    }

    record Text(String characters) implements JsonValue {

        @Override
        public void write(JsonGenerator generator) {
            generator.writeString(characters);
        }
    }

    record Array(List<JsonValue> values) implements JsonValue {

        @Override
        public void write(JsonGenerator generator) {
            generator.writeStartArray();
            for (JsonValue each : values) {
                each.write(generator);
            }
            generator.writeEndArray();
        }

        @Override
        public JsonValue canonical() {
            return JsonValue.of(values.stream().map(JsonValue::canonical));
        }
    }

    /// If a name occurs more than once, the last value counts.
    record Fields(Map<String, JsonValue> values) implements JsonValue {

        Fields() {
            this(new LinkedHashMap<>());
        }

        Fields put(String name, JsonValue value) {
            values.put(name, value);
            return this;
        }

        Fields put(String name, String text) {
            return put(name, new Text(text));
        }

        Fields put(String name, long number) {
            return put(name, JsonValue.of(number));
        }

        boolean has(String name) {
            return values.containsKey(name);
        }

        /// @throws MalformedException if the field is missing
        JsonValue get(String name) throws MalformedException {
            JsonValue value = values.get(name);
            if (value == null) {
                throw new MalformedException("'" + name + "' is missing");
            }
            return value;
        }

        String text(String name) throws MalformedException {
            return textOf("'" + name + "'", get(name));
        }

        BigInteger integer(String name) throws MalformedException {
            return integerOf("'" + name + "'", get(name));
        }

        long number(String name) throws MalformedException {
            return numberOf("'" + name + "'", get(name));
        }

        boolean bool(String name) throws MalformedException {
            JsonValue value = get(name);
            if (value == TRUE || value == FALSE) {
                return value == TRUE;
            }
            throw new MalformedException("'" + name + "' must be true or false");
        }

        Fields object(String name) throws MalformedException {
            return fieldsOf("'" + name + "'", get(name));
        }

        List<JsonValue> array(String name) throws MalformedException {
            if (get(name) instanceof Array array) {
                return array.values;
            }
            throw new MalformedException("'" + name + "' must be an array");
        }

        @Override
        public void write(JsonGenerator generator) {
            generator.writeStartObject();
            for (Map.Entry<String, JsonValue> each : values.entrySet()) {
                generator.writeName(each.getKey());
                each.getValue().write(generator);
            }
            generator.writeEndObject();
        }

        @Override
        public JsonValue canonical() {
            TreeMap<String, JsonValue> sorted = new TreeMap<>();
            values.forEach((name, value) -> sorted.put(name, value.canonical()));
            return new Fields(sorted);
        }
    }

    /// [#read] returns these instances, so they can be compared by identity.
    Raw TRUE = new Raw("true");

    Raw FALSE = new Raw("false");

    /// Escapes surrogates, because a single surrogate cannot be encoded in UTF-8.
    JsonFactory FACTORY = JsonStreams.builder()
            .highestNonEscapedChar(Character.MIN_SURROGATE - 1)
            .build();

    static JsonValue of(long number) {
        return new Raw(Long.toString(number));
    }

    static JsonValue of(boolean bool) {
        return bool ? TRUE : FALSE;
    }

    static JsonValue of(Stream<JsonValue> values) {
        return new Array(values.toList());
    }

    static String textOf(String description, JsonValue value) throws MalformedException {
        if (value instanceof Text text) {
            return text.characters;
        }
        throw new MalformedException(description + " must be a string");
    }

    static BigInteger integerOf(String description, JsonValue value) throws MalformedException {
        return new BigInteger(digitsOf(description, value));
    }

    private static String digitsOf(String description, JsonValue value) throws MalformedException {
        if (value instanceof Raw number && number.isInteger()) {
            return number.text;
        }
        throw new MalformedException(description + " must be an integer");
    }

    static long numberOf(String description, JsonValue value) throws MalformedException {
        String digits = digitsOf(description, value);
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException tooLong) {
            throw new MalformedException(description + " must fit in 64 bits");
        }
    }

    static Fields fieldsOf(String description, JsonValue value) throws MalformedException {
        if (value instanceof Fields fields) {
            return fields;
        }
        throw new MalformedException(description + " must be an object");
    }

    /// @throws MalformedException if the text is not exactly one JSON value
    static JsonValue read(String text) throws MalformedException {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            JsonValue value = read(parser, parser.nextToken());
            if (parser.nextToken() != null) {
                throw new MalformedException("unexpected data after the JSON value");
            }
            return value;
        } catch (JacksonException invalid) {
            // Jackson's remark about the opening bracket has no position, and names only a setting of the parser.
            String problem = invalid.getOriginalMessage().replaceFirst(" \\([\\w ]+ at \\[Source: .*", "");
            throw new MalformedException("invalid JSON: " + problem.replace("property name", "field name"));
        }
    }

    private static JsonValue read(JsonParser parser, JsonToken token) throws MalformedException {
        if (token == null) {
            throw new MalformedException("a JSON value is missing");
        }
        return switch (token) {
            case START_OBJECT -> {
                Fields fields = new Fields();
                while (parser.nextToken() != JsonToken.END_OBJECT) {
                    String name = parser.currentName();
                    fields.put(name, read(parser, parser.nextToken()));
                }
                yield fields;
            }
            case START_ARRAY -> {
                List<JsonValue> values = new ArrayList<>();
                for (JsonToken next = parser.nextToken(); next != JsonToken.END_ARRAY; next = parser.nextToken()) {
                    values.add(read(parser, next));
                }
                yield new Array(values);
            }
            case VALUE_STRING -> new Text(parser.getString());
            case VALUE_TRUE -> TRUE;
            case VALUE_FALSE -> FALSE;
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT, VALUE_NULL -> new Raw(parser.getString());
            default -> throw new MalformedException("a JSON value is missing");
        };
    }

    default String write() {
        StringWriter text = new StringWriter();
        try (JsonGenerator generator = FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
            write(generator);
        }
        return text.toString();
    }

    void write(JsonGenerator generator);

    /// Sorts the fields of all objects, so that equal values have the same text.
    default JsonValue canonical() {
        return this;
    }
}
