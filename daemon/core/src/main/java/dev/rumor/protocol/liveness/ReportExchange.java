package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.cluster.Report.Contact;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.offers.Requests;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Publishes the report of this node, and takes in the reports and the offers of its peers.
final class ReportExchange {

    /// Reports can overtake the entries of new members, and a path can lead through such a member. They count
    /// until the entry arrives, up to this number.
    private static final int MAX_UNVERIFIED = 1_000;

    /// Twice the limit of the member list.
    private static final int MAX_REPORTS = 40_000;

    /// See `Presence`: a process that has lost the last version must not use it for another report.
    private static final int MAX_VERSION_STEP = 10_000;

    private final Origin self;
    private final Clock clock;
    private final ReportSender sender;
    private final Requests<Peer, Long> requests;
    private final Network network;
    private final Graph graph;
    private final RandomGenerator random;
    private final Set<Origin> unverified = new LinkedHashSet<>();

    private long version;

    ReportExchange(
            Origin self,
            Clock clock,
            Timing timing,
            Overload overload,
            Network network,
            Graph graph,
            ReportSender sender,
            RandomGenerator random) {
        this.self = self;
        this.clock = clock;
        this.sender = sender;
        this.requests = new Requests<>(new OfferedReports(timing, network, graph.vertices(), overload));
        this.network = network;
        this.graph = graph;
        this.random = random;
    }

    void publish(Report.Phase phase, List<Contact> contacts, HealthNotice health) {
        version = Math.min(Member.MAX_VERSION, Math.max(version + 1, clock.wallMillis()));
        List<Contact> limited = contacts.subList(0, Math.min(contacts.size(), Report.MAX_CONTACTS));
        graph.put(network.sign(new Report(self, version, phase, limited, health, "")));
    }

    void run() {
        sender.run();
        requests.run(clock.now());
    }

    long alarm() {
        return Math.min(sender.alarm(), requests.alarm());
    }

    // --- receiving

    void received(Peer peer, Message.ReportIds message) {
        switch (message.purpose()) {
            case REQUEST -> sender.requested(peer, message.ids());
            case OFFER -> offered(peer, message.ids());
            case COMPARISON -> {
                sender.holders().forget(peer);
                offered(peer, message.ids());
                sender.answerIds(peer);
            }
        }
    }

    private void offered(Peer peer, List<Long> ids) {
        List<Long> lacking = new ArrayList<>();
        List<Vertex> held = new ArrayList<>(ids.size());
        for (Long id : ids) {
            Vertex vertex = graph.vertices().covering(id);
            if (vertex == null) {
                lacking.add(id);
            } else if (vertex.report instanceof Report known && known.id() == id) {
                if (vertex.isExpired) {
                    graph.put(known);
                }
                held.add(vertex);
            }
        }
        sender.holders().add(peer, held);
        requests.offered(peer, lacking, clock.now());
    }

    /// Returns whether this node has to publish its report again, because the others have one of a former process.
    boolean received(Peer peer, List<Report> reports) {
        boolean isOutdated = false;
        for (Report report : reports) {
            Report known = graph.newest(report.origin());
            if (!graph.lacks(report)) {
                if (known != null
                        && known.version() > report.version()
                        && peer.origin().equals(report.origin())) {
                    sender.send(peer, List.of(known)); // its clock has gone back
                }
                continue;
            }
            boolean isRepeated = known != null && known.version() == report.version() && report.equals(known);
            Network.Authenticity authenticity = isRepeated && !unverified.contains(report.origin())
                    ? Network.Authenticity.AUTHENTIC
                    : network.verify(report, peer);
            if (authenticity == Network.Authenticity.FORGED) {
                break; // each further signature would cost time
            }
            if (report.origin().equals(self)) {
                isOutdated |= authenticity == Network.Authenticity.AUTHENTIC && supersede(report);
            } else if (known != null || graph.size() < MAX_REPORTS) {
                accept(report, authenticity);
            }
        }
        noteHolder(peer, reports);
        requests.arrived(
                peer,
                reports.stream().map(each -> Report.originHashOf(each.id())).toList(),
                clock.now());
        return isOutdated;
    }

    private void noteHolder(Peer peer, List<Report> reports) {
        List<Vertex> held = new ArrayList<>(reports.size());
        for (Report report : reports) {
            Vertex vertex = graph.vertices().get(report.origin());
            if (vertex != null && vertex.report != null && vertex.report.version() == report.version()) {
                vertex.noteSender(peer);
                held.add(vertex);
            }
        }
        sender.holders().add(peer, held);
    }

    private boolean supersede(Report former) {
        if (former.version() < version || former.version() == Member.MAX_VERSION) {
            return false;
        }
        version = former.version() + random.nextInt(MAX_VERSION_STEP);
        return true;
    }

    private void accept(Report report, Network.Authenticity authenticity) {
        if (authenticity == Network.Authenticity.AUTHENTIC) {
            unverified.remove(report.origin());
            graph.put(report);
        } else if (unverified.size() < MAX_UNVERIFIED && !graph.vertices().collides(report.origin())
                || unverified.contains(report.origin())) {
            unverified.add(report.origin());
            graph.put(report);
        }
    }

    /// Verifies the reports whose members this node knows now.
    void verifyEarlyReports() {
        unverified.removeIf(origin -> {
            Report report = graph.newest(origin);
            Network.Authenticity authenticity =
                    report == null ? Network.Authenticity.AUTHENTIC : network.verify(report, null);
            if (authenticity == Network.Authenticity.FORGED) {
                graph.discard(origin);
            }
            return authenticity != Network.Authenticity.UNKNOWN;
        });
    }
}
