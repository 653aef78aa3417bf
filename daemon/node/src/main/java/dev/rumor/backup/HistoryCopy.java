package dev.rumor.backup;

import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.history.HistoryView;
import dev.rumor.state.history.KeyTimeline;
import dev.rumor.state.history.Revision;
import dev.rumor.state.map.MapProgress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the history as it was at a snapshot of the map, in short queries. The store continues to commit between
/// them, so this class omits the later writes.
///
/// Later writes can also displace earlier ones before the copy reaches their key. Each write names its predecessor,
/// so the restored history shows this as a gap.
record HistoryCopy(Entries entries, MapProgress progress) {

    /// Limits the time of a query that finds few writes.
    private static final int MAX_KEYS = 10_000;

    /// @param after the last write of this key that was copied, or null
    record Place(String key, @Nullable WriteVersion after) {
        static final Place START = new Place("", null);
    }

    /// @param horizonMillis the end of the last gap
    /// @param next null after the last page
    record Page(
            List<Encoder> writes,
            long horizonMillis,
            @Nullable Place next) {}

    /// Runs on the thread of the store, which can repeat the call.
    ///
    /// @param maxBytes a page ends with the first write that reaches this size
    Page read(HistoryView view, Place from, int maxBytes) {
        view.skipTo(from.key());
        List<Encoder> writes = new ArrayList<>();
        long horizon = 0;
        long bytes = 0;
        int keys = 0;
        for (KeyTimeline key = view.next(); key != null; key = view.next()) {
            if (++keys > MAX_KEYS) {
                return new Page(writes, horizon, new Place(key.key(), null));
            }
            KeyEntry entry = entries.get(key.key());
            List<Revision> earlier = upToSnapshot(key, entry);
            horizon = Math.max(horizon, Math.max(key.horizon(), earlier.isEmpty() ? displacedUntil(key) : 0));
            WriteVersion after = key.key().equals(from.key()) ? from.after() : null;
            for (Revision each : earlier) {
                boolean isInEntry = isInEntry(each, entry);
                if (after != null && each.version().compareTo(after) <= 0 || isInEntry && isOnlyFromMap(each)) {
                    continue;
                }
                writes.add(BackupFormat.encode(new BackupFormat.Write(key.key(), each), !isInEntry));
                bytes += writes.getLast().size();
                if (bytes >= maxBytes) {
                    return new Page(writes, horizon, new Place(key.key(), each.version()));
                }
            }
        }
        return new Page(writes, Math.max(horizon, view.horizon()), null);
    }

    private List<Revision> upToSnapshot(KeyTimeline key, @Nullable KeyEntry entry) {
        return key.all().stream()
                .filter(each -> isInSnapshot(each.version(), entry))
                .sorted(Comparator.comparing(Revision::version))
                .toList();
    }

    /// A comparison can bring an entry before its record, and also after the map has passed this record.
    private boolean isInSnapshot(WriteVersion write, @Nullable KeyEntry entry) {
        if (entry == null) {
            return progress.includes(write);
        }
        boolean isMissed =
                write.compareTo(entry.version()) > 0 && entry.writes().lacks(write);
        return entry.version().isSameWrite(write) || progress.includes(write) && !isMissed;
    }

    /// Without an entry, nothing else would show that later writes have displaced all writes of a deleted key.
    private long displacedUntil(KeyTimeline key) {
        boolean isDisplaced =
                entries.get(key.key()) == null && key.all().getFirst().past() != Revision.Past.CREATED;
        return isDisplaced ? progress.removedTimestamp() >>> Run.CLOCK_COUNTER_BITS : 0;
    }

    /// The history keeps a value that lives only while its writer is up, because a restore ends it.
    private static boolean isInEntry(Revision write, @Nullable KeyEntry entry) {
        return entry != null
                && !entry.isTombstone()
                && !entry.lifetime().isWhileUp()
                && entry.version().isSameWrite(write.version());
    }

    /// The restored node derives such a write from its entry again.
    private static boolean isOnlyFromMap(Revision write) {
        return write.past() == Revision.Past.UNKNOWN && !write.hasUnknownEnd() && !write.isLate();
    }
}
