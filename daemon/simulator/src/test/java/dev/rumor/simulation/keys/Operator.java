package dev.rumor.simulation.keys;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.invariant.RolloutChecker;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.keys.Applications.Reaction;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.rollout.RolloutProgress;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import dev.rumor.state.rollout.RolloutRequest;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Runs one rollout at a time on a good network, and checks its result on all running hosts.
final class Operator implements SimulationObserver {

    private static final Duration STEP = Duration.ofMillis(200);

    /// The time for a message to reach all members, and for them to act on it.
    static final Duration REACTION = Duration.ofSeconds(3);

    private final Simulation simulation;
    private final Applications applications;
    private final SimulatedHost host;
    private Map<String, KeyEntry> before = Map.of();
    private int rollouts;
    private RolloutRequest request;
    private Exposures exposures;

    Operator(Simulation simulation, Applications applications, SimulatedHost host) {
        this.simulation = simulation;
        this.applications = applications;
        this.host = host;
    }

    SimulatedHost host() {
        return host;
    }

    private String id() {
        return "d" + rollouts;
    }

    KeyEntry stable(String key) {
        return host.replica().map().get(key);
    }

    RolloutProgress progress() {
        return host.replica().rollouts().status(id()).orElseThrow();
    }

    Exposures start(RolloutRequest next, Function<SimulatedHost, Reaction> reaction) {
        rollouts++;
        request = next;
        before = next.changes().stream().map(Draft::key).collect(Collectors.toMap(key -> key, this::stable));
        exposures = new Exposures(
                applications,
                id(),
                RolloutChecker.stagedChanges(host, next).stream()
                        .map(Draft::key)
                        .toList());
        if (!applications.start(host, id(), next, reaction)) {
            throw new Violation(id() + " is refused: "
                    + host.replica().rollouts().preview(next).refusal());
        }
        await("begin", REACTION, () -> host.replica().rollouts().status(id()).isPresent());
        return exposures;
    }

    private boolean isNew(Draft change) {
        return !Arrays.equals(change.value(), before.get(change.key()).value());
    }

    @Override
    public void stagedChanged(SimulatedHost changed, StagedValues staged) {
        exposures.note(changed);
    }

    void approve() {
        applications.checker().approved(id());
        Violation.unless(
                host.changeRollout(node -> node.approve(id(), Attributes.NONE)) >= 0, "cannot approve %s", id());
    }

    void undo() {
        Violation.unless(host.changeRollout(node -> node.undo(id(), Attributes.NONE)) >= 0, "cannot undo %s", id());
        awaitOnAll(
                "return to the earlier values",
                each -> has(each, change -> before.get(change.key()).value()));
        checkNoWrite(change -> !isNew(change));
    }

    void expectEnd(Phase expected, Duration limit) {
        await("end", limit, () -> progress().phase().hasEnded());
        Violation.unless(progress().phase() == expected, "%s must be %s, but is %s", id(), expected, describe());
        boolean isCompleted = expected == Phase.COMPLETED;
        awaitOnAll(
                "end on all hosts",
                each -> !RolloutChecker.shows(each, id()) && (!isCompleted || has(each, Draft::value)));
        checkNoWrite(change -> !isCompleted || !isNew(change));
    }

    private boolean has(SimulatedHost member, Function<Draft, byte[]> value) {
        return member.replica().isReady()
                && request.changes().stream()
                        .allMatch(each -> Arrays.equals(
                                member.replica().map().get(each.key()).value(), value.apply(each)));
    }

    private void checkNoWrite(Predicate<Draft> isKept) {
        request.changes().stream()
                .filter(isKept)
                .map(Draft::key)
                .forEach(key -> Violation.unless(
                        stable(key).version().equals(before.get(key).version()),
                        "%s has written '%s' without need",
                        id(),
                        key));
    }

    private void awaitOnAll(String goal, Predicate<SimulatedHost> condition) {
        await(
                goal,
                REACTION.multipliedBy(5),
                () -> simulation.hosts().stream().filter(SimulatedHost::isUp).allMatch(condition));
    }

    void await(String goal, Duration limit, BooleanSupplier condition) {
        long deadline = simulation.now() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (simulation.now() >= deadline) {
                throw new Violation(id() + " does not " + goal + " within " + limit + ": " + describe());
            }
            simulation.run(STEP);
        }
    }

    private String describe() {
        return host.replica()
                .rollouts()
                .status(id())
                .map(each -> each.phase() + " (" + each.reason().text() + "), " + each.outlook() + ", " + each.hosts())
                .orElse("unknown");
    }
}
