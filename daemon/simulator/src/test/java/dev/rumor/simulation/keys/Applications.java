package dev.rumor.simulation.keys;

import dev.rumor.simulation.SimulatedGates;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.invariant.RolloutChecker;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.rollout.RolloutHost.Gate;
import dev.rumor.state.rollout.RolloutHost.Verdict;
import dev.rumor.state.rollout.RolloutRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The programs that use staged values, and their gates. A host must leave values that break its program or its
/// network.
public final class Applications implements SimulatedGates, SimulationObserver {

    private static final Duration RETRY = Duration.ofMillis(500);

    /// A host must leave values that cut it off after this number of retries.
    private static final int MAX_RETRIES = 120;

    /// What the values of a rollout do to a host.
    public enum Harm {
        NONE,
        FAILS,
        /// The gate passes first, possibly for the whole soak time.
        FAILS_LATER,
        CUTS_OFF
    }

    /// @param delay time until the gate has its next result
    public record Reaction(Harm harm, Duration delay) {}

    private static final class Use {
        private final Reaction reaction;
        private Verdict verdict = Verdict.PENDING;
        private boolean hasPassed;
        private int retries;

        Use(Reaction reaction) {
            this.reaction = reaction;
        }
    }

    private final Simulation simulation;
    private final Map<String, Function<SimulatedHost, Reaction>> reactions = new LinkedHashMap<>();
    private final Map<SimulatedHost, Map<String, Use>> uses = new HashMap<>();
    private final RolloutChecker checker;

    public Applications(Simulation simulation) {
        this.simulation = simulation;
        this.checker = new RolloutChecker(simulation, this::hasWorked);
        simulation.useGates(this);
        simulation.observe(checker); // first, because it asks about values that a host has just left
        simulation.observe(this);
    }

    public RolloutChecker checker() {
        return checker;
    }

    /// Returns whether the host has accepted the rollout.
    public boolean start(
            SimulatedHost host, String id, RolloutRequest request, Function<SimulatedHost, Reaction> reaction) {
        if (host.changeRollout(rollouts -> rollouts.start(id, request)) < 0) {
            return false;
        }
        reactions.put(id, reaction);
        checker.started(host, id, request);
        return true;
    }

    private Map<String, Use> uses(SimulatedHost host) {
        return uses.computeIfAbsent(host, _ -> new HashMap<>());
    }

    private boolean hasWorked(SimulatedHost host, String id) {
        Use use = uses(host).get(id);
        return use != null && use.hasPassed && use.reaction.harm != Harm.CUTS_OFF;
    }

    /// Each host also has a check that always fails, which is not the fault of a rollout.
    @Override
    public List<Gate> of(SimulatedHost host, String rollout, long sinceNanos) {
        Use use = uses(host).get(rollout);
        Verdict verdict = use == null ? Verdict.PASSING : use.verdict;
        return List.of(
                host.number() % 3 == 2
                        ? Gate.command("web", verdict, "status 500", List.of("a", "b", "c"))
                        : Gate.check("web", verdict, "status 500", "web", Duration.ZERO),
                Gate.check("unrelated", Verdict.FAILING, "always", "unrelated", Duration.ZERO));
    }

    @Override
    public void stagedChanged(SimulatedHost host, StagedValues staged) {
        reactions.forEach((id, reaction) -> {
            if (!RolloutChecker.shows(host, id)) {
                uses(host).remove(id);
            } else if (!uses(host).containsKey(id)) {
                Use use = new Use(possible(host, reaction.apply(host)));
                uses(host).put(id, use);
                simulation.scheduleAfter(use.reaction.delay, () -> runGate(host, id, use));
            }
        });
        updateNetwork(host);
    }

    /// A clone shares the network of its original, and a lone member has no contact that it could lose.
    private Reaction possible(SimulatedHost host, Reaction reaction) {
        boolean canBeCutOff = simulation.host(host.number()) == host
                && host.status().members().stream()
                        .anyMatch(each -> !each.member().name().equals(host.name()));
        return reaction.harm != Harm.CUTS_OFF || canBeCutOff ? reaction : new Reaction(Harm.FAILS, reaction.delay);
    }

    @Override
    public void processEnded(SimulatedHost host, String reason) {
        uses.remove(host);
        updateNetwork(host);
    }

    private void updateNetwork(SimulatedHost host) {
        if (simulation.host(host.number()) == host) {
            boolean isCutOff = uses(host).values().stream().anyMatch(use -> use.reaction.harm == Harm.CUTS_OFF);
            simulation.scheduleAfter(Duration.ZERO, () -> simulation.setCutOff(host, isCutOff));
        }
    }

    private void runGate(SimulatedHost host, String id, Use use) {
        if (uses(host).get(id) != use) {
            return;
        }
        if (host.isPaused()) {
            simulation.scheduleAfter(RETRY, () -> runGate(host, id, use));
            return;
        }
        Harm harm = use.reaction.harm;
        boolean fails = harm == Harm.FAILS || harm == Harm.FAILS_LATER && use.hasPassed;
        if (fails || !use.hasPassed) {
            use.verdict = fails ? Verdict.FAILING : Verdict.PASSING;
            use.hasPassed |= !fails;
            host.gatesChanged();
        }
        if (fails) {
            Violation.unless(!RolloutChecker.shows(host, id), "%s shows %s although its gate fails", host, id);
        } else if (harm != Harm.NONE) {
            Violation.unless(use.retries++ < MAX_RETRIES, "%s shows %s although it is cut off", host, id);
            simulation.scheduleAfter(harm == Harm.CUTS_OFF ? RETRY : use.reaction.delay, () -> runGate(host, id, use));
        }
    }
}
