package dev.rumor.client.security;

import dev.rumor.client.text.Utf8;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Reads small text files with credentials.
public final class CredentialFiles {

    private static final int MAX_BYTES = 4 << 20;

    /// @param kind the kind of the file for error messages, such as `token`
    /// @throws IOException with a sentence for the user
    public static String read(Path file, String kind) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("it is larger than " + MAX_BYTES + " bytes");
            }
            if (Utf8.hasUtf16Mark(bytes)) {
                throw new IOException("its encoding is UTF-16; save it as UTF-8");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IOException("cannot read the " + kind + " file " + file + ": " + reason(e), e);
        }
    }

    /// Omits comment lines. A Base64 decoder skips `#`, so it would read a certificate that the user has disabled.
    static String readPem(Path file, String kind) throws IOException {
        return read(file, kind).replaceAll("(?m)^[\\h\uFEFF]*[#;].*", "");
    }

    /// Returns the words of each line, without comments. A word that starts with `#` starts a comment.
    ///
    /// @throws IOException with a sentence for the user
    public static List<List<String>> readWords(Path file, String kind) throws IOException {
        return read(file, kind)
                .lines()
                .map(line -> Stream.of(Utf8.withoutMark(line).strip().split("\\s+"))
                        .takeWhile(word -> !word.isEmpty() && !word.startsWith("#"))
                        .toList())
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
