package dev.rumor.simulation.experiment;

import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.invariant.RolloutChecker;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.rollout.RolloutProgress;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import dev.rumor.state.rollout.RolloutRequest;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The rollout of one key in an [Experiment]. The first node starts it together with the broadcasts.
@NullMarked
public final class ExperimentRollout implements SimulationObserver {

    private static final String ID = "simulated";
    private static final String KEY = "setting";
    private static final Duration STEP = Duration.ofMillis(100);

    /// See [RolloutRequest].
    public record Plan(List<String> stages, Duration soak, int tolerated) {}

    /// @param state `completed`, `failed`, `paused`, or `running` if the experiment was too short
    /// @param nanos time until all nodes knew the end of the rollout, or until the experiment ended
    /// @param stagedNodes number of nodes that have shown the staged value
    /// @param messages all messages that a node has sent in this time, on average
    /// @param maxMessages the same for the node that has sent the most
    public record Result(
            String state, String reason, long nanos, int stagedNodes, double messages, long maxMessages, long bytes) {}

    /// The first node has refused the plan.
    public static final class RefusedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        RefusedException(String message) {
            super(message);
        }
    }

    private final Simulation simulation;
    private final RolloutRequest request;
    private final RolloutChecker checker;
    private final BitSet staged = new BitSet();
    private final long[] messages;
    private long bytes;
    private long startedAt;

    /// The nodes before this one know the end of the rollout.
    private int informed;

    private @Nullable Result result;

    /// Call this before the nodes start.
    ExperimentRollout(Simulation simulation, Plan plan, int valueBytes) {
        this.simulation = simulation;
        List<Draft> changes = List.of(Draft.put(KEY, new byte[valueBytes]));
        this.request = new RolloutRequest(changes, plan.stages, plan.soak, plan.tolerated, Attributes.NONE);
        this.checker = new RolloutChecker(simulation, (host, id) -> true);
        this.messages = new long[simulation.hosts().size()];
        simulation.useKeys();
    }

    void awaitReadiness() {
        long deadline = simulation.now() + Experiment.SETTLING_LIMIT.toNanos();
        for (SimulatedHost host : simulation.hosts()) {
            while (!host.replica().isReady() || !host.replica().acceptsWrites()) {
                Violation.unless(simulation.now() < deadline, "%s does not become ready for a rollout", host);
                simulation.run(STEP);
            }
        }
    }

    void start() {
        startedAt = simulation.now();
        simulation.observe(checker);
        simulation.observe(this);
        checker.started(simulation.host(0), ID, request);
        simulation.host(0).changeRollout(rollouts -> {
            Preparation preparation = rollouts.start(ID, request);
            if (preparation instanceof Preparation.Rejected rejected) {
                throw new RefusedException(rejected.reason());
            }
            return preparation;
        });
        awaitEnd();
    }

    private void awaitEnd() {
        while (informed < messages.length && knowsEnd(simulation.host(informed))) {
            informed++;
        }
        if (informed == messages.length) {
            result = result();
        } else {
            simulation.scheduleAfter(STEP, this::awaitEnd);
        }
    }

    private static boolean knowsEnd(SimulatedHost host) {
        return status(host).filter(status -> status.phase().hasEnded()).isPresent();
    }

    private static Optional<RolloutProgress> status(SimulatedHost host) {
        return host.isUp() ? host.replica().rollouts().status(ID) : Optional.empty();
    }

    @Override
    public void stagedChanged(SimulatedHost host, StagedValues values) {
        staged.set(host.number());
    }

    @Override
    public void messageSent(SimulatedHost from, SimulatedHost to, Message message, int size) {
        messages[from.number()]++;
        bytes += size;
    }

    Result result() {
        if (result != null) {
            return result;
        }
        Optional<RolloutProgress> status = simulation.hosts().stream()
                .flatMap(host -> status(host).stream())
                .findFirst();
        return new Result(
                status.map(RolloutProgress::phase).orElse(Phase.FAILED).name().toLowerCase(Locale.ROOT),
                status.map(each -> each.reason().text()).orElse("no running node has stored the rollout"),
                simulation.now() - startedAt,
                staged.cardinality(),
                Arrays.stream(messages).average().orElse(0),
                Arrays.stream(messages).max().orElse(0),
                bytes / messages.length);
    }
}
