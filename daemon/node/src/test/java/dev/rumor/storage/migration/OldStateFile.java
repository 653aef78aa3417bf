package dev.rumor.storage.migration;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.Format;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.map.StateMap;
import dev.rumor.storage.log.Block;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Writes a file `state` of release 0.3 that is too large for a sample.
public final class OldStateFile {

    private static final int ORIGIN = 1;
    private static final int ENTRY = 2;
    private static final int END = 3;

    private OldStateFile() {}

    /// Replaces the file. The keys are `k1`, `k2` and so on, and each has a chunk of its own.
    public static StateMap write(Path directory, int keys, int valueBytes) throws IOException {
        StateMap map = new StateMap();
        Origin origin = new Origin("n1", 1);
        try (OutputStream file = Files.newOutputStream(directory.resolve(StateFile.NAME))) {
            for (int k = 1; k <= keys; k++) {
                Change change = new Change("k" + k, new byte[valueBytes], Lifetime.PERMANENT, new Writes(0, List.of()));
                map.apply(new StateRecordId(origin, k), k, new StateRecord(k, List.of(change)));
                file.write(chunk(item(ENTRY).entry(map.get("k" + k)).toBytes()));
            }
            Encoder progress = item(ORIGIN)
                    .origin(origin)
                    .progress(map.progress().origins().get(origin));
            file.write(chunk(progress.attributes(Attributes.NONE).toBytes()));
            file.write(chunk(item(END).number(0).attributes(Attributes.NONE).toBytes()));
        }
        return map;
    }

    private static Encoder item(int kind) {
        return Encoder.begin(Format.TAGGED).number(kind);
    }

    static byte[] chunk(byte[] content) {
        return ByteBuffer.allocate(8 + content.length)
                .putInt(content.length)
                .putInt(Block.checksum(ByteBuffer.wrap(content)))
                .put(content)
                .array();
    }
}
