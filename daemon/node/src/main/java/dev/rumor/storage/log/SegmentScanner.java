package dev.rumor.storage.log;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Run;
import java.util.ArrayList;
import java.util.List;

/// Reads one segment during [Recovery], block by block, and adds its content to the state and the index.
///
/// A group is applied when the next group begins or the segment ends, because the scanner cannot know earlier
/// whether the group is complete.
final class SegmentScanner {
    private record FoundRun(Run run, long position) {}

    private final Segment segment;
    private final BufferedFileReader file;
    private final LogState state;
    private final LogIndex index;
    private long end = Segment.HEADER_BYTES;
    private long lastBlockEnd;
    private int nextBlockIndex;
    private boolean hasSnapshot;
    private boolean hasDamage;

    // The current group.
    private int groupFirstIndex;
    private long groupStart = end;
    private int groupLastIndex = -1;

    /// Null if the header is damaged. Before the first block, there is an empty group.
    private GroupHeader header = new GroupHeader(0, 0, false, 0, List.of());

    private boolean blocksMissing;

    /// Whether blocks are missing that no header describes.
    private boolean unknownBlocksMissing;

    private boolean stateExpected;
    private List<StateChange> foundState;
    private final List<FoundRun> foundRuns = new ArrayList<>();

    SegmentScanner(Segment segment, BufferedFileReader file, LogState state, LogIndex index) {
        this.segment = segment;
        this.file = file;
        this.state = state;
        this.index = index;
    }

    /// Reads all groups of the segment.
    ///
    /// @param isNewest whether this is the newest segment. If its last group is incomplete, the write was
    ///     interrupted, and the group is ignored.
    void scan(boolean isNewest) {
        for (Block block = Block.findNext(file, segment.salt, end);
                block != null;
                block = Block.findNext(file, segment.salt, block.end())) {
            if (block.index() > nextBlockIndex) {
                addMissingBlocks(block);
            }
            add(block);
            nextBlockIndex = block.index() + 1;
            end = block.end();
        }
        lastBlockEnd = end;
        if (isNewest && !isGroupComplete() && !file.hasReadErrors()) {
            nextBlockIndex = groupFirstIndex;
            end = groupStart;
        } else {
            applyGroup();
        }
    }

    Segment segment() {
        return segment;
    }

    /// The position after the last valid block.
    long end() {
        return end;
    }

    /// Like [#end], but includes the blocks of an interrupted write.
    long lastBlockEnd() {
        return lastBlockEnd;
    }

    /// The index of the next block that is appended to the segment.
    int nextBlockIndex() {
        return nextBlockIndex;
    }

    /// Whether the snapshot at the start of the segment is intact.
    boolean hasSnapshot() {
        return hasSnapshot;
    }

    boolean hasDamage() {
        return hasDamage;
    }

    private boolean isGroupComplete() {
        return header != null && !blocksMissing && nextBlockIndex == groupLastIndex + 1;
    }

    /// Handles a gap in the block indexes before `next`. The header of the current group lists the records in
    /// its missing blocks. If a complete group is missing, its content is unknown, and the state is incomplete.
    /// A missing group of one block is harmless, because it contained only a synced offset.
    private void addMissingBlocks(Block next) {
        int firstUnknown = Math.max(nextBlockIndex, groupLastIndex + 1);
        blocksMissing |= nextBlockIndex <= groupLastIndex;
        if (next.group() == groupFirstIndex) {
            unknownBlocksMissing |= header == null;
            return;
        }
        if (next.group() - firstUnknown > 1) {
            state.markIncomplete();
        }
        if (next.kind() != Block.Kind.GROUP) {
            applyGroup();
            beginGroup(next.group(), end, null);
            unknownBlocksMissing = next.index() - next.group() > 1;
        }
    }

    private void add(Block block) {
        switch (block.kind()) {
            case GROUP -> addGroupHeader(block);
            case RUN -> {
                Run run = RunBlock.decode(block);
                if (run != null) {
                    foundRuns.add(new FoundRun(run, block.position()));
                } else {
                    blocksMissing = true;
                    unknownBlocksMissing |= header == null;
                }
            }
            case STATE -> {
                stateExpected = true;
                if (block.content() != null) {
                    foundState = StateChange.decode(block.content());
                } else {
                    blocksMissing = true;
                }
            }
        }
    }

    private void addGroupHeader(Block block) {
        GroupHeader next = block.content() == null ? null : GroupHeader.decode(block.content());
        // Ignore an incomplete group that was not durable when the next group began: its write was interrupted.
        if (next == null || isGroupComplete() || segment.logOffset + groupStart < next.syncedOffset()) {
            applyGroup();
        }
        beginGroup(block.index(), block.position(), next);
    }

    private void beginGroup(int firstIndex, long position, GroupHeader groupHeader) {
        groupFirstIndex = firstIndex;
        groupStart = position;
        header = groupHeader;
        groupLastIndex = header == null ? firstIndex : firstIndex + header.blockCount();
        stateExpected = header != null && header.hasState();
        blocksMissing = false;
        unknownBlocksMissing = false;
        foundState = null;
        foundRuns.clear();
    }

    private void applyGroup() {
        hasDamage |= !isGroupComplete();
        if (unknownBlocksMissing) {
            state.markIncomplete();
        }
        if (header != null) {
            state.addRuns(header.runs(), header.lastClock());
        }
        foundRuns.forEach(this::applyRun);
        if (foundState != null) {
            foundState.forEach(this::applyChange);
            if (groupFirstIndex == 0) {
                hasSnapshot = true;
                state.correct(index);
            }
        } else if (stateExpected && groupFirstIndex > 0) {
            state.markIncomplete();
        }
    }

    private void applyRun(FoundRun found) {
        Run run = found.run;
        if (header == null) {
            state.addRuns(List.of(new Event.Stored(run.origin(), run.previous(), run.end())), run.clock());
        }
        index.getOrCreate(run.origin()).add(run, segment.location(found.position));
        segment.addRun(run, run.cost() - MigratedRuns.uncountedBytes(run));
    }

    private void applyChange(StateChange change) {
        boolean isMove = change instanceof StateChange.Moved && groupFirstIndex > 0;
        if (isMove || change instanceof StateChange.Snapshot) {
            // Adds gaps for damaged runs, which can move too.
            state.correct(index);
        }
        state.apply(change);
        if (change instanceof StateChange.Moved moved) {
            // Each snapshot repeats the change, but only the runs before its first occurrence have moved.
            if (index.get(moved.to()) == null) {
                index.move(moved.from(), moved.records().after(), moved.to());
            }
        } else if (change instanceof StateChange.Forgotten forgotten) {
            index.forget(forgotten.origin());
        }
    }
}
