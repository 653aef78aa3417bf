package dev.rumor.consul.index;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.slf4j.Logger;

/// The indexes of one daemon.
public final class Indexes implements AutoCloseable {

    public enum Source {
        KEYS,
        CATALOG
    }

    static final long MAX_TABLE_BYTES = Math.min(Runtime.getRuntime().maxMemory() / 32, 32 << 20);

    private final IndexTable table;
    private final Optional<IndexFile> file;
    private final boolean isPortable;
    private final IssuedIndexes issued = new IssuedIndexes();

    /// @param directory empty if the node keeps nothing on disk
    /// @param isPortable whether all clients get portable indexes
    public Indexes(Optional<Path> directory, boolean isPortable, Logger log) {
        this.isPortable = isPortable;
        file = directory.map(path -> new IndexFile(path, log));
        IndexTable.Content saved = file.flatMap(IndexFile::load).orElseGet(Indexes::empty);
        table = new IndexTable(saved, MAX_TABLE_BYTES);
        for (Map.Entry<Object, ContentVersion> each : saved.versions()) {
            if (each.getKey() instanceof Long query) {
                issued.add(query, each.getValue());
            }
        }
        file.ifPresent(each -> each.follow(table));
    }

    /// Counters begin at random, so that two daemons rarely use the same numbers. They begin above the portable
    /// index of a missing key.
    private static IndexTable.Content empty() {
        return new IndexTable.Content(ThreadLocalRandom.current().nextLong(1 << 24, 1 << 28), List.of());
    }

    /// @param known the index of a request, or 0
    public IndexKind kindOf(long known) {
        return isPortable || Long.compareUnsigned(known, IndexKind.MAX_COUNTED) > 0
                ? IndexKind.PORTABLE
                : IndexKind.COUNTED;
    }

    /// Runs a short task that takes a snapshot, and then uses or detaches its [#numbering].
    public <T> T inOrder(Supplier<T> task) {
        synchronized (table) {
            return task.get();
        }
    }

    /// @param snapshot differs for snapshots with different content
    public Numbering numbering(IndexKind kind, Source source, long snapshot) {
        return kind == IndexKind.COUNTED ? new CountedNumbering(table, source, snapshot) : PortableNumbering.INSTANCE;
    }

    public IssuedIndexes issued() {
        return issued;
    }

    @Override
    public void close() {
        file.ifPresent(IndexFile::close);
    }
}
