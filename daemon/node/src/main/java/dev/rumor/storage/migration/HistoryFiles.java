package dev.rumor.storage.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.history.OldValue;
import dev.rumor.state.history.Revision;
import dev.rumor.state.map.MapProgress;
import dev.rumor.storage.log.Block;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/// The history of release 0.3: a manifest, and numbered files of revisions. Numbers are big-endian.
@NullMarked
final class HistoryFiles {

    static final String MANIFEST = "history";

    // The bits above the ordinal of the past.
    private static final int WHILE_UP = 4;
    private static final int EXPIRES = 8;
    private static final int HAS_FLAGS = 16;
    private static final int OF_ROLLOUT = 32;
    private static final int UNKNOWN_END = 64;

    /// The length of a deletion. Other negative lengths are missing values.
    private static final int DELETED = -1;

    /// @param checkpoints identify the latest saved maps whose writes are all in the files
    /// @param files their names and sizes
    record Manifest(long horizon, List<Long> checkpoints, Map<String, Long> files) {}

    private HistoryFiles() {}

    static boolean isFile(String name) {
        return name.matches(MANIFEST + "-[1-9][0-9]{0,17}");
    }

    static long checkpoint(MapProgress progress) {
        return progress.origins().entrySet().stream()
                .filter(each -> each.getValue().number() > 0)
                .mapToLong(each ->
                        Hash.combine(Hash.of(each.getKey()), each.getValue().number()))
                .sum();
    }

    /// The first number is the format, which is always 1.
    static Manifest decodeManifest(byte[] bytes) {
        LongBuffer in = ByteBuffer.wrap(bytes).asLongBuffer().position(1);
        Manifest manifest = new Manifest(in.get(), new ArrayList<>(), new LinkedHashMap<>());
        for (long count = in.get(); count > 0; count--) {
            manifest.checkpoints().add(in.get());
        }
        while (in.hasRemaining()) {
            manifest.files().put(MANIFEST + "-" + in.get(), in.get());
        }
        return manifest;
    }

    /// Visits the revisions before the first damage, and returns whether the file is intact. Each has the length
    /// and the checksum of its header, the header, and its value.
    static boolean read(Path file, long expectedBytes, BiConsumer<String, Revision> visitor) throws IOException {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            for (int first = in.read(); first >= 0; first = in.read()) {
                int length = first << Byte.SIZE | in.readUnsignedByte();
                int checksum = in.readInt();
                ByteBuffer header = ByteBuffer.wrap(in.readNBytes(length));
                if (length == 0 || Block.checksum(header.duplicate()) != checksum) {
                    return false;
                }
                int size = header.getInt();
                byte[] bytes = in.readNBytes(Math.max(0, size));
                if (Block.checksum(ByteBuffer.wrap(bytes)) != header.getInt()) {
                    return false;
                }
                OldValue none = size == DELETED ? OldValue.None.DELETED : OldValue.None.MISSING;
                visitor.accept(text(header), decode(header, size < 0 ? none : new OldValue.InMemory(bytes)));
            }
            return Files.size(file) >= expectedBytes;
        } catch (EOFException | NoSuchFileException damaged) {
            return false;
        }
    }

    private static Revision decode(ByteBuffer in, OldValue value) {
        int bits = in.get();
        StateRecordId id = new StateRecordId(new Origin(text(in), in.getInt()), in.getLong());
        return new Revision(
                new WriteVersion(in.getLong(), id),
                in.getLong(),
                value,
                new Lifetime((bits & WHILE_UP) != 0, (bits & EXPIRES) == 0 ? Lifetime.NEVER : in.getLong()),
                (bits & HAS_FLAGS) == 0 ? 0 : in.getLong(),
                text(in),
                text(in),
                (bits & OF_ROLLOUT) != 0,
                Revision.Past.values()[bits % WHILE_UP],
                in.getLong(),
                (bits & UNKNOWN_END) != 0,
                false,
                false,
                false);
    }

    private static String text(ByteBuffer in) {
        byte[] bytes = new byte[in.getChar()];
        in.get(bytes);
        return new String(bytes, UTF_8);
    }
}
