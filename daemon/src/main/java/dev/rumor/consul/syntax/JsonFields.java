package dev.rumor.consul.syntax;

import dev.rumor.client.json.JsonStreams;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/// A JSON object that is read as Consul reads it: names ignore case and underscores, and a missing field or `null`
/// has the zero value of its type.
///
/// An object from a file knows its lines, and has weak types: an object and a list of one object are the same, as
/// are `80`, `80.0` and `"80"`.
///
/// Each method throws an [IllegalArgumentException] with a sentence for the user. It never repeats a value, which
/// can be a secret.
public final class JsonFields {

    static final int MAX_DEPTH = 16;
    private static final int MAX_QUOTED = 64;
    private static final JsonFactory FILES = JsonStreams.builder()
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_YAML_COMMENTS)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .build();

    /// A value of three bytes can need fifty times as much heap. The largest registration has about 65,000 values.
    static final int MAX_VALUES = 80_000;

    /// The input may be valid, but this node lacks the memory for it.
    public static final class TooLargeException extends IllegalArgumentException {

        private static final long serialVersionUID = 1;

        public TooLargeException(String message) {
            super(message);
        }
    }

    /// An error whose message begins with its line.
    static final class LineException extends IllegalArgumentException {

        private static final long serialVersionUID = 1;

        LineException(int line, @Nullable String problem) {
            super("line " + line + ": " + problem);
        }
    }

    /// An array in a file that was skipped, and the number of fields before it.
    private record UnreadArray(byte[] file, int position) {}

    private final Map<String, Object> values = new LinkedHashMap<>();
    private final Map<String, String> spellings = new HashMap<>();
    private final Set<String> used = new TreeSet<>();
    private final Map<String, Integer> lines = new HashMap<>();

    /// 0 unless the object is from a file.
    private final int line;

    JsonFields(int line) {
        this.line = line;
    }

    void put(String name, Object value, int valueLine) {
        values.put(name, value);
        spellings.put(normal(name), name);
        if (valueLine != line) {
            lines.put(normal(name), valueLine);
        }
    }

    public static JsonFields parse(byte[] bytes) {
        return (JsonFields) parse(JsonBytes.JSON, bytes, JsonToken.START_OBJECT, new Reader(MAX_VALUES));
    }

    public static JsonFields parse(JsonFactory syntax, byte[] bytes) {
        return (JsonFields) parse(syntax, bytes, JsonToken.START_OBJECT, new Reader(Integer.MAX_VALUE));
    }

    /// Also accepts comments and trailing commas, because people write these files. A file without a value has no
    /// fields, because a template can render nothing.
    ///
    /// @param largeArrays the fields that only [#forEachObject] can read, in lower case
    public static JsonFields parseFile(String text, Set<String> largeArrays) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return (JsonFields) parse(FILES, bytes, JsonToken.START_OBJECT, new Reader(MAX_VALUES, bytes, largeArrays));
    }

    public static List<JsonFields> parseArray(byte[] bytes) {
        Object array = parse(JsonBytes.JSON, bytes, JsonToken.START_ARRAY, new Reader(Integer.MAX_VALUE));
        return new JsonFields(0).asList(JsonFields.class, array, "body", "an array of objects");
    }

    private static Object parse(JsonFactory syntax, byte[] bytes, JsonToken start, Reader reader) {
        try (JsonParser parser = syntax.createParser(ObjectReadContext.empty(), bytes)) {
            if (parser.nextToken() == null && syntax == FILES) {
                return new JsonFields(1);
            }
            if (parser.currentToken() == start) {
                Object value = reader.read(parser, 0);
                if (parser.nextToken() == null) {
                    return value;
                }
            }
            throw new IllegalArgumentException(
                    "expected exactly one JSON " + (start == JsonToken.START_ARRAY ? "array" : "object"));
        } catch (JacksonException e) {
            throw invalidJson(e);
        }
    }

    private static IllegalArgumentException invalidJson(JacksonException e) {
        if (e instanceof StreamConstraintsException limit) {
            return new IllegalArgumentException("invalid JSON: " + limit.getOriginalMessage(), e);
        }
        TokenStreamLocation at = e.getLocation();
        String place =
                at == null || at.getLineNr() < 1 ? "" : " in line " + at.getLineNr() + ", column " + at.getColumnNr();
        return new IllegalArgumentException("invalid JSON" + place, e);
    }

    private static final class Reader {

        private final int maxValues;
        private final byte[] file;
        private final Set<String> largeArrays;
        private int count;

        Reader(int maxValues) {
            this(maxValues, new byte[0], Set.of());
        }

        Reader(int maxValues, byte[] file, Set<String> largeArrays) {
            this.maxValues = maxValues;
            this.file = file;
            this.largeArrays = largeArrays;
        }

        private int lineOf(JsonParser parser) {
            return file.length == 0 ? 0 : parser.currentTokenLocation().getLineNr();
        }

        private JsonFields readObject(JsonParser parser, int depth) {
            JsonFields fields = new JsonFields(lineOf(parser));
            int position = 0;
            for (String name = parser.nextName(); name != null; name = parser.nextName(), position++) {
                if (parser.nextToken() != JsonToken.VALUE_NULL) {
                    boolean skips =
                            depth == 0 && parser.isExpectedStartArrayToken() && largeArrays.contains(normal(name));
                    int valueLine = lineOf(parser);
                    fields.put(name, skips ? new UnreadArray(file, position) : read(parser, depth + 1), valueLine);
                    parser.skipChildren();
                }
            }
            return fields;
        }

        Object read(JsonParser parser, int depth) {
            if (++count > maxValues) {
                throw new TooLargeException("a JSON object has more than " + maxValues + " values");
            }
            if (depth > MAX_DEPTH) {
                throw new IllegalArgumentException("the JSON has more than " + MAX_DEPTH + " levels of nesting");
            }
            return switch (parser.currentToken()) {
                case START_OBJECT -> readObject(parser, depth);
                case START_ARRAY -> {
                    List<Object> elements = new ArrayList<>();
                    while (parser.nextToken() != JsonToken.END_ARRAY) {
                        if (!parser.hasToken(JsonToken.VALUE_NULL)) {
                            elements.add(read(parser, depth + 1));
                        }
                    }
                    yield elements;
                }
                case VALUE_NUMBER_INT -> parser.getBigIntegerValue();
                case VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
                case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
                default -> parser.getString();
            };
        }
    }

    /// Adds the line of this object to an error of the reader that has no line yet.
    public <T> T read(Function<JsonFields, T> reader) {
        try {
            return reader.apply(this);
        } catch (TooLargeException e) {
            throw line == 0 ? e : new TooLargeException("line " + line + ": " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw line == 0 || e instanceof LineException ? e : new LineException(line, e.getMessage());
        }
    }

    public int line() {
        return line;
    }

    public int line(String name) {
        return lines.getOrDefault(normal(name), line);
    }

    /// In their order and spelling.
    public List<String> names() {
        return List.copyOf(values.keySet());
    }

    /// A copy that has only these fields, so that the others need no memory.
    public JsonFields select(List<String> names) {
        JsonFields copy = new JsonFields(line);
        names.forEach(name -> copy.put(name, peek(name, ""), line(name)));
        return copy;
    }

    /// The number of values at all levels.
    public int size() {
        return size(this);
    }

    private static int size(Object value) {
        return switch (value) {
            case JsonFields object -> size(object.values.values());
            case Collection<?> all ->
                1 + all.stream().mapToInt(each -> size(each)).sum();
            default -> 1;
        };
    }

    /// Whether the field has another value than the zero value of its type.
    public boolean isSet(String name) {
        return !isZero(peek(name, ""));
    }

    public boolean has(String name) {
        return spellings.containsKey(normal(name));
    }

    public String text(String name) {
        return as(String.class, take(name, ""), name, "a string");
    }

    public boolean flag(String name) {
        return as(Boolean.class, take(name, false), name, "true or false");
    }

    public int integer(String name) {
        if (convert(BigInteger.class, take(name, BigInteger.ZERO)) instanceof BigInteger number
                && number.bitLength() < Integer.SIZE) {
            return number.intValue();
        }
        throw invalid(name, "must be an integer of at most 32 bits");
    }

    public List<Integer> integers(String name) {
        List<BigInteger> numbers = asList(BigInteger.class, take(name, List.of()), name, "an array of integers");
        if (numbers.stream().anyMatch(each -> each.bitLength() >= Integer.SIZE)) {
            throw invalid(name, "must contain integers of at most 32 bits");
        }
        return numbers.stream().map(BigInteger::intValue).toList();
    }

    public long unsigned(String name) {
        if (take(name, BigInteger.ZERO) instanceof BigInteger number
                && number.signum() >= 0
                && number.bitLength() <= Long.SIZE) {
            return number.longValue();
        }
        throw invalid(name, "must be an integer from 0 to " + Long.toUnsignedString(-1));
    }

    /// Go allows line ends and requires padding, without which plain text such as `on` would count as Base64.
    public byte[] bytes(String name) {
        String text = text(name).replace("\r", "").replace("\n", "");
        if (text.length() % 4 != 0 || !text.matches("[A-Za-z0-9+/]*+={0,2}")) {
            throw invalid(name, "must be Base64 with padding");
        }
        return Base64.getDecoder().decode(text);
    }

    /// A string with a unit, or a number of nanoseconds.
    public Duration duration(String name) {
        if (take(name, "") instanceof Number nanos) {
            return Duration.ofNanos((long) nanos.doubleValue());
        }
        return text(name).isEmpty()
                ? Duration.ZERO
                : GoDuration.parse(text(name)).orElseThrow(() -> invalid(name, "must be a duration such as 10s"));
    }

    public JsonFields object(String name) {
        return as(JsonFields.class, take(name, new JsonFields(line)), name, "an object");
    }

    /// One object, which a file may repeat. Empty if the field is missing.
    public List<JsonFields> blocks(String name) {
        return line == 0 && has(name)
                ? List.of(object(name))
                : asList(JsonFields.class, take(name, List.of()), name, "an object");
    }

    public Map<String, JsonFields> objectMap(String name) {
        return map(name, value -> as(JsonFields.class, value, name, "an object of objects"));
    }

    public List<JsonFields> objects(String name) {
        return asList(JsonFields.class, take(name, List.of()), name, "an array of objects");
    }

    /// Holds only one element of a [large array][#parseFile] in memory.
    public void forEachObject(String name, Consumer<JsonFields> action) {
        if (!(take(name, List.of()) instanceof UnreadArray array)) {
            objects(name).forEach(action);
            return;
        }
        try (JsonParser parser = FILES.createParser(ObjectReadContext.empty(), array.file())) {
            parser.nextToken();
            for (int k = 0; k < array.position(); k++) {
                parser.nextValue();
                parser.skipChildren();
            }
            parser.nextValue();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                if (!parser.hasToken(JsonToken.VALUE_NULL)) {
                    Object element = new Reader(MAX_VALUES, array.file(), Set.of()).read(parser, 2);
                    action.accept(as(JsonFields.class, element, name, "an array of objects"));
                }
            }
        } catch (JacksonException e) {
            throw invalidJson(e);
        }
    }

    public List<String> texts(String name) {
        return asList(String.class, take(name, List.of()), name, "an array of strings");
    }

    public Map<String, String> textMap(String name) {
        return map(name, value -> as(String.class, value, name, "an object of strings"));
    }

    public Map<String, List<String>> textsMap(String name) {
        return map(name, value -> asList(String.class, value, name, "an object of arrays of strings"));
    }

    public boolean isZero() {
        return values.values().stream().allMatch(JsonFields::isZero);
    }

    /// Refuses the fields that were not read. Zero values are allowed, because libraries send all fields they know.
    public void refuseOthers(String explanation, String... ignored) {
        Stream.of(ignored).map(JsonFields::normal).forEach(used::add);
        values.forEach((name, value) -> {
            if (!used.contains(normal(name)) && !isZero(value)) {
                throw invalid(name, "is not supported: " + explanation);
            }
        });
    }

    private static boolean isZero(Object value) {
        return value instanceof JsonFields fields
                ? fields.isZero()
                : List.<Object>of("", false, BigInteger.ZERO, List.of()).contains(value);
    }

    private <V> Map<String, V> map(String name, Function<Object, V> convert) {
        Map<String, V> map = new HashMap<>();
        blocks(name).forEach(block -> block.values.forEach((key, value) -> map.put(key, convert.apply(value))));
        return map;
    }

    private Object take(String name, Object zero) {
        used.add(normal(name));
        return peek(name, zero);
    }

    private Object peek(String name, Object zero) {
        return values.getOrDefault(spellings.getOrDefault(normal(name), name), zero);
    }

    private <T> List<T> asList(Class<T> type, Object value, String name, String description) {
        List<?> elements = as(List.class, value, name, description);
        return elements.stream().map(each -> as(type, each, name, description)).toList();
    }

    private Object convert(Class<?> type, Object value) {
        if (line == 0 || type.isInstance(value)) {
            return value;
        }
        return switch (value) {
            case JsonFields block when type == List.class -> List.of(block);
            case List<?> list
            when type == JsonFields.class && list.size() <= 1 ->
                list.isEmpty() ? new JsonFields(line) : list.getFirst();
            case Double number
            when type == BigInteger.class && number == number.intValue() -> BigInteger.valueOf(number.intValue());
            case String text when type == BigInteger.class && text.matches("0|-?[1-9]\\d{0,9}") -> new BigInteger(text);
            case String text when type == Boolean.class && text.matches("true|false") -> Boolean.valueOf(text);
            case BigInteger _, Boolean _ when type == String.class -> value.toString();
            default -> value;
        };
    }

    private <T> T as(Class<T> type, Object written, String name, String description) {
        Object value = convert(type, written);
        if (!type.isInstance(value)) {
            throw invalid(name, "must be " + description);
        }
        return type.cast(value);
    }

    public static String normal(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }

    public IllegalArgumentException invalid(String name, String problem) {
        String message = "the field '" + name.substring(0, Math.min(name.length(), MAX_QUOTED)) + "' " + problem;
        return line == 0 ? new IllegalArgumentException(message) : new LineException(line(name), message);
    }
}
