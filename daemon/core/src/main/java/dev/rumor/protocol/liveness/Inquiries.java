package dev.rumor.protocol.liveness;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message.Reports;
import java.util.ArrayList;
import java.util.List;

/// Asks all peers about a suspected member before it turns absent.
///
/// Reports travel only along watches, and a watch stays up for seconds after its link has broken. The report that ends
/// a suspicion can be lost in this time, although other links work. An inquiry exchanges the recent reports on those.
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
        send(suspects, true);
    }

    /// If this node and a neighbour disagree, both can lack a report, so this node asks its other peers too. Those
    /// have no watch with it, and do not pass the inquiry on.
    void received(Peer peer, List<Origin> suspects) {
        List<Origin> reachable = suspects.stream().filter(graph::isReachable).toList();
        if (reachable.isEmpty() || peer.isFull()) {
            return;
        }
        reports.sendRecent(List.of(peer));
        if (watches.get(peer.origin()) != null) {
            send(reachable, false);
        }
    }

    private void send(List<Origin> suspects, boolean includesWatches) {
        if (suspects.isEmpty()) {
            return;
        }
        List<Peer> watched = new ArrayList<>();
        List<Peer> others = new ArrayList<>();
        for (Peer peer : network.peers()) {
            if (graph.isReachable(peer.origin()) && !peer.isFull()) {
                (watches.get(peer.origin()) == null ? others : watched).add(peer);
            }
        }
        Reports inquiry = new Reports(List.of(), false, List.of(), suspects);
        reports.sendRecent(others);
        network.send(others, inquiry);
        if (includesWatches) {
            network.send(watched, inquiry);
        }
    }
}
