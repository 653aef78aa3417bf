package dev.rumor.protocol.liveness;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message.Reports;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Predicate;

/// Asks all peers about a suspected member before it turns absent.
///
/// Reports travel only along watches, and a watch stays up for seconds after its link has broken. The report that ends
/// a suspicion can be lost in this time, although other links work. An inquiry exchanges the recent reports on those.
/// It names them only by their hashes, because an inner member of a tree gets an inquiry from each child.
final class Inquiries {

    private final Network network;
    private final Graph graph;
    private final Watches watches;
    private final ReportExchange reports;

    Inquiries(Network network, Graph graph, Watches watches, ReportExchange reports) {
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
            reports.sendRecent(peer, new LinkedHashSet<>(recent));
            List<Long> own = hashes();
            if (!suspects.isEmpty() && !new LinkedHashSet<>(own).containsAll(recent.subList(1, recent.size()))) {
                network.send(List.of(peer), inquiry(List.of(), own));
            }
        }
        // If this node and a neighbour disagree, both can lack a report, so this node asks its other peers too. Those
        // have no watch with it, and do not pass the inquiry on.
        if (watches.get(peer.origin()) != null) {
            send(suspects.stream().filter(graph::isReachable).toList(), other -> watches.get(other.origin()) == null);
        }
    }

    private void send(List<Origin> suspects, Predicate<Peer> isAsked) {
        if (suspects.isEmpty()) {
            return;
        }
        List<Peer> peers = new ArrayList<>(network.peers());
        peers.removeIf(peer -> !graph.isReachable(peer.origin()) || peer.isFull() || !isAsked.test(peer));
        if (!peers.isEmpty()) {
            network.send(peers, inquiry(suspects, hashes()));
        }
    }

    private static Reports inquiry(List<Origin> suspects, List<Long> recent) {
        return new Reports(List.of(), false, List.of(), suspects, recent);
    }

    private List<Long> hashes() {
        List<Long> hashes = new ArrayList<>(List.of(graph.hash()));
        reports.recent().forEach(each -> hashes.add(each.versionHash()));
        return hashes;
    }
}
