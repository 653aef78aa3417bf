package dev.rumor.protocol.routing;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Hash;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Chooses the candidates for the parent of a node among the members that have joined before it.
///
/// The parent has a rank between 1/(2k) and 1/k of the node's own rank, where k is the fanout, so the tree has about
/// log(n)/log(k) levels. Among these members, the hash of both names decides. A member that joins or fails therefore
/// moves almost no links. Ranks count within a zone, and the oldest members of all zones form a tree in the same way.
@NullMarked
final class Ranking {

    /// If the best candidates fail, a node tries this number of the oldest members, and as many random ones.
    private static final int SUBSTITUTES = 4;

    private Ranking() {}

    /// @param older the members that have joined before this node and can be its parent, the oldest one first
    /// @return their names, the best one first
    static List<String> candidates(Member self, List<Member> older, int fanout, boolean usesZones) {
        Set<String> candidates = new LinkedHashSet<>();
        if (usesZones) {
            addByZone(self, older, fanout, candidates);
        } else {
            add(Hash.of(self.name()), older, fanout, candidates);
        }
        return List.copyOf(candidates);
    }

    private static void addByZone(Member self, List<Member> older, int fanout, Set<String> candidates) {
        List<Member> ownZone = new ArrayList<>();
        Map<String, Member> oldestOfZone = new LinkedHashMap<>();
        for (Member member : older) {
            if (member.zone().equals(self.zone())) {
                ownZone.add(member);
            } else {
                oldestOfZone.putIfAbsent(member.zone(), member);
            }
        }
        add(Hash.of(self.name()), ownZone, fanout, candidates);
        add(Hash.of(self.name()), List.copyOf(oldestOfZone.values()), fanout, candidates);
    }

    private static void add(long own, List<Member> older, int fanout, Set<String> candidates) {
        int rank = older.size();
        int highest = rank / fanout;
        int lowest = Math.min(highest, (rank + 2 * fanout - 1) / (2 * fanout));
        older.subList(lowest, Math.min(rank, highest + 1)).stream()
                .map(Member::name)
                .sorted(Comparator.comparingLong(name -> Hash.combine(Hash.of(name), own)))
                .forEach(candidates::add);
        older.stream().limit(SUBSTITUTES).map(Member::name).forEach(candidates::add);
        // All of the oldest members can be behind NAT.
        for (int k = 0; k < SUBSTITUTES && rank > 0; k++) {
            candidates.add(older.get(Math.floorMod(Hash.combine(own, k), rank)).name());
        }
    }
}
