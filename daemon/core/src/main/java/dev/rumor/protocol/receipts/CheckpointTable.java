package dev.rumor.protocol.receipts;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message.CheckpointReceipt;
import dev.rumor.protocol.message.Message.Mark;
import dev.rumor.protocol.message.Message.Receipt;
import dev.rumor.protocol.origins.Directory;
import dev.rumor.protocol.origins.OriginLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The [Checkpoints] that this node has issued as the root, and the newest one that each member has confirmed.
///
/// A log keeps only the marks to which some member refers, and those of the newest checkpoints. A dead member therefore
/// costs at most one position for each log, however long it stays away.
@NullMarked
final class CheckpointTable {

    /// Confirmations of this number of checkpoints can be on the way. An older one may cover fewer records.
    private static final int RECENT = 16;

    /// The newest confirmation of a member.
    record Confirmed(long id, Set<Origin> exceptions) {
        static final Confirmed NOTHING = new Confirmed(0, Collections.emptySet());
    }

    /// The active members that have confirmed the same.
    ///
    /// @param activeSince the highest [Membership#activeSince] of these members
    record Group(Confirmed confirmed, List<Member> members, int activeSince) {}

    private record Step(long id, Mark mark) {}

    private final Directory directory;
    private final Membership membership;

    /// The marks of each log, the oldest one first.
    private final Map<Origin, List<Step>> steps = new LinkedHashMap<>();

    /// By the hash of the member's origin.
    private final Map<Long, Confirmed> confirmed = new LinkedHashMap<>();

    private long firstId;
    private long lastId;

    /// Whether a member has taken back a confirmation. Its two messages can have arrived out of order.
    private boolean isAmbiguous;

    private @Nullable Collection<Group> groups;
    private long groupsVersion;

    CheckpointTable(Directory directory, Membership membership) {
        this.directory = directory;
        this.membership = membership;
    }

    void clear() {
        steps.clear();
        confirmed.clear();
        firstId = 0;
        lastId = 0;
        groups = null;
    }

    boolean isEmpty() {
        return lastId == 0;
    }

    void issued(long id, List<Mark> changes) {
        firstId = isEmpty() ? id : firstId;
        lastId = id;
        isAmbiguous = false;
        TreeSet<Long> needed = new TreeSet<>();
        confirmed.values().forEach(each -> needed.add(each.id));
        for (Mark mark : changes) {
            if (mark.isRemoval()) {
                steps.remove(mark.origin());
            } else {
                add(steps.computeIfAbsent(mark.origin(), any -> new ArrayList<>(2)), new Step(id, mark), needed);
            }
        }
    }

    private void add(List<Step> list, Step step, TreeSet<Long> needed) {
        // The log can have moved its last records to a branch. A later mark must include all earlier ones.
        list.removeIf(each -> each.mark.upTo().number() > step.mark.upTo().number());
        list.add(step);
        for (int k = list.size() - 2; k >= 0; k--) {
            long replacedIn = list.get(k + 1).id;
            Long user = needed.ceiling(list.get(k).id);
            if (replacedIn <= lastId - RECENT && (user == null || user >= replacedIn)) {
                list.remove(k);
            }
        }
    }

    /// Returns whether the receipt is one for a checkpoint of this node.
    boolean add(CheckpointReceipt receipt) {
        boolean isValid = receipt.exceptions().isEmpty() || receipt.members().size() == 1;
        if (!isValid || isEmpty() || receipt.id() < firstId || receipt.id() > lastId) {
            return false;
        }
        Set<Origin> exceptions = new LinkedHashSet<>();
        receipt.exceptions().stream()
                .map(Receipt::origin)
                .filter(steps::containsKey)
                .forEach(exceptions::add);
        Confirmed next = new Confirmed(receipt.id(), exceptions);
        // A member can confirm before its entry has arrived here.
        int limit = 2 * membership.memberCount();
        if (confirmed.size() >= limit) {
            forgetFormerMembers();
        }
        for (long member : receipt.members()) {
            Confirmed known = confirmed.get(member);
            if (known == null ? confirmed.size() < limit : known.id <= next.id) {
                isAmbiguous |= known != null && known.id == next.id && !known.exceptions.containsAll(exceptions);
                confirmed.put(member, next);
                groups = null;
            }
        }
        return true;
    }

    private void forgetFormerMembers() {
        Set<Long> members = new LinkedHashSet<>();
        membership.all().forEach(each -> members.add(Hash.of(each.origin())));
        confirmed.keySet().retainAll(members);
    }

    /// Whether the confirmations are incomplete or in doubt, although they have had enough time.
    boolean needsRepetition(Predicate<Origin> isReached) {
        if (confirmed.size() >= membership.memberCount()) {
            forgetFormerMembers();
        }
        return isAmbiguous
                || membership.others().stream()
                        .anyMatch(each -> of(each.origin()).id < lastId && isReached.test(each.origin()));
    }

    int members() {
        return membership.memberCount();
    }

    // --- queries

    Confirmed of(Origin member) {
        return confirmed.isEmpty() ? Confirmed.NOTHING : confirmed.getOrDefault(Hash.of(member), Confirmed.NOTHING);
    }

    /// The number up to which this confirmation covers the log, or 0.
    long upTo(Confirmed statement, OriginLog log) {
        List<Step> list = statement.id == 0 ? null : steps.get(log.origin());
        if (list == null || statement.exceptions.contains(log.origin())) {
            return 0;
        }
        Position upTo = Position.START;
        for (Step step : list) {
            upTo = step.id <= statement.id ? step.mark.upTo() : upTo;
        }
        return log.contains(upTo) ? upTo.number() : 0;
    }

    /// Whether the member has confirmed this record, and has no gap in its place.
    boolean hasStored(Origin member, OriginLog log, long number) {
        List<Step> list = steps.get(log.origin());
        return list != null && number > list.getLast().mark.gapsUpTo() && number <= upTo(of(member), log);
    }

    /// All active members except for this node. Most of them have confirmed the same, so there are few groups.
    Collection<Group> groups() {
        if (groups == null || groupsVersion != membership.version()) {
            groupsVersion = membership.version();
            Map<Confirmed, List<Member>> members = new LinkedHashMap<>();
            for (Member member : membership.all()) {
                if (member.isActive() && !directory.isOwn(member.origin())) {
                    members.computeIfAbsent(of(member.origin()), any -> new ArrayList<>())
                            .add(member);
                }
            }
            groups = members.entrySet().stream()
                    .map(each -> new Group(each.getKey(), each.getValue(), activeSince(each.getValue())))
                    .toList();
        }
        return groups;
    }

    private int activeSince(List<Member> members) {
        return members.stream()
                .mapToInt(each -> membership.activeSince(each.origin()))
                .max()
                .orElse(0);
    }
}
