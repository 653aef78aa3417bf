package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.message.Message.ReportIds;
import dev.rumor.protocol.offers.Requests;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Describes the reports to [Requests], by their [ids][Report#id].
@NullMarked
record OfferedReports(Timing timing, Network network, Vertices vertices, Overload overload)
        implements Requests.Facts<Peer, Long> {

    @Override
    public Object keyOf(Long id) {
        return Report.originHashOf(id);
    }

    @Override
    public boolean lacks(Long id) {
        return vertices.covering(id) == null;
    }

    /// In a slow cluster, a second request would only bring a second copy, and make the cluster still slower.
    @Override
    public long patience() {
        return timing.step() + (overload.timeout() - timing.timeout()) / 8;
    }

    @Override
    public boolean isConnected(Peer peer) {
        return network.peer(peer.origin()) == peer;
    }

    @Override
    public boolean isFull(Peer peer) {
        return peer.isFull();
    }

    @Override
    public void request(Peer peer, List<Long> ids) {
        network.send(List.of(peer), new ReportIds(ReportIds.Purpose.REQUEST, ids));
    }
}
