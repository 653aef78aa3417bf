package dev.rumor.storage.migration;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.rumor.storage.log.Block;
import dev.rumor.storage.log.BufferedFileReader;
import dev.rumor.storage.log.Segment;
import dev.rumor.storage.migration.Format1Sequences.Range;
import dev.rumor.wire.records.Format1Stream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads one segment in format 1, with the rules of release 0.1 for damage and for interrupted writes. It keeps one
/// group in memory, and does not change the file.
///
/// The head of a group contains the synced offset, the number of blocks, whether they contain state, and the
/// sequences of its runs. The head of a run contains the stream, the first sequence, its clock, and the length and two
/// checksums of each record.
@NullMarked
final class Format1Scanner {

    /// An intact record.
    record Record(Format1Stream stream, long sequence, long clock, byte[] bytes) {}

    /// Receives each record once, in the order of the log.
    @FunctionalInterface
    interface Receiver {
        void receive(Record record) throws IOException;
    }

    private record Claim(Format1Stream stream, Range sequences) {}

    /// The blocks of one sync.
    private static final class Group {
        private final int firstIndex;
        private final long position;
        private final List<Claim> claims = new ArrayList<>();
        private final List<Record> records = new ArrayList<>();
        private byte @Nullable [] state;
        private int lastIndex;
        private boolean hasHeader;
        private boolean hasState;
        private boolean isDamaged;

        /// Whether blocks are missing that no header describes.
        private boolean hasUnknownLoss;

        Group(int firstIndex, long position) {
            this.firstIndex = firstIndex;
            this.lastIndex = firstIndex;
            this.position = position;
        }
    }

    private final Segment segment;
    private final BufferedFileReader file;
    private final Format1State state;
    private final Receiver receiver;
    private Group group = new Group(0, Segment.HEADER_BYTES);
    private long end = Segment.HEADER_BYTES;
    private int nextIndex;
    private boolean hasDamage;

    Format1Scanner(Segment segment, BufferedFileReader file, Format1State state, Receiver receiver) {
        this.segment = segment;
        this.file = file;
        this.state = state;
        this.receiver = receiver;
        group.hasHeader = true; // an empty group precedes the first block
        group.lastIndex = -1;
    }

    /// @param isNewest whether the segment can end with an interrupted write, which was never confirmed
    void scan(boolean isNewest) throws IOException {
        for (Format1Block block = Format1Block.findNext(file, segment.salt, end);
                block != null;
                block = Format1Block.findNext(file, segment.salt, end)) {
            if (block.index() > nextIndex) {
                addMissingBlocks(block);
            }
            add(block);
            nextIndex = block.index() + 1;
            end = block.end();
        }
        if (isNewest && !isGroupComplete()) {
            end = group.position;
        } else {
            applyGroup();
        }
    }

    /// The number of bytes after the last group that counts.
    long unusedBytes() {
        return file.size() - end;
    }

    boolean hasDamage() {
        return hasDamage;
    }

    private boolean isGroupComplete() {
        return group.hasHeader && !group.isDamaged && nextIndex == group.lastIndex + 1;
    }

    /// A missing group of one block is harmless, because it contained only a synced offset.
    private void addMissingBlocks(Format1Block next) throws IOException {
        group.isDamaged |= nextIndex <= group.lastIndex;
        if (next.group() == group.firstIndex) {
            group.hasUnknownLoss |= !group.hasHeader;
            hasDamage |= group.lastIndex < 0;
            return;
        }
        hasDamage = true;
        if (next.group() - Math.max(nextIndex, group.lastIndex + 1) > 1) {
            state.markIncomplete();
        }
        if (next.kind() != Block.Kind.GROUP) {
            applyGroup();
            group = new Group(next.group(), end);
            group.hasUnknownLoss = next.index() - next.group() > 1;
        }
    }

    private void add(Format1Block block) throws IOException {
        ByteBuffer head = block.head();
        group.hasState |= block.kind() == Block.Kind.STATE;
        if (block.kind() == Block.Kind.GROUP) {
            beginGroup(block, head);
        } else if (head == null) {
            group.isDamaged = true;
            group.hasUnknownLoss |= block.kind() == Block.Kind.RUN && !group.hasHeader;
        } else if (block.kind() == Block.Kind.RUN) {
            addRun(head, block.body());
        } else {
            group.state = take(head, head.remaining());
        }
    }

    private void beginGroup(Format1Block block, @Nullable ByteBuffer head) throws IOException {
        // Ignore an incomplete group that was not durable when the next group began: its write was interrupted.
        if (head == null || isGroupComplete() || segment.logOffset + group.position < head.getLong(0)) {
            applyGroup();
        } else {
            hasDamage = true;
        }
        group = new Group(block.index(), block.position());
        if (head != null) {
            group.hasHeader = true;
            group.lastIndex = block.index() + head.position(Long.BYTES).getInt();
            group.hasState = head.getInt() == 1;
            for (int left = head.getInt(); left > 0; left--) {
                group.claims.add(new Claim(stream(head), new Range(head.getLong(), head.getLong())));
            }
        }
    }

    private void addRun(ByteBuffer head, ByteBuffer body) {
        Format1Stream stream = stream(head);
        long first = head.getLong();
        long clock = head.getLong();
        int count = head.getInt();
        group.claims.add(new Claim(stream, new Range(first, first + count - 1)));
        for (int k = 0; k < count; k++) {
            byte[] bytes = take(body, head.getInt());
            head.getInt(); // the checksum for other members
            if (Block.checksum(ByteBuffer.wrap(bytes)) == head.getInt()) {
                group.records.add(new Record(stream, first + k, clock + k, bytes));
            } else {
                group.isDamaged = true;
            }
        }
    }

    private static Format1Stream stream(ByteBuffer head) {
        return new Format1Stream(new String(take(head, head.get()), US_ASCII), head.getLong(), head.getInt());
    }

    private static byte[] take(ByteBuffer buffer, int length) {
        byte[] bytes = new byte[length];
        buffer.get(bytes);
        return bytes;
    }

    private void applyGroup() throws IOException {
        hasDamage |= !isGroupComplete();
        if (group.hasUnknownLoss) {
            state.markIncomplete();
        }
        group.claims.forEach(claim -> state.log(claim.stream).held.add(claim.sequences));
        for (Record record : group.records) {
            // The log contains a record twice if the node has fetched it again after a read error.
            if (state.log(record.stream).found.add(record.sequence)) {
                receiver.receive(record);
            }
        }
        if (group.state != null) {
            state.apply(group.state);
        } else if (group.hasState && group.firstIndex > 0) {
            state.markIncomplete();
        }
    }
}
