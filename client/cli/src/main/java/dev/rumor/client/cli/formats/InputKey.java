package dev.rumor.client.cli.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.KeyChange;
import dev.rumor.client.RumorException;
import dev.rumor.client.Status;
import dev.rumor.client.internal.KeyResults;
import dev.rumor.client.text.Quantity;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A change of a key, and its place in the input.
///
/// @param line counts from 1; 0 if the line is not known
/// @param writer the node that wrote the value, if the input names it
/// @param readNanos the lifetime of the change counts from this [System#nanoTime]
@NullMarked
public record InputKey(KeyChange change, int line, @Nullable String writer, long readNanos) {

    private static final int MAX_KEY_BYTES = 512;

    public static InputKey set(String key, byte[] value, int line) {
        return new InputKey(KeyChange.set(key, value), line, null, 0);
    }

    static InputKey set(String key, String text, int line) {
        if (!isUnicode(text)) {
            throw InputError.at(line, "the value of '" + KeyWording.shorten(key) + "' is not valid Unicode");
        }
        return set(key, text.getBytes(UTF_8), line);
    }

    public static InputKey delete(String key) {
        return new InputKey(KeyChange.delete(key), 0, null, 0);
    }

    /// Most texts are, and this test is much faster than those that it saves.
    private static boolean isPrintableAscii(String text) {
        for (int k = 0; k < text.length(); k++) {
            if (text.charAt(k) < ' ' || text.charAt(k) > '~') {
                return false;
            }
        }
        return true;
    }

    private static boolean isUnicode(String text) {
        return isPrintableAscii(text)
                || text.codePoints().noneMatch(each -> Character.getType(each) == Character.SURROGATE);
    }

    public String key() {
        return change.key();
    }

    /// The key as Spring names it.
    String dottedKey() {
        return key().replace('/', '.');
    }

    String text() {
        return change.value() == null ? "" : new String(change.value(), UTF_8);
    }

    public int valueBytes() {
        return change.value() == null ? 0 : change.value().length;
    }

    public String place() {
        return line > 0 ? "line " + line + " ('" + key() + "')" : "'" + key() + "'";
    }

    InputKey withKey(String key) {
        KeyChange renamed =
                new KeyChange(key, change.value(), change.ttl(), change.whileUp(), change.expected(), change.flags());
        return new InputKey(renamed, line, writer, readNanos);
    }

    InputKey withFlags(String number) {
        try {
            return new InputKey(change.flags(Long.parseUnsignedLong(number)), line, writer, readNanos);
        } catch (NumberFormatException malformed) {
            throw invalid("must have flags from 0 to " + Long.toUnsignedString(-1));
        }
    }

    /// A long import must not extend a lifetime. At least a millisecond remains, because zero means "no limit".
    public KeyChange withRemainingLifetime() {
        long millis = change.ttl().minusNanos(System.nanoTime() - readNanos).toMillis();
        return change.ttl().isZero() ? change : change.ttl(Duration.ofMillis(Math.max(1, millis)));
    }

    /// Applies the rules of the node, which would notice a violation only after it has stored earlier batches.
    public void check(Status.Limits limits) {
        int keyBytes = key().getBytes(UTF_8).length;
        if (keyBytes == 0 || keyBytes > MAX_KEY_BYTES) {
            throw invalid("has " + keyBytes + " bytes, but a key must have 1 to " + MAX_KEY_BYTES);
        }
        if (!isPrintableAscii(key()) && (key().chars().anyMatch(Character::isISOControl) || !isUnicode(key()))) {
            throw invalid("contains a control character or invalid Unicode");
        }
        long maxValueBytes =
                Math.max(0, Math.min(limits.maxPayload(), limits.retainHard() - KeyResults.MAX_WRITE_OVERHEAD_BYTES));
        if (valueBytes() > maxValueBytes) {
            throw invalid("has a value of " + Quantity.number(valueBytes()) + " bytes, and the limit is "
                    + Quantity.number(maxValueBytes)
                    + (maxValueBytes < limits.maxPayload() ? " (--retain-hard)" : " (--max-payload)"));
        }
        if (change.ttl().compareTo(Duration.ofDays(Quantity.MAX_TTL_DAYS)) > 0) {
            throw invalid("must expire within " + Quantity.number(Quantity.MAX_TTL_DAYS) + " days");
        }
    }

    public RumorException invalid(String problem) {
        return InputError.at(line, "the key '" + KeyWording.shorten(key()) + "' " + problem);
    }
}
