package dev.rumor.client.security;

import dev.rumor.client.text.InvalidTextException;
import dev.rumor.client.text.SmallFiles;
import dev.rumor.client.text.Utf8;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Reads small text files with credentials.
public final class CredentialFiles {

    /// Comments, and the text around a block of PEM, can have any encoding. So an invalid byte becomes U+FFFD, which
    /// the parser of the file refuses or reports. Byte order marks remain, because they can be part of a secret.
    ///
    /// @param kind the kind of the file for error messages, such as `token`
    /// @throws IOException with a sentence for the user
    public static String read(Path file, String kind) throws IOException {
        try {
            String text = new String(SmallFiles.read(file), StandardCharsets.UTF_8);
            if (text.startsWith("\uFFFD\uFFFD")) { // no comment starts like this
                throw new InvalidTextException(1, 1, "the text is not valid UTF-8");
            }
            return text;
        } catch (IOException e) {
            throw new IOException("cannot read the " + kind + " file " + file + ": " + reason(e), e);
        }
    }

    /// Omits comment lines. A Base64 decoder skips `#`, so it would read a certificate that the user has disabled.
    static String readPem(Path file, String kind) throws IOException {
        return Utf8.withoutMarks(read(file, kind)).replaceAll("(?m)^\\h*[#;].*", "");
    }

    /// Returns the words of each line, without comments. A word that starts with `#` starts a comment.
    ///
    /// @throws IOException with a sentence for the user
    public static List<List<String>> readWords(Path file, String kind) throws IOException {
        return read(file, kind).lines().map(CredentialFiles::words).toList();
    }

    /// The words of one line, without its comment.
    public static List<String> words(String line) {
        return Stream.of(Utf8.withoutMark(line).strip().split("\\s+"))
                .takeWhile(word -> !word.isEmpty() && !word.startsWith("#"))
                .toList();
    }

    public static String reason(IOException e) {
        if (e instanceof NoSuchFileException) {
            return "it does not exist";
        }
        return e instanceof AccessDeniedException ? "permission denied" : e.getMessage();
    }

    private CredentialFiles() {}
}
