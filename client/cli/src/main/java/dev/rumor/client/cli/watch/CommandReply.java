package dev.rumor.client.cli.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.Outcome;
import dev.rumor.client.text.Quantity;
import java.io.ByteArrayOutputStream;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Makes a reply of the beginning of the standard output of a command.
@NullMarked
final class CommandReply implements CommandOutput.Receiver {

    private static final String MARK = " [cut]";

    /// An output that fills this size is too long even without its CRLF.
    private static final int KEPT_BYTES = Outcome.MAX_REPLY_BYTES + 3;

    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

    @Override
    public void add(byte[] bytes, int count) {
        kept.write(bytes, 0, Math.max(0, Math.min(count, KEPT_BYTES - kept.size())));
    }

    @Override
    public void fail(String reason) {
        kept.writeBytes(MARK.getBytes(UTF_8));
    }

    String text(Consumer<String> log) {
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
