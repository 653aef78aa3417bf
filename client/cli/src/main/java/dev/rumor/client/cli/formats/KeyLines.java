package dev.rumor.client.cli.formats;

import dev.rumor.client.KeyAttributes;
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
public final class KeyLines {

    private KeyLines() {}

    /// @throws RumorException with a sentence for the user if the file is invalid
    public static List<InputKey> readAll(File file) throws IOException {
        try (InputStream input = open(file)) {
            return read(InputText.asUtf8(input, StandardCharsets.UTF_8), new SkippedKeys());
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
    static List<InputKey> read(InputStream input, SkippedKeys expired) throws IOException {
        // One character for each byte. Each line is decoded separately, so that an error names the right line.
        BufferedReader reader = new BufferedReader(new InputStreamReader(input, StandardCharsets.ISO_8859_1));
        List<InputKey> keys = new ArrayList<>();
        int line = 0;
        for (String bytes = reader.readLine(); bytes != null; bytes = reader.readLine()) {
            line++;
            try {
                parse(bytes.getBytes(StandardCharsets.ISO_8859_1), line, expired)
                        .ifPresent(keys::add);
            } catch (IllegalArgumentException invalid) {
                throw InputError.at(line, invalid.getMessage());
            }
        }
        return keys;
    }

    public static String wrongEncoding(byte[] bytes) {
        return "the text is not valid UTF-8: convert it with 'iconv -f "
                + (Utf8.hasUtf16Mark(bytes) ? "UTF-16" : "ENCODING") + " -t UTF-8'";
    }

    private static Optional<InputKey> parse(byte[] bytes, int line, SkippedKeys expired) {
        String text = Utf8.decode(bytes)
                .map(Utf8::withoutMark)
                .orElseThrow(() -> new IllegalArgumentException(wrongEncoding(bytes)));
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
        return current.map(change -> new InputKey(change, KeyAttributes.NONE, line, writer, System.nanoTime()))
                .map(key -> key.withFlags(parsed.flags()));
    }
}
