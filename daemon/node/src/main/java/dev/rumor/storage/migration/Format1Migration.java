package dev.rumor.storage.migration;

import dev.rumor.client.text.ShortList;
import dev.rumor.protocol.log.Run;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.Disk;
import dev.rumor.storage.log.StoreOptions;
import dev.rumor.storage.migration.Format1Sequences.Range;
import dev.rumor.wire.records.Format1Stream;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Migrates a log of release 0.1 (format 1) to format 2.
///
/// [Format1Reader] reads the old log twice: first to find its state and the space that the new log needs, and then to
/// pass the records to [Format1Converter]. [Format1Files] then replaces the files. [Format1Stream] defines the new
/// runs.
@NullMarked
public final class Format1Migration {
    /// The largest size of a block without its record and the name of its node: the header, the origin, the positions,
    /// the clock, the lengths, the checksum and the padding.
    private static final int RUN_BLOCK_BYTES = 92;

    /// The size of an entry in the header of a group without the name of its node.
    private static final int GROUP_ENTRY_BYTES = 37;

    /// An upper limit for the size of a log or a member in a snapshot, which each segment contains twice.
    private static final int SNAPSHOT_ENTRY_BYTES = 512;

    /// The heap that a start needs for the index and the position of each run, and for everything else.
    private static final int HEAP_BYTES_PER_RUN = 128;

    private static final long OTHER_HEAP_BYTES = 32 << 20;
    private static final long PROGRESS_MILLIS = 2_000;
    private static final int MAX_LOGGED_RANGES = 10;

    private final StoreOptions options;
    private final Logger log;
    private final Format1Files files;
    private long records;
    private long blockBytes;
    private long cost;
    private @Nullable Format1Stream lastStream;
    private long reportedMillis;

    private Format1Migration(StoreOptions options) {
        this.options = options;
        this.log = LoggerFactory.getLogger("rumor." + options.name() + ".migration");
        this.files = new Format1Files(options.disk());
        this.reportedMillis = options.wallMillis().getAsLong();
    }

    /// Migrates the log if it has format 1, or completes an interrupted migration.
    ///
    /// @param maxHeapBytes the memory that the node has for the migrated log
    /// @throws IOException with a message for the user; a later call can succeed
    public static void runIfNeeded(StoreOptions options, long maxHeapBytes) throws IOException {
        Format1Migration migration = new Format1Migration(options);
        if (migration.files.resume()) {
            migration.log.info("completed the interrupted migration of the record log from Rumor 0.1");
            return;
        }
        SortedSet<Long> segments = migration.files.oldSegments();
        if (!segments.isEmpty()) {
            migration.migrate(segments, maxHeapBytes);
        }
    }

    private void migrate(SortedSet<Long> segments, long maxHeapBytes) throws IOException {
        log.info("migrating the record log in {} from Rumor 0.1 (format 1) to format 2", options.disk());
        Format1Reader old;
        try {
            files.deleteTemporaryFiles();
            old = Format1Reader.read(options.disk(), segments, this::measure, progress("checked", segments));
            checkHeap(old.state(), maxHeapBytes);
            convert(old.state(), segments);
        } catch (IOException | IllegalArgumentException e) {
            String reason = e instanceof IOException error ? DataDirectory.reason(error) : e.getMessage();
            throw new IOException(
                    "the migration from Rumor 0.1 has failed, and the old files are unchanged: " + reason, e);
        }
        // After the next step, a crash would suppress these warnings forever.
        reportLosses(old);
        try {
            files.replace(segments.last() + 1);
        } catch (IOException e) {
            throw new IOException(
                    "the migration from Rumor 0.1 cannot replace the old files, and the next start continues it: "
                            + DataDirectory.reason(e),
                    e);
        }
        log.info("migrated {} records; Rumor 0.1 cannot open this directory any more", number(records));
    }

    private void measure(Format1Scanner.Record record) {
        int nameBytes = record.stream().node().length();
        records++;
        cost += Run.RUN_OVERHEAD_BYTES + Run.RECORD_OVERHEAD_BYTES + record.bytes().length;
        blockBytes += RUN_BLOCK_BYTES + nameBytes + record.bytes().length;
        blockBytes += record.stream().equals(lastStream) ? 0 : GROUP_ENTRY_BYTES + nameBytes;
        lastStream = record.stream();
    }

    /// Without this check, the node could replace the old files and then fail to load the new ones.
    private void checkHeap(Format1State state, long maxHeapBytes) throws IOException {
        long runs = records;
        for (Format1Log each : state.logs()) {
            runs += each.fetched().stream().mapToLong(Range::count).sum();
        }
        long neededBytes = OTHER_HEAP_BYTES + runs * HEAP_BYTES_PER_RUN;
        if (neededBytes > maxHeapBytes) {
            throw new IOException(number(runs) + " records need a heap of " + mebibytes(neededBytes)
                    + ", and this process has " + mebibytes(maxHeapBytes) + "; increase -Xmx");
        }
    }

    private void convert(Format1State state, SortedSet<Long> segments) throws IOException {
        Disk disk = files.temporaryDisk();
        long snapshotBytes = 2L * SNAPSHOT_ENTRY_BYTES * state.entries().size() + Disk.PAGE_BYTES;
        long neededBytes = blockBytes + (cost / options.segmentBytes() + 3) * snapshotBytes;
        String noSpace = "it needs " + mebibytes(neededBytes) + " of free space in " + options.disk()
                + "; free this space, and start the node again";
        if (!disk.hasSpace(neededBytes)) {
            throw new IOException("the disk is too full: " + noSpace);
        }
        log.info("converting {} records, which need up to {} of free space", number(records), mebibytes(neededBytes));
        try (Format1Converter converter = new Format1Converter(disk, options, state, segments.last() + 1)) {
            Format1Reader again =
                    Format1Reader.read(options.disk(), segments, converter::add, progress("converted", segments));
            checkEqual(state, again.state());
            converter.finish();
        } catch (IOException e) {
            files.deleteTemporaryFiles();
            throw disk.hasSpace(neededBytes) ? e : new IOException(DataDirectory.reason(e) + ": " + noSpace, e);
        }
    }

    /// A faulty disk can return other bytes for each read.
    private static void checkEqual(Format1State first, Format1State second) throws IOException {
        for (Format1Log each : first.logs()) {
            if (!each.found.ranges().equals(second.log(each.stream).found.ranges())) {
                throw new IOException("two reads of the log have returned different records of " + each.stream);
            }
        }
    }

    // --- messages

    private LongConsumer progress(String verb, SortedSet<Long> segments) {
        return done -> {
            long now = options.wallMillis().getAsLong();
            if (now - reportedMillis >= PROGRESS_MILLIS) {
                reportedMillis = now;
                log.info("migration: {} {} of {} segments", verb, done, segments.size());
            }
        };
    }

    private void reportLosses(Format1Reader old) throws IOException {
        if (old.discardedBytes() > 0) {
            log.warn("unclean shutdown of Rumor 0.1: discarded {} bytes", number(old.discardedBytes()));
        }
        if (!old.damagedFiles().isEmpty()) {
            log.warn(
                    "these files of Rumor 0.1 are damaged; the migration keeps their intact records: {}",
                    old.damagedFiles());
        }
        if (!old.state().isComplete()) {
            log.warn("a part of the log of Rumor 0.1 is missing; this node fetches its records from other members");
        }
        for (Format1Log each : old.state().logs()) {
            if (!each.damaged().isEmpty()) {
                log.warn("the records {} of {} are damaged", ranges(each.damaged()), each.stream);
            }
            if (!each.missing().isEmpty()) {
                log.warn(
                        "the records {} of {} are missing; this node fetches {} from other members",
                        ranges(each.missing()),
                        each.stream,
                        each.fetched().equals(each.missing()) ? "them" : "only " + ranges(each.fetched()));
            }
        }
    }

    private static String ranges(List<Range> ranges) {
        int more = ranges.size() - MAX_LOGGED_RANGES;
        return more > 0 ? ranges.subList(0, MAX_LOGGED_RANGES) + ShortList.more(more) + " ranges" : ranges.toString();
    }

    private static String number(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    private static String mebibytes(long bytes) {
        return number(Math.ceilDiv(bytes, 1 << 20)) + " MiB";
    }
}
