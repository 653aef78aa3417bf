package dev.rumor.simulation.keys;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.script.Action;
import dev.rumor.simulation.script.Player;
import dev.rumor.simulation.script.Section;
import dev.rumor.simulation.script.Values;
import dev.rumor.simulation.script.Verb;
import dev.rumor.state.cluster.TombstoneRetention;
import dev.rumor.state.entry.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Adds writers, watchers and their checks to a simulation that has not started yet.
public final class KeyWorkload {

    private static final int WATCHERS = 4;
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int MAX_SECONDS_TO_RESUME = 30;

    private final Simulation simulation;
    private final Player player;
    private final SplittableRandom random;
    private final KeyWriters writers;
    private final List<RoamingWatcher> watchers = new ArrayList<>();
    private final ReadinessChecker readiness;
    private final ReappearanceChecker reappearance;
    private final MapConvergence convergence;
    private final LostWriteCheck lostWrites;
    private final HistoryCheck earlierValues;

    /// @param steps how often [#write] and [#moveWatchers] are called
    public KeyWorkload(Simulation simulation, Player player, SplittableRandom random, int steps) {
        this.simulation = simulation;
        this.player = player;
        this.random = random;
        int keys = 1 + random.nextInt(random.nextBoolean() ? 10 : 100); // a copy of many keys has several parts
        player.proposeIf(random.nextBoolean(), Verb.MAX_KEYS, keys + 1);
        int maxKeys =
                player.script().find(Verb.MAX_KEYS).map(each -> each.number(0)).orElse(0);
        boolean isNearLimit = maxKeys > 0;
        if (isNearLimit) {
            // A map near its limits removes a tombstone as soon as it may, so a wrong decision has an effect.
            simulation.useKeys(new Limits(maxKeys, 1L << 30, 1 << 20));
        } else {
            simulation.useKeys();
        }
        writers = new KeyWriters(simulation, player, random.split(), keys);
        KeyHistory history = new KeyHistory(simulation, false);
        Holders holders = new Holders(simulation, history);
        Strangers strangers = new Strangers();
        Lifetimes lifetimes = new Lifetimes(simulation, history, holders, strangers);
        readiness = new ReadinessChecker(simulation);
        reappearance = new ReappearanceChecker(simulation, history);
        lostWrites = new LostWriteCheck(simulation, history, holders, lifetimes);
        convergence = new MapConvergence(
                simulation, history, lifetimes, lostWrites, isNearLimit ? maxKeys / 2 : TombstoneRetention.KEPT);
        List.of(
                        history,
                        holders,
                        strangers,
                        lifetimes,
                        readiness,
                        reappearance,
                        new WaitAllChecker(simulation, history, lifetimes, holders))
                .forEach(simulation::observe);
        for (int k = 0; k < WATCHERS; k++) {
            watchers.add(new RoamingWatcher(simulation, player, k, holders, random.split(), steps));
        }

        earlierValues = new HistoryCheck(simulation, player, history, holders, random.split());
        simulation.observe(earlierValues);
        player.on(
                Verb.WATCH,
                action -> watchers.get(action.number(0))
                        .moveTo(action.option("at")
                                .map(Values::host)
                                .map(simulation::host)
                                .orElse(null)));
        player.on(Verb.RESTART_ALONE, this::restartAlone);
    }

    /// See [KeyWriters#writeMessages].
    public void writeMessages() {
        writers.writeMessages();
    }

    public void write(SimulatedHost host) {
        writers.write(host);
    }

    public void moveWatchers() {
        watchers.forEach(RoamingWatcher::step);
    }

    public void readHistory() {
        earlierValues.step();
    }

    public void poll() {
        watchers.forEach(RoamingWatcher::resumeIfPossible);
        readiness.step();
    }

    public void clockSetBack() {
        reappearance.clockSetBack();
    }

    /// Call this after all faults are repaired.
    public void finish() {
        convergence.await();
        lostWrites.run();
        earlierValues.finish();
        player.play(Section.CONVERGED, () -> watchers.forEach(RoamingWatcher::chooseLastHost));
        finishWatchers();
        readiness.step();
    }

    private void finishWatchers() {
        for (int seconds = 0; watchers.stream().filter(RoamingWatcher::finish).count() < WATCHERS; seconds++) {
            Violation.unless(seconds < MAX_SECONDS_TO_RESUME, "a watcher cannot resume");
            simulation.run(SECOND);
        }
    }

    public void chooseLoneRestart() {
        SimulatedHost host = simulation.host(random.nextInt(simulation.hosts().size()));
        Duration hidesOthers = Duration.ofSeconds(55); // long enough to hide the values of the other hosts
        player.perform(Verb.RESTART_ALONE, host, Values.option("after", random.nextInt(4) == 0 ? hidesOthers : null));
    }

    /// Disconnects a host and restarts it. The checks then require that it becomes ready, and that it shows no
    /// value again that has disappeared.
    private void restartAlone(Action action) {
        SimulatedHost host = simulation.host(action.host(0));
        simulation.partition((from, to) -> from != host.number() && to != host.number(), "isolate " + host);
        action.option("after").map(Values::time).ifPresent(simulation::run);
        host.kill();
        host.start();
        for (int seconds = 0; seconds < 10 && !(host.isUp() && host.replica().isReady()); seconds++) {
            simulation.run(SECOND);
            readiness.step();
        }
    }
}
