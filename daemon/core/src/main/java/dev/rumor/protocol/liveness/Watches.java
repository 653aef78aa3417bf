package dev.rumor.protocol.liveness;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message.Hearing;
import dev.rumor.protocol.message.Message.Heartbeat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides with which members this node exchanges heartbeats. A watch exists while one of its ends wants it.
///
/// A watch that the rings no longer need ends only when shorter links lead to the member. The shortest links that
/// connect the cluster therefore always remain, however many nodes end watches at the same time.
final class Watches {

    interface Listener {

        void wentUp(Watch watch, Peer peer);

        /// @param isLost whether the watch has failed; otherwise, nobody needs it
        void wentDown(Watch watch, boolean isLost);
    }

    private final Clock clock;
    private final Timing timing;
    private final Network network;
    private final Graph graph;
    private final Roster roster;
    private final Overload overload;
    private final Listener listener;
    private final long start;
    private final Map<Origin, Watch> watches = new LinkedHashMap<>();
    private boolean hasChangedMembers;

    /// See [#admits].
    private long nextAdmission;

    /// The value of [Overload#timeout] at the last regular heartbeat.
    private long announcedTimeout;

    /// The hash of the reports at the last regular heartbeat.
    private long reportsHash;

    Watches(
            Clock clock,
            Timing timing,
            Network network,
            Graph graph,
            Roster roster,
            Overload overload,
            Listener listener) {
        this.clock = clock;
        this.timing = timing;
        this.network = network;
        this.graph = graph;
        this.roster = roster;
        this.overload = overload;
        this.listener = listener;
        this.start = clock.now();
        this.nextAdmission = start;
        this.announcedTimeout = timing.timeout();
    }

    Collection<Watch> all() {
        return watches.values();
    }

    List<Peer> peers() {
        List<Peer> peers = new ArrayList<>(watches.size());
        for (Watch watch : watches.values()) {
            if (watch.peer() instanceof Peer peer) {
                peers.add(peer);
            }
        }
        return peers;
    }

    /// In nanoseconds.
    long longestRoundTrip() {
        long micros = 0;
        for (Watch watch : watches.values()) {
            micros = Math.max(micros, watch.isUp() ? watch.roundTripMicros() : 0);
        }
        return 1_000 * micros;
    }

    @Nullable
    Watch get(Origin member) {
        return watches.get(member);
    }

    private Watch getOrCreate(Origin member) {
        Watch watch = watches.get(member);
        if (watch == null) {
            watch = new Watch(member, clock, timing);
            watch.use(network.peer(member));
            watches.put(member, watch);
            hasChangedMembers = true;
        }
        return watch;
    }

    // --- the choice

    /// In each direction, watches the candidates up to the first one that has not failed.
    ///
    /// Only a node that is cut off hurries. The handshakes and reports of the others would delay the verdicts.
    void chooseNeighbours(List<List<Origin>> directions) {
        long patience = isInMajority() ? timing.replacement() : 0;
        Set<Origin> chosen = new LinkedHashSet<>();
        for (List<Origin> candidates : directions) {
            for (Origin candidate : candidates) {
                chosen.add(candidate);
                Watch watch = getOrCreate(candidate);
                boolean isNew = !watch.isUp() && !watch.isWanted();
                watch.becameNeighbour();
                if (isNew) {
                    beat(watch);
                }
                if (!watch.hasFailed(patience)) {
                    break;
                }
            }
        }
        for (Watch watch : watches.values()) {
            if (watch.isNeighbour() && !chosen.contains(watch.member)) {
                watch.replacedAsNeighbour();
            }
        }
    }

    boolean isInMajority() {
        return 2 * graph.reachable() > roster.memberCount();
    }

    boolean reachesNearlyAll() {
        return 5 * graph.reachable() > 4 * roster.memberCount();
    }

    void bridge(Peer peer) {
        Watch watch = getOrCreate(peer.origin());
        watch.becameBridge();
        beat(watch);
    }

    /// The bridges that still wait for their first round trip.
    long openBridges() {
        return watches.values().stream()
                .filter(each -> each.isBridge() && !each.isUp() && each.age() < timing.suspicion() / 2)
                .count();
    }

    /// Whether this node starts a watch that only the member wants. All members of a mesh ask a node that they miss
    /// at the same time. One of them is enough, and each would cause two reports. The others ask again with their
    /// next heartbeat.
    private boolean admits(Origin member) {
        if (isInMajority() && !graph.isReachable(member)) {
            return true;
        }
        if (clock.now() < nextAdmission) {
            return false;
        }
        nextAdmission = clock.now() + timing.step();
        return true;
    }

    // --- events

    void linked(Peer peer) {
        Watch watch = watches.get(peer.origin());
        if (watch != null) {
            watch.use(peer);
            beat(watch);
        }
    }

    /// The watch goes down with the next [#checkSilence], because a new link can replace this one in the same event.
    void unlinked(Peer peer) {
        Watch watch = watches.get(peer.origin());
        if (watch != null && watch.peer() == peer) {
            watch.use(null);
        }
    }

    /// Returns whether a watch has changed.
    boolean received(Peer peer, Heartbeat heartbeat) {
        if (!watches.containsKey(peer.origin()) && !(heartbeat.isWanted() && admits(peer.origin()))) {
            return false;
        }
        Watch watch = getOrCreate(peer.origin());
        boolean works = watch.received(heartbeat, start);
        if (!watch.isWanted() && !watch.isWantedByPeer()) {
            return true;
        }
        boolean hasChanged = works != watch.isUp();
        if (hasChanged && !works) {
            goDown(watch, true);
        } else if (hasChanged) {
            watch.wentUp();
        }
        if (heartbeat.hearing() != Hearing.BOTH_WAYS || !works) {
            beat(watch);
        }
        if (hasChanged && works) {
            listener.wentUp(watch, peer);
        }
        return hasChanged || hasChangedMembers;
    }

    private void goDown(Watch watch, boolean isLost) {
        if (watch.isUp()) {
            watch.wentDown();
            listener.wentDown(watch, isLost);
        }
    }

    // --- time

    /// This node has not run for some time, so it cannot blame its peers for their silence. After a long pause, the
    /// peers have given this node up, and all watches have to prove themselves again.
    void wasLate(long nanos) {
        long tolerated = new Timing(announcedTimeout).silence() + timing.suspicion();
        for (Watch watch : watches.values()) {
            watch.excuse(nanos);
            if (nanos >= tolerated) {
                goDown(watch, true);
            }
        }
    }

    void checkSilence() {
        for (Watch watch : watches.values()) {
            if (watch.isSilent()) {
                goDown(watch, true);
                watch.fellSilent();
            }
        }
    }

    /// Ends the watches that nobody wants, and lets the node connect to the members of the others.
    void endUnwanted() {
        for (Watch watch : List.copyOf(watches.values())) {
            if (!watch.isWanted() && !watch.isWantedByPeer()) {
                beat(watch); // the peer may not know yet that this node does not want it either
                watches.remove(watch.member);
                hasChangedMembers = true;
                goDown(watch, false);
            }
        }
        if (hasChangedMembers) {
            hasChangedMembers = false;
            network.stayConnected(watches.keySet());
        }
    }

    void beatAll() {
        reportsHash = graph.hash();
        overload.update(watches.values());
        announcedTimeout = overload.timeout();
        for (Watch watch : watches.values()) {
            if (overload.isSlow() || overload.isOverloaded()) {
                watch.await();
            }
            if (!overload.isOverloaded()) {
                watch.releaseBridge(graph);
            }
            beat(watch);
        }
    }

    private void beat(Watch watch) {
        Peer peer = watch.peer();
        if (peer != null) {
            network.send(List.of(peer), watch.heartbeat(start, announcedTimeout, reportsHash, overload.isSlow()));
        }
    }

    /// Whether a neighbour still has time for its first heartbeat.
    boolean awaitsNeighbour() {
        return watches.values().stream().anyMatch(each -> each.isNeighbour() && each.isAwaited());
    }

    /// The time until which all watches that are up have delivered data.
    long heardUntil() {
        long until = clock.now();
        for (Watch watch : watches.values()) {
            until = watch.isUp() ? Math.min(until, watch.heardAt()) : until;
        }
        return until;
    }

    long alarm() {
        long first = Timing.NEVER;
        for (Watch watch : watches.values()) {
            first = watch.isUp() ? Math.min(first, watch.silentAt()) : first;
        }
        return first;
    }
}
