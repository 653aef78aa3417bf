package dev.rumor.wire.records;

import dev.rumor.client.wire.Format1Id;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/// The records of one start of a node of release 0.1, and the runs that they become in the migration.
///
/// Members migrate independently, and each of them can lack any part of a stream. They must still compute the same
/// runs and positions. Therefore each record becomes a run of its own, and the hash of a position depends only on the
/// stream and the number, not on earlier records. A checksum protects the content. Stored data depends on these rules,
/// so they must never change.
///
/// @param epoch see [Format1Id]
/// @param tag a random number that the node has chosen at its start. If two nodes have written records with the same
///     name and epoch, their hashes differ, and the members keep both logs.
@NullMarked
public record Format1Stream(String node, long epoch, int tag) {

    public static Origin origin(String node, int tag) {
        return new Origin(Format1Id.name(node), tag);
    }

    /// @throws IllegalArgumentException if the epoch is out of range; the message is for users
    public Origin origin() {
        return origin(node, id(0).tag());
    }

    private Format1Id id(long sequence) {
        return new Format1Id(node, epoch, sequence);
    }

    /// The position after this record; the start of the log for 0.
    public Position position(long sequence) {
        return sequence == 0 ? Position.START : position(tag, id(sequence).number());
    }

    /// The hash contains the tag, so that each position of a stream determines all others.
    private static Position position(int tag, long number) {
        return new Position(number, (long) tag << Integer.SIZE | Hash.combine(tag, number) >>> Integer.SIZE);
    }

    private static int tag(Position position) {
        return (int) (position.hash() >>> Integer.SIZE);
    }

    /// @param record the encoded record, which is the same in both formats
    public Run run(long sequence, long clock, byte[] record) {
        Position end = position(sequence);
        int[] lengths = {record.length};
        return RunCodec.withChecksum(
                new Run(origin(), position(sequence - 1), end.number(), clock, lengths, record, end.hash()));
    }

    /// Whether the migration has created this run. Such a run has no running hash that could be verified.
    public static boolean isMigrated(Run run) {
        return run.count() == 1 && isMigrated(run.end());
    }

    public static boolean isMigrated(Position position) {
        return Format1Id.isMigrated(position.number()) && position.equals(position(tag(position), position.number()));
    }

    /// The ends of the runs in a gap, without the last one. Empty unless the gap contains migrated records.
    public static List<Position> positionsInside(Gap gap) {
        Position last = gap.upTo();
        if (!isMigrated(last)) {
            return List.of();
        }
        long after = Math.max(gap.after().number(), last.number() - Format1Id.sequence(last.number()));
        return LongStream.range(after + 1, last.number())
                .mapToObj(number -> position(tag(last), number))
                .toList();
    }

    /// As in an id of 0.1.
    @Override
    public String toString() {
        return node + "/" + Long.toString(epoch, Character.MAX_RADIX);
    }
}
