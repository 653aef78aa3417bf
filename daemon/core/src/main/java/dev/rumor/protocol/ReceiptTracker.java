package dev.rumor.protocol;

import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Commit;
import dev.rumor.protocol.message.Message.Receipt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Finds out which members have stored which records.
///
/// Each member reports how far it has stored each log. The reports travel to the collector of the log: the
/// origin, or the root of the tree. The collector announces which records all members have stored, and which a
/// majority has stored.
///
/// A receipt is a statement about one member, and only the newest one counts. It remains valid if the link that
/// has delivered it is lost, and it cannot count twice.
final class ReceiptTracker {

    /// Receipts for which a client waits are sent at once, but not more often than this.
    private static final long URGENT_NANOS = Duration.ofMillis(5).toNanos();

    private static final long RECEIPT_NANOS = Duration.ofMillis(500).toNanos();

    /// In a mesh, each origin needs its own message. Each message delays the next receipts by this time, up to
    /// [#MAX_PAUSE_NANOS], unless they are urgent.
    private static final long PAUSE_NANOS = Duration.ofMillis(100).toNanos();

    /// The documentation promises that members report their records within one second.
    private static final long MAX_PAUSE_NANOS = Duration.ofMillis(900).toNanos();

    /// Receipts can be sent this much earlier, together with records.
    private static final long EARLY_NANOS = Duration.ofMillis(300).toNanos();

    private static final long COMMIT_NANOS = Duration.ofSeconds(5).toNanos();

    /// If a record is not committed after this time, the collector asks the members. Their receipts can be lost.
    private static final long QUERY_NANOS = Duration.ofSeconds(10).toNanos();

    /// The maximum number of receipts in a message.
    private static final int MAX_RECEIPTS = 10_000;

    // At each hop, receipts and commits wait until the logs have grown by one step at most. These are the numbers of
    // steps in a full log. A tree needs small steps, because it has several hops.
    private static final int SMALL_STEPS_PER_LOG = 32;
    private static final int LARGE_STEPS_PER_LOG = 8;

    private static final int MAX_NAMES = 1_000;

    /// How long other members can take to answer a question.
    private static final long ANSWER_NANOS = Duration.ofSeconds(2).toNanos();

    private static final int MAX_QUESTIONS = 1_000;

    /// A question that was forwarded towards the collector.
    ///
    /// @param from the peer that has asked; null for a client of this node
    /// @param number the number of the question at the peer or client
    private record Question(Link from, long number, long deadline) {}

    /// A client waits until the quorum has stored all records of the log up to this number.
    private record Wait(long request, OriginLog log, long number, Quorum quorum) {}

    /// The receipts of other members for a log, without those for committed records.
    private static final class LogReceipts {
        private final Map<Origin, Receipt> newest = new LinkedHashMap<>();

        /// The members whose newest receipt this node still has to forward.
        private final Set<Origin> unsent = new LinkedHashSet<>();

        /// The members whose newest receipt is inferred from a version vector. It has the number of an
        /// older receipt, so a delayed one can replace it at the collector. The next real receipt must
        /// therefore reach the collector.
        private final Set<Origin> inferred = new LinkedHashSet<>();

        /// The active member that had stored the fewest records when the log was last evaluated, or null.
        private Member slowest;

        /// The number of receipts for records after [#counted]; outdated if [#counted] is negative.
        private int count;

        private long counted = -1;

        private void put(Receipt receipt) {
            Receipt known = newest.put(receipt.member(), receipt);
            count += receipt.upTo().number() > counted ? 1 : 0;
            count -= known != null && known.upTo().number() > counted ? 1 : 0;
        }

        /// Returns the previous value.
        private boolean setInferred(Origin member, boolean isInferred) {
            return isInferred ? !inferred.add(member) : inferred.remove(member);
        }

        private void removeIf(Predicate<Receipt> condition) {
            if (newest.values().removeIf(condition)) {
                unsent.retainAll(newest.keySet());
                inferred.retainAll(newest.keySet());
                counted = -1;
            }
        }

        /// The number of receipts for records after this one.
        private int countAfter(long number) {
            if (counted != number) {
                counted = number;
                count = 0;
                for (Receipt receipt : newest.values()) {
                    count += receipt.upTo().number() > number ? 1 : 0;
                }
            }
            return count;
        }
    }

    private final Context context;
    private final Directory directory;
    private final Logs logs;
    private final Routing routes;
    private final Membership membership;
    private final Map<Origin, LogReceipts> receipts = new LinkedHashMap<>();

    /// The logs for which this node has to send receipts.
    private final Set<OriginLog> unsent = new LinkedHashSet<>();

    private long sendAt = Context.NEVER;
    private long sentAt;
    private long pausedUntil;
    private long lastNumber;

    /// The logs whose commits were not announced yet.
    private final Set<OriginLog> unannounced = new LinkedHashSet<>();

    private long announceAt = Context.NEVER;

    // The values of Logs.writtenBytes when this node last sent receipts, and when it last announced commits.
    private long bytesAtSend;
    private long bytesAtAnnouncement;

    /// The value of [Logs#writtenBytes] at the oldest commit that was not announced yet.
    private long bytesAtCommit;

    /// Whether the next announcement contains records that all members have stored. A majority is announced early
    /// only if an almost full log keeps growing, because members trim such records while a slower member still
    /// fetches them.
    private boolean hasCompleteCommit;

    /// The logs whose commits the origin has to know immediately, because its clients wait for them.
    private final Set<OriginLog> awaited = new LinkedHashSet<>();

    /// The collected logs that have new receipts.
    private final Set<OriginLog> changed = new LinkedHashSet<>();

    private long queryAt = Context.NEVER;
    private int activeVersion;
    private final Map<Long, Wait> waits = new LinkedHashMap<>();
    private final Map<Long, Question> questions = new LinkedHashMap<>();
    private long lastQuestion;

    ReceiptTracker(Context context, Directory directory, Logs logs, Routing routes, Membership membership) {
        this.context = context;
        this.directory = directory;
        this.logs = logs;
        this.routes = routes;
        this.membership = membership;
    }

    // --- as a member

    /// This node has stored more records of this log, or has lost some.
    void stored(OriginLog log) {
        if (!log.announcements.isEmpty()) {
            List<Commit> announcements = log.announcements;
            log.announcements = List.of();
            receivedCommits(announcements);
        }
        if (routes.collects(log.origin)) {
            changed.add(log);
        }
        if (routes.receiptLink(log.origin) != null) {
            unsent.add(log);
            schedule(log.isReceiptUrgent());
        }
    }

    private void schedule(boolean isUrgent) {
        long time = isUrgent
                ? Math.max(context.now(), sentAt + URGENT_NANOS)
                : Math.max(context.now() + RECEIPT_NANOS, pausedUntil);
        sendAt = Math.min(sendAt, time);
    }

    /// This node sends records. Receipts that are due soon follow them now, and need no packets of their own.
    void recordsSent() {
        if (!routes.isForwarding() && sendAt <= context.now() + EARLY_NANOS) {
            send();
        }
    }

    /// Receipts take another way now. Those for records that are not committed are sent again.
    void rerouted() {
        for (OriginLog log : logs.all()) {
            LogReceipts others = receipts.get(log.origin);
            if (log.stored().number() > log.committed) {
                stored(log);
            }
            if (others != null) {
                others.unsent.addAll(others.newest.keySet());
                unsent.add(log);
            }
        }
        schedule(true);
    }

    /// The entry of this node in the member list has another version. Its receipts contain the version, but those of
    /// other members do not.
    void republished() {
        logs.all().stream().filter(this::needsReceipts).forEach(this::stored);
        schedule(true);
    }

    /// Records that were committed with other active members cannot be trimmed until they are committed again.
    private boolean needsReceipts(OriginLog log) {
        return log.stored().number() > log.committed
                || log.isInVector() && log.committedHash != membership.activeHash();
    }

    /// The collector has no receipt for these logs.
    void queried(List<Message.Stored> vector) {
        for (Message.Stored each : vector) {
            OriginLog log = logs.get(each.origin());
            if (log != null) {
                unsent.add(log);
                schedule(true);
            }
        }
    }

    private void send() {
        sendAt = Context.NEVER;
        sentAt = context.now();
        bytesAtSend = logs.writtenBytes();
        Member own = membership.get(directory.origin());
        if (own == null) {
            return;
        }
        lastNumber++;
        Map<Link, List<Receipt>> messages = new LinkedHashMap<>();
        for (OriginLog log : unsent) {
            Link link = routes.receiptLink(log.origin);
            if (link == null) {
                continue;
            }
            List<Receipt> message = messages.computeIfAbsent(link, any -> new ArrayList<>());
            if (log.stored().number() > 0) {
                message.add(new Receipt(own.origin(), own.version(), lastNumber, log.origin, log.stored()));
            }
            LogReceipts others = receipts.get(log.origin);
            if (others != null && routes.trustsForwardedReceipts()) {
                others.unsent.forEach(member -> message.add(others.newest.get(member)));
                others.unsent.clear();
            }
        }
        unsent.clear();
        messages.forEach(this::send);
        pausedUntil = sentAt + Math.min(MAX_PAUSE_NANOS, messages.size() * PAUSE_NANOS);
    }

    /// After a partition of a large cluster, there can be millions of receipts.
    private void send(Link link, List<Receipt> receipts) {
        List<Receipt> rest = receipts;
        while (rest.size() > MAX_RECEIPTS) {
            context.send(link, new Message.Receipts(rest.subList(0, MAX_RECEIPTS)));
            rest = rest.subList(MAX_RECEIPTS, rest.size());
        }
        context.send(link, new Message.Receipts(rest));
    }

    // --- as a collector, or on the way to it

    /// @param child the connection to the child that has sent them; null if they are part of a comparison
    void received(Link child, List<Receipt> message) {
        for (Receipt receipt : message) {
            OriginLog log = logs.getOrCreate(receipt.origin());
            if (child != null && log != null && receipt.member().equals(receipt.origin())) {
                log.linkToOrigin = child;
            }
            if (log == null || directory.isOwn(receipt.member()) || isImplied(receipt, log)) {
                continue;
            }
            LogReceipts others = receipts.computeIfAbsent(receipt.origin(), any -> new LogReceipts());
            Receipt known = others.newest.get(receipt.member());
            if (known == null ? !makeRoom(others) : !isNewer(receipt, known)) {
                continue;
            }
            others.put(receipt);
            boolean wasInferred = others.setInferred(receipt.member(), child == null);
            boolean isRepeated =
                    known != null && known.upTo().equals(receipt.upTo()) && known.version() == receipt.version();
            if (isRepeated && !wasInferred && (child == null || child.isTo(receipt.member()))) {
                continue; // two members that forward receipts to each other would otherwise never stop
            }
            if (routes.collects(receipt.origin())) {
                log.newestReceipt = Math.max(log.newestReceipt, receipt.upTo().number());
                changed.add(log);
            }
            if (routes.receiptLink(receipt.origin()) != null) {
                others.unsent.add(receipt.member());
                unsent.add(log);
                schedule(log.isReceiptUrgent());
            }
        }
    }

    /// A member can send receipts before its entry has arrived here. If there are too many receipts, removes
    /// those of unknown members. Returns whether there is room for another one.
    private boolean makeRoom(LogReceipts others) {
        int limit = 2 * membership.all().size();
        if (others.newest.size() > limit) {
            others.removeIf(receipt -> membership.get(receipt.member()) == null);
        }
        return others.newest.size() <= limit;
    }

    /// Whether the member has stored the log up to this position because the records are committed. This
    /// says nothing about a member that is still joining.
    private boolean isImplied(Receipt receipt, OriginLog log) {
        if (receipt.upTo().number() > log.committed
                || membership.activeSince(receipt.member()) > log.committedVersion) {
            return false;
        }
        Member member = membership.get(receipt.member());
        return member == null || member.isActive();
    }

    /// The newest receipt of this member for this log, or null.
    private Receipt newestReceipt(Origin member, Origin origin) {
        LogReceipts others = receipts.get(origin);
        return others == null ? null : others.newest.get(member);
    }

    private static boolean isNewer(Receipt receipt, Receipt known) {
        int order = Long.compare(receipt.version(), known.version());
        order = order == 0 ? Long.compare(receipt.number(), known.number()) : order;
        return order == 0 ? receipt.upTo().number() > known.upTo().number() : order > 0;
    }

    /// A peer has sent its version vector. This replaces receipts that were lost.
    void received(Member member, List<Message.Stored> vector) {
        List<Receipt> message = new ArrayList<>();
        for (Message.Stored each : vector) {
            Receipt known = newestReceipt(member.origin(), each.origin());
            // After a branch, the known receipt can be one for records that were moved.
            OriginLog log = logs.get(each.origin());
            if (known != null
                    && log != null
                    && (!routes.trustsForwardedReceipts() || logs.isMoved(log.origin, known.upTo()))
                    && !log.positions.contains(known.upTo())) {
                receipts.get(each.origin()).removeIf(known::equals);
                known = null;
            }
            if (routes.collects(each.origin())
                    && !logs.isMoved(each.origin(), each.upTo())
                    && (known == null || known.upTo().number() < each.upTo().number())) {
                long version = known == null ? 0 : known.version();
                long number = known == null ? 0 : known.number();
                message.add(new Receipt(member.origin(), version, number, each.origin(), each.upTo()));
            }
        }
        received(null, message);
    }

    /// The version vector of a member does not contain the logs that the member has closed. If this node does not
    /// believe that all members have stored such a log, the removal still counts as a receipt of this member.
    void receivedRemovals(Member member, List<Entry> entries) {
        for (Entry entry : entries) {
            OriginLog log = logs.get(entry.origin());
            if (entry instanceof Removal removal && log != null && removal.storedUpTo() > log.committed) {
                Position upTo = log.positionAt(removal.storedUpTo());
                received(member, List.of(new Message.Stored(log.origin, upTo, Position.START, 0, 0)));
            }
        }
    }

    /// The member has stored the same records as this node. This replaces receipts that were lost.
    void hasSameRecords(Member member) {
        List<Message.Stored> vector = new ArrayList<>();
        for (OriginLog log : logs.all()) {
            if (needsReceipts(log)) {
                vector.add(new Message.Stored(log.origin, log.stored(), Position.START, 0, 0));
            }
        }
        received(member, vector);
    }

    /// Determines which records of the changed logs are committed, and sends urgent messages. Called after each
    /// event.
    void finish() {
        evaluate();
        awaited.forEach(log -> context.send(log.linkToOrigin, new Message.Commits(commits(log))));
        awaited.clear();
        shortenDelaysIfLogsGrow();
        if (context.now() >= sendAt) {
            send();
        }
    }

    /// Members trim only committed records. In a flood, their logs would be full before the usual delays end.
    private void shortenDelaysIfLogsGrow() {
        int steps = routes.isForwarding() || logs.isAlmostFull() ? SMALL_STEPS_PER_LOG : LARGE_STEPS_PER_LOG;
        if (!unsent.isEmpty() && logs.hasGrownSince(bytesAtSend, steps)) {
            schedule(true);
        }
        boolean isFilling =
                !unannounced.isEmpty() && logs.isAlmostFull() && logs.hasGrownSince(bytesAtCommit, SMALL_STEPS_PER_LOG);
        if (isFilling || hasCompleteCommit && logs.hasGrownSince(bytesAtAnnouncement, steps)) {
            announceAt = Math.min(announceAt, context.now() + URGENT_NANOS);
        }
    }

    private void evaluate() {
        if (activeVersion != membership.activeVersion()) {
            activeVersion = membership.activeVersion();
            receipts.values().forEach(each -> each.slowest = null);
            for (OriginLog log : logs.all()) {
                if (routes.collects(log.origin)) {
                    changed.add(log);
                }
            }
        }
        if (!changed.isEmpty()) {
            List<OriginLog> evaluated = List.copyOf(changed);
            changed.clear();
            evaluated.forEach(this::evaluate);
        }
    }

    private void evaluate(OriginLog log) {
        if (log.waits == 0 && log.committedVersion == membership.activeVersion() && !hasEnoughReceipts(log)) {
            scheduleQuery(log);
            return;
        }
        List<Long> stored = storedByActiveMembers(log);
        while (stored.size() < membership.activeMembers()) {
            stored.add(0L); // a member whose entry has not arrived yet
        }
        if (stored.isEmpty()) {
            return;
        }
        stored.sort(null);
        if (stored.getFirst() >= log.committed) {
            log.committedVersion = membership.activeVersion();
        }
        int majority = stored.size() / 2 + 1;
        commitAll(log, stored.getFirst(), stored.size(), membership.activeHash(), true);
        commitMajority(log, stored.get(stored.size() - majority), majority, true);
        confirm(log, stored);
        scheduleQuery(log);
    }

    private List<Long> storedByActiveMembers(OriginLog log) {
        LogReceipts others = receipts.get(log.origin);
        List<Long> stored = new ArrayList<>(membership.activeMembers());
        Member slowest = null;
        long least = Long.MAX_VALUE;
        for (Member member : membership.all()) {
            if (member.isActive()) {
                long number = storedBy(member, log, others);
                stored.add(number);
                slowest = number < least ? member : slowest;
                least = Math.min(least, number);
            }
        }
        if (others != null) {
            others.slowest = slowest;
        }
        return stored;
    }

    /// Whether more records can be committed now. In a large cluster, this is true for few of the receipts. The
    /// others must not cost time for each member.
    private boolean hasEnoughReceipts(OriginLog log) {
        LogReceipts others = receipts.get(log.origin);
        int active = membership.activeMembers();
        boolean isMajorityComplete = log.majority >= log.stored().number();
        if (!isMajorityComplete && 1 + (others == null ? 0 : others.countAfter(log.majority)) > active / 2) {
            return true;
        }
        return 1 + (others == null ? 0 : others.newest.size()) >= active
                && (others == null || others.slowest == null || storedBy(others.slowest, log) > log.committed);
    }

    private long storedBy(Member member, OriginLog log) {
        return storedBy(member, log, receipts.get(log.origin));
    }

    /// The number up to which this member is known to have stored the log.
    ///
    /// @param others the receipts for this log, or null
    private long storedBy(Member member, OriginLog log, LogReceipts others) {
        if (directory.isOwn(member.origin())) {
            return log.stored().number();
        }
        long committed = membership.activeSince(member.origin()) <= log.committedVersion ? log.committed : 0;
        Receipt receipt = others == null ? null : others.newest.get(member.origin());
        return receipt != null && log.positions.contains(receipt.upTo())
                ? Math.max(committed, receipt.upTo().number())
                : committed;
    }

    /// All active members have stored the records up to this number. If these are not the active members that
    /// this node knows, some of the latter may lack the records.
    ///
    /// @param activeHash see [Membership#activeHash]
    /// @param isAnnounced whether to send this to other members
    private void commitAll(OriginLog log, long upTo, int members, int activeHash, boolean isAnnounced) {
        boolean isCurrent = activeHash == membership.activeHash();
        boolean isConfirmed = upTo == log.committed && isCurrent && log.committedHash != activeHash;
        if (upTo == 0 || upTo <= log.committed && !isConfirmed) {
            return;
        }
        if (isAnnounced) {
            scheduleAnnouncement(log);
            hasCompleteCommit |= unannounced.contains(log);
        }
        log.commit(upTo);
        log.committedMembers = members;
        log.committedHash = activeHash;
        log.committedVersion = isCurrent ? membership.activeVersion() : -1;
        removeImplied(log);
    }

    /// This number of members, which are a majority, has stored the records up to this number.
    private void commitMajority(OriginLog log, long upTo, int members, boolean isAnnounced) {
        boolean isLarger = upTo == log.majority && members > log.majorityMembers;
        if (upTo > log.majority || upTo > 0 && isLarger) {
            log.majority = upTo;
            log.majorityMembers = members;
            if (isAnnounced) {
                scheduleAnnouncement(log);
            }
        }
    }

    private void scheduleAnnouncement(OriginLog log) {
        boolean isForwarding = routes.isForwarding();
        List<Link> receivers = isForwarding ? routes.commitLinks() : List.of();
        if (isForwarding && receivers.isEmpty()) {
            return; // if this member of a tree gets a child, it sends the commits with its version vector
        }
        bytesAtCommit = unannounced.isEmpty() ? logs.writtenBytes() : bytesAtCommit;
        unannounced.add(log);
        announceAt = Math.min(announceAt, context.now() + COMMIT_NANOS);
        if (log.isReceiptUrgent() && log.linkToOrigin != null && receivers.contains(log.linkToOrigin)) {
            awaited.add(log);
        }
    }

    private void removeImplied(OriginLog log) {
        LogReceipts others = receipts.get(log.origin);
        if (others != null) {
            others.removeIf(receipt -> isImplied(receipt, log));
            if (others.newest.isEmpty()) {
                receipts.remove(log.origin);
            }
        }
    }

    private void announce() {
        announceAt = Context.NEVER;
        hasCompleteCommit = false;
        bytesAtAnnouncement = logs.writtenBytes();
        List<Commit> commits = new ArrayList<>();
        unannounced.stream().filter(this::canAnnounce).forEach(log -> commits.addAll(commits(log)));
        unannounced.clear();
        if (!commits.isEmpty()) {
            context.send(routes.commitLinks(), new Message.Commits(commits));
        }
    }

    private boolean canAnnounce(OriginLog log) {
        return routes.trustsForwardedReceipts() || directory.isOwn(log.origin);
    }

    private static List<Commit> commits(OriginLog log) {
        Commit all = new Commit(log.origin, log.committedPosition(), log.committedMembers, log.committedHash, true);
        return log.majority > log.committed
                ? List.of(all, new Commit(log.origin, log.positionAt(log.majority), log.majorityMembers, 0, false))
                : List.of(all);
    }

    /// Asks the members that have not confirmed records for a long time.
    private void query() {
        queryAt = Context.NEVER;
        Map<Link, List<Message.Stored>> messages = new LinkedHashMap<>();
        for (OriginLog log : logs.all()) {
            if (routes.collects(log.origin) && log.committed < log.expected) {
                for (Link link : routes.commitLinks()) {
                    Member member = membership.get(link.hello.origin());
                    if (member == null || storedBy(member, log) < log.expected) {
                        messages.computeIfAbsent(link, any -> new ArrayList<>())
                                .add(new Message.Stored(log.origin, log.stored(), Position.START, 0, 0));
                    }
                }
            }
            log.expected = log.stored().number();
            scheduleQuery(log);
        }
        messages.forEach((link, stored) -> context.send(link, new Message.Vector(stored, false, true, false)));
    }

    private void scheduleQuery(OriginLog log) {
        if (queryAt == Context.NEVER && log.committed < log.stored().number()) {
            queryAt = context.now() + QUERY_NANOS;
        }
    }

    /// The collector has announced commits, or another member knows them.
    void receivedCommits(List<Commit> commits) {
        for (Commit commit : commits) {
            OriginLog log = logs.getOrCreate(commit.origin());
            if (log != null && commit.upTo().number() > log.received().number()) {
                log.announcements = newest(log.announcements, commit);
            } else if (log != null && log.positions.contains(commit.upTo())) {
                commit(log, commit);
                if (routes.collects(log.origin)) {
                    changed.add(log);
                } else {
                    confirm(log, null);
                }
            }
        }
    }

    private void commit(OriginLog log, Commit commit) {
        long upTo = commit.upTo().number();
        if (commit.isComplete()) {
            commitAll(log, upTo, commit.members(), commit.activeHash(), routes.isForwarding());
        } else {
            commitMajority(log, upTo, commit.members(), routes.isForwarding());
        }
    }

    /// The peer can lack committed records if its disk was restored from a backup. It does not know yet that the
    /// records before them are committed too, and could not trim them to make room for the others.
    void sendCommits(Link link, List<Message.Stored> vector) {
        List<Commit> commits = new ArrayList<>();
        for (Message.Stored each : vector) {
            OriginLog log = logs.get(each.origin());
            if (log != null
                    && canAnnounce(log)
                    && each.committed().number() < each.upTo().number()
                    && each.upTo().number() < log.committed
                    && log.positions.contains(each.upTo())) {
                commits.add(new Commit(log.origin, each.upTo(), log.committedMembers, log.committedHash, true));
            }
        }
        if (!commits.isEmpty()) {
            context.send(link, new Message.Commits(commits));
        }
    }

    private static List<Commit> newest(List<Commit> known, Commit commit) {
        List<Commit> newest = new ArrayList<>(known);
        newest.removeIf(each -> each.isComplete() == commit.isComplete());
        newest.add(commit);
        return newest;
    }

    // --- clients

    /// Confirms the request when the quorum has stored the records up to this number.
    void await(long request, OriginLog log, long number, Quorum quorum) {
        if (quorum.equals(Quorum.ONE)) {
            context.add(new Effect.Confirm(request));
        } else {
            waits.put(request, new Wait(request, log, number, quorum));
            log.waits++;
            log.urgentUpTo = number;
            changed.add(log);
        }
    }

    /// The last records of a log have moved to another one, with the clients that wait for them.
    void moved(OriginLog from, OriginLog to) {
        waits.replaceAll((request, wait) -> {
            if (wait.log != from || wait.number <= to.positions.begin().number()) {
                return wait;
            }
            from.waits--;
            to.waits++;
            return new Wait(request, to, wait.number, wait.quorum);
        });
    }

    void cancel(long request) {
        Wait wait = waits.remove(request);
        if (wait != null) {
            wait.log.waits--;
        }
    }

    /// The number of requests that wait for their confirmation.
    int waits() {
        return waits.size();
    }

    /// @param stored how far each active member has stored the log, in ascending order; null if another node
    ///     collects the receipts
    private void confirm(OriginLog log, List<Long> stored) {
        if (log.waits == 0) {
            return;
        }
        // A member that has skipped trimmed records sends the same receipt as one that has stored them.
        long unprovable = Math.max(log.lastBeforeGap, log.positions.begin().number());
        waits.values().removeIf(wait -> {
            boolean isConfirmed = wait.log == log && wait.number > unprovable && isReached(wait, stored);
            if (isConfirmed) {
                log.waits--;
                context.add(new Effect.Confirm(wait.request));
            }
            return isConfirmed;
        });
    }

    private boolean isReached(Wait wait, List<Long> stored) {
        int size = wait.quorum.size(membership.activeMembers());
        if (stored != null) {
            return size <= stored.size() && stored.get(stored.size() - size) >= wait.number;
        }
        if (membership.activeMembers() == 0) {
            return false; // this node does not know the size of the quorum yet
        }
        OriginLog log = wait.log;
        boolean isCommitted = size <= log.committedMembers && log.committed >= wait.number;
        boolean isMajority = size <= log.majorityMembers && log.majority >= wait.number;
        return isCommitted || isMajority && wait.quorum.kind() != Quorum.Kind.ALL;
    }

    /// Finds out which members have stored a record. If this node does not know it, it asks the collector.
    ///
    /// @param from the peer that has asked; null for a client of this node
    void requestStatus(Link from, long number, Origin origin, long record) {
        Message.StatusAnswer answer = status(number, origin, record);
        Link next = routes.receiptLink(origin);
        if (answer.isKnown() || next == null || next == from || questions.size() >= MAX_QUESTIONS) {
            answer(from, answer);
        } else {
            questions.put(++lastQuestion, new Question(from, number, context.now() + ANSWER_NANOS));
            context.send(next, new Message.StatusQuery(lastQuestion, origin, record));
        }
    }

    private void answer(Link from, Message.StatusAnswer answer) {
        if (from == null) {
            context.add(new Effect.ReportStatus(answer.number(), answer));
        } else {
            context.send(from, answer);
        }
    }

    void received(Message.StatusAnswer answer) {
        Question question = questions.remove(answer.number());
        if (question != null) {
            answer(
                    question.from,
                    new Message.StatusAnswer(question.number, answer.isKnown(), answer.stored(), answer.missing()));
        }
    }

    /// Answers the questions to which the collector has not answered in time.
    private void endQuestions() {
        while (!questions.isEmpty() && context.now() >= firstQuestion().deadline) {
            received(new Message.StatusAnswer(questions.keySet().iterator().next(), false, 0, List.of()));
        }
    }

    private Question firstQuestion() {
        return questions.values().iterator().next();
    }

    /// Which members have stored this record, as far as this node knows.
    Message.StatusAnswer status(long query, Origin origin, long number) {
        OriginLog log = logs.get(origin);
        boolean isCollected = routes.collects(origin);
        if (log == null || !isCollected && number > log.committed) {
            return new Message.StatusAnswer(query, false, 0, List.of());
        }
        List<String> missing = new ArrayList<>();
        int stored = 0;
        for (Member member : membership.all()) {
            // The origin stores a record before it sends the record.
            boolean isStored =
                    number <= log.committed || member.origin().equals(origin) || storedBy(member, log) >= number;
            if (isStored || !member.isActive()) {
                stored += member.isActive() ? 1 : 0;
            } else if (missing.size() < MAX_NAMES) {
                missing.add(member.name());
            }
        }
        return new Message.StatusAnswer(query, true, stored, missing);
    }

    // --- time

    void expired() {
        if (context.now() >= announceAt) {
            announce();
        }
        if (context.now() >= queryAt) {
            query();
        }
        endQuestions();
    }

    long alarm() {
        long first = Math.min(queryAt, Math.min(sendAt, announceAt));
        return questions.isEmpty() ? first : Math.min(first, firstQuestion().deadline);
    }
}
