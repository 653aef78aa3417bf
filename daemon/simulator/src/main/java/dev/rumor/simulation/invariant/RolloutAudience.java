package dev.rumor.simulation.invariant;

import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.log.Origin;
import dev.rumor.simulation.SimulatedGates;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.rollout.RolloutHost.Checks;
import dev.rumor.state.rollout.RolloutProgress;
import dev.rumor.state.rollout.RolloutProgress.HostProgress;
import dev.rumor.state.rollout.RolloutRequest;
import dev.rumor.state.usage.Use;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// The members that a rollout concerns, derived from its request and not from its plan.
@NullMarked
final class RolloutAudience {

    private final RolloutRequest request;
    private final List<Draft> changes;
    private final Set<String> usedKeys = new HashSet<>();

    private final Map<Origin, List<String>> commands = new HashMap<>();

    /// The members that may show the values.
    private final Set<Origin> allowed = new HashSet<>();

    /// The members that numbers and percentages count.
    private final Set<Origin> counted = new HashSet<>();

    /// @param changes those that the rollout keeps
    RolloutAudience(RolloutRequest request, List<Draft> changes, List<MemberStatus> members, SimulatedGates gates) {
        this.request = request;
        this.changes = changes;
        changes.stream()
                .filter(change ->
                        members.stream().anyMatch(each -> use(each, change).isUser()))
                .forEach(change -> usedKeys.add(change.key()));
        members.forEach(member -> commands.put(
                member.member().origin(),
                changes.stream()
                        .filter(change -> use(member, change) == Use.COMMAND)
                        .map(Draft::key)
                        .toList()));
        members.forEach(each -> add(each, gates.checks(each.member().name(), request.services())));
    }

    private Use use(MemberStatus member, Draft change) {
        List<Use> uses = request.uses().get(member.member().name());
        return uses == null ? Use.UNKNOWN : uses.get(request.changes().indexOf(change));
    }

    private void add(MemberStatus member, Checks checks) {
        Origin origin = member.member().origin();
        Use use =
                Collections.max(changes.stream().map(each -> use(member, each)).toList());
        boolean isUser = request.services().isEmpty() ? use.isUser() : checks.hasInstance() || use == Use.COMMAND;
        boolean isAvailable =
                member.reachability() != Reachability.ABSENT && !checks.isInMaintenance() && use != Use.STOPPED;
        boolean countsAll = usedKeys.isEmpty() && request.deployment() == null;
        if (countsAll || isAvailable && (isUser || usedKeys.isEmpty() && use == Use.UNKNOWN)) {
            counted.add(origin);
        }
        if (counted.contains(origin) || isAvailable && (use == Use.UNKNOWN || isTagged(origin))) {
            allowed.add(origin);
        }
    }

    private boolean isTagged(Origin member) {
        return request.stages().contains("tag:" + member.name());
    }

    Set<String> usedKeys() {
        return usedKeys;
    }

    /// The keys that a member applies with a command, or that the sources of its jobs contain.
    List<String> commandKeys(Origin member) {
        return commands.getOrDefault(member, List.of());
    }

    /// The commands and the readers of each key are a group.
    int maxGroups() {
        return 2 * usedKeys.size();
    }

    boolean mayShow(Origin member) {
        return allowed.contains(member);
    }

    boolean isAwaited(Origin member) {
        return counted.contains(member) || mayShow(member) && isTagged(member);
    }

    /// The node can choose the members, but not more of them than the client has requested. It can insert a stage for
    /// the canaries of further groups, or for a retry.
    ///
    /// @param retried the names of the members of earlier rollouts with one of these values
    void checkSelection(RolloutProgress plan, Set<String> retried) {
        Violation.unless(plan.stages().containsAll(request.stages()), "%s omits a stage", plan.id());
        long base = allowed.stream()
                .filter(each -> counted.contains(each) || retried.contains(each.name()))
                .count();
        long total = 0;
        for (int k = 0; k < plan.stages().size(); k++) {
            String stage = plan.stages().get(k);
            List<Origin> added = countedIn(plan, k);
            total += added.size();
            boolean isValid;
            if (stage.startsWith("tag:")) {
                isValid = added.stream().allMatch(each -> stage.equals("tag:" + each.name()));
            } else if (request.stages().contains(stage)) {
                isValid = added.isEmpty() || total <= size(stage, base);
            } else {
                isValid = added.size() <= maxGroups()
                        || added.stream().map(Origin::name).allMatch(retried::contains);
            }
            Violation.unless(isValid, "the stage %s of %s adds %s", stage, plan.id(), added);
            Violation.unless(!stage.equals("all") || total == counted.size(), "%s omits a member", plan.id());
        }
    }

    private List<Origin> countedIn(RolloutProgress plan, int stage) {
        return plan.hosts().stream()
                .filter(each -> each.stage() == stage)
                .map(HostProgress::origin)
                .filter(counted::contains)
                .toList();
    }

    private static long size(String stage, long members) {
        if (stage.endsWith("%")) {
            return Math.ceilDiv(members * Integer.parseInt(stage.replace("%", "")), 100);
        }
        return stage.equals("all") ? members : Integer.parseInt(stage);
    }
}
