package dev.rumor.storage.log;

import static dev.rumor.storage.log.TestRuns.A;
import static dev.rumor.storage.log.TestRuns.BRANCH;
import static dev.rumor.storage.log.TestRuns.position;
import static dev.rumor.storage.log.TestRuns.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.Effect.Removable;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class FullDiskTest {
    private static final int LARGE_RECORD_BYTES = 100_000;

    private final FaultyDisk disk = new FaultyDisk();

    @Test
    void recordsWaitInMemoryUntilTheDiskHasSpace() throws IOException {
        try (TestStore store = TestStore.create(disk);
                LogLines log = new LogLines()) {
            store.appendAndWait(run(A, 1, 3));
            store.events.clear();
            disk.setFreeSpace(50_000);
            store.append(run(A, 4, 4, LARGE_RECORD_BYTES));
            store.await(() -> !store.fullReason.isEmpty());
            store.append(run(A, 5, 6));
            assertThat(store.fullReason).isEqualTo("the disk of this node is full: free some space in " + disk);
            assertThat(store.readable(A)).isEqualTo("1..6");
            assertThat(store.events).as("nothing is acknowledged").isEmpty();

            disk.clearFaults();
            store.await(() -> store.fullReason.isEmpty());
            store.appendAndWait(run(A, 7, 7));
            assertThat(store.events).first().isEqualTo(new Event.Stored(A, position(A, 3), position(A, 6)));
            assertThat(log.all())
                    .satisfiesExactly(
                            full -> assertThat(full).startsWith("WARN the disk is full"),
                            space -> assertThat(space).startsWith("INFO the disk has space again"));
        }
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(reopened.damaged(A)).isEmpty();
            assertThat(reopened.readable(A)).isEqualTo("1..7");
        }
    }

    @Test
    void waitingRecordsStayInOrderIfTheDiskBecomesFullAgain() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            disk.setFreeSpace(0);
            for (int k = 1; k <= 30; k++) {
                store.append(run(A, k, k, LARGE_RECORD_BYTES));
            }
            store.openOrigin(A); // returns after the writer has postponed the runs
            disk.reportSpaceOnce();
            store.openOrigin(A);
            disk.clearFaults();
        }
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(reopened.damaged(A)).isEmpty();
            assertThat(reopened.readable(A)).isEqualTo("1..30");
        }
    }

    /// A commit of the keys that fails shortens its file, so the disk has space again at once.
    @Test
    void aDiskThatIsFullOnlyForAMomentDoesNotStopTheLog() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(run(A, 1, 3));
            store.events.clear();
            disk.becomeFullForOneWrite();
            store.append(run(A, 4, 4, LARGE_RECORD_BYTES));
            store.await(() -> !store.events.isEmpty());
            assertThat(store.events).containsExactly(new Event.Stored(A, position(A, 3), position(A, 4)));
        }
    }

    @Test
    void theFirstSmallRecordOnAFullDiskIsStored() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            disk.setFreeSpace(0);
            store.append(run(A, 1, 3));
            store.await(() -> !store.fullReason.isEmpty());
            assertThat(store.events).containsExactly(new Event.Stored(A, position(A, 0), position(A, 3)));
        }
    }

    @Test
    void aNodeCanRestartAndReadOnAFullDisk() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(run(A, 1, 3));
        }
        disk.setFreeSpace(0);
        for (int tag = 6; tag < 12; tag++) {
            try (LogLines log = new LogLines();
                    TestStore store = TestStore.open(disk)) {
                assertThat(store.started.origin()).contains(tag == 6 ? A : new Origin("a", tag - 1));
                store.openOrigin(new Origin("a", tag));
                assertThat(store.fullReason).isNotEmpty();
                assertThat(log.all())
                        .singleElement()
                        .satisfies(line -> assertThat(line).startsWith("WARN the disk is full"));
                assertThat(store.readable(A)).isEqualTo("1..3");
            }
        }
    }

    @Test
    void recordsThatAreTrimmedMakeSpaceOnAFullDisk() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            for (int k = 1; k <= 20; k++) {
                store.appendAndWait(run(A, k, k, LARGE_RECORD_BYTES));
            }
            disk.setFreeSpace(0);
            store.append(run(A, 21, 21, LARGE_RECORD_BYTES));
            store.await(() -> !store.fullReason.isEmpty());
            store.trim(0, 0, new Removable(A, 20));
            store.await(() -> store.fullReason.isEmpty());
            assertThat(store.events).contains(new Event.Stored(A, position(A, 20), position(A, 21)));
        }
    }

    @Test
    void recordsThatMoveWhileTheDiskIsFullStayInOrder() throws IOException {
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(run(A, 1, 3));
            disk.setFreeSpace(50_000);
            store.append(run(A, 4, 4, LARGE_RECORD_BYTES));
            store.await(() -> !store.fullReason.isEmpty());
            store.durableStore.moveRecords(A, position(A, 3), BRANCH);
            store.append(run(A, 4, 9));
            assertThat(store.read(BRANCH, 3, 4))
                    .containsExactly(run(A, 4, 4, LARGE_RECORD_BYTES).withOrigin(BRANCH));
            disk.clearFaults();
            store.await(() -> store.fullReason.isEmpty());
            store.appendAndWait();
            assertThat(store.events)
                    .endsWith(
                            new Event.Stored(A, position(A, 3), position(A, 4)),
                            new Event.Stored(A, position(A, 3), position(A, 9)));
        }
        try (TestStore reopened = TestStore.open(disk)) {
            assertThat(reopened.readable(A)).isEqualTo("1..9");
            assertThat(reopened.readable(BRANCH)).isEqualTo("4..4");
        }
    }

    @Test
    void aNewDataDirectoryIsRefusedOnAFullDisk() {
        disk.setFreeSpace(0);
        assertThatThrownBy(() -> TestStore.open(disk))
                .hasMessage("the record log cannot be opened: No space left on device");
        assertThat(disk.fileNames()).isEmpty();
    }
}
