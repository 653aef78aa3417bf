package dev.rumor.client.cli.template;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.text.Quantity;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Collects the output of a template in blocks. An array that doubles would need up to three times the memory, and
/// could fill the heap of all jobs before the output reaches its limit.
@NullMarked
final class TemplateOutput extends Writer {

    private static final int MAX_BYTES = 32 << 20;
    private static final int BLOCK_BYTES = 8 << 10;

    /// The heap must hold the blocks and their copy.
    private final long limit = Math.min(MAX_BYTES, Runtime.getRuntime().maxMemory() / 2);

    private final List<byte[]> blocks = new ArrayList<>();
    private int size;

    @Override
    public void write(String text) {
        checkSpace(text.length());
        byte[] encoded = text.getBytes(UTF_8);
        checkSpace(encoded.length);
        int start = 0;
        while (start < encoded.length) {
            int used = size % BLOCK_BYTES;
            if (used == 0) {
                blocks.add(new byte[BLOCK_BYTES]);
            }
            int length = Math.min(encoded.length - start, BLOCK_BYTES - used);
            System.arraycopy(encoded, start, blocks.get(blocks.size() - 1), used, length);
            start += length;
            size += length;
        }
    }

    @Override
    public void write(char[] text, int offset, int length) {
        write(new String(text, offset, length));
    }

    private void checkSpace(int length) {
        if (length > limit - size) {
            throw new LimitExceeded("the output exceeds the limit of " + Quantity.bytes(limit)
                    + (limit < MAX_BYTES ? ", which is half of the heap" : ""));
        }
    }

    byte[] toByteArray() {
        byte[] bytes = new byte[size];
        for (int start = 0; start < size; start += BLOCK_BYTES) {
            System.arraycopy(blocks.get(start / BLOCK_BYTES), 0, bytes, start, Math.min(BLOCK_BYTES, size - start));
        }
        return bytes;
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
