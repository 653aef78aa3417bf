package dev.rumor.client.cli.formats;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The unit of a [TextDiff]: a line, or an item of a long line, such as a list in compact JSON.
///
/// @param text the last part of a line includes the line break
/// @param line counts from 1
/// @param column counts from 1; 0 for a whole line
@NullMarked
record TextPart(String text, int line, int column) {

    private static final int MAX_CHARACTERS = 1_000;

    /// The comparison needs up to 200 bytes for a part.
    private static final long MAX_PARTS =
            Math.min(1_000_000, Runtime.getRuntime().maxMemory() / 1_000);

    /// Splits a text, without the lines at its start and its end that the other text has too. Both texts end with a
    /// line break. Returns nothing if too many parts remain.
    static Optional<List<TextPart>> split(String text, String other) {
        int start = equalStart(text, other);
        int end = text.length() - equalEnd(text, other, start);
        int line = (int) text.chars().limit(start).filter(each -> each == '\n').count();
        List<TextPart> parts = new ArrayList<>();
        while (start < end && parts.size() <= MAX_PARTS) {
            int next = text.indexOf('\n', start) + 1;
            addLine(text.substring(start, next), ++line, parts);
            start = next;
        }
        return parts.size() > MAX_PARTS ? Optional.empty() : Optional.of(parts);
    }

    private static int equalStart(String a, String b) {
        int length = 0;
        while (length < Math.min(a.length(), b.length()) && a.charAt(length) == b.charAt(length)) {
            length++;
        }
        return a.lastIndexOf('\n', length - 1) + 1;
    }

    private static int equalEnd(String a, String b, int start) {
        int length = 0;
        int limit = Math.min(a.length(), b.length()) - start;
        for (int k = 1; k <= limit && a.charAt(a.length() - k) == b.charAt(b.length() - k); k++) {
            if (a.charAt(a.length() - k) == '\n') {
                length = k - 1;
            }
        }
        return length;
    }

    private static void addLine(String text, int line, List<TextPart> parts) {
        if (text.length() <= MAX_CHARACTERS) {
            parts.add(new TextPart(text, line, 0));
            return;
        }
        int start = 0;
        for (int end = 1; end <= text.length() && parts.size() <= MAX_PARTS; end++) {
            char last = text.charAt(end - 1);
            if (",; \n".indexOf(last) >= 0 || end - start >= MAX_CHARACTERS && !Character.isHighSurrogate(last)) {
                parts.add(new TextPart(text.substring(start, end), line, start + 1));
                start = end;
            }
        }
    }

    /// Whether the next part directly follows in the same line, and both fit into one line of output.
    boolean canJoin(TextPart next) {
        return line == next.line
                && column + text.length() == next.column
                && text.length() + next.text.length() <= MAX_CHARACTERS;
    }

    TextPart join(TextPart next) {
        return new TextPart(text + next.text, line, column);
    }
}
