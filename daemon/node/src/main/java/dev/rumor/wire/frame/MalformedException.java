package dev.rumor.wire.frame;

import java.util.regex.Pattern;

/// Received bytes violate the protocol. The message names the rule and the invalid value, and can be shown to
/// users. The exception has no stack trace, because the error is in the program that sent the bytes.
public final class MalformedException extends Exception {
    private static final long serialVersionUID = 1;

    /// The message contains at most this number of characters of the invalid value.
    private static final int MAX_QUOTED_CHARACTERS = 80;

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    public MalformedException(String message) {
        super(message, null, false, false);
    }

    /// Throws an exception if a value is invalid.
    ///
    /// @param rule the first half of the message, for example "a tag must be below 2^31"
    /// @param value the second half of the message
    public static void check(boolean isValid, String rule, Object value) throws MalformedException {
        if (!isValid) {
            throw new MalformedException(rule + ", not " + (value instanceof String text ? quote(text) : value));
        }
    }

    /// Whether the text is free of control characters, line separators, and characters that change the direction
    /// of the text.
    public static boolean isPrintable(String text) {
        // Most texts are in ASCII, and the pattern would take a third of the time for decoding a message.
        for (int k = 0; k < text.length(); k++) {
            if (text.charAt(k) < ' ' || text.charAt(k) > '~') {
                return !CONTROL.matcher(text).find();
            }
        }
        return true;
    }

    /// Shortens the text, and replaces characters that are not printable.
    public static String quote(String text) {
        return "'" + printable(text, MAX_QUOTED_CHARACTERS) + "'";
    }

    /// Like [#quote], without the quotes. An ellipsis can follow the kept characters.
    public static String printable(String text, int maxKept) {
        String start = text.length() <= maxKept ? text : text.substring(0, maxKept) + "…";
        return CONTROL.matcher(start).replaceAll("�");
    }
}
