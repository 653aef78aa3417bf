package dev.rumor.simulation.swarm;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.state.RolloutProgress.HostPhase;
import dev.rumor.state.StagedValues;
import java.time.Duration;
import java.util.SplittableRandom;

/// Restarts some hosts directly after their staged values have changed. A crash at a random time rarely interrupts
/// the save of such a change.
final class StagingCrashes implements SimulationObserver {

    private static final int CHANGES_PER_CRASH = 6;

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
        if (hasFailedInLaterStage(host)) {
            simulation.scheduleAfter(Duration.ZERO, () -> restart(host));
        } else if (random.nextInt(CHANGES_PER_CRASH) == 0) {
            long delay = simulation.options().syncDelay().sample(random) * random.nextInt(4) / 2;
            simulation.scheduleAfter(Duration.ofNanos(delay), () -> restart(host));
        }
    }

    /// This case is rare, and the disk still says that the host is healthy.
    private static boolean hasFailedInLaterStage(SimulatedHost host) {
        return host.replica().rollouts().list().stream()
                .filter(rollout -> !rollout.phase().hasEnded())
                .flatMap(rollout -> rollout.hosts().stream().filter(each -> each.stage() < rollout.stage()))
                .anyMatch(each ->
                        each.phase() == HostPhase.FAILED && each.origin().equals(host.origin()));
    }

    private void restart(SimulatedHost host) {
        if (!isStopped && host.isUp()) {
            host.kill();
            host.start();
        }
    }

    void stop() {
        isStopped = true;
    }
}
