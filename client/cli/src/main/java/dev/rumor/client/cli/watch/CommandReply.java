package dev.rumor.client.cli.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.Outcome;
import dev.rumor.client.text.Quantity;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Reads the standard output of a command, and makes a reply of its beginning.
@NullMarked
final class CommandReply {

    private static final String MARK = " [cut]";

    /// An output that fills this size is too long even without its CRLF.
    private static final int KEPT_BYTES = Outcome.MAX_REPLY_BYTES + 3;

    /// A background process of the command can keep the stream open.
    private static final long OUTPUT_SECONDS = 2;

    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private final CountDownLatch ended = new CountDownLatch(1);

    void follow(InputStream output) {
        Thread reader = new Thread(() -> read(output), "rumor-command-reply");
        reader.setDaemon(true);
        reader.start();
    }

    /// Reads all of the output, because a full pipe would block the command.
    private void read(InputStream output) {
        try (output) {
            byte[] buffer = new byte[8192];
            for (int count = output.read(buffer); count >= 0; count = output.read(buffer)) {
                kept.write(buffer, 0, Math.min(count, KEPT_BYTES - kept.size()));
            }
        } catch (IOException failed) {
            kept.writeBytes(MARK.getBytes(UTF_8));
        } finally {
            ended.countDown();
        }
    }

    /// Call this after the end of the command.
    String await(Consumer<String> log) throws InterruptedException {
        ended.await(OUTPUT_SECONDS, TimeUnit.SECONDS);
        String text = kept.toString(UTF_8).replaceFirst("\r?\n\\z", "");
        byte[] bytes = text.getBytes(UTF_8);
        if (bytes.length <= Outcome.MAX_REPLY_BYTES) {
            return text;
        }
        log.accept("warning: the reply was cut to its limit of " + Quantity.number(Outcome.MAX_REPLY_BYTES) + " bytes");
        int end = Outcome.MAX_REPLY_BYTES - MARK.length();
        while ((bytes[end] & 0xc0) == 0x80) {
            end--; // the rest of a character
        }
        return new String(bytes, 0, end, UTF_8) + MARK;
    }
}
