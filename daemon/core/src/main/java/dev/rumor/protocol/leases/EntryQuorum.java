package dev.rumor.protocol.leases;

import dev.rumor.protocol.cluster.Member;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides whether a wait knows all consumers. A program gets a lease when a majority has its entry. So the wait knows
/// it if half of the members have had, during the wait, its record and entries that this node has had too.
public final class EntryQuorum {

    private final String self;
    private final Electorate electorate;
    private final Set<Long> ownHashes = new LinkedHashSet<>();
    private final Set<String> agreeing = new LinkedHashSet<>();

    /// The last hash of each other member that has answered.
    private final Map<String, Long> differing = new LinkedHashMap<>();

    public EntryQuorum(String self, Electorate electorate) {
        this.self = self;
        this.electorate = electorate;
        agreeing.add(self);
    }

    /// This node has entries with this hash now.
    public void add(long hash) {
        if (ownHashes.add(hash)) {
            new LinkedHashMap<>(differing).forEach(this::answered);
        }
    }

    /// The member has the record of the wait, and entries with this hash.
    public void answered(String member, long hash) {
        if (ownHashes.contains(hash) || member.equals(self)) {
            agreeing.add(member);
            differing.remove(member);
        } else if (!agreeing.contains(member)) {
            differing.put(member, hash);
        }
    }

    public boolean hasDifferences() {
        return !differing.isEmpty();
    }

    /// The present members whose answer can still help.
    public Stream<String> missing(Predicate<String> canAnswer) {
        return electorate.members().stream()
                .map(Member::name)
                .filter(canAnswer)
                .filter(name -> !agreeing.contains(name));
    }

    /// Exactly half is the last resort, because a program without a lease can have begun on the other half.
    public boolean isReached(Predicate<String> canAnswer, boolean isTimeOver) {
        long margin = electorate.margin(each -> agreeing.contains(each.name()));
        return margin > 0
                || margin == 0
                        && !hasDifferences()
                        && (isTimeOver || missing(canAnswer).findAny().isEmpty());
    }

    /// For example "2 of 5".
    public String describe() {
        return electorate.members().stream()
                        .filter(each -> agreeing.contains(each.name()))
                        .count() + " of "
                + electorate.size();
    }
}
