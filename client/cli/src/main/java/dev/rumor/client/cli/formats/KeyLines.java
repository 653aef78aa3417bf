package dev.rumor.client.cli.formats;

import dev.rumor.client.KeyChange;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.text.InvalidTextException;
import dev.rumor.client.text.Utf8;
import java.io.BufferedReader;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads keys as lines of JSON, in the format of `rumor export`.
public final class KeyLines {

    private KeyLines() {}

    /// @throws RumorException with a sentence for the user if the file is invalid
    public static List<InputKey> readAll(File file) throws IOException {
        try (InputStream input = open(file)) {
            return read(InputText.open(input, StandardCharsets.UTF_8), new SkippedKeys());
        } catch (InvalidTextException e) {
            throw RumorException.failed("cannot read " + file + ": " + e.getMessage());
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

    /// Returns the keys that have not expired.
    ///
    /// @throws RumorException with a sentence for the user if a line is invalid
    static List<InputKey> read(BufferedReader reader, SkippedKeys expired) throws IOException {
        List<InputKey> keys = new ArrayList<>();
        int line = 0;
        for (String text = reader.readLine(); text != null; text = reader.readLine()) {
            line++;
            try {
                // A file that was joined from several files has byte order marks in later lines too.
                parse(Utf8.withoutMark(text), line, expired).ifPresent(keys::add);
            } catch (IllegalArgumentException invalid) {
                throw InputError.at(line, invalid.getMessage());
            }
        }
        return keys;
    }

    private static Optional<InputKey> parse(String text, int line, SkippedKeys expired) {
        String content = text.stripLeading();
        if (content.isEmpty() || content.startsWith("#") || content.startsWith("//")) {
            return Optional.empty();
        }
        KeyLine parsed = KeyLine.parse(text);
        String writer = parsed.writer();
        Optional<KeyChange> current = parsed.change();
        if (current.isEmpty()) {
            expired.add(parsed.key());
        }
        return current.map(change -> new InputKey(change, line, writer, System.nanoTime()))
                .map(key -> key.withFlags(parsed.flags()));
    }
}
