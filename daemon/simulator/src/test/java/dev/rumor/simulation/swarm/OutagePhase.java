package dev.rumor.simulation.swarm;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.detection.DetectorChecker;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.network.NetworkConditions;
import dev.rumor.simulation.script.Action;
import dev.rumor.simulation.script.Player;
import dev.rumor.simulation.script.Values;
import dev.rumor.simulation.script.Verb;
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

    private static final Duration MAX_START = Duration.ofSeconds(80);

    /// The time to settle starts again with each link that a tree finds, and with each removal.
    private static final Duration MAX_SETTLE = Duration.ofMinutes(20);

    private final Simulation simulation;
    private final Player player;
    private final NetworkActions network;
    private final DetectorChecker checker;

    OutagePhase(Simulation simulation, Player player, NetworkActions network, DetectorChecker checker) {
        this.simulation = simulation;
        this.player = player;
        this.network = network;
        this.checker = checker;
        player.on(Verb.AWAIT_DETECTOR, action -> {
            simulation.changeNetwork(NetworkConditions.GOOD.withDelay(action.delay(0)));
            await(this::allKnowLiveness, MAX_START, "a verdict about each member");
        });
        player.on(Verb.STEADY, this::checkSteadyState);
    }

    void choose(SplittableRandom random, Outages outages) {
        int hosts = simulation.hosts().size();
        Duration maxDelay = Duration.ofMillis(1 + random.nextInt(random.nextBoolean() ? 5 : 95));
        player.perform(Verb.AWAIT_DETECTOR, Delay.uniform(Duration.ZERO, maxDelay));
        for (int left = 1 + random.nextInt(MAX_OUTAGES); left > 0; left--) {
            outages.inject();
            player.perform(Verb.BROADCAST, simulation.host(random.nextInt(hosts)), 1, 100);
            player.perform(Verb.WAIT, Duration.ofMillis(random.nextInt(MAX_STEP_MILLIS)));
        }
        if (random.nextBoolean()) {
            player.perform(Verb.STEADY, Values.option("routes", simulation.host(random.nextInt(hosts))));
        } else {
            player.perform(Verb.WAIT, UNSTEADY);
        }
    }

    private void checkSteadyState(Action action) {
        network.makeConstant();
        simulation.run(UNSTEADY);
        await(() -> checker.hasCheckedIdleCluster(IDLE), MAX_SETTLE, "a steady state");
        action.option("routes")
                .map(Values::host)
                .ifPresent(writer -> RouteCheck.run(
                        simulation,
                        simulation.host(writer),
                        network.isComplete(),
                        player.script().has(Verb.CORRUPT)));
    }

    private boolean allKnowLiveness() {
        return simulation.hosts().stream()
                .filter(SimulatedHost::isUp)
                .allMatch(host -> host.node().isLivenessKnown());
    }

    private void await(BooleanSupplier condition, Duration limit, String goal) {
        for (int seconds = 0; !condition.getAsBoolean(); seconds++) {
            Violation.unless(seconds < limit.toSeconds(), "the cluster has not reached %s in %d s", goal, seconds);
            simulation.run(Duration.ofSeconds(1));
        }
    }
}
