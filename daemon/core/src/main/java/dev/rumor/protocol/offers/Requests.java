package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.message.Message.ReportIds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Requests each offered report from one peer. Its link can be broken, so the next peer that has offered the report
/// gets the request a little later.
final class ReportRequests {

    /// Twice the limit of the member list.
    private static final int MAX_OPEN = 40_000;

    private record Offer(Peer peer, long id) {}

    /// @param waiting the offers for the same origin that have arrived before the answer, one of each peer
    private record Request(long id, long repeatAt, List<Offer> waiting) {}

    private final Clock clock;
    private final Timing timing;
    private final Network network;
    private final Vertices vertices;

    /// By the hash of the origin, because a peer answers with its newest version. The oldest request is the first one.
    private LinkedHashMap<Integer, Request> open = new LinkedHashMap<>();

    ReportRequests(Clock clock, Timing timing, Network network, Vertices vertices) {
        this.clock = clock;
        this.timing = timing;
        this.network = network;
        this.vertices = vertices;
    }

    /// @param ids of reports that this node lacks
    void offered(Peer peer, List<Long> ids) {
        List<Long> wanted = new ArrayList<>();
        for (Long id : ids) {
            Integer origin = Report.originHashOf(id);
            Request request = open.get(origin);
            if (request != null && lacks(request.id)) {
                replaceOffer(request.waiting, peer, id);
                continue;
            }
            wanted.add(id);
            if (open.size() < MAX_OPEN) {
                List<Offer> waiting = request == null ? new ArrayList<>() : request.waiting;
                if (peer.isFull()) {
                    replaceOffer(waiting, peer, id);
                }
                open.putLast(origin, new Request(id, clock.now() + timing.step(), waiting));
            }
        }
        send(peer, wanted);
    }

    private static void replaceOffer(List<Offer> waiting, Peer peer, long id) {
        waiting.removeIf(each -> each.peer == peer);
        waiting.add(new Offer(peer, id));
    }

    /// Call this after the graph has got the reports.
    void arrived(List<Report> reports) {
        for (int k = 0; k < reports.size() && !open.isEmpty(); k++) {
            Report report = reports.get(k);
            Integer origin = Report.originHashOf(report.id());
            if (open.get(origin) instanceof Request request && !lacks(request.id)) {
                request.waiting.removeIf(each -> !lacks(each.id));
                if (request.waiting.isEmpty()) {
                    open.remove(origin);
                    releaseTable();
                }
            }
        }
    }

    /// An empty map would keep the table of its largest size.
    private void releaseTable() {
        open = open.isEmpty() ? new LinkedHashMap<>() : open;
    }

    void run() {
        Map<Peer, List<Long>> wanted = new LinkedHashMap<>();
        while (clock.now() >= alarm()) {
            Map.Entry<Integer, Request> oldest = open.pollFirstEntry();
            List<Offer> waiting = oldest.getValue().waiting;
            waiting.removeIf(each -> !lacks(each.id) || network.peer(each.peer.origin()) != each.peer);
            if (!waiting.isEmpty()) {
                Offer next = waiting.removeFirst();
                if (next.peer.isFull()) {
                    waiting.add(next);
                }
                wanted.computeIfAbsent(next.peer, _ -> new ArrayList<>()).add(next.id);
                open.put(oldest.getKey(), new Request(next.id, clock.now() + timing.step(), waiting));
            }
            releaseTable();
        }
        wanted.forEach(this::send);
    }

    private boolean lacks(long id) {
        return vertices.covering(id) == null;
    }

    private void send(Peer peer, List<Long> ids) {
        if (!ids.isEmpty() && !peer.isFull()) {
            network.send(List.of(peer), new ReportIds(ReportIds.Purpose.REQUEST, ids));
        }
    }

    long alarm() {
        return open.isEmpty() ? Timing.NEVER : open.firstEntry().getValue().repeatAt;
    }
}
