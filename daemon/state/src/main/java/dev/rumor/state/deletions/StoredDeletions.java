package dev.rumor.state.deletions;

import static dev.rumor.state.store.StoreException.decode;

import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.RowStore.Table;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/// The rows of the [Deletions]: one for each bucket, and a summary with the horizon and the hash of the buckets. They
/// are among the notes.
public record StoredDeletions(RowStore rows) {

    private static final String SUMMARY = "deletions";
    private static final String BUCKET = "deletions/";

    /// @param isComplete false if the rows do not match their summary
    public record Loaded(Deletions deletions, boolean isComplete) {}

    /// @param changed the indexes of the buckets that the store lacks
    /// @param removedTimestamp that of the map in the same commit
    public void write(Deletions deletions, Collection<Integer> changed, long removedTimestamp) {
        changed.forEach(index ->
                rows.put(Table.NOTES, BUCKET + index, deletions.bucket(index).bytes()));
        long removed = Math.max(removedTimestamp, deletions.newest());
        byte[] summary = removed == 0
                ? null
                : deletions
                        .horizon()
                        .encode(new Encoder())
                        .number(removed)
                        .fixed(deletions.hash())
                        .toBytes();
        if (!Arrays.equals(summary, rows.get(Table.NOTES, SUMMARY))) {
            rows.put(Table.NOTES, SUMMARY, summary);
        }
    }

    /// @param removedTimestamp that of the stored map. If it is higher than the one in the summary, an earlier release
    ///     has removed tombstones without keeping their deletions
    public Loaded load(long removedTimestamp) {
        Map<Integer, Bucket> buckets = new TreeMap<>();
        rows.scan(Table.NOTES, BUCKET, (key, row) -> {
            if (key.startsWith(BUCKET)) {
                int index = Integer.parseInt(key.substring(BUCKET.length()));
                buckets.put(index, decode(() -> Bucket.decode(index, row)));
            }
            return key.startsWith(BUCKET);
        });
        Deletions found = Deletions.NONE.replacing(buckets);
        byte[] row = rows.get(Table.NOTES, SUMMARY);
        if (row == null) {
            return new Loaded(found.with(Horizon.at(removedTimestamp)), buckets.isEmpty());
        }
        return decode(() -> {
            Decoder summary = new Decoder(row);
            Horizon saved = Horizon.decode(summary);
            Horizon horizon = summary.timestamp() < removedTimestamp ? Horizon.at(removedTimestamp) : saved;
            return new Loaded(found.with(horizon), summary.fixed() == found.hash());
        });
    }
}
