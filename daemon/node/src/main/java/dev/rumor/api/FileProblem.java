package dev.rumor.api;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// A file that a node ignores, or that would stop its next start.
///
/// @param summary names the file. It leaves the host, so it contains no text from the file
/// @param reason for the log; the error of a parser can quote a password
@NullMarked
public record FileProblem(String summary, String reason) {
    private static final Pattern LINE = Pattern.compile("\\bline \\d{1,7}\\b");

    /// Reads a file as the start of a node does, but changes nothing.
    public interface Reading {
        void run() throws IOException;
    }

    /// @param file for example `the access file /etc/rumor/access`
    public static FileProblem of(String file, Exception error) {
        String reason = String.valueOf(error.getMessage());
        Matcher line = LINE.matcher(reason);
        String hint = line.find() ? " (" + line.group() + ")" : "";
        if (error.getCause() instanceof NoSuchFileException || error.getCause() instanceof AccessDeniedException) {
            hint = error.getCause() instanceof NoSuchFileException ? " (no such file)" : " (permission denied)";
        }
        return new FileProblem("it cannot use " + file + hint, reason);
    }

    public FileProblem withReason(String text) {
        return new FileProblem(summary, text);
    }

    /// Empty if the reading succeeds.
    public static List<FileProblem> find(String file, Reading reading) {
        try {
            reading.run();
            return List.of();
        } catch (IOException | IllegalArgumentException invalid) {
            return List.of(of(file, invalid));
        }
    }
}
