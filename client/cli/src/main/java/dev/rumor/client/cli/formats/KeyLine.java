package dev.rumor.client.cli.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.KeyChange;
import dev.rumor.client.json.JsonStreams;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.Suggestion;
import dev.rumor.client.text.Timestamps;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;

/// One line in the format of `rumor export`. The methods throw an [IllegalArgumentException] with a sentence for the
/// user if the line is invalid.
@NullMarked
public final class KeyLine {

    private static final JsonFactory JSON = JsonStreams.builder().build();

    /// The name `flags` identifies an export of Consul, whose values are Base64.
    public static final String FLAGS = "consul_flags";

    /// Must contain every field that `export` and `get` print. A write does not use `id`, `time`, `staged` and
    /// `rollout`.
    private static final List<String> FIELDS = List.of(
            "key",
            "value",
            "value_base64",
            "deleted",
            "expires",
            "while_up",
            FLAGS,
            "id",
            "node",
            "time",
            "staged",
            "rollout");

    /// @param text the content of a string, or else the JSON text as it was written
    private record Field(JsonToken type, String text) {}

    private final Map<String, Field> fields = new HashMap<>();

    private KeyLine() {}

    static KeyLine parse(String text) {
        KeyLine line = new KeyLine();
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), text.toCharArray())) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new IllegalArgumentException("a JSON object is missing; write one object on each line");
            }
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                line.add(json.currentName(), readField(json, text));
            }
            String rest = text.substring(tokenStart(json) + 1).stripLeading();
            if (!rest.isEmpty()) {
                throw new IllegalArgumentException("unexpected text after the object at column "
                        + (text.length() - rest.length() + 1) + ": put each object on its own line");
            }
            return line;
        } catch (StreamConstraintsException e) {
            throw new IllegalArgumentException(exceededLimit());
        } catch (JacksonException e) {
            throw new IllegalArgumentException(
                    "invalid JSON at column " + e.getLocation().getColumnNr());
        }
    }

    static String exceededLimit() {
        StreamReadConstraints limits = JsonStreams.LIMITS;
        return "the JSON exceeds a limit: "
                + Quantity.number(limits.getMaxNestingDepth()) + " levels of nesting, "
                + Quantity.number(limits.getMaxNumberLength()) + " digits in a number, "
                + Quantity.number(limits.getMaxNameLength()) + " characters in a name, or "
                + Quantity.number(limits.getMaxStringLength()) + " in a string";
    }

    private static Field readField(JsonParser json, String line) {
        JsonToken type = json.nextToken();
        if (!type.isStructStart()) {
            return new Field(type, json.getString());
        }
        int start = tokenStart(json);
        json.skipChildren();
        return new Field(type, line.substring(start, tokenStart(json) + 1));
    }

    private static int tokenStart(JsonParser json) {
        return (int) json.currentTokenLocation().getCharOffset();
    }

    private void add(String name, Field field) {
        if (!FIELDS.contains(name)) {
            String suggestion = Suggestion.of(name, FIELDS);
            throw new IllegalArgumentException("unknown field '" + name + "'"
                    + (suggestion.isEmpty() ? ": the fields are " + String.join(", ", FIELDS) : suggestion));
        }
        if (fields.put(name, field) != null) {
            throw new IllegalArgumentException("the field '" + name + "' occurs twice");
        }
        if (field.text().codePoints().anyMatch(each -> Character.getType(each) == Character.SURROGATE)) {
            throw new IllegalArgumentException(
                    "'" + name + "' contains half of a surrogate pair, which is not valid Unicode");
        }
    }

    /// The node that wrote the value, or null if the line does not name it.
    @Nullable
    String writer() {
        return name("node").orElse(null);
    }

    String key() {
        return name("key").orElseThrow(() -> missing("key"));
    }

    String flags() {
        return name(FLAGS).orElse("0");
    }

    /// Returns nothing if the value has expired.
    Optional<KeyChange> change() {
        String key = key();
        Optional<byte[]> value = value();
        KeyChange change;
        if (!flag("deleted")) {
            change = KeyChange.set(
                    key,
                    value.orElseThrow(() -> missing(fields.containsKey("value_base64") ? "value_base64" : "value")));
        } else if (value.filter(bytes -> bytes.length > 0).isEmpty()) {
            change = KeyChange.delete(key);
        } else {
            throw new IllegalArgumentException("a value and \"deleted\": true cannot be combined");
        }
        KeyChange unlimited = change.whileUp(flag("while_up"));
        Optional<Long> millis = field("expires").map(KeyLine::millisUntil);
        // A lifetime of zero means "no limit", so a value in its last millisecond counts as expired.
        return millis.isEmpty()
                ? Optional.of(unlimited)
                : millis.filter(left -> left > 0).map(left -> unlimited.ttl(Duration.ofMillis(left)));
    }

    private Optional<byte[]> value() {
        Optional<Field> plain = field("value");
        Optional<Field> encoded = field("value_base64");
        if (plain.isPresent() && encoded.isPresent()) {
            throw new IllegalArgumentException("'value' and 'value_base64' cannot be combined");
        }
        return plain.map(field -> field.text().getBytes(UTF_8)).or(() -> encoded.map(KeyLine::decode));
    }

    private static byte[] decode(Field field) {
        if (field.type() != JsonToken.VALUE_STRING) {
            throw new IllegalArgumentException("'value_base64' must be a string");
        }
        try {
            return Base64.getDecoder().decode(field.text());
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(
                    "'value_base64' is not valid Base64: use groups of four of A-Z, a-z, 0-9, + and /");
        }
    }

    /// A file moves between hosts, so their zones must not decide whether a value has expired.
    private static long millisUntil(Field time) {
        try {
            return Duration.between(Instant.now(), Timestamps.parse(time.text().strip(), null))
                    .toMillis();
        } catch (DateTimeException | ArithmeticException invalid) {
            throw new IllegalArgumentException(
                    "'expires' must be a time such as 2030-01-31T08:00:00Z, with Z or an offset at its end");
        }
    }

    /// A name can consist of digits, so a number is accepted too.
    private Optional<String> name(String name) {
        Optional<Field> field = field(name);
        if (field.filter(each -> each.type().isStructStart() || each.type().isBoolean())
                .isPresent()) {
            throw new IllegalArgumentException("'" + name + "' must be a string");
        }
        return field.map(Field::text);
    }

    private boolean flag(String name) {
        JsonToken type = field(name).map(Field::type).orElse(JsonToken.VALUE_FALSE);
        if (!type.isBoolean()) {
            throw new IllegalArgumentException("'" + name + "' must be true or false, without quotes");
        }
        return type == JsonToken.VALUE_TRUE;
    }

    /// Many programs write null for a field that they do not use, so such a field counts as absent.
    private Optional<Field> field(String name) {
        return Optional.ofNullable(fields.get(name)).filter(field -> field.type() != JsonToken.VALUE_NULL);
    }

    private IllegalArgumentException missing(String name) {
        if (!fields.containsKey(name)) {
            return new IllegalArgumentException("'" + name + "' is missing");
        }
        return new IllegalArgumentException(
                "'" + name + "' is null" + (name.equals("key") ? "" : ": to delete the key, use \"deleted\": true"));
    }
}
