package dev.rumor.storage.migration;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.rumor.state.apply.Commit;
import dev.rumor.state.apply.StoredKeys;
import dev.rumor.state.cluster.ClusterNotes;
import dev.rumor.storage.Disk;
import dev.rumor.storage.log.Block;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The small files of release 0.3. Each has a CRC-32C.
@NullMarked
record NoteFiles(Disk disk) {

    static final String NOTES = "notes";
    static final String ROLLOUTS = "rollouts";

    /// States that no save of the rollouts is missing.
    static final String COMPLETE = "rollouts.complete";

    private boolean has(String name) throws IOException {
        return disk.fileNames().contains(name);
    }

    /// Empty if the file is missing or damaged. The checksum follows the content.
    Optional<byte[]> read(String name) throws IOException {
        byte[] all = has(name) ? disk.read(name) : new byte[0];
        byte[] content = Arrays.copyOf(all, Math.max(0, all.length - Integer.BYTES));
        return Optional.of(content).filter(any -> Arrays.equals(all, withChecksum(content)));
    }

    static byte[] withChecksum(byte[] content) {
        return ByteBuffer.allocate(content.length + Integer.BYTES)
                .put(content)
                .putInt(Block.checksum(ByteBuffer.wrap(content)))
                .array();
    }

    /// @param isNew whether no release has used the directory
    Commit.Notes readNotes(boolean isNew) throws IOException {
        ClusterNotes missing = isNew || has(NOTES) ? ClusterNotes.NEW : ClusterNotes.NONE;
        byte[] rollouts =
                has(ROLLOUTS) ? decodeRollouts(new String(disk.read(ROLLOUTS), US_ASCII).strip()) : new byte[0];
        return new Commit.Notes(read(NOTES).orElseGet(missing::encode), rollouts, rollouts.length > 0 && has(COMPLETE));
    }

    /// The checksum precedes the content, both in hexadecimal digits.
    private static byte[] decodeRollouts(String text) {
        try {
            byte[] content = HexFormat.of().parseHex(text.substring(Math.min(text.length(), 2 * Integer.BYTES)));
            return encodeRollouts(content).equals(text) && content.length > 0 ? content : StoredKeys.damaged();
        } catch (IllegalArgumentException damaged) {
            return StoredKeys.damaged();
        }
    }

    private static String encodeRollouts(byte[] content) {
        return HexFormat.of().toHexDigits(Block.checksum(ByteBuffer.wrap(content)))
                + HexFormat.of().formatHex(content);
    }
}
