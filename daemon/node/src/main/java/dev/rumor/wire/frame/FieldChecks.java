package dev.rumor.wire.frame;

import dev.rumor.protocol.log.Position;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Checks the values of decoded fields.
@NullMarked
public final class FieldChecks {

    /// This time is in the year 37648.
    public static final long MAX_MILLIS = 1L << 50;

    private FieldChecks() {}

    public static long checkNumber(long number) throws MalformedException {
        return checkRange("a record number", number, 0, Position.MAX_NUMBER);
    }

    public static long checkRange(String subject, long value, long min, long max) throws MalformedException {
        if (value < min || value > max) {
            throw new MalformedException(
                    subject + " must be " + min + " to " + max + ", not " + Long.toUnsignedString(value));
        }
        return value;
    }

    public static String checkText(String subject, String text, int maxCharacters) throws MalformedException {
        MalformedException.check(
                text.codePointCount(0, text.length()) <= maxCharacters,
                subject + " must have at most " + maxCharacters + " characters",
                text);
        MalformedException.check(
                MalformedException.isPrintable(text), subject + " must consist of printable characters", text);
        return text;
    }

    public static String checkBase64(String name, String text, int maxCharacters) throws MalformedException {
        try {
            // The core compares keys as text, so each key must have only one form.
            return Base64.getEncoder().encodeToString(Base64.getDecoder().decode(checkText(name, text, maxCharacters)));
        } catch (IllegalArgumentException invalid) {
            throw new MalformedException(name + " is not in Base64");
        }
    }

    public static MalformedException unknown(String subject, int value) {
        return new MalformedException("unknown " + subject + ": " + value);
    }

    public interface Decoder<S, T> {
        T decode(S message) throws MalformedException;
    }

    public static <S, T> List<T> decodeAll(List<S> messages, Decoder<S, T> decoder) throws MalformedException {
        List<T> decoded = new ArrayList<>(messages.size());
        for (S each : messages) {
            decoded.add(decoder.decode(each));
        }
        return List.copyOf(decoded);
    }
}
