package dev.rumor.storage.migration;

import dev.rumor.protocol.log.Run;
import dev.rumor.state.map.StateMap;
import dev.rumor.storage.Disk;
import dev.rumor.storage.log.GroupHeader;
import dev.rumor.storage.log.LogState;
import dev.rumor.storage.log.LogWriter.WriteRequest;
import dev.rumor.storage.log.ReusableFiles;
import dev.rumor.storage.log.Segment;
import dev.rumor.storage.log.SegmentWriter;
import dev.rumor.storage.log.StateChange;
import dev.rumor.storage.log.StoreOptions;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Writes the records and the state of a log in format 1 as new segments, and as a file of saved keys.
@NullMarked
final class Format1Converter implements Closeable {
    private static final long MAX_GROUP_BYTES = 4 << 20;

    private final Disk disk;
    private final StoreOptions options;
    private final List<Format1Log> logs;
    private final LogState state = new LogState();
    private final List<WriteRequest.AppendRun> group = new ArrayList<>();
    private long groupCost;
    private SegmentWriter writer;

    /// @param old the result of reading the whole log
    /// @param firstNumber the number of the first new segment
    Format1Converter(Disk disk, StoreOptions options, Format1State old, long firstNumber) throws IOException {
        this.disk = disk;
        this.options = options;
        this.logs = old.logs();
        old.origin(options.name()).ifPresent(origin -> state.apply(new StateChange.OriginOpened(origin)));
        old.entries().forEach(entry -> state.apply(new StateChange.EntrySaved(entry)));
        logs.forEach(log -> state.apply(log.describeEmpty()));
        Segment first = new Segment(firstNumber, 0, options.saltSource().getAsLong(), false);
        this.writer = SegmentWriter.create(disk, first, state);
    }

    void add(Format1Scanner.Record record) throws IOException {
        Run run = record.stream().run(record.sequence(), record.clock(), record.bytes());
        group.add(new WriteRequest.AppendRun(run, false, true));
        groupCost += run.cost();
        boolean isSegmentFull = writer.cost() + groupCost >= options.segmentBytes();
        if (isSegmentFull || groupCost >= MAX_GROUP_BYTES) {
            writeGroup();
        }
        if (isSegmentFull) {
            ReusableFiles none = new ReusableFiles(disk, options.wallMillis());
            writer = writer.createNext(options.saltSource().getAsLong(), state, none);
        }
    }

    private void writeGroup() throws IOException {
        GroupHeader header = writer.writeGroup(group, List.of());
        state.addRuns(header.runs(), header.lastClock());
        group.clear();
        groupCost = 0;
    }

    /// All files are durable when this method returns.
    void finish() throws IOException {
        writeGroup();
        List<StateChange> changes = new ArrayList<>();
        logs.forEach(log -> changes.addAll(log.describe()));
        changes.add(new StateChange.CleanShutdown());
        writer.writeGroup(List.of(), changes);

        // Format 1 has no keys. Without this file, the node would ask for the changes in trimmed and missing records.
        StateMap keys = new StateMap();
        logs.forEach(log -> keys.skip(log.stream.origin(), log.end().number()));
        try (Disk.File file = disk.create(StateFile.NAME)) {
            new StateFile(file).writeWithoutKeys(keys.progress());
        }
        disk.sync();
    }

    @Override
    public void close() throws IOException {
        writer.close();
    }
}
