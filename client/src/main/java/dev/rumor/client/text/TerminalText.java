package dev.rumor.client.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// Escapes text so that it needs exactly one line and cannot control the terminal. Control characters become
/// `\n`, `\t`, `\r` or `\u001b`, and invalid UTF-8 becomes `\xff`.
///
/// Backslashes are not escaped, so that JSON payloads remain valid JSON. Therefore the output can be ambiguous.
/// Users who need the exact bytes use `--json`.
public final class TerminalText {

    /// Line and paragraph separators, and the characters that change the direction of text (Unicode Annex 9).
    private static final String OTHER_CONTROLS =
            "\u2028\u2029\u061c\u200e\u200f\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069";

    public static String escape(byte[] bytes) {
        if (isPrintableAscii(bytes)) {
            return new String(bytes, StandardCharsets.ISO_8859_1); // much faster than the decoder
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer decoded = CharBuffer.allocate(bytes.length);
        CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder();
        StringBuilder text = new StringBuilder(bytes.length);
        while (true) {
            CoderResult result = utf8.decode(in, decoded.clear(), true);
            append(text, decoded.flip());
            if (!result.isError()) {
                return text.toString();
            }
            for (int k = 0; k < result.length(); k++) {
                HexFormat.of().toHexDigits(text.append("\\x"), in.get());
            }
        }
    }

    private static boolean isPrintableAscii(byte[] bytes) {
        for (byte each : bytes) {
            if (each < ' ' || each > '~') {
                return false;
            }
        }
        return true;
    }

    public static String escape(String text) {
        return append(new StringBuilder(text.length()), text).toString();
    }

    /// The text as one argument of a shell command.
    public static String shellWord(String text) {
        return text.matches("[\\w.,:/=-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    private static StringBuilder append(StringBuilder text, CharSequence more) {
        for (int k = 0; k < more.length(); k++) {
            char each = more.charAt(k);
            switch (each) {
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                case '\t' -> text.append("\\t");
                default -> {
                    if (Character.isISOControl(each) || each > 0x7f && OTHER_CONTROLS.indexOf(each) >= 0) {
                        text.append("\\u").append(HexFormat.of().toHexDigits(each));
                    } else {
                        text.append(each);
                    }
                }
            }
        }
        return text;
    }

    private TerminalText() {}
}
