package dev.rumor.simulation;

import dev.rumor.simulation.disk.SimulatedKeyStore;
import dev.rumor.simulation.time.Delay;
import dev.rumor.state.apply.Commit;
import dev.rumor.state.apply.ReplicaOptions;
import dev.rumor.state.apply.StoredKeys;
import dev.rumor.state.cluster.ClusterNotes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Performs the commits of a process. Each takes time, and fails while the disk is full or refuses commits. A crash
/// can precede a commit, or only its answer.
@NullMarked
final class SimulatedKeyStorage {

    private static final long SPEED_CHECK_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long PAUSE_CHECK_NANOS = 100_000_000;

    private final Simulation simulation;
    private final SimulatedHost host;
    private final SimulatedProcess process;
    private final SimulatedKeyStore store;
    private final StoredKeys keys;
    private final Consumer<Commit.Result> results;
    private final SplittableRandom random;
    private final ArrayDeque<Commit> commits = new ArrayDeque<>();
    private boolean isBusy;

    SimulatedKeyStorage(
            Simulation simulation,
            SimulatedHost host,
            SimulatedProcess process,
            ReplicaOptions options,
            Consumer<Commit.Result> results) {
        this.simulation = simulation;
        this.host = host;
        this.process = process;
        this.store = host.disk().keyStore();
        this.keys = new StoredKeys(store, true, options.history(), text -> simulation.reportFault(host + ": " + text));
        this.results = results;
        // A generator of its own leaves the random numbers of the other components unchanged.
        this.random = new SplittableRandom(Objects.hash(simulation.options().seed(), host.number(), simulation.now()));
    }

    StoredKeys.Saved load(ReplicaOptions options) {
        store.refuseCommitsWhile(() -> false);
        if (store.isEmpty()) {
            ClusterNotes notes = host.disk().origin() == null ? ClusterNotes.NEW : ClusterNotes.NONE;
            StoredKeys.create(store, notes.encode(), options.mustJoin() ? host.wallMillis() : 0);
            store.commit();
        }
        LongUnaryOperator memory = options.limits()::maxOwnMemory;
        StoredKeys.Saved saved =
                ClusterNotes.load(keys, memory, host.disk().start(host.wallMillis()), options.mustJoin());
        store.refuseCommitsWhile(() -> process.store().isFull() || host.refusesCommits());
        return saved;
    }

    StoredKeys keys() {
        return keys;
    }

    boolean isBusy() {
        return isBusy;
    }

    void add(Commit commit) {
        commits.add(commit);
        isBusy = true;
        simulation.tell(observer -> observer.commitBegan(host));
        afterSync(() -> {
            Commit.Result result = commit(commits.remove());
            afterSync(() -> {
                isBusy = false;
                results.accept(result);
            });
        });
    }

    /// Whether a query of the history would have to wait for a commit.
    boolean hasWaitingCommit() {
        return !commits.isEmpty();
    }

    private Commit.Result commit(Commit commit) {
        Commit.Result result = keys.commit(commit);
        if (result.isDurable()) {
            simulation.tell(observer -> observer.mapSaved(host, commit.state().map()));
        }
        return result;
    }

    private void afterSync(Runnable step) {
        Delay delay = host.commitDelay();
        await(delay, delay.sample(random), step);
    }

    /// A long sync ends early if the speed of the disk changes, because a repair must end all faults.
    private void await(Delay delay, long nanos, Runnable step) {
        if (nanos <= SPEED_CHECK_NANOS) {
            simulation.queue().scheduleAfter(nanos, () -> runInProcess(step));
            return;
        }
        simulation.queue().scheduleAfter(SPEED_CHECK_NANOS, () -> {
            if (host.commitDelay().equals(delay)) {
                await(delay, nanos - SPEED_CHECK_NANOS, step);
            } else {
                afterSync(step);
            }
        });
    }

    private void runInProcess(Runnable step) {
        if (process.hasEnded()) {
            return;
        }
        if (process.isPaused()) {
            simulation.queue().scheduleAfter(PAUSE_CHECK_NANOS, () -> runInProcess(step));
        } else {
            step.run();
        }
    }

    /// A process that stops without a crash waits for its commits.
    void closeCleanly() {
        commits.forEach(this::commit);
    }
}
