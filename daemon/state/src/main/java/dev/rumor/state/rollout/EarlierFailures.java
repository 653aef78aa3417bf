package dev.rumor.state.rollout;

import dev.rumor.state.rollout.RolloutDefinition.Item;
import dev.rumor.state.rollout.RolloutDefinition.Target;
import dev.rumor.state.rollout.RolloutProgress.HostPhase;
import dev.rumor.state.rollout.RolloutProgress.Role;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Finds the members on which earlier rollouts of the same keys have failed. It knows members by name, because the
/// repair of a host can replace its directory.
@NullMarked
final class EarlierFailures {

    private final Map<String, Item> wanted = new TreeMap<>();
    private final Map<String, Set<String>> gates = new TreeMap<>();
    private final Set<String> withSomeValues = new TreeSet<>();
    private final Set<String> withAllValues = new TreeSet<>();

    private final Set<String> withoutRead = new TreeSet<>();

    /// The keys whose new values a later rollout has made stable, so that they have not caused a failure.
    private final Set<String> proven = new TreeSet<>();

    /// @param ended the newest first
    EarlierFailures(List<Item> items, List<Rollout> ended) {
        items.forEach(each -> wanted.put(each.key(), each));
        for (Rollout each : ended) {
            if (each.cause() == RolloutEnd.Cause.COMPLETED) {
                each.definition.items().stream().filter(this::isRepeated).forEach(item -> proven.add(item.key()));
            } else if (each.keys.stream().anyMatch(wanted::containsKey)) {
                each.end().ifPresent(end -> add(each.definition, end));
            }
        }
    }

    private void add(RolloutDefinition earlier, RolloutEnd end) {
        end.failedGates()
                .forEach((member, names) ->
                        gates.computeIfAbsent(member, any -> new TreeSet<>()).addAll(names));
        List<Target> targets = earlier.targets();
        UserGroups healthy = UserGroups.union(IntStream.range(0, targets.size())
                .filter(k -> end.phase(k) == HostPhase.HEALTHY)
                .mapToObj(k -> targets.get(k).groups()));
        for (int k = 0; k < Math.min(targets.size(), end.phases().length); k++) {
            Target target = targets.get(k);
            // A value that stops its whole host leaves no report.
            boolean isLostCanary = end.phase(k) == HostPhase.SILENT
                    && !target.groups().without(healthy).isEmpty();
            if (end.phase(k) == HostPhase.FAILED || isLostCanary) {
                compareValues(earlier.items(), target, mayHaveReceived(target, end, k));
            } else if (end.phase(k) == HostPhase.HEALTHY && !target.groups().intersects(new UserGroups(end.tested()))) {
                withoutRead.add(target.origin().name());
            }
        }
    }

    /// A user that reads rarely can fail for another reason, and would then block each retry until its next read.
    private static boolean mayHaveReceived(Target target, RolloutEnd end, int position) {
        boolean hasFailedGate = !end.failedGates()
                .getOrDefault(target.origin().name(), List.of())
                .isEmpty();
        return target.isRetry()
                || target.role() != Role.USER
                || end.received().get(position)
                || !hasFailedGate && !target.groups().isEmpty();
    }

    private void compareValues(List<Item> items, Target target, boolean mayHaveReceived) {
        if (items.stream().anyMatch(this::isRepeated)) {
            withSomeValues.add(target.origin().name());
        }
        // A new signature corrects no value.
        BitSet manifests = Manifests.accompanying(items.stream().map(Item::key).toList());
        int[] values =
                IntStream.range(0, items.size()).filter(k -> !manifests.get(k)).toArray();
        boolean testsNoKey = IntStream.of(values).noneMatch(target.groups()::canTest);
        if (mayHaveReceived
                && IntStream.of(values)
                        .filter(k -> testsNoKey || target.groups().canTest(k))
                        .allMatch(k -> isRepeated(items.get(k)))) {
            withAllValues.add(target.origin().name());
        }
    }

    private boolean isRepeated(Item earlier) {
        Item item = wanted.get(earlier.key());
        return item != null && !proven.contains(item.key()) && Arrays.equals(item.value(), earlier.value());
    }

    List<String> gates(String member) {
        return List.copyOf(gates.getOrDefault(member, Collections.emptySet()));
    }

    /// Whether a rollout of these keys has waited in vain for a read on this member. Its program can have moved.
    boolean hasNotRead(String member) {
        return withoutRead.contains(member);
    }

    /// Whether one of the new values was part of a failure on this member.
    boolean repeatsSomeValues(String member) {
        return withSomeValues.contains(member);
    }

    /// Whether nothing that this member uses has been corrected since its failure.
    boolean repeatsAllValues(String member) {
        return withAllValues.contains(member);
    }
}
