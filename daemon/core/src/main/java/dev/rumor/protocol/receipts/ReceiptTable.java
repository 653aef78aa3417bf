package dev.rumor.protocol.receipts;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message.Receipt;
import dev.rumor.protocol.origins.CommitState;
import dev.rumor.protocol.origins.Directory;
import dev.rumor.protocol.origins.OriginLog;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The newest receipts of other members, which show how far each member has stored each log.
///
/// A receipt is a statement about one member, and only the newest one counts. It remains valid if the link that
/// has delivered it is lost, and it cannot count twice.
@NullMarked
final class ReceiptTable {

    /// The receipts of other members for a log, without those for committed records.
    private static final class LogReceipts {
        private final Map<Origin, Receipt> newest = new LinkedHashMap<>();

        /// The members whose newest receipt this node still has to forward.
        private final Set<Origin> unsent = new LinkedHashSet<>();

        /// The members whose newest receipt is inferred from a version vector. It has the number of an
        /// older receipt, so a delayed one can replace it at the collector. The next real receipt must
        /// therefore reach the collector.
        private final Set<Origin> inferred = new LinkedHashSet<>();

        /// The members whose newest receipt is inferred from a removal. They may never have had these records, which
        /// only this node knows, so it does not forward the receipt.
        private final Set<Origin> assumed = new LinkedHashSet<>();

        /// The active member whose receipt had the fewest records when the log was last evaluated, or null.
        private @Nullable Member slowest;

        /// The number of receipts for records after [#counted]; outdated if [#counted] is negative.
        private int count;

        private long counted = -1;

        private void put(Receipt receipt) {
            assumed.remove(receipt.member());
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
                assumed.retainAll(newest.keySet());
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

    private final Directory directory;
    private final Membership membership;
    private final CheckpointTable checkpoints;

    private final Map<Origin, LogReceipts> receipts = new LinkedHashMap<>();

    ReceiptTable(Directory directory, Membership membership, CheckpointTable checkpoints) {
        this.checkpoints = checkpoints;
        this.directory = directory;
        this.membership = membership;
    }

    /// Keeps the receipt if it is the newest one of its member. Returns whether to count and forward it.
    ///
    /// @param child the connection to the child that has sent it; null if it is inferred from a version vector
    boolean add(OriginLog log, Receipt receipt, @Nullable Link child) {
        if (directory.isOwn(receipt.member()) || isImplied(receipt, log)) {
            return false;
        }
        LogReceipts others = receipts.computeIfAbsent(receipt.origin(), any -> new LogReceipts());
        Receipt known = others.newest.get(receipt.member());
        if (known == null ? !makeRoom(others) : !isNewer(receipt, known)) {
            return false;
        }
        others.put(receipt);
        boolean wasInferred = others.setInferred(receipt.member(), child == null);
        boolean isRepeated =
                known != null && known.upTo().equals(receipt.upTo()) && known.version() == receipt.version();
        // Two members that forward receipts to each other would otherwise never stop.
        return !isRepeated || wasInferred || child != null && !child.isTo(receipt.member());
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

    /// Whether the member has stored the log up to this position because it has confirmed a checkpoint, or because
    /// the records are committed. A commit says nothing about a member that is still joining.
    private boolean isImplied(Receipt receipt, OriginLog log) {
        if (checkpoints.hasStored(receipt.member(), log, receipt.upTo().number())) {
            return true;
        }
        if (receipt.upTo().number() > log.commits().upTo()
                || membership.activeSince(receipt.member()) > log.commits().activeVersion()) {
            return false;
        }
        Member member = membership.get(receipt.member());
        return member == null || member.isActive();
    }

    private static boolean isNewer(Receipt receipt, Receipt known) {
        int order = Long.compare(receipt.version(), known.version());
        order = order == 0 ? Long.compare(receipt.number(), known.number()) : order;
        return order == 0 ? receipt.upTo().number() > known.upTo().number() : order > 0;
    }

    /// The newest receipt of this member for this log, or null.
    @Nullable
    Receipt newest(Origin member, Origin origin) {
        LogReceipts others = receipts.get(origin);
        return others == null ? null : others.newest.get(member);
    }

    /// Whether the receipt is inferred, and its member now states fewer records. The vector of a clone can
    /// cause such a receipt, and the member has no reason to send a newer one.
    boolean isContradicted(Receipt receipt, Position stated) {
        LogReceipts others = receipts.get(receipt.origin());
        return others != null
                && others.inferred.contains(receipt.member())
                && stated.number() < receipt.upTo().number();
    }

    void remove(Receipt receipt) {
        LogReceipts others = receipts.get(receipt.origin());
        if (others != null) {
            others.removeIf(receipt::equals);
        }
    }

    void removeImplied(OriginLog log) {
        LogReceipts others = receipts.get(log.origin());
        if (others != null) {
            others.removeIf(receipt -> isImplied(receipt, log));
            if (others.newest.isEmpty()) {
                receipts.remove(log.origin());
            }
        }
    }

    // --- forwarding

    void markAssumed(Origin member, OriginLog log) {
        LogReceipts others = receipts.get(log.origin());
        if (others != null) {
            others.assumed.add(member);
        }
    }

    void markUnsent(Receipt receipt) {
        LogReceipts others = receipts.get(receipt.origin());
        if (others != null) {
            others.unsent.add(receipt.member());
        }
    }

    /// Returns false if no other member has sent a receipt for this log.
    boolean markAllUnsent(OriginLog log) {
        LogReceipts others = receipts.get(log.origin());
        if (others != null) {
            others.unsent.addAll(others.newest.keySet());
        }
        return others != null;
    }

    /// Adds the receipts that this node still has to forward to the message. They then count as sent.
    void takeUnsent(OriginLog log, List<Receipt> message) {
        LogReceipts others = receipts.get(log.origin());
        if (others != null) {
            others.unsent.removeAll(others.assumed);
            others.unsent.forEach(member -> message.add(others.newest.get(member)));
            others.unsent.clear();
        }
    }

    /// The members confirm these records again with a checkpoint. Without this, a node would keep a receipt for each
    /// member and log as long as one member is absent.
    ///
    /// @param isObsolete whether nobody waits for the receipts of this origin
    void forgetForwarded(Predicate<Origin> isObsolete) {
        receipts.entrySet().removeIf(each -> each.getValue().unsent.isEmpty() && isObsolete.test(each.getKey()));
    }

    // --- counting

    void activeMembersChanged() {
        receipts.values().forEach(each -> each.slowest = null);
    }

    /// Takes time for each group of [CheckpointTable] and for each receipt, but not for each member.
    StoredCounts storedByActiveMembers(OriginLog log) {
        StoredCounts counts = new StoredCounts();
        Member own = membership.get(directory.origin());
        if (own != null && own.isActive()) {
            counts.add(log.confirmed().number(), 1);
        }
        for (CheckpointTable.Group group : checkpoints.groups()) {
            long upTo = checkpoints.upTo(group.confirmed(), log);
            if (upTo >= log.commits().upTo()
                    || group.activeSince() <= log.commits().activeVersion()) {
                counts.add(Math.max(upTo, log.commits().upTo()), group.members().size());
            } else if (log.commits().activeVersion() == CommitState.OTHER_MEMBERS) {
                counts.add(upTo, group.members().size());
            } else {
                group.members().forEach(member -> counts.add(storedBy(member, log, null), 1));
            }
        }
        LogReceipts others = receipts.get(log.origin());
        if (others != null) {
            addReceipts(log, others, counts);
        }
        // The origin with the most records represents its host.
        for (List<Member> origins : membership.repeatedHosts()) {
            origins.stream()
                    .mapToLong(member -> storedBy(member, log, others))
                    .sorted()
                    .limit(origins.size() - 1L)
                    .forEach(counts::markRepeated);
        }
        return counts;
    }

    private void addReceipts(OriginLog log, LogReceipts others, StoredCounts counts) {
        long least = Long.MAX_VALUE;
        others.slowest = null;
        for (Origin origin : others.newest.keySet()) {
            Member member = membership.get(origin);
            if (member != null && member.isActive() && !directory.isOwn(origin)) {
                long number = storedBy(member, log, others);
                counts.add(storedBy(member, log, null), -1);
                counts.add(number, 1);
                others.slowest = number < least ? member : others.slowest;
                least = Math.min(least, number);
            }
        }
    }

    /// Whether more records can be committed now. In a large cluster, this is true for few of the receipts. The
    /// others must not cost time for each member.
    boolean hasEnoughReceipts(OriginLog log) {
        LogReceipts others = receipts.get(log.origin());
        int active = membership.activeMembers();
        boolean isMajorityComplete = log.commits().majority() >= log.stored().number();
        if (!isMajorityComplete
                && 1 + (others == null ? 0 : others.countAfter(log.commits().majority())) > active / 2) {
            return true;
        }
        return 1 + (others == null ? 0 : others.newest.size()) >= active
                && (others == null
                        || others.slowest == null
                        || storedBy(others.slowest, log) > log.commits().upTo());
    }

    /// Whether the member has got a gap in place of this record, as far as this node knows.
    boolean isSkippedBy(Member member, OriginLog log, long number) {
        return directory.isOwn(member.origin())
                ? log.memberGaps().own().contains(number)
                : log.memberGaps().isSkippedBy(member.origin(), number);
    }

    /// Whether this node knows that the member has stored this record itself, and not a gap in its place.
    boolean hasStored(Member member, OriginLog log, long number) {
        return storedBy(member, log) >= number && !isSkippedBy(member, log, number) && knowsGaps(member, log, number);
    }

    /// Whether this node would know it if the member had skipped this record. A commit lists no gaps.
    boolean knowsGaps(Member member, OriginLog log, long number) {
        Origin origin = member.origin();
        if (directory.isOwn(origin)
                || checkpoints.hasStored(origin, log, number)
                || log.memberGaps().isKnown(origin, number, log.begin().number())) {
            return true;
        }
        LogReceipts others = receipts.get(log.origin());
        Receipt receipt = others == null || others.inferred.contains(origin) ? null : others.newest.get(origin);
        return receipt != null
                && receipt.upTo().number() >= number
                && !receipt.skipped().contains(number);
    }

    long storedBy(Member member, OriginLog log) {
        return storedBy(member, log, receipts.get(log.origin()));
    }

    /// The number up to which this member is known to have stored the log.
    ///
    /// @param others the receipts for this log, or null
    private long storedBy(Member member, OriginLog log, @Nullable LogReceipts others) {
        if (directory.isOwn(member.origin())) {
            return log.confirmed().number();
        }
        boolean isIncluded = member.isActive()
                && membership.activeSince(member.origin()) <= log.commits().activeVersion();
        long committed = isIncluded ? log.commits().upTo() : 0;
        long known = Math.max(committed, checkpoints.upTo(checkpoints.of(member.origin()), log));
        Receipt receipt = others == null ? null : others.newest.get(member.origin());
        return receipt != null && log.contains(receipt.upTo())
                ? Math.max(known, receipt.upTo().number())
                : known;
    }
}
