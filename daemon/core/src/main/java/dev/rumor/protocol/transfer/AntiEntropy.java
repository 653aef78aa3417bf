package dev.rumor.protocol.transfer;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Verifier;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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

    /// A member finds another parent within this time. The rounds find changes that it has missed for longer.
    private static final long MAX_DETACHED_MILLIS = 30_000;

    /// The peer usually has the changes of that time. For more of them, a summary is cheaper.
    private static final int MAX_REPEATED_ENTRIES = 32;

    private final Context context;
    private final Settings settings;
    private final RandomGenerator random;
    private final Logs logs;
    private final Membership membership;
    private final Fetcher fetcher;
    private final Routing routes;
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
            ReceiptTracker receipts) {
        this.context = context;
        this.settings = settings;
        this.random = random;
        this.logs = logs;
        this.membership = membership;
        this.fetcher = fetcher;
        this.routes = routes;
        this.summaries = new Summaries(context, logs, membership, receipts);
        this.byList = new ComparisonByList(context, settings, logs, membership);
        this.bySummary = new ComparisonBySummary(context, membership, routes, summaries, byList);
    }

    private ComparisonPolicy policy() {
        return routes.sendsDifferences() ? bySummary : byList;
    }

    public void start() {
        schedule();
    }

    // --- version vectors

    /// Sends the member list to a new peer, unless only recent changes differ. The peer always gets the branches: if
    /// it fetched the records of a branch first, it could not move its own copy of them any more.
    public void linked(Link link) {
        if (!membership.branches().isEmpty()) {
            sendBranches(link);
        }
        boolean isEqual =
                link.hello().entries() == membership.hashAt(context.wallMillis() - Membership.DELIVERY_MILLIS);
        if (settings.hasConnections() && !isEqual && !link.isDialler()) {
            sendEntries(link); // the peer answers with those that this node lacks
        }
    }

    /// With security, a peer accepts a branch only after the removal of its origin.
    private void sendBranches(Link link) {
        List<Entry> entries = new ArrayList<>(membership.branches());
        if (context.hasSecurity()) {
            membership.branches().stream()
                    .map(branch -> membership.removal(branch.origin()))
                    .filter(Objects::nonNull)
                    .forEach(entries::add);
        }
        context.send(link, new Message.Entries(entries, false));
    }

    /// Sends the last changes of the member list to a peer that gets the next ones from this node. The handshake
    /// has compared the earlier ones, but a link to a backup parent has carried none since.
    public void sendRecentEntries(Link link) {
        long missedMillis =
                Math.min(Duration.ofNanos(context.now() - link.connectedAt()).toMillis(), MAX_DETACHED_MILLIS);
        List<Entry> changes = membership.changesAfter(context.wallMillis() - missedMillis - Membership.DELIVERY_MILLIS);
        if (changes.size() > MAX_REPEATED_ENTRIES && routes.sendsDifferences() && missedMillis > 0) {
            changes = membership.changesAfter(context.wallMillis() - Membership.DELIVERY_MILLIS);
            summaries.send(link, Message.Subject.MEMBERS, true);
        }
        if (!changes.isEmpty()) {
            context.send(link, new Message.Entries(changes, false));
        }
    }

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

    private void sendEntries(Link link) {
        if (!link.comparison().maySendMemberList(context.now())) {
            return; // the peer has not answered yet
        }
        link.comparison()
                .memberListSent(context.now(), settings.gossip().interval().toNanos());
        policy().compareMembers(link);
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
            sendEntries(link);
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
        equalBackoff = summary.subject() == Message.Subject.VECTOR ? 1 : equalBackoff;
        summaries.received(link, summary);
    }

    /// Merges the member list of a peer, and sends back the entries that the peer lacks.
    public void received(Link link, Message.Entries message, Verifier verifier) {
        // In a mesh with missing links, each hop would otherwise wait for a comparison.
        boolean isForwarded =
                (routes.isForwarding() || !routes.indirectMembers().isEmpty())
                        && routes.memberLinks().stream().anyMatch(other -> other != link);
        verifier.verify(link, message, entry -> membership.merge(entry, entry instanceof Branch || isForwarded));
        if (!message.isComplete()) {
            return;
        }
        Map<String, Entry> known = new LinkedHashMap<>();
        message.entries().forEach(entry -> known.put(entry.key(), entry));
        List<Entry> missing = new ArrayList<>();
        for (Entry entry : membership.entries()) {
            if (!entry.equals(known.get(entry.key()))) {
                missing.add(entry);
            }
        }
        if (!missing.isEmpty()) {
            context.send(link, new Message.Entries(missing, false));
        }
    }

    /// Requests the records that the peer has and this node lacks.
    public void received(Link link, Message.Vector vector) {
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
        if (vector.isComplete() && hasAll && (catchUp == null || missing.size() < catchUp.size())) {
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
