package dev.rumor.simulation;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.simulation.disk.SimulatedStore;
import dev.rumor.state.RolloutHost;
import dev.rumor.state.StagedValues;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Connects the rollouts of a process with its disk, its gates and the observers.
@NullMarked
record SimulatedRolloutHost(Simulation simulation, SimulatedHost host, SimulatedStore store) implements RolloutHost {

    @Override
    public List<RolloutHost.Gate> gates(String rollout, List<String> keys, long sinceNanos) {
        return simulation.gates().of(host, rollout);
    }

    /// The only tag of a simulated member is its name.
    @Override
    public boolean hasTag(Member member, String tag) {
        return member.name().equals(tag);
    }

    @Override
    public byte[] saved() {
        return host.disk().savedRollouts();
    }

    @Override
    public boolean save(byte[] bytes) {
        if (store.isFull()) {
            return false;
        }
        host.disk().saveRollouts(bytes);
        return true;
    }

    @Override
    public void stagedChanged(StagedValues before, StagedValues after) {
        simulation.observers().stagedChanged(host, after);
    }
}
