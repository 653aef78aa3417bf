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
        for (int ring = 0; ring < RINGS; ring++) {
            directions.add(nearest(self, others, isAbsent, ring, 1));
            directions.add(nearest(self, others, isAbsent, ring, -1));
        }
        return directions;
    }

    private static List<Origin> nearest(
            Origin self, List<Member> others, Predicate<Origin> isAbsent, int ring, int sign) {
        long own = position(self, ring);
        TreeMap<Long, Origin> best = new TreeMap<>(Long::compareUnsigned);
        TreeMap<Long, Origin> bestAbsent = new TreeMap<>(Long::compareUnsigned);
        for (Member each : others) {
            TreeMap<Long, Origin> kind = isAbsent.test(each.origin()) ? bestAbsent : best;
            long distance = sign * (position(each.origin(), ring) - own);
            if (kind.size() < CANDIDATES || Long.compareUnsigned(distance, kind.lastKey()) < 0) {
                kind.put(distance, each.origin());
            }
            if (kind.size() > CANDIDATES) {
                kind.pollLastEntry();
            }
        }
        List<Origin> nearest = new ArrayList<>(best.values());
        if (!bestAbsent.isEmpty() && best.floorKey(bestAbsent.firstKey()) == null) {
            nearest.addFirst(bestAbsent.firstEntry().getValue());
        }
        return nearest;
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
