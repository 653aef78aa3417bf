package dev.rumor.consul.syntax;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.text.Utf8;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the tokens of HCL 1. An error has the line, but no text of the file, which can be a secret.
final class HclScanner {

    private static final Pattern BLANK = Pattern.compile("[ \t\r\n]++|(#|//)[^\n]*+|(?s)/\\*.*?\\*/");
    private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{Nd}_.-]*+");
    private static final Pattern BOOLEAN = Pattern.compile("(true|false)(?![\\w.-])");
    private static final Pattern INTEGER = Pattern.compile("-?(0[xX]\\p{XDigit}++|\\d++)(?![\\w.])");
    private static final Pattern FLOAT = Pattern.compile("-?(\\d++\\.?+\\d*+|\\.\\d++)([eE][+-]?\\d++)?(?![\\w.])");
    private static final Pattern HEREDOC = Pattern.compile("<<(-?)([\\p{L}\\p{Nd}_]++)\n");
    private static final Pattern LINE = Pattern.compile("([ \t]*+)([^\n]*+)\n?");
    private static final Pattern PLAIN = Pattern.compile("[^\"\\\\$\n]++|\\$(?!\\{)");
    private static final Pattern ESCAPE = Pattern.compile(
            "\\\\([abfnrtv\\\\\"]|[0-3][0-7]{2}|x\\p{XDigit}{2}|u\\p{XDigit}{4}|U00(0\\p{XDigit}|10)\\p{XDigit}{4})");

    private final String text;
    private final Matcher matcher;
    private int position;
    private int line = 1;

    HclScanner(String text) {
        // If all lines end with CR, the first comment must not hide the rest of the file.
        this.text = text.replace(text.contains("\n") ? "\r\n" : "\r", "\n");
        this.matcher = BLANK.matcher(this.text);
    }

    /// Skips spaces and comments, and returns the line of the next token.
    int advance() {
        boolean isBlank = true;
        while (isBlank && position < text.length()) {
            isBlank = " \t\r\n#/".indexOf(text.charAt(position)) >= 0 && take(BLANK);
        }
        if (text.startsWith("/*", position)) {
            throw invalid(line, "the comment has no end");
        }
        return line;
    }

    boolean takeEnd() {
        advance();
        return position == text.length();
    }

    boolean take(char symbol) {
        boolean matches = !takeEnd() && text.charAt(position) == symbol;
        position += matches ? 1 : 0;
        return matches;
    }

    private boolean take(Pattern token) {
        boolean matches =
                matcher.usePattern(token).region(position, text.length()).lookingAt();
        if (matches) {
            moveTo(matcher.end());
        }
        return matches;
    }

    private void moveTo(int end) {
        for (; position < end; position++) {
            line += text.charAt(position) == '\n' ? 1 : 0;
        }
    }

    Optional<String> name() {
        if (take('"')) {
            return Optional.of(string());
        }
        return take(NAME) ? Optional.of(matcher.group()) : Optional.empty();
    }

    Object literal() {
        if (take('"')) {
            return string();
        } else if (take(HEREDOC)) {
            return heredoc(matcher.group(2), !matcher.group(1).isEmpty());
        } else if (take(BOOLEAN)) {
            return Boolean.valueOf(matcher.group());
        } else if (take(INTEGER)) {
            return integer(matcher.group());
        } else if (take(FLOAT)) {
            return Double.valueOf(matcher.group());
        }
        throw invalid(line, "expected a value; a string needs double quotes");
    }

    private BigInteger integer(String digits) {
        try {
            return BigInteger.valueOf(Long.decode(digits));
        } catch (NumberFormatException _) {
            throw invalid(line, "the number exceeds 64 bits, or begins with 0 and is not octal");
        }
    }

    /// Collects bytes, because an escape can be one byte of a character.
    private String string() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        while (!text.startsWith("\"", position)) {
            if (take(PLAIN)) {
                bytes.writeBytes(matcher.group().getBytes(UTF_8));
            } else if (take(ESCAPE)) {
                bytes.writeBytes(GoSyntax.decode(matcher.group(1)));
            } else if (text.startsWith("${", position)) {
                bytes.writeBytes(interpolation().getBytes(UTF_8));
            } else {
                boolean isEscape = text.startsWith("\\", position);
                throw invalid(line, isEscape ? "unknown escape; write a backslash as \\\\" : "the string has no end");
            }
        }
        position++;
        return Utf8.decode(bytes.toByteArray()).orElseThrow(() -> invalid(line, "the string is not valid UTF-8"));
    }

    /// Consul evaluates nothing. It keeps `${...}` as it is, including quotes and backslashes.
    private String interpolation() {
        int start = position;
        int depth = 0;
        for (int k = start + 1; k < text.length(); k++) {
            if (text.charAt(k) == '{') {
                depth++;
            } else if (text.charAt(k) == '}' && --depth == 0) {
                moveTo(k + 1);
                return text.substring(start, position);
            }
        }
        throw invalid(line, "'${' has no '}'");
    }

    private String heredoc(String marker, boolean isIndented) {
        int start = position;
        int firstLine = line - 1;
        while (position < text.length() && take(LINE)) {
            if (matcher.group(2).equals(marker)) {
                String body = text.substring(start, matcher.start());
                String indent = matcher.group(1);
                if (!isIndented) {
                    return body + indent;
                }
                boolean hasIndent = body.lines().allMatch(each -> each.startsWith(indent));
                return hasIndent ? ("\n" + body).replace("\n" + indent, "\n").substring(1) : body;
            }
        }
        throw invalid(firstLine, "the heredoc has no end");
    }

    static IllegalArgumentException invalid(int line, String problem) {
        return new JsonFields.LineException(line, "invalid HCL: " + problem);
    }
}
