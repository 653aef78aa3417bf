package dev.rumor.simulation.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A client that watches keys, and resumes with its cursor.
public final class SimulatedWatcher implements SimulationObserver {

    /// How long a node waits for the changes up to a cursor.
    private static final long WAIT_NANOS = Duration.ofSeconds(5).toNanos();

    private final Simulation simulation;
    private final String prefix;
    private final Map<String, String> view = new TreeMap<>();

    /// The map at the last cursor; null before the first one.
    private Snapshot position;

    private SimulatedHost host;
    private boolean isLive;
    private boolean isSuspended;
    private long connectedAt;
    private String lastResume = "";

    public SimulatedWatcher(Simulation simulation, String prefix) {
        this.simulation = simulation;
        this.prefix = prefix;
    }

    /// Null while the watcher is disconnected.
    public SimulatedHost host() {
        return host;
    }

    public boolean isLive() {
        return isLive;
    }

    public String lastResume() {
        return lastResume;
    }

    /// @param next null to disconnect
    public void connect(SimulatedHost next) {
        host = next != null && next.isUp() ? next : null;
        isLive = false;
        isSuspended = false;
        connectedAt = simulation.now();
    }

    public void resumeIfPossible() {
        if (host == null || isLive || host.isPaused() || !host.replica().isReady()) {
            return;
        }
        Snapshot map = host.replica().map().snapshot();
        Map<Origin, Long> cursor = position == null ? null : position.cursor();
        if (cursor != null && !map.contains(cursor) && simulation.now() - connectedAt < WAIT_NANOS) {
            return;
        }
        if (cursor != null && map.canResume(cursor)) {
            map.changesSince(cursor, prefix).forEach(this::apply);
            lastResume += ", resumed at " + host + " after " + simulation.now() / 1e9 + " s";
        } else {
            reset(map);
        }
        position = map;
        isLive = true;
    }

    private void reset(Snapshot map) {
        view.clear();
        map.stream(prefix).forEach(this::apply);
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
                    && after.key().startsWith(prefix)
                    && !SystemKeys.contains(after.key())) {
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

    /// The keys for which the watcher has another value than its host.
    public Map<String, String> differences() {
        Map<String, String> differences = new TreeMap<>();
        view.forEach((key, value) -> differences.put(key, value + " instead of nothing"));
        for (KeyEntry entry : host.replica().map().stream(prefix).toList()) {
            String value = describe(entry);
            String seen = view.getOrDefault(entry.key(), "nothing");
            differences.compute(entry.key(), (_, _) -> value.equals(seen) ? null : seen + " instead of " + value);
        }
        return differences;
    }
}
