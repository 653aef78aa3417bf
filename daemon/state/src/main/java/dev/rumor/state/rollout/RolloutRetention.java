package dev.rumor.state.rollout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Chooses the ended rollouts that remain in the map. The rollouts of one team must not remove the undo of another.
@NullMarked
final class RolloutRetention {

    /// The newest failures stay beyond [RolloutIndex#MAX_ENDED], so that a retry finds them after many rollouts of
    /// other keys.
    private static final int MAX_FAILURES = 16;

    /// The same for rollouts that a client can still undo.
    static final int MAX_UNDOABLE = 32;

    private RolloutRetention() {}

    /// @param ended the last end comes first. That rollout always remains, and its size does not count
    /// @return the ids of the rollouts to delete
    static Set<String> surplus(List<Rollout> ended) {
        Set<String> surplus = new TreeSet<>();
        ended.stream().skip(1).forEach(each -> surplus.add(each.id));
        long room = RolloutDefinition.MAX_BYTES;
        for (Rollout each : byPriority(ended)) {
            if (each.entry.cost() <= room && surplus.remove(each.id)) {
                room -= each.entry.cost();
            }
        }
        return surplus;
    }

    /// The rollouts within the limits for their numbers. Those that an undo or a retry needs come first.
    private static List<Rollout> byPriority(List<Rollout> ended) {
        List<Rollout> recent = ended.subList(0, Math.min(ended.size(), RolloutIndex.MAX_ENDED));
        List<Rollout> undoable = ended.stream().filter(Rollout::isUndoable).toList();
        List<Rollout> needed = new ArrayList<>();
        undoable.stream().filter(recent::contains).forEach(needed::add);
        inFairOrder(undoable, any -> 1)
                .filter(each -> !recent.contains(each))
                .limit(MAX_UNDOABLE)
                .forEach(needed::add);
        ended.stream()
                .filter(each -> each.cause() == RolloutEnd.Cause.FAILED)
                .limit(MAX_FAILURES)
                .forEach(needed::add);
        return Stream.of(ended.stream().filter(needed::contains).toList(), recent)
                .flatMap(group -> inFairOrder(group, each -> each.entry.cost()))
                .toList();
    }

    /// Sorts by the cost of a rollout and of the newer ones in its top folder, so the oldest rollouts of the largest
    /// consumer come last.
    private static Stream<Rollout> inFairOrder(List<Rollout> newestFirst, ToLongFunction<Rollout> cost) {
        record Ranked(Rollout rollout, long used) {}
        Map<String, Long> byFolder = new TreeMap<>();
        List<Ranked> ranked = new ArrayList<>();
        for (Rollout each : newestFirst) {
            String folder = each.keys.getFirst().split("/", 2)[0];
            ranked.add(new Ranked(each, byFolder.merge(folder, cost.applyAsLong(each), Long::sum)));
        }
        return ranked.stream().sorted(Comparator.comparingLong(Ranked::used)).map(Ranked::rollout);
    }
}
