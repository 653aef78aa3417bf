package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message.Countdown;
import dev.rumor.protocol.message.Message.ReportIds;
import dev.rumor.protocol.message.Message.ReportIds.Purpose;
import dev.rumor.protocol.message.Message.Reports;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Passes reports on. They travel along the tree of the records, so each member and each zone gets one copy.
///
/// The tree can be broken just when the reports matter. A little later, the node therefore offers their ids on its
/// watches, and a peer requests those that it lacks (Leitão et al., "Epidemic Broadcast Trees", 2007). A node without
/// links in the tree uses its watches instead, like the temporary flooding of RFC 9667. A mesh has so few members that
/// it always does this, without any offers. They would save bytes there, but cost more messages.
///
/// A peer that is not [ready][#isReady] gets the reports when its watch goes up, or through [HashComparison].
final class ReportSender {

    /// Keeps a message below the limit of a frame, even with the longest names.
    private static final int MAX_CONTACTS_PER_MESSAGE = 40_000;

    /// A health notice counts as the number of contacts that have its size.
    private static final int BYTES_PER_CONTACT = 32;

    /// The failure of one member causes this number of reports.
    private static final int FEW = Rings.DIRECTIONS;

    private record Batch(long offerAt, List<Vertex> news) {}

    private final Clock clock;
    private final Timing timing;
    private final Network network;
    private final Graph graph;
    private final Watches watches;
    private final Verdicts verdicts;
    private final Holders holders;
    private final RecentObservers observers;
    private final ArrayDeque<Batch> unoffered = new ArrayDeque<>();

    /// The time of the last [#sendRecent] on each link. A link loses no message, so one copy is enough. A slow cluster
    /// asks again before the answer arrives, and further copies would make it still slower.
    private final Map<Peer, Long> recentSentAt = new LinkedHashMap<>();

    /// The two ends of a watch make their late offers at different times, so that the first one saves the second.
    private final long phase;

    private long nextOffer = Long.MIN_VALUE;

    ReportSender(
            Origin self, Clock clock, Timing timing, Network network, Graph graph, Watches watches, Verdicts verdicts) {
        this.verdicts = verdicts;
        this.phase = Hash.of(self) >> 1;
        this.clock = clock;
        this.timing = timing;
        this.network = network;
        this.graph = graph;
        this.watches = watches;
        this.observers = new RecentObservers(clock, timing, graph);
        this.holders = new Holders(clock, timing, graph.vertices());
    }

    Holders holders() {
        return holders;
    }

    void forget(Peer peer) {
        recentSentAt.remove(peer);
        holders.forget(peer);
    }

    // --- news

    /// @param batchNanos for how long each node collects reports at the moment
    void forward(Graph.Changes changes, long batchNanos) {
        List<Vertex> news = changes.news();
        if (network.usesOffers()) {
            forwardInTree(changes);
            scheduleOffer(changes, batchNanos);
        } else {
            push(watches.peers(), news);
        }
        news.forEach(Vertex::noteForwarded);
    }

    /// Many reports are only offered if they would probably be wasted: a silent link can lead across a partition, and
    /// if this node has just found many members, its peers have their reports, or get them on their own watches.
    private void forwardInTree(Graph.Changes changes) {
        List<? extends Peer> attached = network.treePeers();
        List<? extends Peer> tree = attached.isEmpty() ? watches.peers() : attached;
        List<Vertex> fresh = new ArrayList<>(changes.news());
        boolean hasJoined = changes.reached().size() > FEW && (attached.isEmpty() || verdicts.missingCount() > FEW);
        fresh.removeIf(each -> hasJoined || !each.isFresh && !attached.isEmpty());
        List<Peer> receivers = new ArrayList<>(tree);
        receivers.removeIf(peer -> fresh.size() > FEW && isSilent(peer));
        push(receivers, fresh);
        if (fresh.size() < changes.news().size() || receivers.size() < tree.size()) {
            tree.forEach(peer -> offer(peer, changes.news()));
        }
    }

    /// An early offer would compete with the tree. A change of spare links can wait, until a failure makes it count.
    private void scheduleOffer(Graph.Changes changes, long batchNanos) {
        long treeNanos = timing.step() / 4 + 2 * (batchNanos + watches.longestRoundTrip());
        boolean hasTreeFailed =
                changes.reached().size() <= FEW && changes.news().stream().noneMatch(each -> each.isFresh);
        long wait = changes.canChangeAnswers()
                ? Math.min(treeNanos, hasTreeFailed ? 0 : 2 * timing.step())
                : timing.spareLink() + Math.floorMod(phase - clock.now(), timing.spareLink());
        long offerAt = clock.now() + wait;
        List<Vertex> news = new ArrayList<>(changes.news());
        while (!unoffered.isEmpty() && unoffered.getLast().offerAt >= offerAt) {
            List<Vertex> earlier = unoffered.removeLast().news;
            earlier.addAll(news);
            news = earlier;
        }
        unoffered.add(new Batch(offerAt, news));
    }

    private void push(List<? extends Peer> peers, List<Vertex> news) {
        List<Peer> lackingAll = new ArrayList<>();
        for (Peer peer : peers) {
            List<Vertex> lacking = isReady(peer) ? holders.takeNew(peer, news) : List.of();
            if (lacking.size() == news.size()) {
                lackingAll.add(peer);
            } else {
                send(peer, Graph.reportsOf(lacking));
            }
        }
        send(lackingAll, Graph.reportsOf(news), false, List.of());
    }

    private void offer(Peer peer, List<Vertex> vertices) {
        if (isReady(peer)) {
            sendIds(peer, Purpose.OFFER, holders.takeNew(peer, vertices));
        }
    }

    /// A link across a partition would deliver all versions of all reports when the partition ends.
    private boolean isReady(Peer peer) {
        return !peer.isFull() && (!isSilent(peer) || graph.isReachable(peer.origin()));
    }

    private boolean isSilent(Peer peer) {
        return clock.now() >= peer.receivedAt() + timing.silence();
    }

    void run() {
        if (clock.now() < alarm()) {
            return;
        }
        Set<Vertex> due = new LinkedHashSet<>();
        while (!unoffered.isEmpty() && clock.now() >= unoffered.element().offerAt) {
            due.addAll(unoffered.remove().news);
        }
        nextOffer = clock.now() + timing.step() / 4;
        watches.peers().forEach(peer -> offer(peer, List.copyOf(due)));
    }

    long alarm() {
        return unoffered.isEmpty() ? Timing.NEVER : Math.max(nextOffer, unoffered.element().offerAt);
    }

    /// The links close next, so no peer could request the last report of this node.
    void sendLast(Origin self) {
        push(watches.peers(), List.of(graph.vertices().getOrCreate(self)));
    }

    // --- repair

    /// Sends or offers the reports that a peer can have missed, because they have travelled on a link that has failed.
    ///
    /// @param known the [hashes][Report#versionHash] of reports that the peer has
    void sendRecent(Peer peer, Collection<Long> known) {
        long since = Math.max(clock.now() - timing.timeout(), recentSentAt.getOrDefault(peer, Long.MIN_VALUE));
        recentSentAt.put(peer, clock.now());
        List<Vertex> recent = graph.changedSince(since);
        if (network.usesOffers()) {
            offer(peer, recent);
        } else {
            recent.removeIf(each -> known.contains(each.hash()));
            send(peer, Graph.reportsOf(holders.takeNew(peer, recent)));
        }
    }

    /// Offers the recent reports that hear one of these members. The peer can have the report of the other end.
    void offerObservers(Peer peer, List<Origin> members) {
        offer(peer, observers.of(members));
    }

    /// Offers all reports. The peer answers with an offer of its other ones.
    void compareIds(Peer peer) {
        sendIds(peer, Purpose.COMPARISON, graph.changedSince(Long.MIN_VALUE));
    }

    void answerIds(Peer peer) {
        offer(peer, graph.changedSince(Long.MIN_VALUE));
    }

    /// Sends all reports. The peer answers with those that this node lacks, and with the members that it misses.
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

    void requested(Peer peer, List<Long> ids) {
        if (peer.isFull()) {
            forget(peer); // so that its next inquiry gets the offers again
        } else {
            List<Vertex> found = ids.stream()
                    .map(graph.vertices()::covering)
                    .filter(Objects::nonNull)
                    .distinct()
                    .toList();
            holders.add(peer, found);
            send(peer, Graph.reportsOf(found));
        }
    }

    // --- messages

    private void sendIds(Peer peer, Purpose purpose, List<Vertex> vertices) {
        List<Long> ids = new ArrayList<>(vertices.size());
        Graph.reportsOf(vertices).forEach(each -> ids.add(each.id()));
        if (!ids.isEmpty() || purpose == Purpose.COMPARISON) {
            network.send(List.of(peer), new ReportIds(purpose, ids));
        }
    }

    void send(Peer peer, List<Report> reports) {
        send(List.of(peer), reports, false, List.of());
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
}
