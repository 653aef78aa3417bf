package dev.rumor.keys.replica;

import dev.rumor.client.Acknowledgement;
import dev.rumor.host.Callback;
import dev.rumor.state.ReplicaEvent;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.rollout.RolloutEngine;
import dev.rumor.state.rollout.RolloutHost;
import java.util.List;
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

    RolloutAccess(KeyWriter writer, ReplicaHost host) {
        this.writer = writer;
        this.host = host;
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

    /// Converts a time of the replica to [System#nanoTime].
    public long toNanoTime(long replicaNanos) {
        return replicaNanos - host.nanos() + System.nanoTime();
    }

    public void gatesChanged() {
        host.handle(ReplicaEvent.Signal.GATES_CHANGED);
    }

    /// The callback succeeds when the map has applied the record of the request.
    public void submit(Function<RolloutEngine, Preparation> request, Callback<Acknowledgement> callback) {
        writer.append(request.apply(host.replica().rollouts()), callback);
        host.setTimer();
    }
}
