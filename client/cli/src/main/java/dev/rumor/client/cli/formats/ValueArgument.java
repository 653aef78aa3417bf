package dev.rumor.client.cli.formats;

import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.InvalidTextException;
import dev.rumor.client.text.Utf8;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// The value of a single key: an argument, the content of a file, or standard input.
@NullMarked
public final class ValueArgument {

    private ValueArgument() {}

    /// Reads standard input if both the value and the file are null.
    public static byte[] read(@Nullable String value, @Nullable File file, Stdio stdio, CommandSpec command)
            throws IOException {
        if (value != null) {
            return value.getBytes(StandardCharsets.UTF_8);
        }
        if (file != null) {
            return KeyLines.readFile(file);
        }
        if (stdio.isInteractive()) {
            stdio.writeError("Reading the value from standard input. Press Ctrl-D to finish.\n");
        }
        byte[] content = stdio.in().readNBytes(RumorClient.MAX_PAYLOAD_BYTES + 1);
        if (content.length == 0) { // a script has an unset variable, or the program before the pipe has failed
            throw new ParameterException(
                    command.commandLine(), "VALUE is missing and standard input is empty; pass '' for an empty value");
        }
        return content;
    }

    /// Reads a file that must contain UTF-8.
    public static String readText(File file) throws IOException {
        try {
            return Utf8.decodeFile(KeyLines.readFile(file));
        } catch (InvalidTextException e) {
            throw RumorException.failed("cannot read " + file + ": " + e.getMessage());
        }
    }
}
