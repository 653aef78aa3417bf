package dev.rumor.client.jobs.template;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.RumorException;
import dev.rumor.client.text.Utf8;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Operations on text that stay within the budget.
@NullMarked
final class Texts {

    /// The brackets are for IPv6 addresses.
    private static final Pattern WORD = Pattern.compile("[a-zA-Z0-9._:/\\[\\]-]+");

    private Texts() {}

    /// `String.indexOf` can need quadratic time, and cannot be stopped.
    static int find(String text, String part, int from, Budget budget) {
        int index = part.isEmpty() ? from : text.indexOf(part.charAt(0), from);
        while (index >= 0 && !text.startsWith(part, index)) {
            budget.checkTime();
            index = text.indexOf(part.charAt(0), index + 1);
        }
        return index;
    }

    static List<String> split(String text, String separator, Budget budget) {
        if (separator.isEmpty()) {
            throw RumorException.failed("the text to search for is empty");
        }
        budget.reserveText(text.length());
        List<String> parts = new ArrayList<>();
        int start = 0;
        while (start <= text.length()) {
            int found = find(text, separator, start, budget);
            int end = found < 0 ? text.length() : found;
            budget.reserveObjects(1);
            parts.add(text.substring(start, end));
            start = end + separator.length();
        }
        return parts;
    }

    static List<String> lines(String text, Budget budget) {
        budget.reserveObjects(text.lines().count());
        return budget.counted(text).lines().toList();
    }

    static String join(Collection<?> items, String separator, Budget budget) {
        budget.reserveText((long) items.size() * separator.length());
        return items.stream().map(item -> budget.counted(Values.text(item))).collect(Collectors.joining(separator));
    }

    static String replace(String text, String old, String replacement, Budget budget) {
        return join(split(text, old, budget), replacement, budget);
    }

    /// `String.toUpperCase` and `toLowerCase` need quadratic time for some letters.
    static String mapLetters(String text, IntUnaryOperator mapping, Budget budget) {
        StringBuilder result = new StringBuilder(budget.counted(text).length());
        text.codePoints().map(mapping).forEach(result::appendCodePoint);
        return result.toString();
    }

    static String indent(String text, long width, Budget budget) {
        if (width < 0 || width > 1_000) {
            throw Values.expected("a width from 0 to 1,000", width);
        }
        return join(lines(text, budget), "\n" + " ".repeat((int) width), budget);
    }

    static String shell(String text, Budget budget) {
        if (text.indexOf(0) >= 0) {
            throw RumorException.failed("a shell cannot read text with a zero byte");
        }
        return "'" + replace(text, "'", "'\\''", budget) + "'";
    }

    static boolean isWord(String text) {
        return WORD.matcher(text).matches();
    }

    static String word(String text) {
        if (!isWord(text)) {
            throw Values.expected("one word of letters, digits and ._-:/[]", text);
        }
        return text;
    }

    static boolean bool(String text, Budget budget) {
        return switch (mapLetters(text, Character::toLowerCase, budget)) {
            case "true", "yes", "on", "1" -> true;
            case "false", "no", "off", "0" -> false;
            default -> throw Values.expected("true, false, yes, no, on, off, 1 or 0", text);
        };
    }

    static String toBase64(String text, Budget budget) {
        byte[] bytes = budget.counted(text).getBytes(UTF_8);
        budget.reserveText(bytes.length);
        return Base64.getEncoder().encodeToString(bytes);
    }

    static String fromBase64(String text, Budget budget) {
        return Utf8.decode(Base64.getDecoder().decode(join(lines(text, budget), "", budget)))
                .orElseThrow(() -> RumorException.failed("the decoded value is not UTF-8 text"));
    }
}
