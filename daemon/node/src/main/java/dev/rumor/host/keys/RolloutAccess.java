package dev.rumor.host.keys;

import dev.rumor.client.Acknowledgement;
import dev.rumor.host.Callback;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.rollout.RolloutEngine;
import dev.rumor.state.rollout.RolloutHost;
import dev.rumor.state.rollout.RolloutProgress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// Passes requests and events to the rollouts of the replica. It belongs to the event loop.
@NullMarked
public final class RolloutAccess {

    /// The part of the node that serves the rollouts.
    public interface Local extends RolloutHost {

        /// A rollout may have a new status. The replica is busy during this call.
        void statusChanged();
    }

    private final KeyValues keys;
    private final RolloutEngine engine;
    private final LongSupplier nanos;

    RolloutAccess(KeyValues keys, RolloutEngine engine, LongSupplier nanos) {
        this.keys = keys;
        this.engine = engine;
        this.nanos = nanos;
    }

    static boolean concernRollouts(List<StateEvent> events) {
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Reset
                    || event instanceof StateEvent.Changed(KeyEntry _, KeyEntry after)
                            && RolloutEngine.isOwnKey(after.key())) {
                return true;
            }
        }
        return false;
    }

    public Optional<RolloutProgress> status(String id) {
        return engine.status(id);
    }

    public List<RolloutProgress> list() {
        return engine.list();
    }

    public StagedValues staged() {
        return engine.staged();
    }

    /// Converts a time of the replica to [System#nanoTime].
    public long toNanoTime(long replicaNanos) {
        return replicaNanos - nanos.getAsLong() + System.nanoTime();
    }

    /// Shows the current staged values to the readers.
    public void publish() {
        keys.publishProgress();
    }

    public void gatesChanged() {
        run(engine::gatesChanged);
    }

    /// Runs a task that can change the alarm of the replica.
    public void run(Runnable task) {
        task.run();
        keys.update();
    }

    /// The callback succeeds when the map has applied the record of the request.
    public void submit(Function<RolloutEngine, Preparation> request, Callback<Acknowledgement> callback) {
        keys.writer().append(request.apply(engine), callback);
        keys.update();
    }
}
