package dev.rumor.keys.replica;

import dev.rumor.client.Acknowledgement;
import dev.rumor.host.Callback;
import dev.rumor.state.ReplicaEvent;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.rollout.RolloutEngine;
import dev.rumor.state.rollout.RolloutHost;
import dev.rumor.state.rollout.RolloutProgress;
import dev.rumor.state.rollout.RolloutRequest;
import dev.rumor.state.rollout.UntestableKeyException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Passes requests and events to the rollouts of the replica. It belongs to the event loop.
@NullMarked
public final class RolloutAccess {

    /// The part of the node that serves the rollouts.
    public interface Local extends RolloutHost {

        /// A rollout may have a new status.
        void statusChanged();

        /// Precedes the publication of these values.
        void stagedChanged(StagedValues staged);
    }

    private final KeyWriter writer;
    private final ReplicaHost host;
    private final RolloutEngine engine;

    RolloutAccess(KeyWriter writer, ReplicaHost host) {
        this.writer = writer;
        this.host = host;
        this.engine = host.replica().rollouts();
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

    /// See [RolloutEngine#steps].
    public List<KeyEntry> steps(String id) {
        return engine.steps(id);
    }

    /// See [RolloutEngine#earlierValues].
    public List<Draft> earlierValues(String id) {
        return engine.earlierValues(id);
    }

    /// See [RolloutEngine#hasPurgedPlan].
    public boolean hasPurgedPlan(String key) {
        return engine.hasPurgedPlan(key);
    }

    /// See [RolloutEngine#lastOwnWrite].
    public Optional<WriteVersion> lastOwnWrite(String prefix) {
        return engine.lastOwnWrite(prefix);
    }

    public RolloutEngine.Preview preview(RolloutRequest request) {
        return engine.preview(request);
    }

    /// See [RolloutEngine#hasWeakerStages].
    public boolean hasWeakerStages(RolloutRequest request, List<String> defaultStages) {
        return engine.hasWeakerStages(request, defaultStages);
    }

    /// See [RolloutEngine#findUntestableKey].
    public Optional<UntestableKeyException> findUntestableKey(RolloutRequest request) {
        return engine.findUntestableKey(request);
    }

    public StagedValues staged() {
        return engine.staged();
    }

    /// Converts a time of the replica to [System#nanoTime].
    public long toNanoTime(long replicaNanos) {
        return replicaNanos - host.nanos() + System.nanoTime();
    }

    public void gatesChanged() {
        host.handle(ReplicaEvent.Signal.GATES_CHANGED);
    }

    /// The callback succeeds when the map has applied the record of the request.
    public void submit(Function<RolloutEngine, Preparation> request, Callback<Acknowledgement> callback) {
        writer.append(request.apply(engine), callback);
        host.setTimer();
    }
}
