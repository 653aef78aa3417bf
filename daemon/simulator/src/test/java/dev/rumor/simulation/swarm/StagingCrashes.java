package dev.rumor.simulation.swarm;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.invariant.RolloutChecker;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.rollout.RolloutProgress;
import dev.rumor.state.rollout.RolloutProgress.HostPhase;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Restarts some hosts directly after their staged values have changed. A crash at a random time rarely interrupts
/// the save of such a change.
final class StagingCrashes implements SimulationObserver {

    private static final int CHANGES_PER_CRASH = 6;

    private record Participation(SimulatedHost host, String rollout) {}

    private final Set<Participation> healthy = new HashSet<>();
    private final Simulation simulation;
    private final SplittableRandom random;
    private boolean isStopped;

    StagingCrashes(Simulation simulation, SplittableRandom random) {
        this.simulation = simulation;
        this.random = random;
    }

    @Override
    public void stagedChanged(SimulatedHost host, StagedValues staged) {
        if (!simulation.hosts().contains(host)) {
            return;
        }
        if (hasLeftAfterHealthyReport(host)) {
            simulation.scheduleAfter(Duration.ZERO, () -> restart(host, host::powerOff));
        } else if (random.nextInt(CHANGES_PER_CRASH) == 0) {
            long delay = simulation.options().disks().syncDelay().sample(random) * random.nextInt(4) / 2;
            simulation.scheduleAfter(Duration.ofNanos(delay), () -> restart(host, host::kill));
        }
    }

    @Override
    public void keysChanged(SimulatedHost host, List<StateEvent> events) {
        running(host)
                .filter(rollout -> RolloutChecker.shows(host, rollout.id()))
                .filter(rollout -> rollout.hosts().stream()
                        .anyMatch(each -> each.phase() == HostPhase.HEALTHY
                                && each.origin().equals(host.origin())))
                .forEach(rollout -> healthy.add(new Participation(host, rollout.id())));
    }

    /// This case is rare, and the disk still says that the host is healthy. A loss of power also loses its report.
    private boolean hasLeftAfterHealthyReport(SimulatedHost host) {
        return running(host)
                .anyMatch(rollout -> !RolloutChecker.shows(host, rollout.id())
                        && healthy.remove(new Participation(host, rollout.id())));
    }

    private static Stream<RolloutProgress> running(SimulatedHost host) {
        return host.replica().rollouts().list().stream()
                .filter(rollout -> !rollout.phase().hasEnded());
    }

    private void restart(SimulatedHost host, Runnable crash) {
        if (!isStopped && host.isUp()) {
            crash.run();
            host.start();
        }
    }

    void stop() {
        isStopped = true;
    }
}
