package dev.rumor.simulation.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.protocol.log.Origin;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.StagedValues;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// A client that watches all keys during rollouts, and resumes at random hosts with its cursor. [StagedValues]
/// decides which events it gets, as in a daemon. After each move and each event, it must have the staged values of
/// its host, and no others.
final class StagedWatcher implements SimulationObserver {

    private final Simulation simulation;
    private final SplittableRandom random;
    private final List<String> keys;
    private final int stepsPerMove;
    private final Map<String, String> view = new TreeMap<>();

    /// The view that the same moves give without staged values. It can differ from the map until a lost record is
    /// repaired; [RoamingWatcher] checks that.
    private final Map<String, String> stableView = new TreeMap<>();

    /// Null before the first cursor.
    private Snapshot map;

    private StagedValues staged = StagedValues.NONE;

    /// Null while the watcher is disconnected.
    private SimulatedHost host;

    StagedWatcher(Simulation simulation, SplittableRandom random, List<String> keys) {
        this.simulation = simulation;
        this.random = random;
        this.keys = keys;
        this.stepsPerMove = 1 + random.nextInt(10);
    }

    void step() {
        if (random.nextInt(stepsPerMove) == 0) {
            SimulatedHost next =
                    simulation.host(random.nextInt(simulation.hosts().size()));
            host = next.isUp() && next.replica().isReady() && random.nextInt(4) > 0 ? next : null;
            if (host != null) {
                resume();
            }
        }
    }

    private void resume() {
        Map<Origin, Long> cursor = map == null ? null : staged.position(map).cursor();
        readHost();
        if (cursor != null && staged.canResume(map, cursor)) {
            receive(map.changesSince(cursor, ""));
        } else {
            reset();
        }
        check("has moved to");
    }

    private void readHost() {
        map = host.replica().map().snapshot();
        staged = host.replica().rollouts().staged();
    }

    private void reset() {
        keys.forEach(this::receiveCurrent);
    }

    private void receiveCurrent(String key) {
        stableView.put(key, describe(map.get(key)));
        view.put(key, expected(key));
    }

    private void receive(List<KeyEntry> changes) {
        changes.forEach(entry -> stableView.put(entry.key(), describe(entry)));
        staged.unstaged(changes.stream()).forEach(entry -> view.put(entry.key(), describe(entry)));
    }

    private String expected(String key) {
        KeyEntry entry = staged.find(key);
        return entry == null ? stableView.get(key) : describe(entry);
    }

    private static String describe(KeyEntry entry) {
        return entry != null && entry.isVisible() ? new String(entry.value(), UTF_8) : "nothing";
    }

    private void check(String action) {
        for (String key : keys) {
            Violation.unless(
                    expected(key).equals(view.get(key)),
                    "a watcher that %s %s has %s=%s instead of %s",
                    action,
                    host,
                    key,
                    view.get(key),
                    expected(key));
        }
    }

    @Override
    public void keysChanged(SimulatedHost changed, List<StateEvent> events) {
        if (changed != host) {
            return;
        }
        StagedValues before = staged;
        readHost();
        staged.changesSince(before).map(KeyEntry::key).forEach(this::receiveCurrent);
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Changed(KeyEntry _, KeyEntry after) && keys.contains(after.key())) {
                receive(List.of(after));
            }
        }
        if (events.stream().anyMatch(StateEvent.Reset.class::isInstance)) {
            reset();
        }
        check("follows");
    }

    @Override
    public void stagedChanged(SimulatedHost changed, StagedValues values) {
        keysChanged(changed, List.of());
    }

    @Override
    public void processEnded(SimulatedHost ended, String reason) {
        if (ended == host) {
            host = null;
        }
    }
}
