package dev.rumor.simulation.keys;

import dev.rumor.simulation.SimulatedGates;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.invariant.RolloutChecker;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.rollout.RolloutHost.Checks;
import dev.rumor.state.rollout.RolloutHost.Gate;
import dev.rumor.state.rollout.RolloutHost.Verdict;
import dev.rumor.state.rollout.RolloutProgress.Coverage;
import dev.rumor.state.rollout.RolloutRequest;
import dev.rumor.state.usage.Use;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// The programs that use staged values, and their gates. A host must leave values that break its program or its
/// network.
public final class Applications implements SimulatedGates, RolloutChecker.Evidence, SimulationObserver {

    private static final Duration RETRY = Duration.ofMillis(500);

    private static final Duration FLAP = Duration.ofMillis(700);

    /// A host must leave values that cut it off after this number of retries.
    private static final int MAX_RETRIES = 120;

    /// What the values of a rollout do to a host.
    public enum Harm {
        NONE,
        FAILS,
        /// The gate passes first, possibly for the whole soak time.
        FAILS_LATER,
        CUTS_OFF,
        /// The program stays down after the return to the stable values, until a rollout brings a harmless value.
        CRASHES
    }

    /// @param delay time until the gate has its next result
    public record Reaction(Harm harm, Duration delay) {}

    /// @param mustRecover whether the check of a host is a gate although it fails before the stage
    private record Started(
            List<String> keys,
            Duration soak,
            Function<SimulatedHost, Reaction> reaction,
            Predicate<SimulatedHost> mustRecover) {}

    /// What a program does with the values of one rollout.
    private static final class Trial {
        private final List<String> keys;
        private final Reaction reaction;
        private OptionalLong received = OptionalLong.empty();
        private Verdict verdict = Verdict.PENDING;
        private long soakEnd;
        private boolean hasPassed;
        private boolean ignoresCheck;
        private int retries;

        Trial(List<String> keys, Reaction reaction) {
            this.keys = keys;
            this.reaction = reaction;
        }

        boolean cutsOff() {
            return received.isPresent() && reaction.harm == Harm.CUTS_OFF;
        }
    }

    private final Simulation simulation;
    private final List<Program> programs;
    private final Map<String, Started> rollouts = new LinkedHashMap<>();
    private final Map<SimulatedHost, Map<String, Trial>> trials = new HashMap<>();
    private final Set<SimulatedHost> down = new HashSet<>();
    private final RolloutChecker checker;

    public Applications(Simulation simulation) {
        this(
                simulation,
                simulation.hosts().stream()
                        .map(host -> Program.unknownWatcher(host.number()))
                        .toList());
    }

    /// @param programs in the order of the hosts
    Applications(Simulation simulation, List<Program> programs) {
        this.simulation = simulation;
        this.programs = programs;
        this.checker = new RolloutChecker(simulation, this);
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
        if (host.changeRollout(node -> node.start(id, request)) < 0) {
            return false;
        }
        List<String> keys = RolloutChecker.stagedChanges(host, request).stream()
                .map(Draft::key)
                .toList();
        List<String> failures = host.replica().rollouts().list().stream()
                .filter(each -> IntStream.range(0, each.values().size())
                        .anyMatch(k -> each.coverage().get(k) != Coverage.UNCHANGED
                                && keys.contains(each.values().get(k).key())))
                .map(each -> each.reason().text())
                .toList();
        rollouts.put(
                id,
                new Started(
                        keys,
                        request.soak(),
                        reaction,
                        other -> !request.services().isEmpty()
                                || failures.stream()
                                        .anyMatch(reason -> reason.startsWith(other.name() + ": web failed"))));
        checker.started(host, id, request);
        return true;
    }

    Program program(SimulatedHost host) {
        return programs.get(host.number());
    }

    boolean isDown(SimulatedHost host) {
        return down.contains(host);
    }

    /// Stops a program for a reason other than a rollout.
    void crash(SimulatedHost host) {
        down.add(host);
    }

    /// Restarts the programs that read only at their start, and lack the staged values of their hosts.
    void restartReaders() {
        for (SimulatedHost host : simulation.hosts()) {
            trials(host).forEach((id, trial) -> {
                if (program(host).use() == Use.READ && !trial.keys.isEmpty() && trial.received.isEmpty()) {
                    receive(host, id, trial);
                }
            });
        }
    }

    /// The answers of the running members to the question about users. A program that is down reads nothing.
    Map<String, List<Use>> askUsers(List<Draft> changes) {
        Map<String, List<Use>> answers = new TreeMap<>();
        for (SimulatedHost host : simulation.hosts()) {
            if (host.isUp() && !host.isPaused()) {
                answers.put(
                        host.name(),
                        changes.stream()
                                .map(each -> program(host).answer(each.key()))
                                .map(use -> isDown(host) && use.isUser() && use != Use.COMMAND ? Use.READ : use)
                                .toList());
            }
        }
        return answers;
    }

    private Map<String, Trial> trials(SimulatedHost host) {
        return trials.computeIfAbsent(host, _ -> new TreeMap<>());
    }

    // --- questions of the checker

    @Override
    public boolean hasWorked(SimulatedHost host, String id) {
        Trial trial = trials(host).get(id);
        return trial != null
                && !trial.cutsOff()
                && (trial.hasPassed
                        || trial.ignoresCheck
                        || trial.received.orElse(Long.MAX_VALUE) >= trial.soakEnd
                        || program(host).trait() == Program.Trait.UNGATED);
    }

    @Override
    public List<String> testedKeys(SimulatedHost host, String id) {
        Trial trial = trials(host).get(id);
        return trial != null && trial.hasPassed ? trial.keys : List.of();
    }

    // --- questions of the nodes

    /// Each host also has a check that always fails, which is not the fault of a rollout.
    @Override
    public List<Gate> of(SimulatedHost host, String rollout, long sinceNanos) {
        Program program = program(host);
        List<String> keys = usedKeys(host, rollout);
        Trial trial = trials(host).get(rollout);
        List<Gate> gates = new ArrayList<>();
        if (program.hasCheck()) {
            Verdict verdict = keys.isEmpty() ? flapping() : verdictOfCheck(host, trial, sinceNanos);
            gates.add(Gate.check("web", verdict, "status 500", program.service(), Duration.ZERO));
        } else if (program.use() == Use.COMMAND && !keys.isEmpty()) {
            gates.add(Gate.command("web", trial == null ? Verdict.PASSING : trial.verdict, "status 500", keys));
        }
        gates.add(Gate.check("unrelated", Verdict.FAILING, "always", "unrelated", Duration.ZERO));
        return gates;
    }

    private List<String> usedKeys(SimulatedHost host, String id) {
        return rollouts.get(id).keys.stream()
                .filter(program(host).keys()::contains)
                .toList();
    }

    private Verdict flapping() {
        return simulation.now() / FLAP.toNanos() % 2 == 0 ? Verdict.PASSING : Verdict.FAILING;
    }

    /// Until a program reads the staged values, its check passes with the stable ones.
    private Verdict verdictOfCheck(SimulatedHost host, Trial trial, long sinceNanos) {
        if (isDown(host)) {
            return Verdict.FAILING;
        } else if (trial == null || trial.received.isEmpty()) {
            return Verdict.PASSING;
        }
        boolean hasOlderResult = program(host).use() == Use.POLL && sinceNanos < trial.received.getAsLong();
        return trial.verdict == Verdict.PENDING && hasOlderResult ? Verdict.PASSING : trial.verdict;
    }

    @Override
    public Checks checks(String member, List<String> services) {
        SimulatedHost host = simulation.hosts().stream()
                .filter(each -> each.name().equals(member))
                .findAny()
                .orElseThrow();
        Program program = program(host);
        if (program.trait() == Program.Trait.UNKNOWN || !services.isEmpty() && !services.contains(program.service())) {
            return new Checks(false, 0, 0, program.trait() == Program.Trait.MAINTENANCE);
        }
        int own = program.hasCheck() ? 1 : 0;
        int passing = isDown(host) ? 0 : own;
        int unrelated = services.isEmpty() ? 1 : 0;
        return new Checks(true, passing, own - passing + unrelated, program.trait() == Program.Trait.MAINTENANCE);
    }

    @Override
    public OptionalLong receivedNanos(SimulatedHost host, String key) {
        return trials(host).values().stream()
                .filter(trial -> trial.keys.contains(key))
                .flatMapToLong(trial -> trial.received.stream())
                .findFirst();
    }

    // --- reactions of the programs

    @Override
    public void stagedChanged(SimulatedHost host, StagedValues staged) {
        rollouts.forEach((id, rollout) -> {
            if (!RolloutChecker.shows(host, id)) {
                trials(host).remove(id);
            } else if (!trials(host).containsKey(id)) {
                begin(host, id, new Trial(usedKeys(host, id), possible(host, rollout.reaction.apply(host))));
            }
        });
        updateNetwork(host);
    }

    private void begin(SimulatedHost host, String id, Trial trial) {
        trials(host).put(id, trial);
        trial.ignoresCheck = isDown(host)
                && program(host).hasCheck()
                && !rollouts.get(id).mustRecover.test(host);
        trial.soakEnd = simulation.now() + rollouts.get(id).soak.toNanos();
        Use use = trial.keys.isEmpty() ? Use.NONE : program(host).use();
        if (use == Use.POLL) {
            simulation.scheduleAfter(trial.reaction.delay, () -> {
                receive(host, id, trial);
                updateNetwork(host);
            });
        } else if (Program.FOLLOWING.contains(use)) {
            receive(host, id, trial);
        }
    }

    private void receive(SimulatedHost host, String id, Trial trial) {
        trial.received = OptionalLong.of(simulation.now());
        if (isDown(host)) { // the check fails once more before the program can recover
            simulation.scheduleAfter(Duration.ZERO, () -> {
                if (host.isUp() && !host.isPaused()) {
                    host.gatesChanged();
                }
            });
        }
        if (program(host).trait() != Program.Trait.UNGATED) {
            simulation.scheduleAfter(trial.reaction.delay, () -> runGate(host, id, trial));
        }
    }

    /// A clone shares the network of its original, and a lone member has no contact that it could lose. A poller can
    /// read after the soak time, when the member no longer watches its contact.
    private Reaction possible(SimulatedHost host, Reaction reaction) {
        boolean canBeCutOff = simulation.host(host.number()) == host
                && program(host).use() != Use.POLL
                && host.status().members().stream()
                        .anyMatch(each -> !each.member().name().equals(host.name()));
        return reaction.harm != Harm.CUTS_OFF || canBeCutOff ? reaction : new Reaction(Harm.FAILS, reaction.delay);
    }

    @Override
    public void processEnded(SimulatedHost host, String reason) {
        trials.remove(host);
        updateNetwork(host);
    }

    private void updateNetwork(SimulatedHost host) {
        if (simulation.host(host.number()) == host) {
            boolean isCutOff = trials(host).values().stream().anyMatch(Trial::cutsOff);
            simulation.scheduleAfter(Duration.ZERO, () -> simulation.setCutOff(host, isCutOff));
        }
    }

    private void runGate(SimulatedHost host, String id, Trial trial) {
        if (trials(host).get(id) != trial) {
            return;
        }
        if (host.isPaused()) {
            simulation.scheduleAfter(RETRY, () -> runGate(host, id, trial));
            return;
        }
        Harm harm = trial.reaction.harm;
        boolean wasDown = isDown(host) || trial.ignoresCheck;
        boolean fails = harm == Harm.FAILS || harm == Harm.CRASHES || harm == Harm.FAILS_LATER && trial.hasPassed;
        if (fails || !trial.hasPassed) {
            setResult(host, trial, fails);
        }
        if (fails) { // the check of a program that was down is no gate, or has time to recover
            Violation.unless(
                    wasDown || !RolloutChecker.shows(host, id), "%s shows %s although its gate fails", host, id);
        } else if (harm != Harm.NONE) {
            Violation.unless(trial.retries++ < MAX_RETRIES, "%s shows %s although it is cut off", host, id);
            simulation.scheduleAfter(
                    harm == Harm.CUTS_OFF ? RETRY : trial.reaction.delay, () -> runGate(host, id, trial));
        }
    }

    private void setResult(SimulatedHost host, Trial trial, boolean fails) {
        trial.verdict = fails ? Verdict.FAILING : Verdict.PASSING;
        trial.hasPassed |= !fails;
        if (trial.reaction.harm == Harm.CRASHES) {
            down.add(host);
        } else if (!fails) {
            down.remove(host);
        }
        host.gatesChanged();
    }
}
