package dev.rumor.simulation.invariant;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.rollout.RolloutRequest;
import dev.rumor.state.rollout.RolloutRequest.Deployment;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Checks which members show staged values, and when a stage begins.
///
/// The checker ignores the reports of the members. It measures for itself how long each of them has shown the
/// values.
@NullMarked
public final class RolloutChecker implements SimulationObserver {

    private static final String ENTRIES = SystemKeys.of("rollout/");

    /// While a key has no test, this many members of a stage get it one by one.
    private static final int SINGLE_MEMBERS = 8;

    /// What the program of a host has really done since the host began to show the values of a rollout.
    @FunctionalInterface
    public interface Evidence {
        boolean hasWorked(SimulatedHost host, String id);

        /// The keys that the program has received before its gate passed.
        default List<String> testedKeys(SimulatedHost host, String id) {
            return List.of();
        }

        /// The keys that had no part in the files which the job of the host has made of the values.
        default List<String> unneededKeys(SimulatedHost host, String id) {
            return List.of();
        }
    }

    private record Exposure(Origin member, long since) {}

    private static final class Model {
        private final String id;
        private final RolloutRequest request;
        private final List<Draft> changes;
        private final Set<Origin> members;
        private final RolloutAudience audience;
        private final Set<Origin> substitutes = new HashSet<>();
        private final Set<String> tested = new HashSet<>();
        private final Map<Origin, Integer> stages = new HashMap<>();
        private final Map<Origin, List<String>> unneeded = new HashMap<>();
        private final Map<SimulatedHost, Exposure> showing = new HashMap<>();
        private final Set<Origin> healthy = new HashSet<>();

        /// By disk, because a member cannot remember more than its disk contains.
        private final Set<SimulatedDisk> entered = new HashSet<>();

        private final Set<SimulatedDisk> left = new HashSet<>();
        private List<String> plannedStages = List.of();
        private int approvals;
        private int reachedStage;
        private int tolerated;
        private boolean mayBeStable;

        Model(String id, RolloutRequest request, List<Draft> changes, Set<Origin> members, RolloutAudience audience) {
            this.id = id;
            this.request = request;
            this.changes = changes;
            this.members = members;
            this.audience = audience;
            this.tolerated = request.tolerated();
        }

        int stageOf(Origin member) {
            return Objects.requireNonNull(stages.get(member));
        }

        boolean hasNotNeeded(Origin member, String key) {
            return unneeded.getOrDefault(member, List.of()).contains(key);
        }
    }

    private final Simulation simulation;
    private final Evidence evidence;
    private final Set<Origin> departed = new HashSet<>();
    private final Map<String, Model> rollouts = new LinkedHashMap<>();

    public RolloutChecker(Simulation simulation, Evidence evidence) {
        this.simulation = simulation;
        this.evidence = evidence;
    }

    /// @param request its new values differ from all others that can become stable
    public void started(SimulatedHost host, String id, RolloutRequest request) {
        Set<Origin> members = host.status().members().stream()
                .map(each -> each.member().origin())
                .collect(Collectors.toSet());
        List<Draft> changes = stagedChanges(host, request);
        RolloutAudience audience =
                new RolloutAudience(request, changes, host.status().members(), simulation.gates());
        rollouts.put(id, new Model(id, request, changes, members, audience));
    }

    /// The changes that differ from the stable values of this host.
    public static List<Draft> realChanges(SimulatedHost host, RolloutRequest request) {
        return request.changes().stream()
                .filter(each -> {
                    KeyEntry stable = host.replica().map().get(each.key());
                    return !Arrays.equals(each.value(), stable == null ? null : stable.value());
                })
                .toList();
    }

    /// A rollout stages unchanged values only if it has no others.
    public static List<Draft> stagedChanges(SimulatedHost host, RolloutRequest request) {
        List<Draft> changes = realChanges(host, request);
        return changes.isEmpty() ? request.changes() : changes;
    }

    public void approved(String id) {
        model(id).approvals++;
    }

    public void resumed(String id, int tolerated) {
        model(id).tolerated = Math.max(model(id).tolerated, tolerated);
    }

    public void promoted(String id) {
        model(id).mayBeStable = true;
    }

    private Model model(String id) {
        return Objects.requireNonNull(rollouts.get(id), id);
    }

    /// Whether the running process shows staged values of this rollout.
    public static boolean shows(SimulatedHost host, String id) {
        return host.replica().rollouts().staged().byKey().values().stream()
                .anyMatch(entry -> entry.attributes().rollout().equals(id));
    }

    // --- staged values

    @Override
    public void stagedChanged(SimulatedHost host, StagedValues staged) {
        rollouts.values().forEach(rollout -> checkHost(host, rollout));
    }

    @Override
    public void readinessChanged(SimulatedHost host, boolean isReady) {
        // A node loads its rollouts now. The plan must be checked before a substitute changes its stages.
        rollouts.values().forEach(rollout -> checkStage(host, rollout));
        rollouts.values().forEach(rollout -> checkHost(host, rollout));
    }

    @Override
    public void processEnded(SimulatedHost host, String reason) {
        rollouts.values().forEach(rollout -> endExposure(host, rollout));
    }

    private void checkHost(SimulatedHost host, Model rollout) {
        boolean isReadable = host.replica().isReady();
        if (!shows(host, rollout.id)) {
            endExposure(host, rollout);
            if (isReadable && rollout.entered.contains(host.disk())) {
                rollout.left.add(host.disk());
            }
        } else if (isReadable) {
            Violation.unless(
                    !rollout.left.contains(host.disk()), "%s returns to the staged values of %s", host, rollout.id);
            checkValues(host, rollout);
            if (rollout.showing.putIfAbsent(host, new Exposure(host.origin(), simulation.now())) == null) {
                rollout.entered.add(host.disk());
                checkStage(host, rollout);
                checkTurn(host.origin(), rollout);
                checkSearch(host.origin(), rollout);
            }
        }
    }

    /// A member of a later stage can replace a canary that has left the cluster, or fill an empty first stage.
    private void checkTurn(Origin member, Model rollout) {
        Violation.unless(
                rollout.audience.mayShow(member) && rollout.stages.containsKey(member),
                "%s shows %s, which does not concern it",
                member,
                rollout.id);
        if (!selected(rollout, rollout.reachedStage + 1).contains(member)) {
            rollout.substitutes.add(member);
            long vacancies =
                    rollout.stages.keySet().stream().filter(departed::contains).count()
                            + (selected(rollout, 1).isEmpty() ? 1 : 0);
            Violation.unless(
                    rollout.substitutes.size() <= vacancies * Math.max(1, rollout.audience.maxGroups()),
                    "%s shows the staged values of %s outside the reached stages",
                    member,
                    rollout.id);
        }
    }

    /// If the earlier stages have not needed a key, few members may have it before one of them has tested it.
    private void checkSearch(Origin member, Model rollout) {
        if (rollout.unneeded.isEmpty()) { // the beginning of each stage notes the results of the earlier ones
            return;
        }
        rollout.showing.forEach((host, exposure) -> noteHealth(host, rollout, exposure));
        int stage = rollout.stageOf(member);
        for (String key : rollout.audience.commandKeys(member)) {
            List<Integer> passed = rollout.unneeded.keySet().stream()
                    .filter(each -> rollout.hasNotNeeded(each, key))
                    .map(rollout::stageOf)
                    .toList();
            if (!rollout.tested.contains(key) && passed.stream().anyMatch(each -> each < stage)) {
                List<Origin> atRisk = rollout.showing.values().stream()
                        .map(Exposure::member)
                        .filter(each -> rollout.stageOf(each) == stage && !departed.contains(each))
                        .filter(each -> rollout.audience.commandKeys(each).contains(key))
                        .filter(each -> !rollout.hasNotNeeded(each, key))
                        .toList();
                int before = Collections.frequency(passed, stage) + rollout.tolerated;
                Violation.unless(
                        atRisk.size() <= (before < SINGLE_MEMBERS ? 1 : before / 2) + rollout.tolerated,
                        "%s show the untested '%s' of %s together",
                        atRisk,
                        key,
                        rollout.id);
            }
        }
    }

    /// A copy of a map can bring the final values one by one, so this checks what a client reads.
    private static void checkValues(SimulatedHost host, Model rollout) {
        for (Draft change : rollout.changes) {
            KeyEntry staged = host.replica().rollouts().staged().find(change.key());
            KeyEntry shown = staged != null ? staged : host.replica().map().get(change.key());
            Violation.unless(
                    Arrays.equals(shown == null ? null : shown.value(), change.value()),
                    "%s shows only a part of %s",
                    host,
                    rollout.id);
        }
    }

    private void endExposure(SimulatedHost host, Model rollout) {
        Exposure exposure = rollout.showing.remove(host);
        if (exposure != null) {
            noteHealth(host, rollout, exposure);
        }
    }

    private void noteHealth(SimulatedHost host, Model rollout, Exposure exposure) {
        List<String> unneeded = evidence.unneededKeys(host, rollout.id);
        if (!unneeded.isEmpty()) {
            rollout.unneeded.put(exposure.member, unneeded);
        }
        boolean isUnaffected =
                !unneeded.isEmpty() && unneeded.containsAll(rollout.audience.commandKeys(exposure.member));
        if ((isUnaffected
                        || simulation.now() - exposure.since
                                >= rollout.request.soak().toNanos())
                && evidence.hasWorked(host, rollout.id)) {
            rollout.healthy.add(exposure.member);
        }
        if (rollout.healthy.contains(exposure.member)) {
            rollout.tested.addAll(evidence.testedKeys(host, rollout.id));
        }
    }

    // --- stages

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.SaveEntry(Removal removal)
                    && (removal.reason() == Removal.Reason.LEFT || removal.reason() == Removal.Reason.EVICTED)) {
                departed.add(removal.origin());
            }
        }
    }

    @Override
    public void keysChanged(SimulatedHost host, List<StateEvent> events) {
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Changed changed) {
                KeyEntry entry = changed.after();
                if (entry.key().startsWith(ENTRIES)) {
                    rollouts.values().stream()
                            .filter(rollout -> (entry.key() + "/").startsWith(rollout.id + "/", ENTRIES.length()))
                            .forEach(rollout -> checkStage(host, rollout));
                } else if (entry.isVisible() && !SystemKeys.contains(entry.key())) {
                    rollouts.values().forEach(rollout -> checkStable(entry, rollout));
                }
            }
        }
    }

    private void checkStable(KeyEntry entry, Model rollout) {
        if (!rollout.mayBeStable
                && rollout.changes.stream().anyMatch(each -> Arrays.equals(each.value(), entry.value()))) {
            checkHealthyBefore(rollout, Integer.MAX_VALUE, "becomes stable");
            Deployment deployment = rollout.request.deployment();
            Violation.unless(
                    deployment == null
                            || deployment.allowsUntested()
                            || rollout.audience.usedKeys().stream()
                                    .allMatch(key -> rollout.tested.contains(key) || isUnneeded(key, rollout)),
                    "%s becomes stable, but has tested only %s",
                    rollout.id,
                    rollout.tested);
            rollout.mayBeStable = true;
        }
    }

    /// Whether the jobs of all members that had to report have rendered the values without this key.
    private boolean isUnneeded(String key, Model rollout) {
        List<Boolean> results = awaited(rollout, Integer.MAX_VALUE).stream()
                .filter(each -> rollout.audience.commandKeys(each).contains(key))
                .map(each -> rollout.hasNotNeeded(each, key))
                .toList();
        return results.contains(true) && Collections.frequency(results, false) <= rollout.tolerated;
    }

    private void checkStage(SimulatedHost host, Model rollout) {
        host.replica().rollouts().status(rollout.id).ifPresent(status -> {
            if (rollout.plannedStages.isEmpty()) {
                rollout.plannedStages = status.stages();
                status.hosts().forEach(each -> rollout.stages.put(each.origin(), each.stage()));
                Violation.unless(
                        rollout.members.containsAll(rollout.stages.keySet()), "%s selects strangers", rollout.id);
                rollout.audience.checkSelection(status, retriedMembers(rollout));
            }
            if (status.stage() > rollout.reachedStage) {
                checkHealthyBefore(rollout, status.stage(), "begins stage " + (status.stage() + 1));
                rollout.reachedStage = status.stage();
            }
        });
    }

    private Set<String> retriedMembers(Model rollout) {
        return rollouts.values().stream()
                .filter(other -> other != rollout && other.changes.stream().anyMatch(each -> contains(rollout, each)))
                .flatMap(other -> other.stages.keySet().stream())
                .map(Origin::name)
                .collect(Collectors.toSet());
    }

    private static boolean contains(Model rollout, Draft change) {
        return rollout.changes.stream()
                .anyMatch(each -> each.key().equals(change.key()) && Arrays.equals(each.value(), change.value()));
    }

    private List<Origin> awaited(Model rollout, int beforeStage) {
        return selected(rollout, beforeStage).stream()
                .filter(each -> rollout.audience.isAwaited(each) && !departed.contains(each))
                .toList();
    }

    private static List<Origin> selected(Model rollout, int beforeStage) {
        return rollout.stages.entrySet().stream()
                .filter(each -> each.getValue() < beforeStage)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private void checkHealthyBefore(Model rollout, int stage, String action) {
        rollout.showing.forEach((host, exposure) -> noteHealth(host, rollout, exposure));
        List<Origin> others = awaited(rollout, stage).stream()
                .filter(each -> !rollout.healthy.contains(each))
                .toList();
        Violation.unless(
                others.size() <= rollout.tolerated
                        && (!rollout.healthy.isEmpty()
                                || awaited(rollout, Integer.MAX_VALUE).isEmpty()),
                "%s %s before %s were healthy",
                rollout.id,
                action,
                others);
        Deployment deployment = rollout.request.deployment();
        long needed = deployment == null
                ? 0
                : deployment.approvals().stream()
                        .filter(k -> rollout.plannedStages.lastIndexOf(
                                        rollout.request.stages().get(k))
                                < stage)
                        .count();
        Violation.unless(rollout.approvals >= needed, "%s %s without an approval", rollout.id, action);
    }
}
