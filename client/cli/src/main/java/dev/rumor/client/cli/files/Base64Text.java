package dev.rumor.client.cli.files;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Builds and reads a text that contains files in Base64. It works on bytes, because strings would need several copies
/// of each file, and could fill a small heap.
@NullMarked
final class Base64Text {

    /// A multiple of three, so that only the last slice has padding.
    private static final int SLICE_BYTES = 3 << 12;

    private record Part(byte[] bytes, boolean needsEncoding) {
        int size() {
            return needsEncoding ? (bytes.length + 2) / 3 * 4 : bytes.length;
        }
    }

    private final List<Part> parts = new ArrayList<>();

    Base64Text text(String text) {
        parts.add(new Part(text.getBytes(StandardCharsets.UTF_8), false));
        return this;
    }

    Base64Text encoded(byte[] content) {
        parts.add(new Part(content, true));
        return this;
    }

    byte[] toBytes() {
        ByteBuffer result =
                ByteBuffer.allocate(parts.stream().mapToInt(Part::size).sum());
        for (Part part : parts) {
            for (int start = 0; start < part.bytes().length; start += SLICE_BYTES) {
                ByteBuffer slice =
                        ByteBuffer.wrap(part.bytes(), start, Math.min(SLICE_BYTES, part.bytes().length - start));
                result.put(part.needsEncoding() ? Base64.getEncoder().encode(slice) : slice);
            }
        }
        return result.array();
    }

    /// A line ends with LF or CRLF, and the last one needs no end.
    static List<ByteBuffer> lines(byte[] text) {
        List<ByteBuffer> lines = split(ByteBuffer.wrap(text), '\n', Integer.MAX_VALUE);
        for (ByteBuffer line : lines) {
            if (line.hasRemaining() && line.get(line.limit() - 1) == '\r') {
                line.limit(line.limit() - 1);
            }
        }
        return lines.get(lines.size() - 1).hasRemaining() ? lines : lines.subList(0, lines.size() - 1);
    }

    /// Like [String#split(String, int)], but the parts share the bytes of the text.
    static List<ByteBuffer> split(ByteBuffer text, char separator, int limit) {
        List<ByteBuffer> parts = new ArrayList<>();
        int start = 0;
        for (int i = 0; i < text.limit() && parts.size() + 1 < limit; i++) {
            if (text.get(i) == separator) {
                parts.add(text.slice(start, i - start));
                start = i + 1;
            }
        }
        parts.add(text.slice(start, text.limit() - start));
        return parts;
    }

    static String asText(ByteBuffer part) throws CharacterCodingException {
        return StandardCharsets.UTF_8.newDecoder().decode(part.duplicate()).toString();
    }

    /// @throws IllegalArgumentException if the part is not Base64
    static byte[] decoded(ByteBuffer part) {
        ByteBuffer content = Base64.getDecoder().decode(part.duplicate());
        return content.limit() == content.capacity()
                ? content.array()
                : Arrays.copyOf(content.array(), content.limit());
    }
}
