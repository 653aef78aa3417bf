package dev.rumor.protocol.liveness;

import dev.rumor.protocol.message.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Tries the links to unreachable members that have no watch. Each path to such a member contains one of these links
/// at some node, so the graph finds every path.
///
/// A link that answers becomes a bridge only one step later. The usual watches have often returned by then, and
/// many bridges would cause many reports.
///
/// A member that starts gets many links before the reports of its neighbours arrive, and each of them would become a
/// bridge. So unless a verdict can depend on a new link, only the side without a majority tries it, and only when
/// its links have stopped coming. One of the two sides never has a majority.
final class Probes {

    /// One bridge usually leads to all members. Slow answers must not cause more of them.
    private static final int MAX_OPEN_BRIDGES = 2;

    private static final class Probe {
        private final long sentAt;
        private boolean wasAnswered;

        private Probe(long sentAt) {
            this.sentAt = sentAt;
        }
    }

    private final Clock clock;
    private final Timing timing;
    private final Network network;
    private final Graph graph;
    private final Watches watches;
    private final Verdicts verdicts;
    private final Overload overload;
    private Map<Peer, Probe> probes = new LinkedHashMap<>();
    private long nextStep = Timing.NEVER;

    Probes(
            Clock clock,
            Timing timing,
            Network network,
            Graph graph,
            Watches watches,
            Verdicts verdicts,
            Overload overload) {
        this.clock = clock;
        this.timing = timing;
        this.network = network;
        this.graph = graph;
        this.watches = watches;
        this.verdicts = verdicts;
        this.overload = overload;
    }

    /// A link is new, or a member has become unreachable.
    void start() {
        nextStep = Math.min(nextStep, clock.now());
    }

    void run() {
        if (clock.now() < nextStep) {
            return;
        }
        Map<Peer, Probe> before = probes;
        probes = new LinkedHashMap<>();
        List<? extends Peer> unreachable = network.peers().stream()
                .filter(peer -> !graph.isReachable(peer.origin()))
                .toList();
        if (unreachable.isEmpty()) {
            nextStep = Timing.NEVER;
            return;
        }
        nextStep = clock.now() + timing.step() / 2; // also for a watch, which can end before it goes up
        List<Peer> untried = new ArrayList<>();
        long bridges = watches.openBridges();
        long lastLinkAt = watches.isInMajority() ? 0 : lastLinkAt();
        for (Peer peer : unreachable) {
            Watch watch = watches.get(peer.origin());
            if (watch != null && watch.isWanted() || awaitsReports(peer, lastLinkAt)) {
                continue;
            }
            Probe probe = before.get(peer);
            if (probe == null) {
                untried.add(peer);
                probes.put(peer, new Probe(clock.now()));
            } else if (probe.wasAnswered && bridges++ < MAX_OPEN_BRIDGES) {
                watches.bridge(peer);
            } else {
                probe.wasAnswered = peer.receivedAt() >= probe.sentAt;
                probes.put(peer, probe);
            }
        }
        network.send(untried, new Message.Ping(0));
    }

    private long lastLinkAt() {
        return network.peers().stream().mapToLong(Peer::connectedAt).max().orElse(0);
    }

    /// @param lastLinkAt matters only without a majority
    private boolean awaitsReports(Peer peer, long lastLinkAt) {
        long end = watches.isInMajority()
                ? peer.connectedAt() + timing.restart()
                : lastLinkAt + new Timing(overload.timeout()).silence();
        return clock.now() < end && verdicts.canWaitFor(peer.origin(), timing.suspicion());
    }

    long alarm() {
        return nextStep;
    }
}
