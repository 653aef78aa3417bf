package dev.rumor.history;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The file `history`: the format, the horizon, the number of checkpoints, the checkpoints, and the number and the
/// size of each file, with eight bytes each. A CRC-32C follows.
///
/// @param checkpoints identify the latest saved maps whose writes are all in the files
/// @param sizes by the number of the file
record HistoryManifest(long horizon, List<Long> checkpoints, Map<Long, Long> sizes) {

    static final String NAME = HistoryMedium.PREFIX;

    private static final String TEMPORARY = NAME + ".new";
    private static final long FORMAT = 1;
    private static final int MAX_BYTES = 16 << 10;

    /// Empty if the file is damaged or has another format.
    static Optional<HistoryManifest> read(HistoryMedium medium) throws IOException {
        ByteBuffer in = ByteBuffer.allocate(MAX_BYTES);
        medium.read(NAME, 0, in);
        int end = in.flip().limit() - Integer.BYTES;
        if (end < Long.BYTES
                || in.getInt(end) != RevisionCodec.checksum(in.array(), 0, end)
                || in.getLong() != FORMAT) {
            return Optional.empty();
        }
        HistoryManifest manifest = new HistoryManifest(in.getLong(), new ArrayList<>(), new TreeMap<>());
        for (long count = in.getLong(); count > 0; count--) {
            manifest.checkpoints.add(in.getLong());
        }
        while (in.position() < end) {
            manifest.sizes.put(in.getLong(), in.getLong());
        }
        return Optional.of(manifest);
    }

    void write(HistoryMedium medium, boolean syncs) throws IOException {
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES * (4 + checkpoints.size() + 2 * sizes.size()));
        out.putLong(FORMAT).putLong(horizon).putLong(checkpoints.size());
        checkpoints.forEach(out::putLong);
        sizes.forEach((number, size) -> out.putLong(number).putLong(size));
        out.putInt(RevisionCodec.checksum(out.array(), 0, out.position()));
        medium.delete(TEMPORARY);
        medium.append(TEMPORARY, out.flip());
        if (syncs) {
            medium.sync(TEMPORARY);
        }
        medium.rename(TEMPORARY, NAME);
    }
}
