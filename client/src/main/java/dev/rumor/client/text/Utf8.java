package dev.rumor.client.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Decodes UTF-8 strictly, and removes the byte order mark that some editors put at the start of a file.
public final class Utf8 {

    private static final String MARK = "\uFEFF";
    private static final byte[] MARK_BYTES = MARK.getBytes(UTF_8);

    /// Decodes a name or a value, in which a mark is data. Returns nothing if the bytes are not valid UTF-8.
    public static Optional<String> decode(byte[] bytes) {
        try {
            return Optional.of(UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException notText) {
            return Optional.empty();
        }
    }

    /// Decodes the content of a file, without its mark.
    public static String decodeFile(byte[] bytes) throws InvalidTextException {
        CharBuffer text = CharBuffer.allocate(bytes.length);
        ByteBuffer content = ByteBuffer.wrap(bytes).position(markLength(bytes));
        if (UTF_8.newDecoder().decode(content, text, true).isError()) {
            // The question mark stands for the invalid byte.
            List<String> lines = (text.flip() + "?").lines().toList();
            throw new InvalidTextException(
                    lines.size(), lines.get(lines.size() - 1).length(), "the text is not valid UTF-8");
        }
        return text.flip().toString();
    }

    /// The number of bytes to skip at the start of a file.
    public static int markLength(byte[] bytes) {
        int length = MARK_BYTES.length;
        return bytes.length >= length && Arrays.equals(bytes, 0, length, MARK_BYTES, 0, length) ? length : 0;
    }

    public static String withoutMark(String text) {
        return text.startsWith(MARK) ? text.substring(1) : text;
    }

    /// Removes the mark from the start of each line, because a file can be joined from several files.
    public static String withoutMarks(String text) {
        return text.contains(MARK) ? text.replaceAll("(?<![^\r\n])[\\h" + MARK + "]*" + MARK, "") : text;
    }

    private Utf8() {}
}
