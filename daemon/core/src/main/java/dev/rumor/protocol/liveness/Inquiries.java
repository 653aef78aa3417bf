package dev.rumor.protocol.liveness;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message.Reports;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Asks all peers about a suspected member before it turns absent.
///
/// Reports travel only along watches, and a watch stays up for seconds after its link has broken. The report that ends
/// a suspicion can be lost in this time, although other links work. An inquiry exchanges the recent reports on those.
/// It names them only by their hashes, because an inner member of a tree gets an inquiry from each child.
///
/// The asked node can get the missing report only later, and the watches between both nodes can be slow. So an inquiry
/// remains open for the time of a suspicion.
final class Inquiries {

    /// Enough for a mesh in which one half misses the other half.
    private static final int MAX_OPEN = 1_024;

    /// In a tree, a partition has thousands of suspects. A peer that shares the first ones sends inquiries itself.
    private static final int MAX_NAMED = 4;

    /// @param wasReachable whether this node reached the suspect when the peer asked
    /// @param hasOthers whether the peer can have suspects that it has not named
    private record Question(Peer peer, Origin suspect, boolean wasReachable, boolean hasOthers) {}

    private final Clock clock;
    private final Timing timing;
    private final Network network;
    private final Graph graph;
    private final Watches watches;
    private final ReportSender reports;

    /// The questions of peers without a watch, which get no reports otherwise, and when each one ends.
    private final Map<Question, Long> open = new LinkedHashMap<>();

    Inquiries(Clock clock, Timing timing, Network network, Graph graph, Watches watches, ReportSender reports) {
        this.clock = clock;
        this.timing = timing;
        this.network = network;
        this.graph = graph;
        this.watches = watches;
        this.reports = reports;
    }

    void ask(List<Origin> suspects) {
        send(suspects, peer -> true);
    }

    /// @param recent empty if the message is no inquiry
    void received(Peer peer, List<Origin> suspects, List<Long> recent) {
        if (recent.isEmpty() || peer.isFull()) {
            return;
        }
        if (recent.getFirst() != graph.hash()) {
            answer(peer, suspects, recent);
        }
        // If this node and a neighbour disagree, both can lack a report, so this node asks its other peers too. Those
        // have no watch with it, and do not pass the inquiry on.
        if (watches.get(peer.origin()) != null) {
            send(suspects.stream().filter(graph::isReachable).toList(), other -> watches.get(other.origin()) == null);
        } else {
            for (Origin suspect : suspects) {
                if (open.size() < MAX_OPEN) {
                    open.put(
                            new Question(peer, suspect, graph.isReachable(suspect), suspects.size() == MAX_NAMED),
                            clock.now() + timing.suspicion());
                }
            }
        }
    }

    private void answer(Peer peer, List<Origin> suspects, List<Long> recent) {
        boolean namesAll = !suspects.isEmpty() && suspects.size() < MAX_NAMED;
        if (namesAll && suspects.stream().noneMatch(graph::isReachable) && network.usesOffers()) {
            reports.offerObservers(peer, suspects); // both miss the same members, so other differences do not matter
            return;
        }
        reports.sendRecent(peer, new LinkedHashSet<>(recent));
        List<Long> own = hashes();
        boolean hasAll = recent.size() > 1 && new LinkedHashSet<>(own).containsAll(recent.subList(1, recent.size()));
        if (!suspects.isEmpty() && !hasAll) {
            network.send(List.of(peer), inquiry(List.of(), own));
        }
    }

    /// Answers again if a suspect has become reachable. If this node has lost a suspect only after the question, it
    /// asks its own peers at once, because its regular inquiry would be too late for the peer.
    void reachabilityChanged(boolean hasReachedSome) {
        expire();
        Set<Peer> answered = new LinkedHashSet<>();
        Set<Origin> lost = new LinkedHashSet<>();
        for (Question question : List.copyOf(open.keySet())) {
            if (question.wasReachable != graph.isReachable(question.suspect)) {
                Long end = open.remove(question);
                if (question.wasReachable) {
                    lost.add(question.suspect);
                    open.putIfAbsent(new Question(question.peer, question.suspect, false, question.hasOthers), end);
                } else {
                    answered.add(question.peer);
                }
            }
            if (hasReachedSome && question.hasOthers) {
                answered.add(question.peer);
            }
        }
        answered.stream().filter(peer -> !peer.isFull()).forEach(peer -> reports.sendRecent(peer, List.of()));
        ask(List.copyOf(lost));
    }

    void expire() {
        open.values().removeIf(end -> end <= clock.now());
    }

    void unlinked(Peer peer) {
        open.keySet().removeIf(each -> each.peer == peer);
    }

    private void send(List<Origin> suspects, Predicate<Peer> isAsked) {
        if (suspects.isEmpty()) {
            return;
        }
        List<Peer> peers = new ArrayList<>(network.peers());
        peers.removeIf(peer -> !graph.isReachable(peer.origin()) || peer.isFull() || !isAsked.test(peer));
        if (!peers.isEmpty()) {
            int named = network.usesOffers() ? Math.min(suspects.size(), MAX_NAMED) : suspects.size();
            network.send(peers, inquiry(suspects.subList(0, named), hashes()));
        }
    }

    private static Reports inquiry(List<Origin> suspects, List<Long> recent) {
        return new Reports(List.of(), false, List.of(), suspects, recent);
    }

    private List<Long> hashes() {
        List<Long> hashes = new ArrayList<>(List.of(graph.hash()));
        if (!network.usesOffers()) {
            graph.changedSince(clock.now() - timing.timeout()).forEach(each -> hashes.add(each.hash()));
        }
        return hashes;
    }
}
