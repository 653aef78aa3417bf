package dev.rumor.simulation.invariant;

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
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Checks which members show staged values, and when a stage begins.
///
/// The checker ignores the reports of the members. It measures for itself how long each of them has shown the
/// values.
@NullMarked
public final class RolloutChecker implements SimulationObserver {

    private static final String ENTRIES = SystemKeys.of("rollout/");

    private record Exposure(Origin member, long since) {}

    private static final class Model {
        private final String id;
        private final RolloutRequest request;
        private final Set<Origin> members;
        private final Map<Origin, Integer> stages = new HashMap<>();
        private final Map<SimulatedHost, Exposure> showing = new HashMap<>();
        private final Set<Origin> healthy = new HashSet<>();

        /// By disk, because a member cannot remember more than its disk contains.
        private final Set<SimulatedDisk> entered = new HashSet<>();

        private final Set<SimulatedDisk> left = new HashSet<>();
        private int reachedStage;
        private int tolerated;
        private boolean mayBeStable;

        Model(String id, RolloutRequest request, Set<Origin> members) {
            this.id = id;
            this.request = request;
            this.members = members;
            this.tolerated = request.tolerated();
        }
    }

    private final Simulation simulation;
    private final BiPredicate<SimulatedHost, String> hasWorked;
    private final Map<String, Model> rollouts = new LinkedHashMap<>();

    /// @param hasWorked whether a host has worked with the values of a rollout since it began to show them
    public RolloutChecker(Simulation simulation, BiPredicate<SimulatedHost, String> hasWorked) {
        this.simulation = simulation;
        this.hasWorked = hasWorked;
    }

    /// @param request its values differ from all others
    public void started(SimulatedHost host, String id, RolloutRequest request) {
        Set<Origin> members = host.status().members().stream()
                .map(each -> each.member().origin())
                .collect(Collectors.toSet());
        rollouts.put(id, new Model(id, request, members));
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
                Violation.unless(
                        rollout.stages.getOrDefault(host.origin(), Integer.MAX_VALUE) <= rollout.reachedStage,
                        "%s shows the staged values of %s outside the reached stages",
                        host,
                        rollout.id);
            }
        }
    }

    /// A copy of a map can bring the final values one by one, so this checks what a client reads.
    private static void checkValues(SimulatedHost host, Model rollout) {
        for (Draft change : rollout.request.changes()) {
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
        if (simulation.now() - exposure.since >= rollout.request.soak().toNanos() && hasWorked.test(host, rollout.id)) {
            rollout.healthy.add(exposure.member);
        }
    }

    // --- stages

    @Override
    public void keysChanged(SimulatedHost host, List<StateEvent> events) {
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Changed changed) {
                KeyEntry entry = changed.after();
                if (entry.key().startsWith(ENTRIES)) {
                    rollouts.values().stream()
                            .filter(rollout -> entry.key().startsWith(rollout.id + "/", ENTRIES.length()))
                            .forEach(rollout -> checkStage(host, rollout));
                } else if (entry.isVisible() && !SystemKeys.contains(entry.key())) {
                    rollouts.values().forEach(rollout -> checkStable(entry, rollout));
                }
            }
        }
    }

    private void checkStable(KeyEntry entry, Model rollout) {
        if (!rollout.mayBeStable
                && rollout.request.changes().stream().anyMatch(each -> Arrays.equals(each.value(), entry.value()))) {
            checkHealthyBefore(rollout, rollout.request.stages().size(), "becomes stable");
            rollout.mayBeStable = true;
        }
    }

    private void checkStage(SimulatedHost host, Model rollout) {
        host.replica().rollouts().status(rollout.id).ifPresent(status -> {
            if (rollout.stages.isEmpty()) {
                status.hosts().forEach(each -> rollout.stages.put(each.origin(), each.stage()));
                checkSelection(rollout);
            }
            if (status.stage() > rollout.reachedStage) {
                checkHealthyBefore(rollout, status.stage(), "begins stage " + (status.stage() + 1));
                rollout.reachedStage = status.stage();
            }
        });
    }

    /// The node can choose the members, but not more of them than the client has requested.
    private static void checkSelection(Model rollout) {
        Violation.unless(rollout.members.containsAll(rollout.stages.keySet()), "%s selects strangers", rollout.id);
        for (int k = 0; k < rollout.request.stages().size(); k++) {
            String stage = rollout.request.stages().get(k);
            List<Origin> added = selected(rollout, k, k + 1);
            int total = selected(rollout, 0, k + 1).size();
            boolean isRequested = stage.startsWith("tag:")
                    ? added.stream().allMatch(each -> stage.equals("tag:" + each.name()))
                    : added.isEmpty() || total <= size(stage, rollout.members.size());
            Violation.unless(isRequested, "the stage %s of %s adds %s", stage, rollout.id, added);
        }
    }

    private static int size(String stage, int members) {
        if (stage.endsWith("%")) {
            return Math.ceilDiv(members * Integer.parseInt(stage.replace("%", "")), 100);
        }
        return stage.equals("all") ? members : Integer.parseInt(stage);
    }

    private static List<Origin> selected(Model rollout, int fromStage, int beforeStage) {
        return rollout.stages.entrySet().stream()
                .filter(each -> each.getValue() >= fromStage && each.getValue() < beforeStage)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private void checkHealthyBefore(Model rollout, int stage, String action) {
        rollout.showing.forEach((host, exposure) -> noteHealth(host, rollout, exposure));
        List<Origin> others = selected(rollout, 0, stage).stream()
                .filter(each -> !rollout.healthy.contains(each))
                .toList();
        Violation.unless(
                others.size() <= rollout.tolerated && !rollout.healthy.isEmpty(),
                "%s %s before %s were healthy",
                rollout.id,
                action,
                others);
    }
}
