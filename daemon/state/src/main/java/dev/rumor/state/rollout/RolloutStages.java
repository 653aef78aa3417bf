package dev.rumor.state.rollout;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.rollout.RolloutDefinition.Target;
import dev.rumor.state.rollout.RolloutProgress.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Distributes the members among the stages of a request. It inserts a stage where the next one would give untested
/// values to more members than necessary.
@NullMarked
final class RolloutStages {

    private static final String TAG = "tag:";

    private final List<String> requested;
    private final List<Target> ranked;

    /// The members that numbers and percentages count.
    private final List<Target> counted;

    private final Map<Origin, Target> selected = new LinkedHashMap<>();
    private final List<String> stages = new ArrayList<>();

    /// The index of each requested stage among all stages.
    private final List<Integer> indexes = new ArrayList<>();

    /// @throws IllegalArgumentException with a sentence for the user
    RolloutStages(List<String> requested, RolloutUsers users, EarlierFailures failures, RolloutHost host) {
        this.requested = requested;
        this.ranked = users.ranked();
        this.counted = ranked.stream().filter(each -> each.role().isRequired()).toList();
        List<Target> failed = counted.stream()
                .filter(each -> failures.repeatsSomeValues(each.origin().name()))
                .toList();
        for (String stage : requested) {
            if (stage.startsWith(TAG)) {
                List<Target> tagged = users.tagged(member -> host.hasTag(member, stage.substring(TAG.length())));
                RolloutPlanner.require(
                        !tagged.isEmpty(), "the stage '" + stage + "' selects no member that can take part");
                insertUnlessEqual(unselected(failed), unselected(tagged));
                add(stage, tagged);
            } else {
                addCount(stage, failed);
            }
            indexes.add(stages.size() - 1);
        }
        insertUnlessEqual(canaries(), List.of()); // the final write reaches all groups
        if (stages.size() == 1 && !selected.isEmpty() && !requested.equals(List.of("all"))) {
            insertUnlessEqual(
                    unselected(ranked).stream()
                            .filter(each -> each.role() == Role.UNKNOWN)
                            .toList(),
                    List.of());
        }
        unselected(ranked).stream()
                .filter(each -> !each.role().isRequired())
                .forEach(each -> select(each, stages.size() - 1));
    }

    private void addCount(String stage, List<Target> failed) {
        long size = size(stage, counted.size());
        if (!requested.equals(List.of("all"))) {
            insertUnlessEqual(unselected(failed), next(size, failed));
        }
        boolean addsUnknown = indexes.size() == requested.size() - 1
                && unselected(ranked).stream().anyMatch(each -> each.role() == Role.UNKNOWN);
        if (!indexes.isEmpty()
                && (addsUnknown || next(size, failed).size() > canaries().size())) {
            insertUnlessEqual(canaries(), List.of());
        }
        add(stage, next(size, failed));
    }

    /// The members that raise the number of counted members to this size.
    private List<Target> next(long size, List<Target> failed) {
        List<Target> rest = unselected(counted);
        return Stream.of(unselected(failed), canaries(), rest)
                .flatMap(List::stream)
                .distinct()
                .limit(Math.max(0, size - (counted.size() - rest.size())))
                .toList();
    }

    /// The best member of each group that has no selected member.
    private List<Target> canaries() {
        UserGroups lacking = UserGroups.union(counted.stream().map(Target::groups))
                .without(UserGroups.union(selected.values().stream().map(Target::groups)));
        UserGroups needed = lacking;
        List<Target> canaries = new ArrayList<>();
        for (Target each : counted) {
            if (each.groups().intersects(lacking)) {
                canaries.add(each);
                lacking = lacking.without(each.groups());
            }
        }
        return withoutRedundant(canaries, needed);
    }

    /// Later canaries can cover all groups of an earlier one.
    private static List<Target> withoutRedundant(List<Target> canaries, UserGroups needed) {
        int[] members = new int[needed.bits().length()];
        Function<Target, IntStream> groups =
                each -> each.groups().bits().stream().filter(needed.bits()::get);
        canaries.stream().flatMapToInt(groups).forEach(group -> members[group]++);
        for (Target each : List.copyOf(canaries)) {
            if (groups.apply(each).allMatch(group -> members[group] > 1)) {
                groups.apply(each).forEach(group -> members[group]--);
                canaries.remove(each);
            }
        }
        return canaries;
    }

    private void insertUnlessEqual(List<Target> first, List<Target> planned) {
        boolean hasRoom = stages.size() + requested.size() - indexes.size() < RolloutDefinition.MAX_STAGES;
        if (hasRoom && !first.isEmpty() && !first.equals(planned)) {
            add(String.valueOf(selected.size() + first.size()), first);
        }
    }

    private void add(String stage, List<Target> members) {
        members.forEach(each -> select(each, stages.size()));
        stages.add(stage);
    }

    private void select(Target member, int stage) {
        selected.putIfAbsent(member.origin(), member.in(stage, member.role()));
    }

    private List<Target> unselected(List<Target> members) {
        return members.stream()
                .filter(each -> !selected.containsKey(each.origin()))
                .toList();
    }

    List<String> stages() {
        return List.copyOf(stages);
    }

    List<Target> targets() {
        return List.copyOf(selected.values());
    }

    int indexOf(int requestedStage) {
        return indexes.get(requestedStage);
    }

    /// Whether the first requested stage leaves out none of so many members.
    boolean beginsWithAll(int members) {
        String first = requested.getFirst();
        return (first.startsWith(TAG) ? upTo(indexOf(0)) : size(first, members)) >= members;
    }

    /// Whether these stages give the values to more members with less evidence than the others do.
    boolean isWeakerThan(RolloutStages other) {
        List<Long> own = sizes();
        List<Long> least = other.sizes();
        return !unselected(counted).isEmpty()
                || IntStream.range(0, Math.min(own.size(), least.size())).anyMatch(k -> own.get(k) > least.get(k));
    }

    /// The number of possible users after each stage that adds one.
    private List<Long> sizes() {
        return IntStream.range(0, stages.size())
                .mapToObj(stage -> ranked.stream()
                        .filter(each -> each.role().takesPart())
                        .map(each -> selected.get(each.origin()))
                        .filter(each -> each != null && each.stage() <= stage)
                        .count())
                .filter(size -> size > 0)
                .distinct()
                .toList();
    }

    private long upTo(int stage) {
        return selected.values().stream().filter(each -> each.stage() <= stage).count();
    }

    void checkOrder() {
        for (int k = 1; k < requested.size(); k++) {
            for (String earlier : requested.subList(0, k)) {
                requireOrder(earlier, requested.get(k));
            }
        }
    }

    /// The order of a count and a percentage depends on the size of the cluster, so both orders are valid.
    private static void requireOrder(String earlier, String later) {
        boolean areComparable = (earlier + "," + later).matches("[0-9]+,[0-9]+|[0-9]+%,[0-9]+%");
        RolloutPlanner.require(
                !earlier.equals("all") && !(areComparable && size(later, 100) <= size(earlier, 100)),
                "the stage '" + later + "' cannot follow '" + earlier
                        + "': a stage includes the earlier ones, so it must be larger");
    }

    private static long size(String stage, int members) {
        if (stage.matches("([1-9][0-9]?|100)%")) {
            return Math.ceilDiv(Long.parseLong(stage.replace("%", "")) * members, 100);
        }
        RolloutPlanner.require(
                stage.matches("all|[1-9][0-9]{0,9}"),
                "a stage is a count, a percentage from 1% to 100%, tag:TAG or all, not '" + stage + "'");
        return stage.equals("all") ? members : Long.parseLong(stage);
    }
}
