package dev.rumor.simulation;

import dev.rumor.state.rollout.RolloutHost.Checks;
import dev.rumor.state.rollout.RolloutHost.Gate;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/// The health checks and commands that judge staged values on the hosts.
@NullMarked
@FunctionalInterface
public interface SimulatedGates {

    SimulatedGates NONE = (host, rollout, sinceNanos) -> List.of();

    /// See [dev.rumor.state.rollout.RolloutHost] for all methods.
    List<Gate> of(SimulatedHost host, String rollout, long sinceNanos);

    default Checks checks(String member, List<String> services) {
        return Checks.NONE;
    }

    default boolean hasStoppedJob(SimulatedHost host) {
        return false;
    }

    default OptionalLong receivedNanos(SimulatedHost host, String key) {
        return OptionalLong.empty();
    }
}
