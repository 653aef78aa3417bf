package dev.rumor.storage.log;

import static dev.rumor.storage.log.TestRuns.A;
import static dev.rumor.storage.log.TestRuns.position;
import static dev.rumor.storage.log.TestRuns.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rumor.protocol.Effect.Removable;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks that acknowledged records survive power failures and disk errors.
@Tag("node")
class CrashIT {
    private static final int CYCLES = 240;

    /// The log grows with each cycle. A new disk after some cycles keeps the test fast.
    private static final int CYCLES_PER_DISK = 20;

    private FaultyDisk disk = new FaultyDisk();

    @Test
    void aTruncatedGroupDoesNotAffectEarlierRecords() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(run(A, 1, 3));
        }
        String segment = disk.segmentNames().getFirst();
        int before = disk.bytes(segment).length;
        try (TestStore store = TestStore.open(disk)) {
            store.append(run(A, 4, 5));
            store.appendAndWait(run(A, 6, 9));
            disk.syncAll();
            FaultyDisk truncated = disk.copy();
            byte[] whole = truncated.bytes(segment);
            for (int length = before; length <= whole.length; length++) {
                truncated.replace(segment, Arrays.copyOf(whole, length));
                long last;
                try (TestStore reopened = TestStore.open(truncated)) {
                    last = LogRange.allOf(reopened.durableStore).getFirst().last();
                    assertThat(last).isIn(3L, 5L, 9L);
                    assertThat(reopened.damaged(A)).isEmpty();
                    assertThat(reopened.readable(A)).isEqualTo("1.." + last);
                    reopened.appendAndWait(run(A, last + 1, 12, 5));
                }
                try (TestStore reopened = TestStore.open(truncated)) {
                    assertThat(reopened.started.origin()).contains(A);
                    assertThat(reopened.readable(A)).isEqualTo("1..12");
                }
            }
            assertThat(before).isLessThan(whole.length);
        }
    }

    /// What the store has acknowledged on the current disk.
    private static final class Acknowledged {
        private Optional<Origin> origin = Optional.empty();
        private final TreeMap<Origin, Long> last = new TreeMap<>();
    }

    /// In each cycle, a sync or a write fails or the disk becomes full, and then the power fails.
    @Test
    void acknowledgedRecordsSurviveEveryCrash() throws IOException {
        Acknowledged acknowledged = new Acknowledged();
        for (int cycle = 0; cycle < CYCLES; cycle++) {
            Random random = new Random(cycle);
            if (cycle % CYCLES_PER_DISK == 0) {
                assertThat(acknowledged.last)
                        .as("before cycle %s", cycle)
                        .hasSizeGreaterThanOrEqualTo(cycle == 0 ? 0 : 5);
                disk = new FaultyDisk();
                acknowledged = new Acknowledged();
            }
            try (TestStore store = TestStore.open(disk)) {
                checkRecovered(store, acknowledged, cycle);
                writeUntilTheDiskFails(store, acknowledged, new Origin("n", cycle), random);
                disk.crash(random);
                disk = disk.copy();
            }
        }
    }

    private static void checkRecovered(TestStore store, Acknowledged acknowledged, int cycle) {
        if (acknowledged.origin.isPresent()) {
            assertThat(store.started.origin()).as("cycle %s", cycle).isPresent();
            assertThat(store.started.origin().orElseThrow())
                    .as("cycle %s", cycle)
                    .isGreaterThanOrEqualTo(acknowledged.origin.get());
        }
        acknowledged.last.forEach((origin, last) -> {
            assertThat(store.damaged(origin)).isEmpty();
            String readable = store.readable(origin);
            assertThat(readable).as("cycle %s, %s", cycle, origin).matches("1\\.\\.[0-9]+");
            assertThat(Long.parseLong(readable.substring(3))).isGreaterThanOrEqualTo(last);
        });
    }

    private void writeUntilTheDiskFails(TestStore store, Acknowledged acknowledged, Origin origin, Random random) {
        int fault = random.nextInt(3);
        if (fault == 0) {
            disk.failAfterSyncs(random.nextInt(6));
        } else if (fault == 1) {
            disk.failAfterWrites(random.nextInt(8));
        }
        store.durableStore.openOrigin(origin);
        store.await(() -> !store.events.isEmpty() || store.hasFailed());
        acknowledged.origin = store.hasFailed() ? acknowledged.origin : Optional.of(origin);
        if (fault == 2) {
            disk.setFreeSpace(random.nextInt(300_000));
        }
        long next = 1;
        while (!store.hasFailed() && next < 200) {
            int length = random.nextInt(8) == 0 ? 100_000 : 50 + 300 * random.nextInt(4);
            for (int k = random.nextInt(4); k >= 0; k--) {
                long last = next + random.nextInt(3);
                store.append(run(origin, next, last, length));
                next = last + 1;
            }
            store.runPendingTasks();
            if (random.nextBoolean()) {
                store.appendAndWait();
            }
        }
        store.runPendingTasks();
        store.events.forEach(event -> {
            if (event instanceof Event.Stored stored) {
                acknowledged.last.put(origin, stored.upTo().number());
            }
        });
    }

    @Test
    void aFullDiskAcknowledgesNothingAndAllowsACleanShutdown() throws IOException {
        for (int freeBytes = 0; freeBytes < 2_000; freeBytes += 7) {
            disk = new FaultyDisk();
            long last;
            try (TestStore store = TestStore.create(disk)) {
                store.appendAndWait(run(A, 1, 3));
                store.events.clear();
                disk.setFreeSpace(freeBytes);
                long next = 4;
                while (store.fullReason.isEmpty()) {
                    store.appendAndWait(run(A, next, next));
                    next++;
                }
                last = 3 + store.events.size();
                int events = store.events.size();
                store.append(run(A, next, next));
                store.runPendingTasks();
                assertThat(store.events).hasSize(events);
            }
            disk.clearFaults();
            try (TestStore reopened = TestStore.open(disk)) {
                assertThat(reopened.started.origin())
                        .as("%s free bytes", freeBytes)
                        .contains(A);
                assertThat(reopened.readable(A)).isEqualTo("1.." + last);
            }
        }
    }

    @Test
    void aReadOnlyDiskCannotBeOpened() {
        disk.makeReadOnly();
        assertThat(catchThrowable(() -> TestStore.open(disk)))
                .isInstanceOf(IOException.class)
                .hasMessage("the record log cannot be opened: Read-only file system");
    }

    @Test
    void aTrimmedSegmentThatStillExistsIsDeletedAtTheNextStart() throws IOException {
        byte[] old;
        String name;
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(run(A, 1, 3));
            name = disk.segmentNames().getFirst();
            old = disk.bytes(name);
            store.trim(0, 0, new Removable(A, 3));
        }
        disk.replace(name, old);
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(reopened.started.bytes()).isZero();
            assertThat(LogRange.allOf(reopened.durableStore)).containsExactly(new LogRange(A, 3, 3));
            assertThat(reopened.started.logs().getFirst().begin()).isEqualTo(position(A, 3));
            assertThat(disk.segmentNames()).hasSize(1).doesNotContain(name);
        }
    }

    @Test
    void anUnfinishedSegmentIsDeleted() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(run(A, 1, 3));
        }
        disk.replace("log-00000002.seg.new", new byte[50]);
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(reopened.readable(A)).isEqualTo("1..3");
            assertThat(disk.fileNames()).doesNotContain("log-00000002.seg.new");
        }
    }

    @Test
    void aPowerFailureWhileAGroupOverwritesZerosLosesNoAcknowledgedRecord() throws IOException {
        for (int seed = 0; seed < 100; seed++) {
            disk = new FaultyDisk();
            int acknowledged = 20 + seed;
            try (TestStore store = TestStore.create(disk)) {
                for (int k = 1; k <= acknowledged; k++) {
                    store.appendAndWait(run(A, k, k, 1_000));
                }
                if (seed == 0) {
                    assertThat(disk.bytes(disk.segmentNames().getFirst())).endsWith(new byte[10_000]);
                }
                disk.failAfterSyncs(0);
                store.appendAndWait(run(A, acknowledged + 1, acknowledged + 1, 3_000));
                disk.crash(new Random(seed));
                disk = disk.copy();
            }
            try (TestStore reopened = TestStore.open(disk)) {
                assertThat(reopened.started.origin()).contains(A);
                assertThat(reopened.damaged(A)).isEmpty();
                assertThat(reopened.readable(A)).isIn("1.." + acknowledged, "1.." + (acknowledged + 1));
            }
        }
    }
}
