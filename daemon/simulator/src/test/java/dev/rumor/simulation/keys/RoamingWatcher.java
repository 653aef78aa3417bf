package dev.rumor.simulation.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.script.Player;
import dev.rumor.simulation.script.Values;
import dev.rumor.simulation.script.Verb;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.map.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// A client that watches the keys of the [KeyWriters], and resumes at random hosts with its cursor. Its view
/// must end up equal to the map.
final class RoamingWatcher implements SimulationObserver {

    /// How long a node waits for the changes up to a cursor.
    private static final long WAIT_NANOS = Duration.ofSeconds(5).toNanos();

    private final Simulation simulation;
    private final Player player;
    private final int number;
    private final Holders holders;
    private final SplittableRandom random;

    /// The watcher moves in one of this number of steps.
    private final int stepsPerMove;

    private final Map<String, String> view = new TreeMap<>();

    /// After this number of steps, the watcher stays away until the cluster has removed its tombstones.
    private int remainingSteps;

    /// The map at the last cursor; null before the first one.
    private Snapshot position;

    /// Null while the watcher is disconnected.
    private SimulatedHost host;

    private boolean isLive;
    private boolean isSuspended;
    private long connectedAt;
    private String lastResume = "";

    RoamingWatcher(
            Simulation simulation, Player player, int number, Holders holders, SplittableRandom random, int steps) {
        this.simulation = simulation;
        this.player = player;
        this.number = number;
        this.holders = holders;
        this.random = random;
        this.stepsPerMove = 2 + random.nextInt(30);
        this.remainingSteps = random.nextInt(2 * steps);
    }

    void step() {
        if (--remainingSteps < 0) {
            if (host != null) {
                choose(null);
            }
        } else if (random.nextInt(host == null ? 1 + stepsPerMove / 4 : stepsPerMove) == 0) {
            choose(host != null && random.nextBoolean() ? null : randomHost());
        }
    }

    void chooseLastHost() {
        if (host == null) {
            choose(randomHost());
        }
    }

    private void choose(SimulatedHost next) {
        player.perform(Verb.WATCH, number, Values.option("at", next));
    }

    /// @param next null to disconnect
    void moveTo(SimulatedHost next) {
        connect(next);
        resumeIfPossible();
    }

    private SimulatedHost randomHost() {
        return simulation.host(random.nextInt(simulation.hosts().size()));
    }

    private void connect(SimulatedHost next) {
        host = next != null && next.isUp() ? next : null;
        isLive = false;
        isSuspended = false;
        connectedAt = simulation.now();
    }

    void resumeIfPossible() {
        if (host == null || isLive || host.isPaused() || !host.replica().isReady()) {
            return;
        }
        Snapshot map = host.replica().map().snapshot();
        Map<Origin, Long> cursor = position == null ? null : position.cursor();
        if (cursor != null && !map.contains(cursor) && simulation.now() - connectedAt < WAIT_NANOS) {
            return;
        }
        if (cursor != null && map.canResume(cursor)) {
            map.changesSince(cursor, KeyWriters.PREFIX).forEach(this::apply);
            lastResume += ", resumed at " + host + " after " + simulation.now() / 1e9 + " s";
        } else {
            reset(map);
        }
        position = map;
        isLive = true;
    }

    private void reset(Snapshot map) {
        view.clear();
        map.stream(KeyWriters.PREFIX).forEach(this::apply);
        lastResume = "was reset at " + host + " after " + simulation.now() / 1e9 + " s";
    }

    private void apply(KeyEntry entry) {
        if (entry.isVisible()) {
            view.put(entry.key(), describe(entry));
        } else {
            view.remove(entry.key());
        }
    }

    private static String describe(KeyEntry entry) {
        String kind =
                entry.lifetime().isWhileUp() ? " while up" : entry.lifetime().isPermanent() ? "" : " with a TTL";
        return new String(entry.value(), UTF_8) + kind;
    }

    @Override
    public void keysChanged(SimulatedHost changed, List<StateEvent> events) {
        if (changed != host || !isLive || updateSuspension()) {
            return;
        }
        position = host.replica().map().snapshot();
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Changed(KeyEntry _, KeyEntry after)
                    && after.key().startsWith(KeyWriters.PREFIX)) {
                apply(after);
            }
        }
        if (events.stream().anyMatch(StateEvent.Reset.class::isInstance)) {
            reset(position);
        }
    }

    @Override
    public void readinessChanged(SimulatedHost changed, boolean isReady) {
        if (changed == host && isLive) {
            updateSuspension();
        }
    }

    @Override
    public void eventHandled(SimulatedHost at, Event event, List<Effect> effects) {
        if (at == host && isLive) {
            updateSuspension();
        }
    }

    /// A daemon sends nothing to its watchers while it is too small for the keys, and a reset afterwards.
    ///
    /// @return whether this replaces the current events
    private boolean updateSuspension() {
        boolean wasSuspended = isSuspended;
        isSuspended = host.replica().phase().isTooSmall();
        if (wasSuspended && !isSuspended) {
            position = host.replica().map().snapshot();
            reset(position);
        }
        return wasSuspended || isSuspended;
    }

    @Override
    public void processEnded(SimulatedHost ended, String reason) {
        if (ended == host) {
            connect(null);
        }
    }

    /// Call this repeatedly after all maps are equal.
    ///
    /// @return false if the watcher still waits for its node
    boolean finish() {
        if (host == null) {
            connect(simulation.host(number % simulation.hosts().size()));
        }
        resumeIfPossible();
        if (isLive) {
            Map<String, String> differences = new TreeMap<>();
            view.forEach((key, value) -> differences.put(key, value + " instead of nothing"));
            for (KeyEntry entry : host.replica().map().stream(KeyWriters.PREFIX).toList()) {
                String value = describe(entry);
                String seen = view.getOrDefault(entry.key(), "nothing");
                differences.compute(entry.key(), (_, _) -> value.equals(seen) ? null : seen + " instead of " + value);
            }
            // The copy continues with higher numbers, so the cursor seems to be part of its log.
            differences
                    .keySet()
                    .removeIf(key ->
                            simulation.exemptions().excuse(Exemption.WATCHER_AFTER_FORK, holders.hasLostBranch(key)));
            Violation.unless(differences.isEmpty(), "a watcher has %s; it %s", differences, lastResume);
        }
        return isLive;
    }
}
