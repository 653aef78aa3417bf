package dev.rumor.simulation;

import dev.rumor.state.rollout.RolloutHost.Gate;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The health checks and commands that judge staged values on the hosts.
@NullMarked
@FunctionalInterface
public interface SimulatedGates {

    SimulatedGates NONE = (host, rollout) -> List.of();

    List<Gate> of(SimulatedHost host, String rollout);
}
