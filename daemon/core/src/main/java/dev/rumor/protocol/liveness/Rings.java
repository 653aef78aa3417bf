package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Places the members on two rings by the hashes of their origins. Each member watches its neighbours on both sides of
/// each ring. The choice is mutual, so either side can dial, and a new member moves only four links.
final class Rings {

    private static final int RINGS = 2;
    static final int DIRECTIONS = 2 * RINGS;

    /// In each direction, a member tries at most this number of members, so that its dials have a limit.
    private static final int CANDIDATES = 3;

    private Rings() {}

    /// For each direction, the members to watch, the nearest one first. Only the nearest one can be absent: both
    /// sides keep dialling each other, and so notice the end of a partition.
    static List<List<Origin>> candidates(Origin self, List<Member> others, Predicate<Origin> isAbsent) {
        List<List<Origin>> directions = new ArrayList<>();
        if (others.size() <= DIRECTIONS) {
            others.forEach(each -> directions.add(List.of(each.origin())));
            return directions;
        }
        List<Nearest> searches = new ArrayList<>();
        for (int ring = 0; ring < RINGS; ring++) {
            searches.add(new Nearest(self, ring, 1));
            searches.add(new Nearest(self, ring, -1));
        }
        for (Member each : others) {
            long hash = Hash.of(each.origin());
            for (Nearest search : searches) {
                search.consider(each.origin(), hash, isAbsent);
            }
        }
        searches.forEach(search -> directions.add(search.result()));
        return directions;
    }

    /// Finds the nearest members in one direction.
    private static final class Nearest {
        private final int ring;
        private final int sign;
        private final long own;
        private final TreeMap<Long, Origin> present = new TreeMap<>(Long::compareUnsigned);
        private final TreeMap<Long, Origin> absent = new TreeMap<>(Long::compareUnsigned);

        /// A member beyond this unsigned distance cannot be a candidate.
        private long limit = -1;

        private Nearest(Origin self, int ring, int sign) {
            this.ring = ring;
            this.sign = sign;
            this.own = position(self, ring);
        }

        private void consider(Origin member, long hash, Predicate<Origin> isAbsent) {
            long distance = sign * (Hash.combine(hash, ring) - own);
            if (Long.compareUnsigned(distance, limit) > 0) {
                return;
            }
            (isAbsent.test(member) ? absent : present).put(distance, member);
            if (present.size() > CANDIDATES) {
                present.pollLastEntry();
                limit = present.lastKey();
            }
        }

        private List<Origin> result() {
            List<Origin> nearest = new ArrayList<>(present.values());
            if (!absent.isEmpty() && present.floorKey(absent.firstKey()) == null) {
                nearest.addFirst(absent.firstEntry().getValue());
            }
            return nearest;
        }
    }

    /// The distance of two members on the ring on which they are closer. All nodes compute the same value.
    static long distance(Origin one, Origin other) {
        long distance = Long.MAX_VALUE;
        for (int ring = 0; ring < RINGS; ring++) {
            distance = Math.min(distance, Math.abs((position(one, ring) - position(other, ring)) / 2));
        }
        return distance;
    }

    private static long position(Origin member, int ring) {
        return Hash.combine(Hash.of(member), ring);
    }
}
