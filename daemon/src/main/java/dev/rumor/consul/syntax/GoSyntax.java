package dev.rumor.consul.syntax;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.http.HttpError;
import java.io.ByteArrayOutputStream;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads literals like Go's package `strconv`, which Consul uses for parameters and filters.
public final class GoSyntax {

    private static final Pattern PART = Pattern.compile("[^\\\\\\n]+|\\\\([abfnrtv\\\\]|[0-3][0-7]{2}|x\\p{XDigit}{2}"
            + "|u\\p{XDigit}{4}|U00(?:0\\p{XDigit}|10)\\p{XDigit}{4})");

    private GoSyntax() {}

    static Optional<Boolean> bool(String text) {
        return switch (text) {
            case "1", "t", "T", "true", "True", "TRUE" -> Optional.of(true);
            case "0", "f", "F", "false", "False", "FALSE" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    public static boolean flag(String parameter, String text) {
        return bool(text)
                .orElseThrow(() -> HttpError.invalid("the parameter '" + parameter + "' must be true or false"));
    }

    /// Decodes the text between double quotes. Empty if it has a line break or an invalid escape sequence.
    static Optional<String> unescape(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Matcher part = PART.matcher(text);
        for (int at = 0; at < text.length(); at = part.end()) {
            if (!part.region(at, text.length()).lookingAt()) {
                return Optional.empty();
            }
            String escape = part.group(1);
            bytes.writeBytes(escape == null ? part.group().getBytes(UTF_8) : decode(escape));
        }
        return Optional.of(bytes.toString(UTF_8));
    }

    /// @param escape a valid sequence, without its backslash
    static byte[] decode(String escape) {
        String digits = escape.substring(1);
        return switch (escape.charAt(0)) {
            case 'u', 'U' -> Character.toString(Integer.parseInt(digits, 16)).getBytes(UTF_8);
            case 'x' -> HexFormat.of().parseHex(digits);
            case '0', '1', '2', '3' -> new byte[] {(byte) Integer.parseInt(escape, 8)};
            default -> new byte[] {(byte) "\007\b\f\n\r\t\013\\\"".charAt("abfnrtv\\\"".indexOf(escape))};
        };
    }
}
