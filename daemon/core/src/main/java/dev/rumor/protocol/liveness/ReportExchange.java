package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.cluster.Report.Contact;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message.Countdown;
import dev.rumor.protocol.message.Message.Reports;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Publishes the report of this node, and exchanges all reports with the peers of its watches.
final class ReportExchange {

    /// Reports can overtake the entries of new members, and a path can lead through such a member. They count
    /// until the entry arrives, up to this number.
    private static final int MAX_UNVERIFIED = 1_000;

    /// Twice the limit of the member list.
    private static final int MAX_REPORTS = 40_000;

    /// Keeps a message below the limit of a frame, even with the longest names.
    private static final int MAX_CONTACTS_PER_MESSAGE = 40_000;

    /// A health notice counts as the number of contacts that have its size.
    private static final int BYTES_PER_CONTACT = 32;

    /// See `Presence`: a process that has lost the last version must not use it for another report.
    private static final int MAX_VERSION_STEP = 10_000;

    private final Origin self;
    private final Clock clock;
    private final Timing timing;
    private final Network network;
    private final Graph graph;
    private final RandomGenerator random;
    private final Set<Origin> unverified = new LinkedHashSet<>();

    /// The versions that each peer has sent since the last [#forward].
    private final Map<Peer, Map<Origin, Long>> knownByPeer = new LinkedHashMap<>();

    /// The time of the last [#sendRecent] on each link. A link loses no message, so one copy is enough. A slow cluster
    /// asks again before the answer arrives, and further copies would make it still slower.
    private final Map<Peer, Long> recentSentAt = new LinkedHashMap<>();

    private long version;

    ReportExchange(Origin self, Clock clock, Timing timing, Network network, Graph graph, RandomGenerator random) {
        this.self = self;
        this.clock = clock;
        this.timing = timing;
        this.network = network;
        this.graph = graph;
        this.random = random;
    }

    void publish(Report.Phase phase, List<Contact> contacts, HealthNotice health) {
        version = Math.min(Member.MAX_VERSION, Math.max(version + 1, clock.wallMillis()));
        List<Contact> limited = contacts.subList(0, Math.min(contacts.size(), Report.MAX_CONTACTS));
        graph.put(network.sign(new Report(self, version, phase, limited, health, "")));
    }

    // --- sending

    /// A peer whose link is full gets the reports later, when the hashes differ.
    void forward(List<Report> reports, Collection<Watch> watches) {
        List<Peer> lackingAll = new ArrayList<>();
        for (Watch watch : watches) {
            Peer peer = watch.peer();
            if (peer == null || peer.isFull()) {
                continue;
            }
            Map<Origin, Long> known = knownByPeer.get(peer);
            if (known == null) {
                lackingAll.add(peer);
            } else {
                List<Report> lacking = reports.stream()
                        .filter(each -> each.version() > known.getOrDefault(each.origin(), 0L))
                        .toList();
                send(List.of(peer), lacking, false, List.of());
            }
        }
        knownByPeer.clear();
        send(lackingAll, reports, false, List.of());
    }

    /// Sends the reports that peers can have missed, because they have travelled on a link that has failed.
    ///
    /// @param known the [hashes][Report#versionHash] of reports that the peer has
    void sendRecent(Peer peer, Collection<Long> known) {
        long since = Math.max(clock.now() - timing.timeout(), recentSentAt.getOrDefault(peer, Long.MIN_VALUE));
        recentSentAt.put(peer, clock.now());
        List<Report> lacking = graph.reportsSince(since).stream()
                .filter(each -> !known.contains(each.versionHash()))
                .toList();
        send(List.of(peer), lacking, false, List.of());
    }

    void unlinked(Peer peer) {
        recentSentAt.remove(peer);
    }

    List<Report> recent() {
        return graph.reportsSince(clock.now() - timing.timeout());
    }

    /// Sends all reports. The peer answers with those that this node lacks.
    void compare(Peer peer) {
        send(List.of(peer), graph.reports(), true, List.of());
    }

    void answer(Peer peer, List<Report> ofPeer, List<Countdown> countdowns) {
        Map<Origin, Report> lacking = new LinkedHashMap<>();
        graph.reports().forEach(each -> lacking.put(each.origin(), each));
        for (Report report : ofPeer) {
            Report newest = graph.newest(report.origin());
            if (newest != null && newest.version() > report.version()) {
                lacking.put(report.origin(), newest);
            } else {
                lacking.remove(report.origin());
            }
        }
        send(List.of(peer), List.copyOf(lacking.values()), false, countdowns);
    }

    private void send(List<Peer> peers, List<Report> reports, boolean isAnswerRequired, List<Countdown> countdowns) {
        int first = 0;
        int contacts = 0;
        for (int k = 0; k < reports.size(); k++) {
            contacts += 2
                    + reports.get(k).contacts().size()
                    + reports.get(k).health().maxBytes() / BYTES_PER_CONTACT;
            if (contacts > MAX_CONTACTS_PER_MESSAGE) {
                network.send(peers, new Reports(reports.subList(first, k), false, List.of()));
                first = k;
                contacts = 0;
            }
        }
        if (first < reports.size() || isAnswerRequired || !countdowns.isEmpty()) {
            network.send(peers, new Reports(reports.subList(first, reports.size()), isAnswerRequired, countdowns));
        }
    }

    // --- receiving

    /// Returns whether this node has to publish its report again, because the others have one of a former process.
    boolean received(Peer peer, List<Report> reports) {
        boolean isOutdated = false;
        for (Report report : reports) {
            Report known = graph.newest(report.origin());
            if (!graph.lacks(report)) {
                if (known != null
                        && known.version() > report.version()
                        && peer.origin().equals(report.origin())) {
                    send(List.of(peer), List.of(known), false, List.of()); // its clock has gone back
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
        if (graph.needsUpdate()) {
            Map<Origin, Long> versions = knownByPeer.computeIfAbsent(peer, any -> new LinkedHashMap<>());
            reports.stream()
                    .filter(each -> graph.newest(each.origin()) != null)
                    .forEach(each -> versions.put(each.origin(), each.version()));
        }
        return isOutdated;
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
        } else if (unverified.size() < MAX_UNVERIFIED || unverified.contains(report.origin())) {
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
