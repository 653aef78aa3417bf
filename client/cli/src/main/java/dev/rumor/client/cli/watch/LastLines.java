package dev.rumor.client.cli.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The end of a text of any length. Any thread can use this class.
@NullMarked
final class LastLines implements CommandOutput.Receiver {

    static final int MAX_BYTES = 2_000;
    private static final int MAX_LINES = 20;

    private final byte[] bytes = new byte[MAX_BYTES];
    private int length;

    void add(String line) {
        byte[] encoded = (line + "\n").getBytes(UTF_8);
        add(encoded, encoded.length);
    }

    @Override
    public void fail(String reason) {
        add("rumor: " + reason);
    }

    @Override
    public synchronized void add(byte[] more, int count) {
        int added = Math.min(count, MAX_BYTES);
        int kept = Math.min(length, MAX_BYTES - added);
        System.arraycopy(bytes, length - kept, bytes, 0, kept);
        System.arraycopy(more, count - added, bytes, kept, added);
        length = kept + added;
    }

    /// The first line can lack its beginning.
    synchronized String text() {
        int start = 0;
        while (start < length && (bytes[start] & 0xc0) == 0x80) {
            start++; // the rest of a character
        }
        List<String> lines = new String(bytes, start, length - start, UTF_8)
                .stripTrailing()
                .lines()
                .toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size()));
    }
}
