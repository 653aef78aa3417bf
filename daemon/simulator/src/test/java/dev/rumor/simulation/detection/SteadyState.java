package dev.rumor.simulation.detection;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.network.SimulatedConnection;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/// Determines whether the network, the processes and the clients have been constant for [#SETTLE].
///
/// Two things that nodes do by themselves also start this time again. Each can happen only a limited number of
/// times after a change, so a cluster that never settles cannot escape the checks:
///
/// - Two groups of hosts connect for the first time. In an incomplete network, the random dials of a tree have no
///   time limit for finding a link.
/// - A node removes an absent member for the first time.
final class SteadyState {

    /// A member that has flapped needs up to 45 s to return, and idle members compare their lists within 16 s.
    static final Duration SETTLE = Duration.ofSeconds(65);

    private record Removal(SimulatedHost host, String member) {}

    private final Simulation simulation;
    private final Groups groups;
    private final Set<Removal> removals = new HashSet<>();
    private long changedAt;
    private long progressedAt;

    /// The time of the change after which [#groups] and [#removals] were collected.
    private long collectedSince;

    SteadyState(Simulation simulation) {
        this.simulation = simulation;
        this.groups = new Groups(simulation.hosts().size());
    }

    /// A fault, a repair, a request of a client, or a change of a process.
    void changed() {
        changedAt = simulation.now();
    }

    void connected(int one, int other) {
        forgetEarlierProgress();
        if (groups.join(one, other)) {
            progressedAt = simulation.now();
        }
    }

    /// Adds the connections that have survived the last change.
    void addExistingConnections() {
        for (SimulatedConnection connection : simulation.network().connections()) {
            if (connection.isGoodSince(simulation.now())) {
                connected(connection.dialler().number(), connection.acceptor().number());
            }
        }
    }

    void removed(SimulatedHost host, String member) {
        forgetEarlierProgress();
        if (removals.add(new Removal(host, member))) {
            progressedAt = simulation.now();
        }
    }

    /// The last change is in the future while a delayed message is on its way.
    private void forgetEarlierProgress() {
        long change = Math.min(lastChange(), simulation.now());
        if (collectedSince != change) {
            collectedSince = change;
            groups.separateAll();
            removals.clear();
        }
    }

    private long lastChange() {
        return Math.max(changedAt, simulation.network().steadySince());
    }

    /// For how long the cluster must have been idle; negative if it still has time to settle.
    long idleNanos() {
        return simulation.now() - Math.max(lastChange(), progressedAt) - SETTLE.toNanos();
    }
}
