package dev.rumor.protocol.leases;

import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/// Decides who counts for a majority. The member list alone cannot, because a minority also admits and removes members.
///
/// Only a *voter* counts in favour, and a member becomes one through a majority. Each other active member counts
/// against unless it agrees, because it can have become a voter elsewhere. A removed member that has not left by itself
/// counts against until a majority has *confirmed* its removal, even if its host is back: that host can have forgotten
/// what it has agreed to.
public final class Electorate {

    private final Set<Origin> confirmed = new LinkedHashSet<>();
    private List<Removal> unconfirmed = List.of();

    /// When this node has first seen each unconfirmed removal.
    private Map<Origin, Long> seen = new LinkedHashMap<>();

    private List<Member> members = List.of();

    /// The names that have an unconfirmed removal or two members, and how many of them have no member.
    private Set<String> doubted = new LinkedHashSet<>();

    private int missing;
    private long removalsHash;
    private long newestMillis;
    private boolean hasVoters;

    /// A new origin is no voter, although its process keeps its details.
    static String voterDetail(Origin origin) {
        return Integer.toString(origin.tag(), Character.MAX_RADIX);
    }

    static boolean isVoter(Member member) {
        return member.details().get(Details.VOTER).equals(voterDetail(member.origin()));
    }

    /// See [Votes#review].
    static String heirDetail(Origin origin) {
        return voterDetail(origin) + "?";
    }

    private static boolean isHeir(Member member) {
        return member.details().get(Details.VOTER).equals(heirDetail(member.origin()));
    }

    static <T> Collector<T, ?, Set<T>> toSet() {
        return Collectors.toCollection(LinkedHashSet::new);
    }

    /// Call this before the first [#update].
    void restore(Origin removed) {
        confirmed.add(removed);
    }

    void update(Roll roll, long now) {
        hasVoters = roll.hasVoters();
        List<Member> active = roll.members().stream().filter(Member::isActive).toList();
        members = active.isEmpty() ? List.copyOf(roll.members()) : active;
        removalsHash = newestMillis = 0;
        for (Removal each : roll.removals()) {
            long hash = Hash.combine(Hash.of(each.origin()), each.storedUpTo());
            removalsHash += Hash.combine(hash, each.reason().ordinal());
            newestMillis = Math.max(newestMillis, each.removedMillis());
        }
        if (confirmed.size() > 2 * roll.removals().size()) {
            confirmed.retainAll(roll.removals().stream().map(Removal::origin).collect(toSet()));
        }
        unconfirmed = roll.removals().stream()
                .filter(each -> each.reason() != Removal.Reason.LEFT && !confirmed.contains(each.origin()))
                .toList();
        Map<Origin, Long> before = seen;
        seen = new LinkedHashMap<>();
        unconfirmed.forEach(each -> seen.put(each.origin(), before.getOrDefault(each.origin(), now)));
        countDoubts();
        if (!unconfirmed.isEmpty()) {
            // A majority has given the vote to the successor.
            Set<String> voters = members.stream()
                    .filter(Electorate::isVoter)
                    .map(Member::name)
                    .collect(toSet());
            confirm(each -> !hasVoters || voters.contains(each.name()));
        }
    }

    private void countDoubts() {
        doubted = unconfirmed.stream().map(each -> each.origin().name()).collect(toSet());
        Set<String> names = new LinkedHashSet<>();
        members.stream().map(Member::name).filter(each -> !names.add(each)).forEach(doubted::add);
        missing = (int) doubted.stream().filter(each -> !names.contains(each)).count();
    }

    void confirm(Predicate<Origin> isConfirmed) {
        if (confirmed.addAll(
                unconfirmed.stream().map(Removal::origin).filter(isConfirmed).toList())) {
            unconfirmed = unconfirmed.stream()
                    .filter(each -> !confirmed.contains(each.origin()))
                    .toList();
            countDoubts();
        }
    }

    /// Confirms the removals that this node has known since this time.
    void confirmSeenBy(long nanos) {
        confirm(each -> seen.getOrDefault(each, Long.MAX_VALUE) <= nanos);
    }

    /// The removals of the hosts that still count, and are no members.
    public List<Removal> unconfirmed() {
        Set<String> names = members.stream().map(Member::name).collect(toSet());
        return unconfirmed.stream()
                .filter(each -> !names.contains(each.origin().name()))
                .toList();
    }

    /// Also those of the hosts that are back.
    List<Removal> allUnconfirmed() {
        return unconfirmed;
    }

    /// All removals before this time are confirmed. It is not later than necessary, so that a crash after the next
    /// removal does not confirm that one.
    long confirmedUntil() {
        return unconfirmed.stream().mapToLong(Removal::removedMillis).reduce(newestMillis + 1, Math::min);
    }

    /// Equal on the members that know the same removals and closed logs.
    long removalsHash() {
        return removalsHash;
    }

    /// The active members, or all while the cluster is starting.
    public List<Member> members() {
        return members;
    }

    boolean contains(Origin origin) {
        return members.stream().anyMatch(each -> each.origin().equals(origin));
    }

    /// The members, and the removed hosts that still count.
    int size() {
        return members.size() + missing;
    }

    /// Positive if these members are a majority, and 0 if they are exactly half. All hosts together are a majority
    /// even without voters, as after a partition in which each side has removed the other one.
    long margin(Predicate<Member> agrees) {
        boolean isUnanimous = missing == 0 && !members.isEmpty();
        long margin = members.isEmpty() ? -1 : -missing;
        for (Member each : members) {
            boolean doesAgree = agrees.test(each);
            isUnanimous &= doesAgree;
            margin += doesAgree ? weight(each) : -1;
        }
        return isUnanimous ? Math.max(1, margin) : margin;
    }

    private int weight(Member agreeing) {
        if (doubted.contains(agreeing.name())) {
            return isHeir(agreeing) ? 1 : -1;
        }
        return !hasVoters || isVoter(agreeing) || isHeir(agreeing) ? 1 : 0;
    }
}
