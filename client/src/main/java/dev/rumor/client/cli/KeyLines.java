package dev.rumor.client.cli;

import dev.rumor.client.KeyChange;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.text.Utf8;
import java.io.BufferedReader;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads keys as lines of JSON, in the format of `rumor export`.
final class KeyLines {

    /// Returns one character for each byte. Each line is decoded separately, so that an error names the right line.
    private final BufferedReader reader;

    private int line;

    /// The node that wrote the value of the current line, or null if the line does not contain it.
    private String writer;

    KeyLines(InputStream input) {
        this.reader = new BufferedReader(new InputStreamReader(input, StandardCharsets.ISO_8859_1));
    }

    /// The node that wrote the value that [#next] has returned, or null if the line does not contain it.
    String writer() {
        return writer;
    }

    /// The number of the line that [#next] has returned.
    int line() {
        return line;
    }

    /// @throws RumorException with a sentence for the user if the file is invalid
    static List<KeyChange> readAll(File file) throws IOException {
        try (InputStream input = open(file)) {
            KeyLines lines = new KeyLines(input);
            List<KeyChange> changes = new ArrayList<>();
            for (KeyChange next = lines.next(); next != null; next = lines.next()) {
                changes.add(next);
            }
            return changes;
        }
    }

    static byte[] readFile(File file) throws IOException {
        try (InputStream input = open(file)) {
            return input.readNBytes(RumorClient.MAX_PAYLOAD_BYTES + 1);
        }
    }

    static InputStream open(File file) {
        try {
            return new FileInputStream(file.getAbsoluteFile());
        } catch (IOException e) {
            throw RumorException.failed("cannot read " + e.getMessage());
        }
    }

    /// Returns the next key that has not expired, or null at the end.
    ///
    /// @throws RumorException with a sentence for the user if the line is invalid
    KeyChange next() throws IOException {
        for (String bytes = reader.readLine(); bytes != null; bytes = reader.readLine()) {
            line++;
            try {
                Optional<KeyChange> change = parse(bytes.getBytes(StandardCharsets.ISO_8859_1));
                if (change.isPresent()) {
                    return change.get();
                }
            } catch (IllegalArgumentException invalid) {
                throw RumorException.failed("line " + line + ": " + invalid.getMessage());
            }
        }
        return null;
    }

    private Optional<KeyChange> parse(byte[] bytes) throws IOException {
        String text = Utf8.decode(bytes)
                .map(Utf8::withoutMark)
                .orElseThrow(
                        () -> new IllegalArgumentException("the text is not valid UTF-8: convert it with 'iconv -f "
                                + (Utf8.hasUtf16Mark(bytes) ? "UTF-16" : "ENCODING") + " -t UTF-8'"));
        if (text.isBlank()) {
            return Optional.empty();
        }
        KeyLine parsed = KeyLine.parse(text);
        writer = parsed.writer();
        return parsed.change();
    }
}
