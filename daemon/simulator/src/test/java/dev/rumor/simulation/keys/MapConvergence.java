package dev.rumor.simulation.keys;

import dev.rumor.protocol.Status.LogStatus;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.map.StateMap;
import java.time.Duration;
import java.util.Arrays;

/// Runs a repaired cluster until all hosts have the same values, and have removed their tombstones and the values
/// whose lifetime has ended.
final class MapConvergence {

    private static final Duration LIMIT = Duration.ofSeconds(120);

    /// How often a node compares its map with the next member. A rare difference can exist between any two of them.
    private static final Duration COMPARISON = Duration.ofSeconds(30);

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final Simulation simulation;
    private final KeyHistory history;
    private final Lifetimes lifetimes;
    private final LostWriteCheck lostWrites;

    private final int roomForEntries;

    /// @param roomForEntries only a map with fewer entries may keep its tombstones
    MapConvergence(
            Simulation simulation,
            KeyHistory history,
            Lifetimes lifetimes,
            LostWriteCheck lostWrites,
            int roomForEntries) {
        this.roomForEntries = roomForEntries;
        this.simulation = simulation;
        this.history = history;
        this.lifetimes = lifetimes;
        this.lostWrites = lostWrites;
    }

    void await() {
        Duration elapsed = Duration.ZERO;
        Duration limit = LIMIT.plus(COMPARISON.multipliedBy(simulation.hosts().size()));
        for (String problem = findProblem(); !problem.isEmpty(); problem = findProblem()) {
            Violation.unless(elapsed.compareTo(limit) < 0, "%d s after the last fault, %s", limit.toSeconds(), problem);
            simulation.run(INTERVAL);
            elapsed = elapsed.plus(INTERVAL);
        }
        simulation.exemptions().accept(() -> findProblem().isEmpty());
    }

    /// Returns the first difference from converged maps, or an empty string.
    private String findProblem() {
        for (SimulatedHost host : simulation.hosts()) {
            if (!host.isUp() || !host.replica().isReady()) {
                return host + " has no complete map";
            }
            for (LogStatus log : host.status().logs()) {
                if (host.replica().map().applied(log.origin()) < log.stored().number()) {
                    return host + " has not applied " + log;
                }
            }
            for (String key : history.keys()) {
                KeyEntry entry = find(host, key);
                if (entry != null && mustBeRemoved(host, entry)) {
                    return host + " has not removed the deleted, hidden or ended value " + history.find(entry);
                }
                if (!isSame(entry, find(simulation.host(0), key))) {
                    return host + " has " + entry + " instead of " + find(simulation.host(0), key);
                }
            }
        }
        return "";
    }

    private boolean mustBeRemoved(SimulatedHost host, KeyEntry entry) {
        StateMap map = host.replica().map();
        return entry.value() == null
                ? map.entries().size() >= roomForEntries || entry.version().timestamp() <= map.removedTimestamp()
                : entry.isHidden() || hasEnded(host, entry);
    }

    /// A wrong clock explains why other hosts lack a value, but not why this host lacks a newer write.
    private KeyEntry find(SimulatedHost host, String key) {
        KeyEntry entry = host.replica().map().find(key);
        if (entry == null || !lifetimes.mayHaveExpiredEarly(entry.lifetime())) {
            return entry;
        }
        return entry.isVisible() && lostWrites.isOutdated(entry) ? entry : null;
    }

    private static boolean isSame(KeyEntry one, KeyEntry other) {
        boolean isVisible = one != null && one.isVisible();
        return isVisible == (other != null && other.isVisible())
                && (!isVisible
                        || one.version().equals(other.version())
                                && Arrays.equals(one.value(), other.value())
                                && one.attributes().equals(other.attributes()));
    }

    private static boolean hasEnded(SimulatedHost host, KeyEntry entry) {
        Lifetime lifetime = entry.lifetime();
        return lifetime.expiresMillis() < host.replica().clusterMillis() - 1
                || lifetime.isWhileUp()
                        && host.status().members().stream()
                                .map(MemberStatus::member)
                                .noneMatch(member -> member.origin()
                                        .equals(entry.version().id().origin()));
    }
}
