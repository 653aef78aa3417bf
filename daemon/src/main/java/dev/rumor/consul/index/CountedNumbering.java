package dev.rumor.consul.index;

import java.time.Instant;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Compares the parts of a result with the [IndexTable], and gives the changed ones the number of their snapshot.
///
/// Snapshots get their numbers in the order in which they were taken. A change that a result lacks therefore gets a
/// higher index than this result, whichever thread finishes first.
final class CountedNumbering implements Numbering {

    /// Further rows of a list displace no others, so that an export does not erase the versions of watched keys.
    private static final int MAX_DISPLACING_ROWS = 1024;

    private final IndexTable table;
    private final Indexes.Source source;
    private final long snapshot;

    /// Zero until a change needs it.
    private long number;

    private long writeNumber;
    private long highest;
    private int added;
    private boolean hasChanged;

    CountedNumbering(IndexTable table, Indexes.Source source, long snapshot) {
        this.table = table;
        this.source = source;
        this.snapshot = snapshot;
    }

    private long number() {
        if (number == 0) {
            number = table.numberOf(source, snapshot);
        }
        return number;
    }

    @Override
    public void detach() {
        number();
    }

    @Override
    public ContentVersion key(String key, long hash, Instant written) {
        return observe(key, hash, 0);
    }

    @Override
    public ContentVersion row(long id, long hash, Instant written) {
        return observe(id, hash, 0);
    }

    @Override
    public ContentVersion result(long query, long hash, Instant written) {
        added = 0;
        return observe(query, hash, highest);
    }

    private ContentVersion observe(Object id, long hash, long atLeast) {
        ContentVersion version;
        synchronized (table) {
            version = table.get(id);
            boolean isFromLaterSnapshot = version != null && number != 0 && version.modified() > number;
            if (version == null || isFromLaterSnapshot || version.hash() != hash || version.modified() < atLeast) {
                boolean fits = version != null || added++ < MAX_DISPLACING_ROWS || table.hasRoom(id);
                version = changed(version, hash, number());
                hasChanged = true;
                if (fits && !isFromLaterSnapshot) {
                    table.put(id, version);
                }
            }
        }
        highest = Math.max(highest, version.modified());
        return shown(version);
    }

    private static ContentVersion changed(@Nullable ContentVersion old, long hash, long number) {
        return new ContentVersion(
                hash, old == null || old.hash() == ABSENT ? number : Math.min(old.created(), number), number);
    }

    /// Indexes begin again at 1 instead of leaving the range of 32-bit integers.
    private static ContentVersion shown(ContentVersion version) {
        return version.modified() <= IndexKind.MAX_COUNTED
                ? version
                : new ContentVersion(
                        version.hash(),
                        (version.created() - 1) % IndexKind.MAX_COUNTED + 1,
                        (version.modified() - 1) % IndexKind.MAX_COUNTED + 1);
    }

    @Override
    public void noteDeletions(String prefix, Predicate<String> isDeleted) {
        if (hasChanged) {
            table.keysWithValue(prefix).stream().filter(isDeleted).forEach(key -> observe(key, ABSENT, 0));
        }
    }

    @Override
    public ContentVersion write(String key, long hash, Instant written) {
        ContentVersion old = table.get(key);
        if (writeNumber == 0) {
            writeNumber = table.numberOfWrite();
        }
        return shown(old != null && old.hash() == hash ? old : changed(old, hash, writeNumber));
    }

    /// If a result with a higher number lacks the value, the next read must give the value a still higher one.
    @Override
    public void stored(String key, ContentVersion version) {
        synchronized (table) {
            ContentVersion old = table.get(key);
            if (old == null || old.hash() != version.hash() && old.modified() < writeNumber) {
                table.put(key, changed(old, table.counter() == writeNumber ? version.hash() : UNKNOWN, writeNumber));
            }
        }
    }
}
