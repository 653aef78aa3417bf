package dev.rumor.protocol.leases;

import dev.rumor.protocol.log.Origin;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/// Collects the votes for some entries of this node. A later wait hears from one of these members, and so knows the
/// entries. An earlier wait has heard from one too, whose vote therefore names the record of that wait.
public final class Ballot {

    /// The limit for the entries in a request, and for the removals in a vote.
    public static final int MAX_ITEMS = 1_024;

    /// @param number of the record with the entries of the asking member; 0 if it has none, and -1 if it needs no vote
    /// @param isNew whether the asking member is no voter, so that it can even lack committed records
    /// @param removalsHash see [Electorate#removalsHash]
    /// @param suspects the hashes of entries whose leases may have ended
    public record Request(Origin member, long number, boolean isNew, long removalsHash, List<Long> suspects) {}

    /// @param agrees whether the member has a majority, and the records of the asking one
    /// @param records the last stored record of each log of which the asking member can lack some
    /// @param ended the suspects whose leases have ended
    /// @param removalsHash see [Electorate#removalsHash]
    /// @param unconfirmed see [Electorate#allUnconfirmed]; incomplete if it has [#MAX_ITEMS]
    public record Vote(
            boolean agrees, Map<Origin, Long> records, List<Long> ended, long removalsHash, List<Origin> unconfirmed) {}

    final long number;
    final Set<Long> entries;

    /// For each member that has agreed: those of its records that this node still lacks.
    private final Map<Origin, Map<Origin, Long>> lacking = new LinkedHashMap<>();

    /// The ends of the closed logs that this node still lacks. The votes do not name them.
    private final Map<Origin, Long> closed = new LinkedHashMap<>();

    /// @param entries their hashes
    Ballot(long number, Set<Long> entries) {
        this.number = number;
        this.entries = entries;
    }

    void require(Map<Origin, Long> closedLogs) {
        closed.putAll(closedLogs);
    }

    /// A busy node always lacks the newest records, so the first vote of a member remains the goal.
    void add(Origin member, Vote vote) {
        if (vote.agrees()) {
            lacking.computeIfAbsent(member, _ -> new LinkedHashMap<>(vote.records()));
        }
    }

    /// Returns whether this node still lacks records.
    boolean catchUp(BiPredicate<Origin, Long> has) {
        lacking.values().forEach(all -> all.entrySet().removeIf(each -> has.test(each.getKey(), each.getValue())));
        closed.entrySet().removeIf(each -> has.test(each.getKey(), each.getValue()));
        return !closed.isEmpty() || lacking.values().stream().anyMatch(all -> !all.isEmpty());
    }

    boolean hasAgreed(Origin member) {
        return lacking.containsKey(member);
    }

    /// Whether the member has agreed, and this node has caught up with it.
    boolean counts(Origin member) {
        Map<Origin, Long> records = lacking.get(member);
        return records != null && records.isEmpty() && closed.isEmpty();
    }
}
