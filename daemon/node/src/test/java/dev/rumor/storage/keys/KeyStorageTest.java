package dev.rumor.storage.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.apply.Commit;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.history.HistoryRecorder;
import dev.rumor.state.history.HistoryView;
import dev.rumor.state.history.StoredHistory;
import dev.rumor.state.map.StateMap;
import dev.rumor.storage.log.FaultyDisk;
import dev.rumor.storage.log.TestStore;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

class KeyStorageTest {

    private final StateMap map = new StateMap();
    private final HistoryRecorder history = new HistoryRecorder(map, 10, () -> 1);
    private TestStore log;
    private KeyStorage storage;

    @BeforeEach
    void open() throws IOException {
        log = TestStore.create(new FaultyDisk());
        StoredHistory.Options options = new StoredHistory.Options(10, 1 << 20, 1 << 20);
        storage = new KeyStorage(Optional.empty(), options, false, log.durableStore, NOPLogger.NOP_LOGGER);
        for (int k = 1; k <= 1_500; k++) { // two pages
            Change change = new Change("k" + k, new byte[1], Lifetime.PERMANENT, new Writes(0, List.of()));
            map.apply(new StateRecordId(new Origin("n1", 1), k), k, new StateRecord(k, List.of(change)));
        }
    }

    @AfterEach
    void close() {
        storage.close(Duration.ofHours(1));
        log.close();
    }

    private Commit next() {
        return new Commit(history.take(), map.takeUnsavedKeys(), new Commit.Notes(new byte[0], new byte[0], false));
    }

    private CompletableFuture<Commit.Result> commit(Commit commit) {
        CompletableFuture<Commit.Result> result = new CompletableFuture<>();
        storage.commit(commit, result::complete);
        return result;
    }

    private static int count(HistoryView view) {
        int count = 0;
        while (view.next() != null) {
            count++;
        }
        return count;
    }

    private <T> void query(Function<HistoryView, T> query, CompletableFuture<T> answer) {
        storage.query(history.select("", true), "", true, query, answer, any -> {});
    }

    @Test
    void aCommitDoesNotWaitForTheEndOfAQuery() {
        Commit commit = next();
        CompletableFuture<String> answer = new CompletableFuture<>();
        query(
                view -> {
                    CompletableFuture<Commit.Result> result = commit(commit);
                    return count(view) + " keys, committed: " + result.isDone();
                },
                answer);

        assertThat(answer.join()).isEqualTo("1500 keys, committed: true");
    }

    @Test
    void aCancelledQueryEndsAfterItsPage() {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        CompletableFuture<Integer> counted = new CompletableFuture<>();
        query(view -> answer.cancel(false) && counted.complete(count(view)), answer);
        storage.close(Duration.ofHours(1));

        assertThat(answer).isCancelled();
        assertThat(counted).isNotDone();
    }

    @Test
    void aHangingDiskBlocksNeitherTheCallerNorTheStop() {
        CompletableFuture<Void> disk = new CompletableFuture<>();
        storage.execute(disk::join);
        CompletableFuture<Commit.Result> result = commit(next());
        storage.close(Duration.ZERO);

        assertThat(result).isNotDone();
        disk.complete(null);
    }
}
