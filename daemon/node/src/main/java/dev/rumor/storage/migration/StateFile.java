package dev.rumor.storage.migration;

import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.Format;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.OriginProgress;
import dev.rumor.state.map.ForgottenOrigins;
import dev.rumor.state.map.LostRecords;
import dev.rumor.state.map.MapProgress;
import dev.rumor.state.map.StoredMap;
import dev.rumor.storage.Disk;
import dev.rumor.storage.log.Block;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// The file `state` of releases 0.2 and 0.3: the map in chunks, each with its length and checksum.
@NullMarked
final class StateFile {

    static final String NAME = "state";

    private static final int HEADER_BYTES = 8;

    // The kinds of items in a chunk.
    private static final int ORIGIN = 1;
    private static final int ENTRY = 2;
    private static final int END = 3;
    private static final int FORGOTTEN = 4;

    private final Disk.File file;
    private long position;

    StateFile(Disk.File file) {
        this.file = file;
    }

    /// A hash of the lengths and checksums of all chunks. It ignores damage within a chunk.
    long fingerprint() throws IOException {
        long hash = 0;
        for (long next = 0; next < file.size(); ) {
            ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
            file.read(header, next);
            hash = Hash.combine(hash, header.getLong(0));
            next += HEADER_BYTES + Integer.toUnsignedLong(header.getInt(0));
        }
        return hash;
    }

    /// Passes the entries before a damage to the visitor.
    StoredMap.Head read(Consumer<KeyEntry> visitor) throws IOException, InvalidStateException {
        TreeMap<Origin, OriginProgress> origins = new TreeMap<>();
        ForgottenOrigins forgotten = ForgottenOrigins.NONE;
        while (true) {
            for (Decoder chunk = Decoder.begin(readChunk()); chunk.hasMore(); ) {
                switch ((int) chunk.number("kind of an item", FORGOTTEN)) {
                    case ORIGIN -> {
                        origins.put(chunk.origin(), chunk.progress());
                        chunk.attributes();
                    }
                    case ENTRY -> visitor.accept(chunk.entry());
                    case FORGOTTEN -> forgotten = ForgottenOrigins.decode(chunk);
                    case END -> {
                        MapProgress progress = new MapProgress(origins, chunk.timestamp(), forgotten, LostRecords.NONE);
                        byte[] unlogged = chunk.attributes().unloggedChanges();
                        if (chunk.hasMore()) {
                            throw new InvalidStateException("there is more data after the end of the map");
                        }
                        return new StoredMap.Head(progress, unlogged);
                    }
                    default -> throw new InvalidStateException("an item has the kind 0");
                }
            }
        }
    }

    private byte[] readChunk() throws IOException, InvalidStateException {
        ByteBuffer header = read(HEADER_BYTES);
        ByteBuffer chunk = read(header.getInt());
        int checksum = header.getInt();
        if (Block.checksum(chunk) != checksum) {
            throw new InvalidStateException("checksum mismatch before byte " + position);
        }
        return chunk.array();
    }

    private ByteBuffer read(int length) throws IOException, InvalidStateException {
        if (length < 0 || length > file.size() - position) {
            throw new InvalidStateException("the file ends at byte " + file.size());
        }
        ByteBuffer buffer = ByteBuffer.allocate(length);
        file.read(buffer, position);
        position += length;
        return buffer.flip();
    }

    /// Writes a map that has only the progress of its origins, in one chunk.
    void writeWithoutKeys(MapProgress progress) throws IOException {
        Encoder items = Encoder.begin(Format.POSITIONAL);
        progress.origins()
                .forEach((origin, each) -> items.number(ORIGIN).origin(origin).progress(each));
        byte[] chunk = items.number(END).number(progress.removedTimestamp()).toBytes();
        file.write(
                ByteBuffer.allocate(HEADER_BYTES + chunk.length)
                        .putInt(chunk.length)
                        .putInt(Block.checksum(ByteBuffer.wrap(chunk)))
                        .put(chunk)
                        .flip(),
                0);
        file.sync();
    }
}
