package dev.rumor.protocol.leases;

import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/// Decides who counts for a majority. The member list alone cannot, because a minority also admits and removes members.
///
/// Only a *voter* counts in favour, and a member becomes one through a majority. Each other active member counts
/// against unless it agrees, because it can have become a voter elsewhere. So does a member that was removed for its
/// absence, until a majority has *confirmed* that absence.
public final class Electorate {

    private final Set<Origin> confirmed = new LinkedHashSet<>();
    private List<Removal> unconfirmed = List.of();
    private List<Member> members = List.of();
    private long removalsHash;
    private boolean hasLeases;

    /// A new origin is no voter, although its process keeps its details.
    static String voterDetail(Origin origin) {
        return Integer.toString(origin.tag(), Character.MAX_RADIX);
    }

    static boolean isVoter(Member member) {
        return member.details().get(Details.VOTER).equals(voterDetail(member.origin()));
    }

    static <T> Collector<T, ?, Set<T>> toSet() {
        return Collectors.toCollection(LinkedHashSet::new);
    }

    void update(Roll roll) {
        hasLeases = roll.hasVoters();
        List<Member> active = roll.members().stream().filter(Member::isActive).toList();
        members = active.isEmpty() ? List.copyOf(roll.members()) : active;
        List<Removal> absent = roll.removals().stream()
                .filter(each -> each.reason() == Removal.Reason.ABSENT)
                .toList();
        removalsHash = absent.stream().mapToLong(each -> Hash.of(each.origin())).sum();
        if (confirmed.size() > 2 * absent.size()) {
            confirmed.retainAll(absent.stream().map(Removal::origin).collect(toSet()));
        }
        unconfirmed = absent.stream()
                .filter(each -> !confirmed.contains(each.origin()))
                .toList();
        if (!unconfirmed.isEmpty()) {
            // A host that has returned counts as a member.
            Set<String> names = active.stream().map(Member::name).collect(toSet());
            confirm(each -> !hasLeases || names.contains(each.name()));
        }
    }

    void confirm(Predicate<Origin> isConfirmed) {
        unconfirmed.stream().map(Removal::origin).filter(isConfirmed).forEach(confirmed::add);
        unconfirmed = unconfirmed.stream()
                .filter(each -> !confirmed.contains(each.origin()))
                .toList();
    }

    /// Call this before the first [#update].
    void restore(Origin removed) {
        confirmed.add(removed);
    }

    /// The removals of the members that still count.
    public List<Removal> unconfirmed() {
        return unconfirmed;
    }

    /// Equal on the members that know the same removals for absence.
    long removalsHash() {
        return removalsHash;
    }

    /// The active members, or all while the cluster is starting.
    public List<Member> members() {
        return members;
    }

    long voters() {
        return members.stream().filter(Electorate::isVoter).count();
    }

    /// Positive if these members are a majority, and 0 if they are exactly half.
    long margin(Predicate<Member> agrees) {
        boolean allVote = !hasLeases || unconfirmed.isEmpty() && voters() == 0;
        long margin = -unconfirmed.size();
        for (Member each : members) {
            margin += !agrees.test(each) ? -1 : allVote || isVoter(each) ? 1 : 0;
        }
        return members.isEmpty() ? -1 : margin;
    }
}
