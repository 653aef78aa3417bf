package dev.rumor.storage.log;

import static dev.rumor.storage.log.TestRuns.A;
import static dev.rumor.storage.log.TestRuns.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect.Removable;
import dev.rumor.protocol.cluster.DiskFault;
import dev.rumor.storage.log.LogWriter.WriteRequest.UpdateState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class FailingDiskTest {

    private static final int SEGMENT_BYTES = 64 << 10;

    /// The steps include a trim and new segments. They run at the same time, because each waits for a second.
    @Test
    void theLogContinuesAfterAnErrorAtAnyStepAndKeepsAllAcknowledgedRecords() throws Exception {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<String>> results = new ArrayList<>();
            for (int k = 0; k < 14; k++) {
                int step = k;
                results.add(threads.submit(() -> afterFault(disk -> disk.failAfterSyncs(step), DiskFault.FAILING)));
                results.add(threads.submit(() -> afterFault(disk -> disk.failAfterWrites(step), DiskFault.FAILING)));
            }
            results.add(threads.submit(() -> afterFault(FaultyDisk::makeReadOnly, DiskFault.READ_ONLY)));
            for (Future<String> result : results) {
                assertThat(result.get()).isEqualTo("9..30");
            }
        }
    }

    /// Returns the records that survive a power failure after the recovery.
    private static String afterFault(Consumer<FaultyDisk> fault, DiskFault expected) throws IOException {
        FaultyDisk disk = new FaultyDisk();
        disk.dropWritesOfFailedSyncs();
        List<DiskFault> faults = new ArrayList<>();
        FaultyDisk crashed;
        try (TestStore store = TestStore.open(disk, SEGMENT_BYTES)) {
            store.openOrigin(A);
            for (int k = 1; k <= 30; k++) {
                if (k == 12) {
                    fault.accept(disk);
                    store.durableStore.trim(List.of(new Removable(A, 8)), 0, 0);
                }
                store.appendAndWait(run(A, k, k, 20_000));
                if (store.hasFailed()) {
                    faults.add(store.fault);
                    assertThat(store.durableStore.backlogBytes())
                            .as("not acknowledged")
                            .isPositive();
                    disk.clearFaults();
                    store.await(() -> !store.hasFailed());
                    store.appendAndWait();
                }
            }
            synchronized (disk) {
                disk.crash(new Random(1));
                crashed = disk.copy();
            }
        }
        assertThat(faults).containsExactly(expected);
        try (TestStore reopened = TestStore.open(crashed, SEGMENT_BYTES)) {
            assertThat(reopened.started.origin()).contains(A);
            assertThat(reopened.damaged(A)).isEmpty();
            return reopened.readable(A);
        }
    }

    @Test
    void onlyTheNewestChangeOfAnEntryWaitsBehindALongQueue() {
        List<UpdateState> queue = new ArrayList<>();
        EntryWrites entries = new EntryWrites(request -> queue.add((UpdateState) request));
        for (int k = 0; k <= 10_000; k++) {
            entries.add("member", new StateChange.EntryDeleted("change " + k));
        }
        assertThat(queue).hasSize(EntryWrites.MAX_QUEUED);
        queue.getFirst().onDurable().run();
        assertThat(queue.getLast().changes()).containsExactly(new StateChange.EntryDeleted("change 10000"));
    }
}
