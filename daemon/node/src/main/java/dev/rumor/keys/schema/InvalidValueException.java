package dev.rumor.keys.schema;

import dev.rumor.client.text.TerminalText;

/// A value or a schema is invalid, or exceeds a limit. The message is one short line, although it can quote the text.
final class InvalidValueException extends RuntimeException {
    private static final long serialVersionUID = 1;
    static final int MAX_CHARACTERS = 500;

    private final String position;

    InvalidValueException(String problem) {
        this(problem, "");
    }

    private InvalidValueException(String problem, String position) {
        super(TerminalText.escape(shorten(problem, MAX_CHARACTERS)), null, false, false);
        this.position = position;
    }

    static InvalidValueException at(long line, long column, String problem) {
        String position = "at line " + line + ", column " + column + ": ";
        return new InvalidValueException(position + problem, position);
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

    InvalidValueException withHint(String hint) {
        return new InvalidValueException(problem() + "; " + hint, position);
    }

    /// The beginning of [#problem] that names the line and the column, or an empty string.
    String position() {
        return position;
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
