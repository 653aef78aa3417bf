package dev.rumor.storage.log;

import static dev.rumor.storage.log.TestRuns.A;
import static dev.rumor.storage.log.TestRuns.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.protocol.Effect.Removable;
import dev.rumor.protocol.Event;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// A segment holds four runs. The runs 1 to 8 are trimmed, and run 13 starts a segment in the file of the runs 1 to 4.
class ReusableFilesTest {
    private static final int RECORD_BYTES = 20_000;
    private static final int SEGMENT_BYTES = 4 * RECORD_BYTES;

    private final FaultyDisk disk = new FaultyDisk();

    private TestStore openWithReusedFile() throws IOException {
        TestStore store = TestStore.open(disk, SEGMENT_BYTES);
        store.openOrigin(A);
        append(store, 1, 11);
        store.trim(0, 0, new Removable(A, 8));
        append(store, 12, 13);
        assertThat(filesWithRun(disk, 4)).containsExactly(Segment.fileName(4));
        assertThat(filesWithRun(disk, 8)).containsExactly(Segment.fileName(2) + ".old");
        return store;
    }

    private static void append(TestStore store, int first, int last) {
        for (int k = first; k <= last; k++) {
            store.appendAndWait(run(A, k, k, RECORD_BYTES));
        }
    }

    private static List<String> filesWithRun(FaultyDisk disk, int number) {
        byte[] end = Arrays.copyOfRange(run(A, number, number, RECORD_BYTES).bytes(), RECORD_BYTES - 20, RECORD_BYTES);
        synchronized (disk) {
            return disk.fileNames().stream()
                    .filter(name -> FaultyDisk.indexOf(disk.bytes(name), end) >= 0)
                    .toList();
        }
    }

    private static boolean hasTrimmedRecords(FaultyDisk disk) {
        return !filesWithRun(disk, 4).isEmpty() || !filesWithRun(disk, 8).isEmpty();
    }

    @Test
    void oldBytesAreNeitherRecordsNorAnInterruptedWrite() throws IOException {
        FaultyDisk crashed;
        try (TestStore _ = openWithReusedFile()) {
            crashed = disk.copy();
        }
        try (LogLines log = new LogLines();
                TestStore reopened = TestStore.open(crashed, SEGMENT_BYTES)) {
            assertThat(log.all()).containsExactly("INFO unclean shutdown: recovered 5 records, discarded 0 bytes");
            assertThat(reopened.started.origin()).contains(A);
            assertThat(reopened.readable(A)).isEqualTo("9..13");
            assertThat(hasTrimmedRecords(crashed)).isFalse();
        }
    }

    @Test
    void aWipeLeavesNoBytesOfTrimmedSegments() throws IOException {
        try (TestStore store = openWithReusedFile()) {
            assertThat(store.wipe(_ -> false)).isTrue();
            assertThat(hasTrimmedRecords(disk)).isFalse();
        }
    }

    @Test
    void anInterruptedWriteIsStillReported() throws IOException {
        try (TestStore store = openWithReusedFile()) {
            disk.failAfterSyncs(0);
            append(store, 14, 14);
        }
        disk.clearFaults();
        String newest = Segment.fileName(4);
        byte[] record = run(A, 14, 14, RECORD_BYTES).bytes();
        disk.flipBit(newest, 8L * FaultyDisk.indexOf(disk.bytes(newest), record));
        try (LogLines log = new LogLines();
                TestStore reopened = TestStore.open(disk, SEGMENT_BYTES)) {
            assertThat(log.all()).singleElement().asString().matches("WARN .* discarded 20,\\d{3} bytes");
            assertThat(reopened.readable(A)).isEqualTo("9..13");
        }
    }

    @Test
    void aPowerFailureAtAnyStepLosesNoAcknowledgedRecord() throws IOException {
        for (int seed = 0; seed < 200; seed++) {
            FaultyDisk failing = new FaultyDisk();
            int acknowledged = trimAndWriteUntilFailure(failing, seed % 2 == 0, seed / 2 % 20);
            failing.clearFaults();
            failing.crash(new Random(seed));
            try (TestStore reopened = TestStore.open(failing, SEGMENT_BYTES)) {
                assertThat(reopened.started.origin()).as("seed " + seed).contains(A);
                assertThat(reopened.damaged(A)).as("seed " + seed).isEmpty();
                String readable = reopened.readable(A);
                if (acknowledged > 11 || !readable.equals("1..11")) {
                    assertThat(readable).isIn("9.." + acknowledged, "9.." + (acknowledged + 1));
                    assertThat(failing.fileNames())
                            .as("seed " + seed)
                            .doesNotContain(Segment.fileName(1), Segment.fileName(2))
                            .noneMatch(name -> name.contains(".seg."));
                }
            }
        }
    }

    /// @param steps the number of writes or syncs that succeed
    /// @return the last acknowledged run
    private static int trimAndWriteUntilFailure(FaultyDisk failing, boolean failsWrite, int steps) throws IOException {
        try (TestStore store = TestStore.open(failing, SEGMENT_BYTES)) {
            store.openOrigin(A);
            append(store, 1, 11);
            if (failsWrite) {
                failing.failAfterWrites(steps);
            } else {
                failing.failAfterSyncs(steps);
            }
            store.durableStore.trim(List.of(new Removable(A, 8)), 0, 0);
            store.await(() -> store.hasFailed() || store.events.getLast() instanceof Event.Trimmed);
            for (int next = 12; !store.hasFailed(); next++) {
                append(store, next, next);
            }
            return store.events.stream()
                    .mapToInt(event -> event instanceof Event.Stored stored
                            ? (int) stored.upTo().number()
                            : 0)
                    .max()
                    .orElseThrow();
        }
    }

    @Test
    void aFinishedSegmentContainsNoTrimmedRecords() throws IOException {
        try (TestStore store = openWithReusedFile()) {
            store.trim(Long.MAX_VALUE, 1); // starts a segment, because the records are old
            assertThat(filesWithRun(disk, 4)).isEmpty();
            assertThat(store.readable(A)).isEqualTo("9..13");
        }
    }

    @Test
    void trimmedRecordsDisappearWhenTheLogStopsGrowing() throws IOException {
        try (TestStore store = openWithReusedFile()) {
            store.wallMillis(TestStore.WALL_MILLIS + ReusableFiles.KEEP_MILLIS);
            await().until(() -> !hasTrimmedRecords(disk));
            append(store, 14, 14);
            store.trim(0, 0, new Removable(A, 12));
            assertThat(filesWithRun(disk, 12)).isEmpty();
        }
        try (TestStore reopened = TestStore.open(disk, SEGMENT_BYTES)) {
            assertThat(reopened.readable(A)).isEqualTo("13..14");
        }
    }

    @Test
    void trimmedRecordsDisappearWhenTheStoreIsClosed() throws IOException {
        openWithReusedFile().close();
        assertThat(hasTrimmedRecords(disk)).isFalse();
    }

    @Test
    void keptFilesAreDeletedWhenTheDiskIsFull() throws IOException {
        try (TestStore store = openWithReusedFile()) {
            disk.setFreeSpace(0);
            append(store, 14, 14);
            await().until(() -> !hasTrimmedRecords(disk));
            store.await(() -> store.durableStore.backlogBytes() == 0);
            assertThat(store.readable(A)).isEqualTo("9..14");
        }
    }

    @Test
    void noFilesAreKeptOnAnAlmostFullDisk() throws IOException {
        disk.setFreeSpace(100 << 20);
        try (TestStore store = TestStore.open(disk, SEGMENT_BYTES)) {
            append(store, 1, 11);
            store.trim(0, 0, new Removable(A, 8));
            assertThat(hasTrimmedRecords(disk)).isFalse();
        }
    }
}
