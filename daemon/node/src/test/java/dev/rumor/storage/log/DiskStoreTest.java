package dev.rumor.storage.log;

import static dev.rumor.storage.log.TestRuns.A;
import static dev.rumor.storage.log.TestRuns.B;
import static dev.rumor.storage.log.TestRuns.gap;
import static dev.rumor.storage.log.TestRuns.position;
import static dev.rumor.storage.log.TestRuns.run;
import static dev.rumor.storage.log.TestRuns.runWithTime;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.rumor.node.TestTimeout;
import dev.rumor.protocol.Effect.Removable;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Proof;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.storage.DirectoryFormat;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class DiskStoreTest {
    private static final int RECORD_BYTES = 1_000;
    private static final int LARGE_RECORD_BYTES = 200_000;

    private final FaultyDisk disk = new FaultyDisk();

    /// Fills several segments.
    private static void appendLargeRuns(TestStore store) {
        for (int k = 1; k <= 30; k++) {
            store.appendAndWait(run(A, k, k, LARGE_RECORD_BYTES));
        }
    }

    // --- appending and restarts

    @Test
    void anEmptyDiskContainsNoRecords() throws IOException {
        try (TestStore store = TestStore.open(disk)) {
            assertThat(store.started).isEqualTo(Event.Started.empty(TestStore.WALL_MILLIS));
        }
    }

    @Test
    void appendedRecordsAreReadableBeforeTheyAreDurable() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            store.append(run(A, 1, 3));
            assertThat(store.events).isEmpty();
            assertThat(store.durableStore.backlogBytes()).isEqualTo(run(A, 1, 3).cost());
            assertThat(store.read(A, 0, 3)).containsExactly(run(A, 1, 3));
            store.appendAndWait();
            assertThat(store.events).containsExactly(new Event.Stored(A, position(A, 0), position(A, 3)));
            assertThat(LogRange.allOf(store.durableStore)).containsExactly(new LogRange(A, 0, 3));
        }
    }

    @Test
    void expiredRunsLeaveASegmentThatRemains() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(run(A, 1, 3), run(B, 1, 3), run(B, 4, 6));
            assertThat(store.trim(1 << 20, 0, new Removable(A, 3), new Removable(B, 5, true)))
                    .isEqualTo(new Event.Trimmed(List.of(new Event.LogBegin(B, position(B, 3))), 0));
        }
        try (TestStore store = TestStore.open(disk)) {
            assertThat(store.read(B, 0, 3)).isEmpty();
            assertThat(store.read(B, 3, 6)).containsExactly(run(B, 4, 6));
            store.trim(1 << 20, 0, new Removable(B, 6, true));
            store.durableStore.forget(B);
        }
        try (TestStore store = TestStore.open(disk)) {
            assertThat(store.started.logs()).extracting(Event.StoredLog::origin).containsExactly(A);
            assertThat(store.read(A, 0, 3)).containsExactly(run(A, 1, 3));
        }
    }

    @Test
    void aWipeOverwritesOnlyTrimmedRunsAndLeavesNoDamage() throws IOException {
        Run secret = run(B, 1, 3, RECORD_BYTES);
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(run(A, 1, 3), secret, run(B, 4, 6));
            store.trim(1 << 20, 0, new Removable(B, 3, true));
            assertThat(FaultyDisk.indexOf(disk.bytes(Segment.fileName(1)), secret.bytes()))
                    .isPositive();
            assertThat(store.wipe(_ -> true)).isTrue();
        }
        disk.crash(new Random(1));
        assertThat(FaultyDisk.indexOf(disk.bytes(Segment.fileName(1)), secret.bytes()))
                .isNegative();
        try (LogLines log = new LogLines();
                TestStore store = TestStore.open(disk)) {
            assertThat(log.all()).isEmpty();
            assertThat(store.started.origin()).contains(A);
            assertThat(store.damaged(B)).isEmpty();
            assertThat(store.read(A, 0, 3)).containsExactly(run(A, 1, 3));
            assertThat(store.read(B, 3, 6)).containsExactly(run(B, 4, 6));
        }
    }

    @Test
    void aWipeCompletesAnInterruptedOne() throws IOException {
        Run secret = run(B, 1, 3, RECORD_BYTES);
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(run(A, 1, 3), secret);
            store.trim(1 << 20, 0, new Removable(B, 3, true));
        }
        byte[] file = disk.bytes(Segment.fileName(1));
        int start = FaultyDisk.indexOf(file, secret.bytes());
        Arrays.fill(file, start, start + RECORD_BYTES, (byte) 0);
        disk.replace(Segment.fileName(1), file);
        try (TestStore store = TestStore.open(disk)) {
            assertThat(store.wipe(_ -> false)).isTrue();
        }
        assertThat(Arrays.copyOfRange(disk.bytes(Segment.fileName(1)), start, start + secret.bytes().length))
                .containsOnly(0);
    }

    @Test
    void aWipeFailsIfASegmentIsUnreadable() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(run(A, 1, 3));
            assertThat(store.wipe(_ -> true)).isTrue();
            disk.failReadsFrom(0);
            assertThat(store.wipe(_ -> true)).isFalse();
        }
    }

    @Test
    void aRemovalRemainsSecondHandAfterARestart() throws IOException {
        List<Entry> entries = List.of(
                new Removal(A, Removal.Reason.ABSENT, 5, 6, new Proof("a2V5", "", ""), true),
                new Removal(B, Removal.Reason.ABSENT, 5, 6, new Proof("a2V5", "", ""), false));
        try (TestStore store = TestStore.create(disk)) {
            entries.forEach(store.durableStore::saveEntry);
        }
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(reopened.started.entries()).containsExactlyInAnyOrderElementsOf(entries);
        }
    }

    @Test
    void recordsAndStateSurviveARestart() throws IOException {
        List<Entry> entries = List.of(
                new Absence(B, 7),
                new Branch(A, position(A, 4)),
                new Member(A, 3, true, 99, false, List.of("a:7400", "b:7400"), "0.1"),
                new Removal(B, Removal.Reason.EVICTED, 5, 6));
        try (TestStore store = TestStore.create(disk)) {
            entries.forEach(store.durableStore::saveEntry);
            store.durableStore.saveEntry(new Absence(A, 1));
            store.durableStore.deleteEntry(new Absence(A, 2));
            store.appendAndWait(run(A, 1, 3), run(B, 1, 3), run(A, 4, 4));
            store.durableStore.skip(B, gap(B, 3, 6));
        }
        try (TestStore reopened = TestStore.open(disk)) {
            long bytes =
                    run(A, 1, 3).cost() + run(B, 1, 3).cost() + run(A, 4, 4).cost();
            List<Event.StoredLog> logs = List.of(
                    new Event.StoredLog(
                            A, position(A, 0), List.of(position(A, 3), position(A, 4)), List.of(), List.of()),
                    new Event.StoredLog(
                            B,
                            position(B, 0),
                            List.of(position(B, 3), position(B, 6)),
                            List.of(),
                            List.of(gap(B, 3, 6))));
            assertThat(reopened.started)
                    .isEqualTo(new Event.Started(
                            Optional.of(A), run(A, 4, 4).clock(), logs, bytes, entries, TestStore.WALL_MILLIS));
            assertThat(reopened.readable(A)).isEqualTo("1..4");
            assertThat(reopened.readable(B)).isEqualTo("1..3");
        }
    }

    @Test
    void movedRecordsSurviveTheDeletionOfTheSegmentThatMovedThem() throws IOException {
        Origin target = new Origin("a", 2);
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(run(A, 1, 3), run(A, 4, 6));
            store.trim(0, 1);
            store.durableStore.moveRecords(A, position(A, 3), target);
            store.appendAndWait(run(B, 1, 3));
            store.trim(0, 0, new Removable(B, 3));
            store.appendAndWait(run(A, 4, 9));
            assertThat(disk.segmentNames()).hasSize(2).doesNotContain(Segment.fileName(2));
        }
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(reopened.readable(A)).isEqualTo("1..9");
            assertThat(reopened.readable(target)).isEqualTo("4..6");
            assertThat(reopened.damaged(target)).isEmpty();
        }
    }

    // --- reading

    @Test
    void aReadFromDiskIsLimitedAndReturnsAtLeastOneRun() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(run(A, 1, 10), run(A, 11, 20));
        }
        try (TestStore reopened = TestStore.open(disk)) {
            int cost = (int) (run(A, 1, 10).cost() + run(A, 11, 20).cost());
            assertThat(reopened.read(A, 0, 20, cost)).containsExactly(run(A, 1, 10), run(A, 11, 20));
            assertThat(reopened.read(A, 0, 20, cost - 1)).containsExactly(run(A, 1, 10));
            assertThat(reopened.read(A, 14, 20, 0)).containsExactly(run(A, 11, 20));
            assertThat(reopened.read(A, 20, 30)).isEmpty();
            assertThat(reopened.read(B, 0, 3)).isEmpty();
        }
    }

    @Test
    void oneDiskReadCoversManySmallRuns() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            for (int k = 1; k <= 500; k++) {
                store.append(run(A, k, k));
                store.append(run(B, k, k));
            }
            store.appendAndWait();
        }
        try (TestStore reopened = TestStore.open(disk)) {
            int readsBefore = disk.readCount();
            assertThat(reopened.read(A, 0, 500)).hasSize(500);
            assertThat(disk.readCount() - readsBefore).isLessThanOrEqualTo(3);
        }
    }

    @Test
    void aReadFromDiskEndsBeforeRunsThatAreNotDurable() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(run(A, 1, 3));
        }
        try (TestStore reopened = TestStore.open(disk)) {
            List<Run> found = new ArrayList<>();
            synchronized (disk) {
                reopened.append(run(A, 4, 6));
                reopened.durableStore.read(A, 0, 6, 10_000, found::addAll);
            }
            reopened.await(() -> !found.isEmpty());
            assertThat(found).containsExactly(run(A, 1, 3));
            reopened.appendAndWait();
            assertThat(reopened.events).containsExactly(new Event.Stored(A, position(A, 3), position(A, 6)));
            assertThat(reopened.readable(A)).isEqualTo("1..6");
        }
    }

    @Test
    void theCacheIsBounded() throws IOException {
        try (TestStore store = TestStore.open(disk, 8 << 20)) {
            for (int k = 1; k <= 400; k++) {
                store.append(run(A, k, k, 64 << 10));
            }
            store.appendAndWait();
            int readsBefore = disk.readCount();
            store.read(A, 399, 400);
            assertThat(disk.readCount()).isEqualTo(readsBefore);
            TestRuns.checkContent(store.read(A, 0, 1).getFirst());
            assertThat(disk.readCount()).isGreaterThan(readsBefore);
        }
    }

    // --- segments and trimming

    @Test
    void largeGroupsUseDirectWritesInEachSegmentAndAfterARestart() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            appendLargeRuns(store);
        }
        try (TestStore reopened = TestStore.open(disk, 100 * TestStore.SEGMENT_BYTES)) {
            reopened.appendAndWait(run(A, 31, 31, LARGE_RECORD_BYTES));
        }
        assertThat(disk.directWrites()).isEqualTo(31);
    }

    @Test
    void aLogConsistsOfSeveralSegments() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            appendLargeRuns(store);
            assertThat(disk.segmentNames()).hasSizeBetween(5, 7);
        }
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(reopened.readable(A)).isEqualTo("1..30");
        }
    }

    @Test
    void theOldestSegmentsAreTrimmedFirst() throws IOException {
        long begin;
        try (TestStore store = TestStore.create(disk)) {
            appendLargeRuns(store);
            int segmentsBefore = disk.segmentNames().size();
            assertThat(store.trim(Long.MAX_VALUE, 0, new Removable(A, 30))).isEqualTo(new Event.Trimmed(List.of(), 0));
            Event.Trimmed trimmed = store.trim(3_000_000, 0, new Removable(A, 30));
            begin = trimmed.logs().getFirst().begin().number();
            assertThat(trimmed.logs()).containsExactly(new Event.LogBegin(A, position(A, begin)));
            assertThat(trimmed.bytes()).isBetween(3_000_000L, 4_100_000L);
            assertThat(disk.segmentNames()).hasSizeLessThan(segmentsBefore);
            assertThat(LogRange.allOf(store.durableStore)).containsExactly(new LogRange(A, begin, 30));
            assertThat(store.readable(A)).isEqualTo(begin + 1 + "..30");
        }
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(reopened.started.logs().getFirst().begin()).isEqualTo(position(A, begin));
            assertThat(reopened.damaged(A)).isEmpty();
            assertThat(reopened.durableStore.recordCount()).isEqualTo(30 - begin);
        }
    }

    @Test
    void aBurstOfRecordsIsNotTrimmedAsAWhole() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            synchronized (disk) { // the runs wait in the queue of the writer, as during a catch-up on a slow disk
                for (int k = 1; k <= 30; k++) {
                    store.append(run(A, k, k, LARGE_RECORD_BYTES));
                }
            }
            store.appendAndWait();
            store.trim(3 * TestStore.SEGMENT_BYTES, 0, new Removable(A, 30));
            assertThat(store.readable(A)).isEqualTo("19..30");
        }
    }

    @Test
    void theNewestSegmentIsTrimmedWhenAllItsRecordsAreRemovable() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(run(A, 1, 3), run(B, 1, 1));
            assertThat(store.trim(0, 0, new Removable(A, 3))).isEqualTo(new Event.Trimmed(List.of(), 0));
            Event.Trimmed trimmed = store.trim(0, 0, new Removable(A, 3), new Removable(B, 1));
            assertThat(trimmed.bytes())
                    .isEqualTo(run(A, 1, 3).cost() + run(B, 1, 1).cost());
            assertThat(LogRange.allOf(store.durableStore))
                    .containsExactly(new LogRange(A, 3, 3), new LogRange(B, 1, 1));
            assertThat(disk.segmentNames()).hasSize(1);
            store.durableStore.forget(B);
        }
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(LogRange.allOf(reopened.durableStore)).containsExactly(new LogRange(A, 3, 3));
            assertThat(reopened.started.lastClock())
                    .as("the clock survives the deletion of its record")
                    .isEqualTo(run(A, 1, 3).clock());
        }
    }

    @Test
    void newRecordsDoNotKeepTheOnlySegmentOfASmallLog() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(run(A, 1, 3), run(A, 4, 4));
            store.trim(0, 0, new Removable(A, 3));
            store.appendAndWait(run(A, 5, 5));
            store.trim(0, 0, new Removable(A, 4));
            assertThat(store.readable(A)).isEqualTo("5..5");
        }
    }

    @Test
    void recordsAppendedDuringATrimRemain() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(run(A, 1, 3));
            synchronized (disk) {
                store.append(run(A, 4, 4));
                store.append(run(A, 5, 5));
                store.durableStore.trim(List.of(new Removable(A, 3)), 0, 1);
                store.append(run(A, 6, 6));
            }
            store.appendAndWait(run(A, 7, 7));
            store.trim(0, 0, new Removable(A, 5));
            assertThat(store.readable(A)).isEqualTo("6..7");
            store.appendAndWait(run(A, 8, 8));
        }
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(reopened.damaged(A)).isEmpty();
            assertThat(reopened.readable(A)).isEqualTo("6..8");
        }
    }

    @Test
    void requiredRecordsProtectOnlyTheirOwnSegment() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(run(B, 1, 1));
            appendLargeRuns(store);
            store.trim(0, 0, new Removable(A, 30));
            assertThat(disk.segmentNames()).as("the first and the newest").hasSize(2);
            assertThat(LogRange.allOf(store.durableStore))
                    .containsExactly(new LogRange(A, 30, 30), new LogRange(B, 0, 1));
            store.appendAndWait(run(A, 31, 31));
        }
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(reopened.damaged(A))
                    .as("a trimmed segment is not damage")
                    .isEmpty();
            assertThat(reopened.readable(A)).isEqualTo("31..31");
            assertThat(reopened.readable(B)).isEqualTo("1..1");
        }
    }

    @Test
    void oldRecordsAreTrimmedRegardlessOfSize() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(
                    runWithTime(100_000, A, 1, 3, RECORD_BYTES), runWithTime(900_000, A, 4, 6, RECORD_BYTES));
            assertThat(store.trim(Long.MAX_VALUE, 950_000, new Removable(A, 6)).logs())
                    .isEmpty();
            store.appendAndWait(runWithTime(990_000, A, 7, 9, RECORD_BYTES));
            assertThat(store.trim(Long.MAX_VALUE, 60_000, new Removable(A, 9)).logs())
                    .as("the first trim started a new segment")
                    .containsExactly(new Event.LogBegin(A, position(A, 6)));
            store.wallMillis(2_000_000);
            assertThat(store.trim(Long.MAX_VALUE, 60_000, new Removable(A, 8)).logs())
                    .isEmpty();
            assertThat(store.trim(Long.MAX_VALUE, 60_000, new Removable(A, 9)).logs())
                    .containsExactly(new Event.LogBegin(A, position(A, 9)));
        }
    }

    // --- starting and stopping

    @Test
    void aThousandRestartsAddNothingToTheState() throws IOException {
        for (int restart = 1; restart <= 1_000; restart++) {
            try (TestStore store = TestStore.open(disk)) {
                store.appendAndWait(run(A, restart, restart));
            }
        }
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(LogRange.allOf(reopened.durableStore)).containsExactly(new LogRange(A, 0, 1_000));
            assertThat(disk.segmentNames()).hasSize(1);
        }
    }

    @Test
    void theDirectoryRemainsLockedUntilASlowDiskHasFinished() throws IOException {
        FaultyDisk slow = new FaultyDisk();
        AtomicBoolean unlocked = new AtomicBoolean();
        TestStore store = TestStore.open(slow, () -> unlocked.set(true), Duration.ofMillis(10));
        store.openOrigin(A);
        synchronized (slow) {
            store.append(run(A, 1, 3));
            store.close();
            assertThat(unlocked).isFalse();
        }
        await().untilTrue(unlocked);
        try (TestStore reopened = TestStore.open(slow)) {
            assertThat(reopened.readable(A)).isEqualTo("1..3");
        }
    }

    @Test
    void theWriterEndsEvenIfRequestsFollowTheCloseRequest() throws IOException {
        Recovery recovery = Recovery.run(disk);
        LogWriter writer = new LogWriter(
                new StoreOptions("test", disk, () -> {}, 1 << 20, () -> 0, () -> 1, TestTimeout.LIMIT),
                new DirectoryFormat(disk),
                new ReservedSpace(disk),
                recovery.openWriter(() -> 1),
                recovery.state(),
                new LogWriter.Callbacks(Runnable::run, group -> {}, (fault, error) -> {}, reason -> {}));
        writer.add(new LogWriter.WriteRequest.Close());
        writer.add(new LogWriter.WriteRequest.UpdateState(List.of(), List.of(), () -> {}));
        writer.start();
        assertTimeoutPreemptively(TestTimeout.LIMIT, writer::awaitEnd);
    }

    @Test
    void anUncleanShutdownLogsAWarningOnlyIfDataWasLost() throws IOException {
        try (TestStore store = TestStore.create(disk);
                LogLines log = new LogLines()) {
            store.appendAndWait(run(A, 1, 1_204, 5)); // small enough for a write without padding
            FaultyDisk afterKill = disk.copy();
            TestStore.open(afterKill).close();
            String segment = disk.segmentNames().getFirst();
            byte[] whole = disk.bytes(segment);
            byte[] interrupted = Arrays.copyOf(whole, whole.length + 1_000);
            interrupted[whole.length + 9] = 1; // the following zeros do not count
            afterKill.replace(segment, interrupted);
            TestStore.open(afterKill).close();
            assertThat(log.all())
                    .containsExactly(
                            "INFO unclean shutdown: recovered 1,204 records, discarded 0 bytes",
                            "WARN unclean shutdown: recovered 1,204 records, discarded 10 bytes");
        }
    }

    @Test
    void deferredRunsBecomeDurableWithoutAnotherRequestAndAtAShutdown() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            store.appendDeferred(run(A, 1, 3));
            store.await(() -> !store.events.isEmpty());
            assertThat(store.events).containsExactly(new Event.Stored(A, position(A, 0), position(A, 3)));
            store.appendDeferred(run(A, 4, 6));
        }
        disk.crash(new Random(1));
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(reopened.readable(A)).isEqualTo("1..6");
        }
    }
}
