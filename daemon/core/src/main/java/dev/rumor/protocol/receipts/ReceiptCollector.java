package dev.rumor.protocol.receipts;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Commit;
import dev.rumor.protocol.message.Message.Receipt;
import dev.rumor.protocol.origins.CommitState;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.routing.OriginLinks;
import dev.rumor.protocol.routing.Routing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Receives receipts and commits, and determines which records are committed.
///
/// Each log has one collector: the origin, or the root of the tree. The collector counts the receipts. The other
/// members pass them on, and take over the commits of the collector.
@NullMarked
final class ReceiptCollector implements Timed {

    /// The confirmations of a checkpoint concern all logs, so they are collected for this time before they are counted.
    private static final long COUNT_NANOS = Duration.ofMillis(200).toNanos();

    private final Context context;
    private final boolean allowsGaps;
    private final Logs logs;
    private final Routing routes;
    private final ReceiptPolicy policy;
    private final OriginLinks originLinks;
    private final Membership membership;
    private final ReceiptTable table;
    private final ReceiptSender sender;
    private final CommitAnnouncer announcer;
    private final QuorumWaits waits;
    private final ReceiptQueries queries;
    private final Supplier<List<Member>> cutOff;

    /// The collected logs that have new receipts.
    private final Set<OriginLog> changed = new LinkedHashSet<>();

    /// The logs to count at [#countAt]: all of them after a confirmation, and otherwise those that have grown.
    private final Set<OriginLog> grown = new LinkedHashSet<>();

    private boolean hasConfirmations;
    private long countAt = Context.NEVER;
    private int activeVersion;
    private boolean hasLostLink;

    ReceiptCollector(
            Context context,
            Settings settings,
            Logs logs,
            Routing routes,
            ReceiptPolicy policy,
            OriginLinks originLinks,
            Membership membership,
            ReceiptTable table,
            ReceiptSender sender,
            CommitAnnouncer announcer,
            QuorumWaits waits,
            ReceiptQueries queries,
            Supplier<List<Member>> cutOff) {
        this.cutOff = cutOff;
        this.queries = queries;
        this.context = context;
        this.allowsGaps = settings.retention().whenFull() != Settings.WhenFull.REFUSE;
        this.logs = logs;
        this.routes = routes;
        this.policy = policy;
        this.originLinks = originLinks;
        this.membership = membership;
        this.table = table;
        this.sender = sender;
        this.announcer = announcer;
        this.waits = waits;
    }

    // --- changes of this node

    /// This node has stored more records of this log, or has lost some.
    void stored(OriginLog log) {
        log.demand().renewed(context.now());
        receivedCommits(log.commits().takeEarly());
        if (policy.hasCheckpoints() && routes.collects(log.origin())) {
            grown.add(log); // all other members may already have confirmed these records
            countSoon();
        }
        expectCommit(log);
        if (!log.isClosed()) { // all members have stored a closed log
            sender.stored(log);
        }
    }

    /// The collector counts again. A node with a detour to the collector may have to ask for the result.
    private void expectCommit(OriginLog log) {
        if (routes.collects(log.origin())) {
            changed.add(log);
        } else if (routes.indirectMembers().contains(log.origin())) {
            queries.schedule(log);
        }
    }

    /// Receipts take another way now. Those for records that are not committed are sent again.
    void rerouted() {
        for (OriginLog log : logs.all()) {
            if (needsReceipts(log)) {
                stored(log);
            }
            sender.forwardAgain(log);
        }
        sender.sendSoon();
    }

    /// The entry of this node in the member list has another version. Its receipts contain the version, but those
    /// of other members do not.
    void republished() {
        logs.all().stream().filter(this::needsReceipts).forEach(this::stored);
        sender.sendSoon();
    }

    private boolean needsReceipts(OriginLog log) {
        return log.needsReceipts(membership.activeHash());
    }

    /// Confirms the request when the quorum has stored the records up to this number.
    void await(long request, OriginLog log, long number, Quorum quorum) {
        if (waits.add(request, log, number, quorum)) {
            changed.add(log);
        }
    }

    /// A joining member for which a client waits can have become absent, and any member can have become faulty.
    void membersChanged() {
        if (membership.hasFaulty()) {
            logs.all().stream()
                    .filter(log -> routes.collects(log.origin()) && needsReceipts(log))
                    .forEach(changed::add);
        }
        checkWaits();
    }

    /// Clients do not wait for an absent joining member any longer, unless a new link replaces this one.
    void unlinked() {
        hasLostLink = true;
    }

    private void checkWaits() {
        hasLostLink = false;
        for (OriginLog log : waits.logs()) {
            if (routes.collects(log.origin())) {
                changed.add(log);
            } else {
                waits.confirm(log, null);
            }
        }
    }

    // --- receipts of other members

    /// @param child the connection to the child that has sent them; null if they are part of a comparison
    void received(@Nullable Link child, List<Receipt> message) {
        for (Receipt receipt : message) {
            OriginLog log = logs.getOrCreate(receipt.origin());
            if (child != null && log != null && receipt.member().equals(receipt.origin())) {
                originLinks.heardFrom(log, child);
            }
            if (child != null && log != null) {
                addGaps(log, receipt.member(), receipt.skipped(), receipt.upTo());
            }
            if (log == null || !table.add(log, receipt, child)) {
                continue;
            }
            if (routes.collects(receipt.origin())) {
                log.demand().receiptCollected(receipt.upTo().number());
                changed.add(log);
            }
            sender.forward(log, receipt);
        }
    }

    /// Members have confirmed a checkpoint of this node.
    void confirmed(Link child, List<Receipt> exceptions) {
        received(
                child,
                exceptions.stream().filter(each -> each.upTo().number() > 0).toList());
        hasConfirmations = true;
        countSoon();
    }

    private void countSoon() {
        countAt = Math.min(countAt, context.now() + COUNT_NANOS);
    }

    private void addGaps(OriginLog log, Origin member, Message.Skipped skipped, Position upTo) {
        if (skipped.isEmpty() && log.memberGaps().skippedByAny() == 0) {
            return;
        }
        // Without a tree, any member becomes the collector when the origin is absent.
        if ((routes.collects(log.origin()) || !routes.isForwarding()) && membership.get(member) != null) {
            log.memberGaps().add(member, skipped, upTo.number(), log.begin().number());
        } else {
            log.memberGaps().addUnknown(skipped.upTo());
        }
    }

    /// Another collector may have seen gaps that no member has reported to this node.
    private static void addGaps(OriginLog log, Commit commit) {
        boolean isNew = commit.isComplete()
                && (commit.upTo().number() > log.commits().upTo()
                        || commit.upTo().number() == log.commits().upTo()
                                && commit.activeHash() != log.commits().activeHash());
        if (isNew || commit.skippedByAny() > log.memberGaps().skippedByAny()) {
            log.memberGaps().addUnknown(commit.skippedByAny());
        }
    }

    /// A peer has sent its version vector. This replaces receipts and commits that were lost.
    void receivedVector(Origin peer, List<Message.Stored> vector) {
        List<Commit> commits = new ArrayList<>();
        for (Message.Stored each : vector) {
            Commit commit = new Commit(
                    each.origin(), each.committed(), each.members(), each.activeHash(), true, each.skippedByAny());
            commits.add(commit);
            OriginLog log = logs.getOrCreate(each.origin());
            if (log != null) {
                log.memberGaps().addKnown(each.skipped().upTo());
                addGaps(log, commit);
                addGaps(log, peer, each.skipped(), each.confirmed());
            }
        }
        Member member = membership.get(peer);
        if (member != null) {
            inferReceipts(member, vector);
        }
        receivedCommits(commits);
    }

    private void inferReceipts(Member member, List<Message.Stored> vector) {
        List<Receipt> message = new ArrayList<>();
        for (Message.Stored each : vector) {
            Receipt known = table.newest(member.origin(), each.origin());
            // After a branch, the known receipt can be one for records that were moved.
            OriginLog log = logs.get(each.origin());

            if (known != null
                    && log != null
                    && (!routes.trustsForwardedReceipts()
                            || logs.isMoved(log.origin(), known.upTo())
                            || table.isContradicted(known, each.upTo()))
                    && !log.contains(known.upTo())) {
                table.remove(known);
                known = null;
            }
            if (routes.collects(each.origin())
                    && !logs.isMoved(each.origin(), each.upTo())
                    && (known == null
                            || known.upTo().number() < each.confirmed().number())) {
                long version = known == null ? 0 : known.version();
                long number = known == null ? 0 : known.number();
                message.add(
                        new Receipt(member.origin(), version, number, each.origin(), each.confirmed(), each.skipped()));
            }
        }
        received(null, message);
    }

    /// The version vector of a member does not contain the logs that the member has closed. If this node does not
    /// believe that all members have stored such a log, the removal still counts as a receipt of this member.
    /// It has no hash, so it says nothing about a log in which no run ends there: that can be another continuation.
    void receivedRemovals(Member member, List<Entry> entries) {
        for (Entry entry : entries) {
            OriginLog log = logs.get(entry.origin());
            if (entry instanceof Removal removal
                    && log != null
                    && removal.storedUpTo() > log.commits().upTo()
                    && log.positionAt(removal.storedUpTo()).number() == removal.storedUpTo()) {
                Position upTo = log.positionAt(removal.storedUpTo());
                log.memberGaps().addUnknown(upTo.number()); // a removal lists no gaps

                Receipt known = table.newest(member.origin(), log.origin());
                inferReceipts(member, List.of(new Message.Stored(log.origin(), upTo, Position.START, 0, 0)));
                if (table.newest(member.origin(), log.origin()) != known) {
                    table.markAssumed(member.origin(), log);
                }
            }
        }
    }

    // --- commits

    /// Determines which records of the changed logs are committed. Called after each event.
    void finish() {
        if (hasLostLink) {
            checkWaits();
        }
        if (activeVersion != membership.activeVersion()) {
            activeVersion = membership.activeVersion();
            table.activeMembersChanged();
            for (OriginLog log : logs.all()) {
                log.memberGaps().retain(membership);
                expectCommit(log);
            }
        }
        if (!changed.isEmpty()) {
            List<OriginLog> evaluated = List.copyOf(changed);
            changed.clear();
            evaluated.forEach(log -> evaluate(log, false));
        }
    }

    /// @param isConfirmed whether members have confirmed a checkpoint since the last time
    private void evaluate(OriginLog log, boolean isConfirmed) {
        // The commit outlives a disk fault, and the recovered member may still lack the records.
        if (membership.hasFaulty() && (allowsGaps || !membership.hasDiskFault())) {
            evaluateWithoutSmall(log, Collections.emptySet());
        }
        // The origin can wait for the members that remain, see LagWindow.
        if (allowsGaps && log.demand().isRecentlyUrgent(context.now())) {
            List<Member> missing = cutOff.get();
            if (!missing.isEmpty()) {
                evaluateWithoutSmall(
                        log,
                        new LinkedHashSet<>(missing.stream().map(Member::origin).toList()));
            }
        }
        boolean isCurrent = log.commits().activeVersion() == membership.activeVersion();
        if (isConfirmed || log.demand().hasWaits() || !isCurrent || table.hasEnoughReceipts(log)) {
            count(log);
        }
        queries.schedule(log);
    }

    private void count(OriginLog log) {
        StoredCounts stored = table.storedByActiveMembers(log);
        stored.add(0, membership.activeMembers() - stored.members()); // members whose entries have not arrived yet
        int members = stored.members();
        if (members == 0) {
            return;
        }
        if (stored.storedBy(members) >= log.commits().upTo()) {
            log.commits().recounted(membership.activeVersion());
        }
        int majority = members / 2 + 1;
        commitAll(log, stored.storedBy(members), members, membership.activeHash(), true);
        commitMajority(log, stored.storedByHosts(majority), majority, true);
        waits.confirm(log, stored);
    }

    /// @param missing further members that do not count
    private void evaluateWithoutSmall(OriginLog log, Set<Origin> missing) {
        int activeHash = membership.activeHash();
        long known = Math.max(log.commits().upToFor(activeHash), log.commits().withoutSmallFor(activeHash));
        long upTo = Long.MAX_VALUE;
        int members = 0;
        int small = 0;
        for (Member member : membership.all()) {
            if (member.isActive() && (membership.isFaulty(member) || missing.contains(member.origin()))) {
                small++;
            } else if (member.isActive()) {
                members++;
                upTo = Math.min(upTo, table.storedBy(member, log));
                if (upTo <= known) {
                    return;
                }
            }
        }
        // Unlike a small member, a missing one and one with a disk fault have no copy of the records.
        boolean hasEnoughCopies = members > (membership.hasDiskFault() || !missing.isEmpty() ? small : 0);
        if (hasEnoughCopies && small > 0 && members + small >= membership.activeMembers()) {
            commitWithoutSmall(log, new Commit(log.origin(), log.positionAt(upTo), members, activeHash, false), true);
        }
    }

    private void commitWithoutSmall(OriginLog log, Commit commit, boolean isAnnounced) {
        if (log.commits().storedByAllButSmall(commit, membership.activeHash()) && isAnnounced) {
            announcer.schedule(log);
        }
    }

    /// All active members have stored the records up to this number. If these are not the active members that
    /// this node knows, some of the latter may lack the records.
    ///
    /// @param activeHash see [Membership#activeHash]
    /// @param isAnnounced whether to send this to other members
    private void commitAll(OriginLog log, long upTo, int members, int activeHash, boolean isAnnounced) {
        if (!log.commits().isAdvancedBy(upTo, activeHash, membership.activeHash())) {
            return;
        }
        if (isAnnounced) {
            announcer.scheduleComplete(log);
        }
        int version = activeHash == membership.activeHash() ? membership.activeVersion() : CommitState.OTHER_MEMBERS;
        log.commits().storedByAll(upTo, log.positionAt(upTo), members, activeHash, version);
        table.removeImplied(log);
    }

    /// This number of members, which are a majority, has stored the records up to this number.
    private void commitMajority(OriginLog log, long upTo, int members, boolean isAnnounced) {
        if (log.commits().storedByMajority(upTo, members) && isAnnounced) {
            announcer.schedule(log);
        }
    }

    /// The collector has announced commits, or another member knows them.
    void receivedCommits(List<Commit> commits) {
        for (Commit commit : commits) {
            OriginLog log = logs.getOrCreate(commit.origin());
            if (log != null) {
                addGaps(log, commit);
            }
            if (log != null && commit.upTo().number() > log.received().number()) {
                log.commits().announcedEarly(commit);
            } else if (log != null && log.contains(commit.upTo())) {
                commit(log, commit);
                if (routes.collects(log.origin())) {
                    changed.add(log);
                } else {
                    waits.confirm(log, null);
                }
            }
        }
    }

    private void commit(OriginLog log, Commit commit) {
        long upTo = commit.upTo().number();
        if (commit.isComplete()) {
            commitAll(log, upTo, commit.members(), commit.activeHash(), routes.isForwarding());
        } else if (commit.excludesSmall()) {
            commitWithoutSmall(log, commit, routes.isForwarding());
        } else {
            commitMajority(log, upTo, commit.members(), routes.isForwarding());
        }
    }

    @Override
    public void expired() {
        if (context.now() >= countAt) {
            countAt = Context.NEVER;
            for (OriginLog log : logs.all()) {
                boolean isDue = hasConfirmations || grown.contains(log);
                if (isDue
                        && routes.collects(log.origin())
                        && (needsReceipts(log) || log.demand().hasWaits())) {
                    table.removeImplied(log);
                    evaluate(log, true);
                }
            }
            hasConfirmations = false;
            grown.clear();
        }
    }

    @Override
    public long alarm() {
        return countAt;
    }
}
