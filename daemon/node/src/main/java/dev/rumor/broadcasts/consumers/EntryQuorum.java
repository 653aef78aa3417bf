package dev.rumor.broadcasts.consumers;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.internal.ConsumerResults;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.query.MemberQueries;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Decides whether a wait knows all consumers. A program begins when a majority has its entry. So the wait knows it if
/// half of the members have had, during the wait, entries that this node has had too.
final class EntryQuorum {

    private final String self;
    private final Set<Long> ownHashes = new HashSet<>();
    private final Set<String> agreeing = new HashSet<>();

    /// The last hash of each other member that has answered.
    private final Map<String, Long> differing = new HashMap<>();

    EntryQuorum(String self) {
        this.self = self;
        agreeing.add(self);
    }

    /// This node has entries with this hash now.
    void add(long hash) {
        if (ownHashes.add(hash)) {
            Map.copyOf(differing).forEach(this::answered);
        }
    }

    void answered(String member, long hash) {
        if (ownHashes.contains(hash) || member.equals(self)) {
            agreeing.add(member);
            differing.remove(member);
        } else if (!agreeing.contains(member)) {
            differing.put(member, hash);
        }
    }

    boolean hasDifferences() {
        return !differing.isEmpty();
    }

    /// The present members whose answer can still help.
    Stream<String> missing(MemberList members) {
        return members.voters().stream()
                .filter(MemberQueries::canAnswer)
                .map(each -> each.member().name())
                .filter(name -> !agreeing.contains(name));
    }

    private long count(List<MemberStatus> voters) {
        return voters.stream()
                .filter(each -> agreeing.contains(each.member().name()))
                .count();
    }

    /// Exactly half is the last resort, because a program can have begun on the other half without a majority.
    boolean isReached(MemberList members, boolean isTimeOver) {
        List<MemberStatus> voters = members.voters();
        long surplus = 2 * count(voters) - voters.size();
        return surplus > 0
                || surplus == 0
                        && !hasDifferences()
                        && (isTimeOver || missing(members).findAny().isEmpty());
    }

    ConsumerResult describe(MemberList members) {
        List<MemberStatus> voters = members.voters();
        return ConsumerResults.result(
                "",
                "",
                ConsumerResult.State.UNKNOWN,
                "unknown: " + self + " may lack consumers, because only " + count(voters) + " of " + voters.size()
                        + " members have confirmed its list");
    }
}
