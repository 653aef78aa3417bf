package dev.rumor.backup;

import dev.rumor.api.BackupPart;
import dev.rumor.backup.BackupFormat.Header;
import dev.rumor.client.wire.Sha256;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.KeyEntry;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;

/// Joins blocks to the parts of one file, see [BackupFormat]. One thread uses it at a time.
final class BackupEncoder {

    private final Header header;
    private final BackupFormat.Totals totals = new BackupFormat.Totals();

    /// The checksum at the end of the file, and that of the whole file.
    private final MessageDigest ofBlocks = Sha256.newDigest();

    private final MessageDigest ofFile = Sha256.newDigest();

    private ByteArrayOutputStream part = new ByteArrayOutputStream();
    private int items;
    private long fileBytes;

    BackupEncoder(Header header) {
        this.header = header;
        append(BackupFormat.MAGIC);
        append(new byte[] {BackupFormat.VERSION});
        block(BackupFormat.HEADER, BackupFormat.encode(header));
    }

    void add(KeyEntry entry) {
        block(BackupFormat.ENTRY, BackupFormat.encode(entry));
        totals.add(entry);
        items++;
    }

    void addWrite(Encoder write) {
        block(BackupFormat.WRITE, write);
        totals.addWrite();
        items++;
    }

    void block(int kind, Encoder content) {
        append(ByteBuffer.allocate(BackupFormat.BLOCK_HEAD_BYTES)
                .put((byte) kind)
                .putInt(content.size())
                .array());
        append(content.toBytes());
    }

    private void append(byte[] bytes) {
        part.writeBytes(bytes);
        ofBlocks.update(bytes);
        ofFile.update(bytes);
        fileBytes += bytes.length;
    }

    int partBytes() {
        return part.size();
    }

    BackupPart takePart() {
        BackupPart taken = new BackupPart(part.toByteArray(), items, Optional.empty());
        part = new ByteArrayOutputStream();
        items = 0;
        return taken;
    }

    /// Returns the last part.
    BackupPart finish(long horizonMillis) {
        block(BackupFormat.END, BackupFormat.encodeEnd(horizonMillis));
        append(ofBlocks.digest());
        String sha256 = HexFormat.of().formatHex(ofFile.digest());
        return new BackupPart(part.toByteArray(), items, Optional.of(totals.summary(header, fileBytes, sha256)));
    }
}
