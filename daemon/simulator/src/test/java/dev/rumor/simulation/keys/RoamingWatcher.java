package dev.rumor.simulation.keys;

import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.script.Player;
import dev.rumor.simulation.script.Values;
import dev.rumor.simulation.script.Verb;
import java.util.Map;
import java.util.SplittableRandom;

/// Moves a watcher of the keys of the [KeyWriters] between random hosts. Its view must end up equal to the map.
final class RoamingWatcher {

    private final Simulation simulation;
    private final Player player;
    private final int number;
    private final Holders holders;
    private final SplittableRandom random;
    private final SimulatedWatcher watcher;

    /// The watcher moves in one of this number of steps.
    private final int stepsPerMove;

    /// After this number of steps, the watcher stays away until the cluster has removed its tombstones.
    private int remainingSteps;

    RoamingWatcher(
            Simulation simulation, Player player, int number, Holders holders, SplittableRandom random, int steps) {
        this.simulation = simulation;
        this.player = player;
        this.number = number;
        this.holders = holders;
        this.random = random;
        this.stepsPerMove = 2 + random.nextInt(30);
        this.remainingSteps = random.nextInt(2 * steps);
        this.watcher = new SimulatedWatcher(simulation, KeyWriters.PREFIX);
        simulation.observe(watcher);
    }

    void step() {
        if (--remainingSteps < 0) {
            if (watcher.host() != null) {
                choose(null);
            }
        } else if (random.nextInt(watcher.host() == null ? 1 + stepsPerMove / 4 : stepsPerMove) == 0) {
            choose(watcher.host() != null && random.nextBoolean() ? null : randomHost());
        }
    }

    void chooseLastHost() {
        if (watcher.host() == null) {
            choose(randomHost());
        }
    }

    private void choose(SimulatedHost next) {
        player.perform(Verb.WATCH, number, Values.option("at", next));
    }

    /// @param next null to disconnect
    void moveTo(SimulatedHost next) {
        watcher.connect(next);
        resumeIfPossible();
    }

    private SimulatedHost randomHost() {
        return simulation.host(random.nextInt(simulation.hosts().size()));
    }

    void resumeIfPossible() {
        watcher.resumeIfPossible();
    }

    /// Call this repeatedly after all maps are equal.
    ///
    /// @return false if the watcher still waits for its node
    boolean finish() {
        if (watcher.host() == null) {
            watcher.connect(simulation.host(number % simulation.hosts().size()));
        }
        resumeIfPossible();
        if (watcher.isLive()) {
            Map<String, String> differences = watcher.differences();
            // The copy continues with higher numbers, so the cursor seems to be part of its log.
            differences
                    .keySet()
                    .removeIf(key ->
                            simulation.exemptions().excuse(Exemption.WATCHER_AFTER_FORK, holders.hasLostBranch(key)));
            Violation.unless(differences.isEmpty(), "a watcher has %s; it %s", differences, watcher.lastResume());
        }
        return watcher.isLive();
    }
}
