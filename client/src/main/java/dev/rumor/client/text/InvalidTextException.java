package dev.rumor.client.text;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/// Bytes are not text in the expected encoding. The message names the line, and the caller adds the file.
@NullMarked
public final class InvalidTextException extends IOException {

    private static final long serialVersionUID = 1;

    private final int line;
    private final int column;
    private final String problem;

    /// The line and the column count from 1.
    public InvalidTextException(int line, int column, String problem) {
        super("line " + line + ": " + problem);
        this.line = line;
        this.column = column;
        this.problem = problem;
    }

    public int line() {
        return line;
    }

    public int column() {
        return column;
    }

    /// The message without the line.
    public String problem() {
        return problem;
    }
}
