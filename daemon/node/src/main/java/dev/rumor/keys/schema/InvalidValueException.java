package dev.rumor.keys.schema;

import dev.rumor.client.text.TerminalText;

/// A value or a schema is invalid, or exceeds a limit. The message is one short line, although it can quote the text.
final class InvalidValueException extends RuntimeException {
    private static final long serialVersionUID = 1;
    static final int MAX_CHARACTERS = 500;

    InvalidValueException(String problem) {
        super(TerminalText.escape(shorten(problem, MAX_CHARACTERS)), null, false, false);
    }

    static InvalidValueException at(long line, long column, String problem) {
        return new InvalidValueException("at line " + line + ", column " + column + ": " + problem);
    }

    /// @param before the text that precedes the problem
    static InvalidValueException after(String before, String problem) {
        long breaks = before.chars().filter(each -> each == '\n').count();
        return at(breaks + 1, before.length() - before.lastIndexOf('\n'), problem);
    }

    /// @param pointer a JSON pointer
    static String place(String pointer) {
        return pointer.isEmpty() ? "at the top level: " : "at " + pointer + ": ";
    }

    String problem() {
        return String.valueOf(getMessage());
    }

    /// The time does not depend on the length of the text.
    static String shorten(String text, int max) {
        return text.length() <= 2 * max && text.codePointCount(0, text.length()) <= max
                ? text
                : text.substring(0, text.offsetByCodePoints(0, max)) + "...";
    }
}
