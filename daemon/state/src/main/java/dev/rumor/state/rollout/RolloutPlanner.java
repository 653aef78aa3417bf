package dev.rumor.state.rollout;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.map.StateMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Checks a request, and selects the members of its stages.
@NullMarked
final class RolloutPlanner {

    private static final String TAG = "tag:";

    private RolloutPlanner() {}

    /// @throws IllegalArgumentException with a sentence for the user
    static RolloutDefinition plan(RolloutRequest request, StateMap map, Status status, RolloutHost host) {
        require(!request.changes().isEmpty(), "a rollout needs at least one key");
        int stages = request.stages().size();
        require(
                stages > 0 && stages <= RolloutDefinition.MAX_STAGES,
                "a rollout has 1 to " + RolloutDefinition.MAX_STAGES + " stages, not " + stages);
        require(
                !request.soak().isNegative() && request.soak().compareTo(RolloutDefinition.MAX_SOAK) <= 0,
                "the soak time is between 0 and " + RolloutDefinition.MAX_SOAK.toDays() + " days");
        require(request.tolerated() >= 0, "the number of tolerated members is at least 0, not " + request.tolerated());
        List<RolloutDefinition.Item> items = request.changes().stream()
                .map(each -> item(each, map, status.origin()))
                .toList();
        return new RolloutDefinition(
                status.origin().name(),
                items,
                request.stages(),
                targets(request, status, host),
                request.soak(),
                request.tolerated());
    }

    private static RolloutDefinition.Item item(Draft draft, StateMap map, Origin own) {
        String problem = Change.findProblem(draft.key());
        require(problem.isEmpty(), problem);
        KeyEntry base = map.find(draft.key());
        if (base == null) { // other members can still have a tombstone that this map has removed
            WriteVersion removed = new WriteVersion(map.removedTimestamp(), new StateRecordId(own, 0));
            base = new KeyEntry(draft.key(), removed, 0, null, Lifetime.PERMANENT, false, Writes.NONE, Attributes.NONE);
        }
        require(
                draft.lifetime().isPermanent()
                        && (base.isTombstone() || base.lifetime().isPermanent()),
                "a rollout changes only permanent values, but '" + draft.key() + "' has a lifetime");
        return new RolloutDefinition.Item(base, draft.value(), draft.attributes());
    }

    /// Members with gates come first, because only they can detect a wrong value. The starter follows its equals,
    /// so that it can still report a value that cuts hosts off.
    private static List<RolloutDefinition.Target> targets(RolloutRequest request, Status status, RolloutHost host) {
        List<String> keys = request.changes().stream().map(Draft::key).toList();
        Set<Origin> gated = new TreeSet<>();
        status.members().stream()
                .filter(each -> host.hasGates(each.member(), keys))
                .forEach(each -> gated.add(each.member().origin()));
        Set<Origin> present = Rollout.presentMembers(status);
        List<Member> members = status.members().stream()
                .map(MemberStatus::member)
                .sorted(Comparator.comparing((Member each) -> !present.contains(each.origin()))
                        .thenComparing(each -> !gated.contains(each.origin()))
                        .thenComparing(each -> each.origin().equals(status.origin())))
                .toList();
        Set<Origin> selected = new TreeSet<>();
        List<RolloutDefinition.Target> targets = new ArrayList<>();
        for (int index = 0; index < request.stages().size(); index++) {
            String stage = request.stages().get(index);
            boolean isTag = stage.startsWith(TAG);
            long size = isTag ? members.size() : size(stage, members.size());
            List<Member> candidates = members.stream()
                    .filter(each -> !isTag || host.hasTag(each, stage.substring(TAG.length())))
                    .toList();
            require(!candidates.isEmpty(), "the stage '" + stage + "' selects no member");
            for (Member each : candidates) {
                if (selected.size() < size && selected.add(each.origin())) {
                    targets.add(new RolloutDefinition.Target(each.origin(), index, gated.contains(each.origin())));
                }
            }
            require(
                    index > 0 || request.stages().size() == 1 || members.size() == 1 || targets.size() < members.size(),
                    "the first stage '" + stage + "' already selects all " + members.size()
                            + " members; begin with fewer, such as 1 or 10%, or use the single stage 'all'");
            request.stages().subList(0, index).forEach(earlier -> requireOrder(earlier, stage));
        }
        return targets;
    }

    /// The order of a count and a percentage depends on the size of the cluster, so both orders are valid.
    private static void requireOrder(String earlier, String later) {
        boolean areComparable = (earlier + "," + later).matches("[0-9]+,[0-9]+|[0-9]+%,[0-9]+%");
        require(
                !earlier.equals("all") && !(areComparable && size(later, 100) <= size(earlier, 100)),
                "the stage '" + later + "' cannot follow '" + earlier
                        + "': a stage includes the earlier ones, so it must be larger");
    }

    private static long size(String stage, int members) {
        if (stage.matches("([1-9][0-9]?|100)%")) {
            return Math.ceilDiv(Long.parseLong(stage.replace("%", "")) * members, 100);
        }
        require(
                stage.matches("all|[1-9][0-9]{0,9}"),
                "a stage is a count, a percentage from 1% to 100%, tag:TAG or all, not '" + stage + "'");
        return stage.equals("all") ? members : Long.parseLong(stage);
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
