package dev.rumor.keys.schema;

import dev.rumor.client.text.HiddenValues;
import dev.rumor.client.text.TerminalText;

/// A value or a schema is invalid, or exceeds a limit. The message is one short line, although it can quote the text.
final class InvalidValueException extends RuntimeException {
    private static final long serialVersionUID = 1;
    static final int MAX_CHARACTERS = 500;

    private final String withoutValue;

    InvalidValueException(String problem) {
        this(problem, HiddenValues.DETAILS);
    }

    private InvalidValueException(String problem, String withoutValue) {
        super(TerminalText.escape(shorten(problem, MAX_CHARACTERS)), null, false, false);
        this.withoutValue = withoutValue;
    }

    static InvalidValueException at(long line, long column, String problem) {
        String position = "at line " + line + ", column " + column + ": ";
        return new InvalidValueException(position + problem, position + HiddenValues.DETAILS);
    }

    /// @param before the text that precedes the problem
    /// @param problem does not quote the value
    static InvalidValueException after(String before, String problem) {
        long breaks = before.chars().filter(each -> each == '\n').count();
        String text = at(breaks + 1, before.length() - before.lastIndexOf('\n'), problem)
                .problem();
        return new InvalidValueException(text, text);
    }

    /// @param pointer a JSON pointer
    static String place(String pointer) {
        return pointer.isEmpty() ? "at the top level: " : "at " + pointer + ": ";
    }

    InvalidValueException withHint(String hint) {
        return new InvalidValueException(problem() + "; " + hint, withoutValue);
    }

    /// The part of [#problem] that cannot quote the value.
    String withoutValue() {
        return withoutValue;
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
