package dev.rumor.storage.keys;

import dev.rumor.net.RateLimitedLog;
import dev.rumor.protocol.Event;
import dev.rumor.state.apply.Commit;
import dev.rumor.state.apply.StoredKeys;
import dev.rumor.state.cluster.ClusterNotes;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.history.HistoryState;
import dev.rumor.state.history.HistoryView;
import dev.rumor.state.history.StoredHistory;
import dev.rumor.state.map.StoredMap;
import dev.rumor.state.store.MemoryRowStore;
import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.StoreException;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.log.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;

/// Runs the commits of a replica and the queries of its history on one thread, in their order.
public final class KeyStorage {

    public static final String THREAD_NAME = "rumor-keys";

    private final RowStore rows;
    private final StoredKeys keys;
    private final boolean joins;
    private final Store log;
    private final Logger logger;
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

    /// SQLite blocks in native code, and would occupy a carrier of the virtual threads.
    private final ExecutorService thread = new ThreadPoolExecutor(
            0,
            1,
            30,
            TimeUnit.SECONDS,
            tasks,
            Thread.ofPlatform().name(THREAD_NAME).daemon().factory());

    private boolean hasProblem;

    /// @param directory empty to keep only the history, in memory
    /// @param log holds the cluster version
    public KeyStorage(
            Optional<Path> directory, StoredHistory.Options history, boolean joins, Store log, Logger logger) {
        this.rows = directory.<RowStore>map(SqliteRowStore::new).orElseGet(MemoryRowStore::new);
        this.keys = new StoredKeys(
                rows, directory.isPresent(), history, new RateLimitedLog(logger::warn, System::nanoTime)::log);
        this.joins = joins;
        this.log = log;
        this.logger = logger;
        if (directory.isEmpty()) {
            StoredKeys.create(rows, ClusterNotes.NEW.encode(), joins ? System.currentTimeMillis() : 0);
            rows.commit();
        }
    }

    /// Reads the disk, so do not call it on the event loop.
    public StoredKeys.Saved load(LongUnaryOperator maxMemory, Event.Started started) throws IOException {
        try {
            return ClusterNotes.load(keys, maxMemory, started, joins);
        } catch (StoreException e) {
            rows.close();
            throw new IOException("the keys cannot be loaded: " + e.getMessage(), e);
        }
    }

    /// See [StoredMap#loadPart]. Call it directly after [#load].
    public List<KeyEntry> loadPart(String prefix, long maxMemory) {
        return new StoredMap(rows).loadPart(prefix, maxMemory);
    }

    /// @param done runs on the thread of the store
    public void commit(Commit commit, Consumer<Commit.Result> done) {
        execute(() -> {
            Commit.Result result = commit(commit);
            if (!result.problem().isEmpty() && !hasProblem) {
                logger.warn("the keys could not be saved, and will be saved later: {}", result.problem());
            } else if (result.problem().isEmpty() && hasProblem) {
                logger.info("the keys are saved again");
            }
            hasProblem = !result.problem().isEmpty();
            done.accept(result);
        });
    }

    private Commit.Result commit(Commit commit) {
        try {
            log.awaitClusterVersion();
            return keys.commit(commit);
        } catch (IOException e) {
            keys.add(commit);
            return Commit.Result.failed(DataDirectory.reason(e));
        } catch (RuntimeException | Error bug) {
            rows.rollback();
            return Commit.Result.failed("internal error: " + bug);
        }
    }

    /// Later commits run between the pages of the query. Begin a query only after the previous one has ended.
    ///
    /// @param done runs on the thread of the store, and receives whether a damage needs a commit
    public <T> void query(
            HistoryState state,
            String key,
            boolean isPrefix,
            Function<HistoryView, T> query,
            CompletableFuture<T> answer,
            Consumer<Boolean> done) {
        Runnable pause = () -> {
            Stream.generate(tasks::poll)
                    .limit(tasks.size())
                    .filter(Objects::nonNull)
                    .forEach(Runnable::run);
            if (answer.isDone()) {
                throw new CancellationException();
            }
        };
        execute(() -> {
            try {
                answer.complete(keys.query(state, key, isPrefix, pause, query));
            } catch (RuntimeException | Error failed) {
                answer.completeExceptionally(failed);
            }
            done.accept(keys.needsCommit());
        });
    }

    public void execute(Runnable task) {
        if (!thread.isShutdown()) {
            thread.execute(task);
        }
    }

    /// Waits for the last commit, so do not call it on the event loop. If the time is over first, the lock of SQLite
    /// protects the database from the next process.
    public void close(Duration timeout) {
        thread.shutdown();
        Thread closer = Thread.ofVirtual().name("rumor-keys-close").start(() -> {
            thread.close();
            rows.close();
        });
        try {
            if (!closer.join(timeout)) {
                logger.warn("the disk is slow: the next start reads the last changes of keys from the record log");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
