package dev.rumor.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import java.util.Arrays;
import java.util.Random;

/// Creates runs. Their positions and content depend only on the origin and the numbers, so tests need not keep
/// them.
public final class TestRuns {

    public static final Origin A = new Origin("a", 1);
    static final Origin BRANCH = new Origin("a", 2);
    static final Origin B = new Origin("b", 1);

    private static final int DEFAULT_LENGTH = 20;

    private TestRuns() {}

    /// The position after the record with this number.
    static Position position(Origin origin, long number) {
        return number == 0 ? Position.START : new Position(number, Hash.combine(Hash.of(origin), number));
    }

    static Gap gap(Origin origin, long after, long upTo) {
        return new Gap(position(origin, after), position(origin, upTo));
    }

    public static Run run(Origin origin, long first, long last) {
        return run(origin, first, last, DEFAULT_LENGTH);
    }

    /// Creates a run that follows the record `first - 1`.
    public static Run run(Origin origin, long first, long last, int length) {
        return runWithTime(500_000 + last, origin, first, last, length);
    }

    static Run runWithTime(long millis, Origin origin, long first, long last, int length) {
        return runAfter(position(origin, first - 1), millis, origin, first, last, length);
    }

    static Run runAfter(Position previous, long millis, Origin origin, long first, long last, int length) {
        int count = (int) (last - first + 1);
        int[] lengths = new int[count];
        int size = 0;
        for (int k = 0; k < count; k++) {
            lengths[k] = (int) (length + (first + k) % 4);
            size += lengths[k];
        }
        byte[] bytes = new byte[size];
        int offset = 0;
        for (int k = 0; k < count; k++) {
            System.arraycopy(record(first + k, lengths[k]), 0, bytes, offset, lengths[k]);
            offset += lengths[k];
        }
        long hash = position(origin, last).hash();
        return new Run(origin, previous, first, millis << 16, lengths, bytes, hash);
    }

    private static byte[] record(long number, int length) {
        byte[] record = new byte[length];
        new Random(number).nextBytes(record);
        return record;
    }

    /// Checks that the records have the content that [#run] creates.
    static void checkContent(Run run) {
        int offset = 0;
        for (int k = 0; k < run.count(); k++) {
            byte[] found = Arrays.copyOfRange(run.bytes(), offset, offset + run.length(k));
            assertThat(found).as("%s, record %s", run, k).isEqualTo(record(run.first() + k, run.length(k)));
            offset += run.length(k);
        }
    }
}
