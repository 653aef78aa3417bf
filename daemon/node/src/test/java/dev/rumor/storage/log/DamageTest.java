package dev.rumor.storage.log;

import static dev.rumor.storage.Disk.PAGE_BYTES;
import static dev.rumor.storage.log.TestRuns.A;
import static dev.rumor.storage.log.TestRuns.B;
import static dev.rumor.storage.log.TestRuns.gap;
import static dev.rumor.storage.log.TestRuns.position;
import static dev.rumor.storage.log.TestRuns.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Position;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The store detects damaged, missing and unreadable records, and still returns all other records.
class DamageTest {

    private final FaultyDisk disk = new FaultyDisk();

    /// Appends runs of three records to the log of `A`, and half as many runs of one record to the log of `B`.
    private void writeRecords(int count, int length) throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            for (int k = 1; k <= count; k++) {
                store.append(run(A, 3L * k - 2, 3L * k, length));
                if (k % 2 == 0) {
                    store.append(run(B, k / 2, k / 2, length));
                }
                if (k % 3 == 0) {
                    store.appendAndWait();
                }
            }
            store.appendAndWait();
            store.durableStore.skip(B, gap(B, count / 2, 1_000));
        }
    }

    private long bitOf(String segment, long first) {
        return 8L
                * FaultyDisk.indexOf(
                        disk.bytes(segment), run(A, first, first + 2, 8).bytes());
    }

    /// Checks that the result of the recovery contains all logs, and returns the damaged records.
    private static List<Gap> checkDamage(Recovery recovery, long lastOfA, long lastOfB) {
        assertThat(recovery.state().isComplete()).isTrue();
        Event.Started started = recovery.describe(0);
        assertThat(started.origin()).contains(A);
        assertThat(started.lastClock()).isEqualTo(run(A, lastOfA, lastOfA).clock());
        List<Gap> damaged = new ArrayList<>();
        assertThat(started.logs()).hasSize(2);
        for (Event.StoredLog log : started.logs()) {
            damaged.addAll(log.damaged());
            boolean isFirst = log.origin().equals(A);
            assertThat(log.begin()).isEqualTo(Position.START);
            assertThat(log.runEnds()).last().isEqualTo(position(log.origin(), isFirst ? lastOfA : 1_000));
            assertThat(log.skipped()).isEqualTo(isFirst ? List.of() : List.of(gap(B, lastOfB, 1_000)));
            assertThat(readableCount(log, isFirst ? 3 : 1))
                    .isEqualTo(recovery.index().get(log.origin()).recordCount());
        }
        return damaged;
    }

    /// The number of records that are neither damaged nor skipped.
    private static long readableCount(Event.StoredLog log, int recordsPerRun) {
        long count = log.runEnds().getLast().number();
        for (List<Gap> gaps : List.of(log.damaged(), log.skipped())) {
            for (Gap gap : gaps) {
                assertThat(gap.after().number() % recordsPerRun).isZero();
                count -= gap.upTo().number() - gap.after().number();
            }
        }
        return count;
    }

    /// The result of [TestStore#readable] for a log without the damaged records.
    private static String without(List<Gap> damaged, long last) {
        StringBuilder ranges = new StringBuilder();
        long after = 0;
        for (Gap gap : damaged) {
            if (gap.after().number() > after) {
                ranges.append(after + 1)
                        .append("..")
                        .append(gap.after().number())
                        .append(' ');
            }
            after = gap.upTo().number();
        }
        return after == last
                ? ranges.toString().strip()
                : ranges.append(after + 1).append("..") + "" + last;
    }

    // --- damage that is found at the start

    @Test
    void aFlippedBitDamagesOnlyTheAffectedRun() throws IOException {
        writeRecords(6, 8);
        String segment = disk.segmentNames().getFirst();
        long first = bitOf(segment, 4);
        for (long bit = 0; bit < 8L * disk.bytes(segment).length; bit++) {
            FaultyDisk flipped = disk.copy();
            flipped.flipBit(segment, bit);
            List<Gap> damaged = checkDamage(Recovery.run(flipped), 18, 3);
            if (bit >= first && bit < first + 8L * run(A, 4, 6, 8).bytes().length) {
                assertThat(damaged).as("bit %s", bit).containsExactly(gap(A, 3, 6));
            }
        }
    }

    @Test
    void damagedRecordsAreDetectedAndNeverReturned() throws IOException {
        writeRecords(400, 300);
        String segment = disk.segmentNames().getFirst();
        int pages = disk.bytes(segment).length / PAGE_BYTES;
        assertThat(pages).isGreaterThan(100);
        for (int page = 0; page < pages; page++) {
            FaultyDisk flipped = disk.copy();
            flipped.flipBit(segment, 8L * PAGE_BYTES * page + 8 * 2_000 + page % 8);
            checkDamage(Recovery.run(flipped), 1_200, 200);
            if (page % 10 == 0) {
                try (TestStore store = TestStore.open(flipped)) {
                    assertThat(store.readable(A)).isEqualTo(without(store.damaged(A), 1_200));
                    assertThat(store.readable(B)).isEqualTo(without(store.damaged(B), 200));
                }
            }
        }
    }

    @Test
    void aZeroedPageIsDetected() throws IOException {
        writeRecords(400, 300);
        String segment = disk.segmentNames().getFirst();
        byte[] whole = disk.bytes(segment);
        int lastUsedPage = lastUsedByte(whole) / PAGE_BYTES;
        for (int page = 1; page < whole.length / PAGE_BYTES; page++) {
            FaultyDisk zeroed = disk.copy();
            byte[] bytes = whole.clone();
            Arrays.fill(bytes, page * PAGE_BYTES, (page + 1) * PAGE_BYTES, (byte) 0);
            zeroed.replace(segment, bytes);
            Recovery recovery = Recovery.run(zeroed);
            if (recovery.discardedBytes() > 0) {
                assertThat(recovery.discardedBytes())
                        .as("only the interrupted write is discarded")
                        .isLessThan(3 * PAGE_BYTES);
            } else if (page == lastUsedPage) {
                // The zeros have replaced whole groups at the end of the log; see the next test.
                assertThat(recovery.describe(0).origin()).contains(A);
                assertThat(recovery.index().get(A).recordCount()).isGreaterThan(1_100);
            } else if (recovery.state().isComplete()) {
                checkDamage(recovery, 1_200, 200);
            } else {
                assertThat(recovery.describe(0).origin()).isEmpty();
                assertThat(recovery.index().get(A).recordCount()).isGreaterThan(1_100);
            }
        }
    }

    /// Nothing distinguishes such a file from one whose last writes never reached the disk.
    @Test
    void zerosUpToTheEndLeaveAnEarlierStateOfTheLog() throws IOException {
        writeRecords(6, 8);
        String segment = disk.segmentNames().getFirst();
        byte[] whole = disk.bytes(segment);
        long previous = 0;
        for (int start = (int) (bitOf(segment, 1) / 8); start <= lastUsedByte(whole) + 1; start++) {
            FaultyDisk zeroed = disk.copy();
            zeroed.replace(segment, Arrays.copyOf(Arrays.copyOf(whole, start), whole.length));
            Recovery recovery = Recovery.run(zeroed);
            Event.Started started = recovery.describe(0);
            assertThat(started.origin()).as("zeros from %s", start).contains(A);
            long records = 0;
            for (Event.StoredLog log : started.logs()) {
                assertThat(log.damaged()).as("zeros from %s", start).isEmpty();
                records += recovery.index().get(log.origin()).recordCount();
            }
            assertThat(records).as("zeros from %s", start).isGreaterThanOrEqualTo(previous);
            previous = records;
        }
        assertThat(previous).isEqualTo(18 + 3);
    }

    private static int lastUsedByte(byte[] bytes) {
        int last = bytes.length - 1;
        while (bytes[last] == 0) {
            last--;
        }
        return last;
    }

    @Test
    void theNodeNeedsANewOriginIfTheLossesAreUnknown() throws IOException {
        writeRecords(6, 8);
        String segment = disk.segmentNames().getFirst();
        byte[] bytes = disk.bytes(segment);
        Arrays.fill(bytes, 0, 400, (byte) 0);
        disk.replace(segment, bytes);
        try (TestStore store = TestStore.open(disk)) {
            assertThat(store.started).isEqualTo(Event.Started.empty(TestStore.WALL_MILLIS));
        }
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(reopened.started.origin())
                    .as("the new origin was not stored")
                    .isEmpty();
        }
    }

    @Test
    void recordsOfAMissingSegmentAreDamaged() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            for (int k = 1; k <= 20; k++) {
                store.appendAndWait(run(A, k, k, 200_000));
            }
        }
        disk.removeFile(disk.segmentNames().get(1));
        try (TestStore store = TestStore.open(disk)) {
            assertThat(store.started.origin()).contains(A);
            assertThat(store.damaged(A)).containsExactly(gap(A, 6, 12));
            assertThat(store.readable(A)).isEqualTo("1..6 13..20");
            for (int k = 7; k <= 12; k++) {
                store.appendAndWait(run(A, k, k, 200_000));
            }
            assertThat(store.readable(A)).isEqualTo("1..20");
        }
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(reopened.damaged(A)).isEmpty();
            assertThat(reopened.readable(A)).isEqualTo("1..20");
        }
    }

    @Test
    void unreadableDataIsNotDeleted() throws IOException {
        writeRecords(400, 300);
        String segment = disk.segmentNames().getFirst();
        byte[] whole = disk.bytes(segment);
        disk.failReadsFrom(whole.length / 2);
        try (TestStore store = TestStore.open(disk)) {
            assertThat(store.started.origin()).as("the losses are unknown").isEmpty();
            assertThat(store.readable(A)).startsWith("1..").isNotEqualTo("1..1200");
        }
        assertThat(disk.bytes(segment)).isEqualTo(whole);
        disk.clearFaults();
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(reopened.readable(A)).isEqualTo("1..1200");
            assertThat(reopened.readable(B)).isEqualTo("1..200");
        }
    }

    // --- damage that is found by a read

    @Test
    void damageFoundByAReadIsReportedAndCanBeRepaired() throws IOException {
        writeRecords(6, 8);
        String segment = disk.segmentNames().getFirst();
        long bit = bitOf(segment, 7);
        try (TestStore store = TestStore.open(disk)) {
            disk.flipBit(segment, bit);
            assertThat(store.read(A, 3, 18)).containsExactly(run(A, 4, 6, 8));
            assertThat(store.events).containsExactly(new Event.Damaged(A, gap(A, 6, 9)));
            assertThat(store.read(A, 7, 18)).isEmpty();
            assertThat(store.durableStore.nextReadable(A, 7, 18)).isEqualTo(10);
            assertThat(store.readable(A)).isEqualTo("1..6 10..18");
            assertThat(store.events).as("the damage is reported once").hasSize(1);
            store.appendAndWait(run(A, 7, 9, 8));
            assertThat(store.events).last().isEqualTo(new Event.Stored(A, position(A, 6), position(A, 9)));
            assertThat(store.readable(A)).isEqualTo("1..18");
        }
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(reopened.damaged(A)).isEmpty();
            assertThat(reopened.readable(A)).isEqualTo("1..18");
        }
    }

    @Test
    void damagedRecordsThatNoMemberHasAreSkipped() throws IOException {
        writeRecords(6, 8);
        String segment = disk.segmentNames().getFirst();
        disk.flipBit(segment, bitOf(segment, 7));
        try (TestStore store = TestStore.open(disk)) {
            store.durableStore.skip(A, gap(A, 6, 9));
            assertThat(store.readable(A)).isEqualTo("1..6 10..18");
        }
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(reopened.damaged(A)).isEmpty();
            assertThat(reopened.started.logs().getFirst().skipped()).containsExactly(gap(A, 6, 9));
        }
    }

    @Test
    void aReadThatBeganBeforeARepairDoesNotRemoveTheRecords() throws IOException {
        writeRecords(6, 8);
        String segment = disk.segmentNames().getFirst();
        long bit = bitOf(segment, 7);
        try (TestStore store = TestStore.open(disk)) {
            disk.flipBit(segment, bit);
            List<Long> nextReadable = new ArrayList<>();
            for (int k = 0; k < 2; k++) {
                store.durableStore.read(A, 6, 9, 1_000, runs -> {
                    if (nextReadable.isEmpty()) {
                        store.append(run(A, 7, 9, 8));
                    }
                    nextReadable.add(store.durableStore.nextReadable(A, 6, 9));
                });
            }
            store.await(() -> nextReadable.size() == 2);
            assertThat(nextReadable).containsExactly(7L, 7L);
            assertThat(store.events).containsOnlyOnce(new Event.Damaged(A, gap(A, 6, 9)));
            store.appendAndWait();
            assertThat(store.readable(A)).isEqualTo("1..18");
        }
    }

    @Test
    void aReadIsRepeatedUntilTheFileCanBeOpened() throws IOException {
        writeRecords(6, 8);
        try (TestStore store = TestStore.open(disk)) {
            disk.failNextOpens(3);
            assertThat(store.readable(A)).isEqualTo("1..18");
            assertThat(store.events).isEmpty();
        }
    }

    @Test
    void temporaryReadErrorsAreNotDamage() throws IOException {
        writeRecords(6, 8);
        try (TestStore store = TestStore.open(disk)) {
            disk.failNextReads(5);
            assertThat(store.readable(A)).isEqualTo("1..18");
            assertThat(store.events).isEmpty();
        }
    }
}
