package dev.rumor.simulation.swarm;

import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.detection.DetectorChecker;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.network.NetworkConditions;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/// Injects a few [Outages] into a healthy cluster, and leaves them for long enough to reach the time limits of the
/// [DetectorChecker]. The other faults of a scenario usually follow each other too quickly for this.
final class OutagePhase {

    private static final int MAX_OUTAGES = 6;
    private static final int MAX_STEP_MILLIS = 8_000;

    /// Longer than the time limit of completeness.
    private static final Duration UNSTEADY = Duration.ofSeconds(30);

    /// Longer than a period in which the checker measures the cost.
    private static final Duration IDLE = Duration.ofSeconds(18);

    private static final Duration MAX_UPGRADE = Duration.ofSeconds(80);

    /// The time to settle starts again with each link that a tree finds, and with each removal.
    private static final Duration MAX_SETTLE = Duration.ofMinutes(20);

    private final Simulation simulation;
    private final SplittableRandom random;
    private final Outages outages;
    private final DetectorChecker checker;

    OutagePhase(Simulation simulation, SplittableRandom random, Outages outages, DetectorChecker checker) {
        this.simulation = simulation;
        this.random = random;
        this.outages = outages;
        this.checker = checker;
    }

    void run(boolean checksRoutes) {
        Duration maxDelay = Duration.ofMillis(1 + random.nextInt(random.nextBoolean() ? 5 : 95));
        simulation.changeNetwork(NetworkConditions.GOOD.withDelay(Delay.uniform(Duration.ZERO, maxDelay)));
        await(checker::isActive, MAX_UPGRADE, "the cluster version 0.4");
        for (int left = 1 + random.nextInt(MAX_OUTAGES); left > 0; left--) {
            outages.inject();
            simulation.host(random.nextInt(simulation.hosts().size())).broadcast(1, 100);
            simulation.run(Duration.ofMillis(random.nextInt(MAX_STEP_MILLIS)));
        }
        boolean isConstant = random.nextBoolean();
        if (isConstant) {
            outages.makeConstant();
        }
        simulation.run(UNSTEADY);
        if (isConstant && checker.isUpgraded()) {
            await(() -> checker.hasCheckedIdleCluster(IDLE), MAX_SETTLE, "a steady state");
            if (checksRoutes) {
                RouteCheck.run(
                        simulation,
                        simulation.host(random.nextInt(simulation.hosts().size())),
                        outages.isComplete());
            }
        }
    }

    private void await(BooleanSupplier condition, Duration limit, String goal) {
        for (int seconds = 0; !condition.getAsBoolean(); seconds++) {
            Violation.unless(seconds < limit.toSeconds(), "the cluster has not reached %s in %d s", goal, seconds);
            simulation.run(Duration.ofSeconds(1));
        }
    }
}
