package dev.rumor.protocol.transfer;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.receipts.ReceiptTracker;
import dev.rumor.protocol.routing.Routing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// Compares records and member lists with random peers, and requests what this node lacks (Demers et al.,
/// "Epidemic Algorithms for Replicated Database Maintenance", 1987).
///
/// Two members first compare hashes. Only if the hashes differ do they exchange their version vectors. Records
/// that may still be on the way to one of the two members do not count as a difference.
public final class AntiEntropy implements Timed {

    private static final long CHANGES_NANOS = Duration.ofMillis(200).toNanos();

    /// When nothing changes, the interval grows up to this factor.
    private static final int MAX_BACKOFF = 8;

    /// Added to the hash of a digest that must not count as a receipt.
    private static final int UNCONFIRMED = 1;

    private final Context context;
    private final Settings settings;
    private final RandomGenerator random;
    private final Logs logs;
    private final Membership membership;
    private final Fetcher fetcher;
    private final Routing routes;
    private final EntryExchange entries;
    private final Summaries summaries;
    private final ComparisonByList byList;
    private final ComparisonBySummary bySummary;
    private long nextRound = Context.NEVER;

    /// The logs whose changes were not sent on [Routing#vectorLinks] yet.
    private final Set<OriginLog> changed = new LinkedHashSet<>();

    private long nextChanges = Context.NEVER;
    private int backoff = 1;

    /// Grows like [#backoff], but also while records arrive, as long as the comparisons find no difference.
    private int equalBackoff = 1;

    /// When this node can request the next version vector because of a comparison.
    private long nextRequest;

    /// Without connections: whether this node has received records on request since the last comparison.
    private boolean isLate;

    /// Without connections: whether this node has ever received records on request. Until then, the network seems to
    /// be reliable, and the interval grows faster.
    private boolean hasMissedRecords;

    /// Without connections: when the next comparison can be sent together with records.
    private long nextAddition;

    private long lastHash;

    /// The records that this node lacked when it first compared its records with a complete peer; null before
    /// that.
    private Map<Origin, Long> catchUp;

    public AntiEntropy(
            Context context,
            Settings settings,
            RandomGenerator random,
            Logs logs,
            Membership membership,
            Fetcher fetcher,
            Routing routes,
            ReceiptTracker receipts,
            EntryExchange entries) {
        this.context = context;
        this.settings = settings;
        this.random = random;
        this.logs = logs;
        this.membership = membership;
        this.fetcher = fetcher;
        this.routes = routes;
        this.entries = entries;
        this.summaries = new Summaries(context, logs, receipts);
        this.byList = new ComparisonByList(context, settings, logs, membership);
        this.bySummary = new ComparisonBySummary(context, membership, routes, summaries, byList);
    }

    private ComparisonPolicy policy() {
        return routes.isForwarding() ? bySummary : byList;
    }

    public void start() {
        schedule();
    }

    // --- version vectors

    /// Asks the peer which records it has stored.
    public void requestVector(Link link) {
        byList.sendVector(link, true);
    }

    /// The two nodes begin to send each other records.
    public void start(Link link) {
        policy().start(link, isCaughtUp());
    }

    /// See [ComparisonPolicy#needsCompleteVector].
    public boolean needsCompleteVector() {
        return policy().needsCompleteVector();
    }

    /// This node has stored more records, or has lost some.
    public void changed(OriginLog log) {
        if (!settings.hasConnections() && !isLate) {
            // Messages are expensive. While records arrive, comparisons are sent only together with new ones.
            backoff = 1;
            schedule();
        }
        if (!routes.vectorLinks(log).isEmpty()) {
            nextChanges = nextChanges == Context.NEVER ? context.now() + CHANGES_NANOS : nextChanges;
            changed.add(log);
        }
    }

    private void sendChanges() {
        nextChanges = Context.NEVER;
        Map<List<Link>, List<Message.Stored>> messages = new LinkedHashMap<>();
        changed.forEach(log -> messages.computeIfAbsent(routes.vectorLinks(log), any -> new ArrayList<>())
                .add(log.toStored()));
        changed.clear();
        messages.forEach((links, stored) -> context.send(links, new Message.Vector(stored, false, false, false)));
    }

    // --- rounds

    private void schedule() {
        // Each comparison in a tree needs a connection.
        int factor = routes.isForwarding() ? Math.max(backoff, equalBackoff) : backoff;
        long interval = settings.gossip().interval().toNanos() * factor + waitNanos();
        nextRound = context.now() + interval - random.nextLong(interval / 4 + 1);
    }

    /// Without connections, members with a delivery budget receive no records for this time.
    private long waitNanos() {
        return settings.hasConnections() ? 0 : settings.deliveryBudget().toNanos() * 2 / 3;
    }

    @Override
    public void expired() {
        if (context.now() >= nextChanges) {
            sendChanges();
        }
        if (context.now() < nextRound) {
            return;
        }
        policy().roundStarted();
        long hash = logs.vectorHash(Long.MAX_VALUE);
        boolean isQuiet = hash == lastHash || !settings.hasConnections();
        int growth = settings.hasConnections() || hasMissedRecords ? 2 : 4;
        backoff = isQuiet ? Math.min(MAX_BACKOFF, growth * backoff) : 1;
        equalBackoff = Math.min(MAX_BACKOFF, 2 * equalBackoff);
        lastHash = hash;
        if (settings.hasConnections() || isLate) {
            routes.compareWithRandomMembers(settings.gossip().fanout());
        } else if (hash != 0) {
            routes.compareWithRandomMembers(1);
        }
        isLate = false;
        schedule();
    }

    /// This node has received records on request, so other members may lack them too.
    public void arrivedLate() {
        if (!settings.hasConnections() && !isLate) {
            isLate = true;
            hasMissedRecords = true;
            nextRound = Math.min(
                    nextRound, context.now() + settings.gossip().interval().toNanos() / 2);
        }
    }

    /// This node sends records on these links. Without connections, the host combines all messages of an event,
    /// so a comparison costs nothing.
    public void recordsSent(Collection<Link> links) {
        if (settings.hasConnections() || context.now() < nextAddition) {
            return;
        }
        nextAddition = context.now() + settings.gossip().interval().toNanos();
        List<Link> peers = new ArrayList<>(links);
        for (int k = 0; k < settings.gossip().fanout() && !peers.isEmpty(); k++) {
            compare(peers.remove(random.nextInt(peers.size())));
        }
    }

    public void compare(Link link) {
        boolean isComplete = !settings.hasConnections() && backoff == MAX_BACKOFF;
        long newest = context.wallMillis()
                - policy().deliveryMillis()
                - settings.deliveryBudget().toMillis();
        long cutoff = isComplete ? Long.MAX_VALUE : newest << Run.CLOCK_COUNTER_BITS;
        // A different hash makes the peer ask for the details.
        boolean isUnconfirmed = policy().wouldDigestConfirmTooMuch();
        long vector = logs.vectorHash(cutoff) + (isUnconfirmed ? UNCONFIRMED : 0);
        context.send(link, new Message.Digest(cutoff, vector, commitHash(), entriesHash(cutoff)));
    }

    private long entriesHash(long cutoff) {
        return membership.hashAt((cutoff >>> Run.CLOCK_COUNTER_BITS) - Membership.DELIVERY_MILLIS);
    }

    public boolean hasSameEntries(Message.Digest digest) {
        return digest.entries() == entriesHash(digest.cutoff());
    }

    /// After a quiet time, all members know the same commits, unless an announcement was lost.
    private long commitHash() {
        return backoff < MAX_BACKOFF || policy().isCommittingAgain() ? 0 : logs.commitHash(membership.activeHash());
    }

    /// Returns whether the peer has stored the same records as this node.
    public boolean received(Link link, Message.Digest digest) {
        if (settings.hasConnections() && !hasSameEntries(digest)) {
            entries.compare(link);
        }
        long hash = logs.vectorHash(digest.cutoff());
        boolean isEqual = digest.vector() == hash;
        if (isEqual && !settings.hasConnections()) {
            catchUp = new LinkedHashMap<>(0);
        }
        long commits = commitHash();
        boolean isCommitLost = digest.commits() != commits && digest.commits() != 0 && commits != 0;
        // A peer with unconfirmed records can keep them for long, so they must not make the comparisons frequent.
        boolean hasSameRecords = isEqual || digest.vector() == hash + UNCONFIRMED;
        backoff = hasSameRecords ? backoff : 1;
        equalBackoff = hasSameRecords ? equalBackoff : 1;
        long compared = Hash.combine(
                Hash.combine(Hash.combine(digest.vector(), digest.commits()), digest.entries()),
                Hash.combine(commits, membership.version()));
        boolean isKnown = settings.hasConnections()
                && hasSameRecords
                && link.comparison().isDifferenceKnown(compared, context.now());
        if (((!isEqual || isCommitLost) && !isKnown || !isCaughtUp()) && context.now() >= nextRequest) {
            link.comparison().differenceExamined(compared, context.now());
            // After a partition, all members of a tree differ, and the first answer usually contains everything.
            nextRequest = context.now()
                    + (routes.isForwarding() ? settings.gossip().interval().toNanos() : 0);
            policy().compareLogs(link, isCommitLost, isCaughtUp());
        }
        return digest.vector() == logs.vectorHash(Long.MAX_VALUE);
    }

    public void received(Link link, Message.Summary summary) {
        if (summary.subject() == Message.Subject.MEMBERS) {
            entries.received(link, summary);
        } else {
            equalBackoff = summary.subject() == Message.Subject.VECTOR ? 1 : equalBackoff;
            summaries.received(link, summary);
        }
    }

    /// With security, a node ignores the logs of members that it does not know yet, so such a vector would let it
    /// catch up too early. It asks for these members, and then for the vector again.
    ///
    /// @return false if this vector has to count
    private boolean awaitsMembers(Link link, Supplier<List<Origin>> unknownOrigins) {
        List<Origin> unknown = isCaughtUp() ? List.of() : unknownOrigins.get();
        if (unknown.isEmpty()) {
            return false;
        }
        if (link.comparison().unknownMembersArrived(context.now())) {
            entries.request(link, unknown);
            requestVector(link);
        }
        return link.comparison().awaitsMembers(context.now());
    }

    /// Requests the records that the peer has and this node lacks.
    ///
    /// @param unknown the origins that the [Verifier] has removed from the vector
    public void received(Link link, Message.Vector vector, Supplier<List<Origin>> unknown) {
        Map<Origin, Long> missing = new LinkedHashMap<>();
        List<Message.Stored> closed = new ArrayList<>();
        boolean wereMissed = link.comparison().vectorArrived();
        for (Message.Stored each : vector.stored()) {
            OriginLog log = logs.get(each.origin());
            if (log == null || log.received().number() < each.upTo().number()) {
                missing.put(each.origin(), each.upTo().number());
            } else if (!log.isInVector() && log.stored().number() > each.upTo().number()) {
                closed.add(log.toStored());
            }
            fetcher.offered(link, each);
            if (wereMissed) {
                fetcher.missed(each.origin());
            }
        }

        if (!closed.isEmpty()) {
            // The peer was removed before it had received all records of these logs, and has returned.
            context.send(link, new Message.Vector(closed, false, false, false));
        }
        if (vector.isAnswerRequired()) {
            equalBackoff = vector.isComplete() ? 1 : equalBackoff;
            byList.sendVector(link, false);
        }
        // The vector can be older than the news that the peer has become active.
        boolean hasAll = vector.isActive() || membership.activeMembers() == 0 || !settings.hasConnections();
        boolean isTarget = vector.isComplete() && hasAll && !awaitsMembers(link, unknown);
        if (isTarget && (catchUp == null || missing.size() < catchUp.size())) {
            catchUp = missing;
        }
    }

    /// The last record of each origin that a complete peer had when they met, unless this node has it. Empty before
    /// they have met.
    public Optional<Map<Origin, Long>> catchUpTarget() {
        return Optional.ofNullable(catchUp).map(LinkedHashMap::new);
    }

    /// Whether this node has stored all records that a complete peer had when they met.
    public boolean isCaughtUp() {
        if (catchUp != null && !catchUp.isEmpty()) {
            catchUp.entrySet().removeIf(each -> {
                OriginLog log = logs.get(each.getKey());
                return log != null && log.stored().number() >= each.getValue();
            });
        }
        return catchUp != null && catchUp.isEmpty();
    }

    @Override
    public long alarm() {
        return Math.min(nextRound, nextChanges);
    }
}
