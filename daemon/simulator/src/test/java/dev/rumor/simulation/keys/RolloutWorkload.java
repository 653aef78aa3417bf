package dev.rumor.simulation.keys;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.invariant.RolloutChecker;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.keys.Applications.Harm;
import dev.rumor.simulation.keys.Applications.Reaction;
import dev.rumor.simulation.script.Action;
import dev.rumor.simulation.script.Player;
import dev.rumor.simulation.script.Section;
import dev.rumor.simulation.script.Values;
import dev.rumor.simulation.script.Verb;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import dev.rumor.state.rollout.RolloutRequest;
import dev.rumor.state.rollout.RolloutRequest.Deployment;
import dev.rumor.state.usage.Use;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Operators who start, abort, resume and promote rollouts on random hosts, and who also write the same keys
/// directly.
public final class RolloutWorkload {

    /// Fewer than a node keeps, so the result of each one can be checked at the end.
    private static final int MAX_ROLLOUTS = 12;

    private static final int WATCHERS = 3;

    private static final List<String> PLANS =
            List.of("1,all", "1,50%,all", "1,2,3,all", "tag:n2,all", "30%,tag:n1,100%", "2", "all");

    private static final List<Harm> TEMPORARY_HARMS = List.of(Harm.NONE, Harm.FAILS, Harm.FAILS_LATER, Harm.CUTS_OFF);

    private final Simulation simulation;
    private final Player player;
    private final SplittableRandom random;
    private final List<String> keys;
    private final Applications applications;
    private final RolloutRaceCheck races;
    private final RolloutConvergence convergence;
    private final List<StagedWatcher> watchers = new ArrayList<>();

    private final int maxSoakMillis;

    /// One of this number of steps has a request.
    private final int stepsPerStart;

    private final int stepsPerWrite;
    private final int stepsPerCommand;
    private final boolean deletes;
    private final boolean knowsUsers;
    private final Map<String, Long> outcomes = new TreeMap<>();
    private final Set<String> started = new HashSet<>();
    private final Set<String> usedValues = new HashSet<>();
    private int rollouts;
    private int lastValue;

    /// Call this before the hosts start.
    public RolloutWorkload(
            Simulation simulation, Player player, SplittableRandom random, int steps, int maxStepMillis) {
        this.simulation = simulation;
        this.player = player;
        this.random = random;
        this.keys = List.of("a", "b", "c").subList(0, 1 + random.nextInt(3));
        // A map near its limit forgets deletions at once.
        player.proposeIf(random.nextInt(4) == 0, Verb.MAX_STAGED_KEYS, keys.size() + 1);
        int maxKeys = player.script()
                .find(Verb.MAX_STAGED_KEYS)
                .map(each -> each.number(0))
                .orElse(100_000);
        simulation.useKeys(new Limits(maxKeys, 1L << 30, 1 << 20));
        this.knowsUsers = player.script().all(Verb.ROLLOUTS).anyMatch(each -> each.has("users"));
        this.applications = knowsUsers
                ? new Applications(
                        simulation,
                        simulation.hosts().stream().map(this::program).toList())
                : new Applications(simulation);
        this.races = new RolloutRaceCheck(simulation);
        this.convergence = new RolloutConvergence(simulation, Program.KEYS);
        this.maxSoakMillis = Math.min(10_000, maxStepMillis * (1 + random.nextInt(10)));
        this.stepsPerStart = 2 + random.nextInt(steps / 6);
        this.stepsPerWrite = 8 + random.nextInt(steps);
        this.stepsPerCommand = 3 + random.nextInt(steps / 2);
        this.deletes = random.nextBoolean();
        SplittableRandom moves = new SplittableRandom(simulation.options().seed());
        for (int k = 0; k < WATCHERS; k++) {
            watchers.add(new StagedWatcher(simulation, moves.split(), Program.KEYS));
        }
        watchers.forEach(simulation::observe);
        player.on(Verb.MOVE_STAGED_WATCHERS, _ -> watchers.forEach(StagedWatcher::step));
        player.on(Verb.OVERWRITE, action -> host(action).write(drafts(action, 1)));
        player.on(Verb.ROLLOUT, this::start);
        player.on(Verb.APPROVE, action -> approve(host(action), action.word(1)));
        player.on(Verb.ABORT, action -> abort(host(action), action.word(1)));
        player.on(Verb.RESUME, action -> resume(host(action), action.word(1), action.number("tolerate", -1)));
        player.on(Verb.PROMOTE, action -> promote(host(action), action.word(1)));
        player.on(Verb.SETTLE, _ -> settle());
    }

    private Program program(SimulatedHost host) {
        Program chosen = Program.random(random, keys);
        player.propose(
                Verb.PROGRAM,
                host,
                chosen.use(),
                chosen.trait(),
                Values.option("keys", chosen.keys().isEmpty() ? null : chosen.keys()));
        return player.script()
                .all(Verb.PROGRAM)
                .filter(each -> host(each) == host)
                .map(each -> new Program(
                        Values.constant(Use.values(), each.word(1)),
                        each.option("keys").map(Values::list).orElse(List.of()),
                        Values.constant(Program.Trait.values(), each.word(2))))
                .findFirst()
                .orElse(Program.unknownWatcher(host.number()));
    }

    // --- random choices

    public void step() {
        player.perform(Verb.MOVE_STAGED_WATCHERS);
        if (random.nextInt(stepsPerStart) == 0 && rollouts < MAX_ROLLOUTS) {
            chooseRollout(randomHost());
        }
        if (random.nextInt(stepsPerWrite) == 0) {
            player.perform(Verb.OVERWRITE, randomHost(), change(any(keys)));
        }
        if (random.nextInt(stepsPerCommand) == 0 && rollouts > 0) {
            command(randomHost(), "r" + (rollouts - random.nextInt(Math.min(2, rollouts))));
        }
        if (knowsUsers && random.nextInt(4) == 0) {
            player.perform(Verb.APPROVE, randomHost(), "r" + rollouts);
        }
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private SimulatedHost randomHost() {
        return any(simulation.hosts());
    }

    private String change(String key) {
        if (deletes && random.nextInt(4) == 0) {
            return "-" + key;
        }
        do {
            lastValue++;
        } while (usedValues.contains("w" + lastValue));
        return key + "=w" + lastValue;
    }

    private void chooseRollout(SimulatedHost host) {
        List<String> changes =
                Stream.of(any(keys), any(keys)).distinct().map(this::change).toList();
        List<String> stages = Values.list(any(PLANS));
        Duration soak = Duration.ofMillis(1 + random.nextInt(maxSoakMillis));
        Integer tolerated = random.nextInt(4) == 0 ? 1 + random.nextInt(2) : null;
        boolean isDeployment = asksUsers(host) && !random.nextBoolean();
        boolean allowsUntested = isDeployment && random.nextInt(4) == 0;
        Duration deadline =
                isDeployment ? soak.multipliedBy(stages.size() + 2).plusSeconds(1 + random.nextInt(30)) : null;
        boolean needsApproval = isDeployment && stages.size() > 1 && random.nextInt(3) == 0;
        Harm harm = random.nextInt(3) > 0 ? Harm.NONE : any(knowsUsers ? List.of(Harm.values()) : TEMPORARY_HARMS);
        boolean harmsAll = random.nextBoolean();
        List<String> reactions = simulation.hosts().stream()
                .map(each -> each + ":" + Values.format(harmsAll || random.nextBoolean() ? harm : Harm.NONE) + ":"
                        + random.nextInt(maxSoakMillis) + "ms")
                .toList();
        player.perform(
                Verb.ROLLOUT,
                host,
                "r" + (rollouts + 1),
                changes,
                stages,
                soak,
                Values.option("tolerate", tolerated),
                Values.option("deadline", deadline),
                Values.flag("untested", allowsUntested),
                Values.flag("approval", needsApproval),
                Values.option("reactions", reactions));
    }

    private void command(SimulatedHost host, String id) {
        switch (random.nextInt(3)) {
            case 0 -> player.perform(Verb.ABORT, host, id);
            case 1 ->
                player.perform(
                        Verb.RESUME,
                        host,
                        id,
                        Values.option("tolerate", random.nextBoolean() ? null : random.nextInt(3)));
            default -> player.perform(Verb.PROMOTE, host, id);
        }
    }

    // --- actions

    private SimulatedHost host(Action action) {
        return simulation.host(action.host(0));
    }

    private List<Draft> drafts(Action action, int index) {
        action.list(index).forEach(change -> usedValues.add(change.substring(change.indexOf('=') + 1)));
        return action.list(index).stream()
                .map(change -> KeyWriters.draft(host(action), change))
                .toList();
    }

    private boolean asksUsers(SimulatedHost host) {
        return knowsUsers && host.isUp();
    }

    private RolloutRequest request(Action action) {
        List<Draft> changes = drafts(action, 2);
        int tolerated = action.number("tolerate", 0);
        if (!asksUsers(host(action))) {
            return new RolloutRequest(changes, action.list(3), action.time(4), tolerated, Attributes.NONE);
        }
        Deployment deployment = action.option("deadline")
                .map(deadline -> new Deployment(
                        action.has("untested"),
                        Values.time(deadline),
                        action.has("approval") ? List.of(0) : List.of(),
                        false))
                .orElse(null);
        return new RolloutRequest(
                changes,
                action.list(3),
                action.time(4),
                tolerated,
                Attributes.NONE,
                applications.askUsers(changes),
                List.of(),
                deployment);
    }

    private static Reaction reaction(Action action, SimulatedHost host) {
        return action.option("reactions").map(Values::list).orElse(List.of()).stream()
                .map(each -> each.split(":"))
                .filter(parts -> Values.host(parts[0]) == host.number())
                .map(parts -> new Reaction(Values.constant(Harm.values(), parts[1]), Values.time(parts[2])))
                .findFirst()
                .orElse(new Reaction(Harm.NONE, Duration.ZERO));
    }

    private void start(Action action) {
        SimulatedHost host = host(action);
        String id = action.word(1);
        RolloutRequest request = request(action);
        if (!started.contains(id) && applications.start(host, id, request, each -> reaction(action, each))) {
            started.add(id);
            races.started(host, id, RolloutChecker.realChanges(host, request));
            rollouts = Math.max(rollouts, Integer.parseInt(id.substring(1)));
            if (!request.uses().isEmpty()) {
                count(request.deployment() == null ? "with users" : "deployed");
            }
        }
    }

    private void approve(SimulatedHost host, String id) {
        if (host.changeRollout(node -> node.approve(id, Attributes.NONE)) >= 0) {
            applications.checker().approved(id);
            count("approved");
        }
    }

    private void abort(SimulatedHost host, String id) {
        long request = host.changeRollout(node -> node.abort(id, Attributes.NONE));
        if (request >= 0) {
            races.aborted(id, request);
        }
    }

    private void resume(SimulatedHost host, String id, int tolerated) {
        if (host.changeRollout(node -> node.resume(id, tolerated)) >= 0) {
            applications.checker().resumed(id, tolerated);
            count("resumed");
        }
    }

    private void promote(SimulatedHost host, String id) {
        if (host.changeRollout(node -> node.promote(id, Attributes.NONE)) >= 0) {
            applications.checker().promoted(id);
            count("promoted");
        }
    }

    private void count(String outcome) {
        outcomes.merge(outcome, 1L, Long::sum);
    }

    /// Call this after all faults are repaired. It also ends the paused rollouts, and starts one if the faults have
    /// prevented all others.
    ///
    /// @return how many rollouts had each outcome
    public Map<String, Long> finish() {
        settle();
        phases().values().stream().filter(Phase.PAUSED::equals).forEach(_ -> count("paused"));
        player.play(Section.REPAIRED, this::endRollouts);
        settle();
        endRollouts(); // a script can leave some of them paused
        simulation.exemptions().accept(() -> races.findProblem(Program.KEYS).isEmpty());
        phases().forEach((id, phase) -> {
            count(phase.name().toLowerCase(Locale.ROOT));
            if (phase != Phase.COMPLETED && races.hasFinalWrite(id)) {
                count("undone");
            }
        });
        return outcomes;
    }

    private void endRollouts() {
        for (int round = 0; phases().isEmpty() && hasRoom() || phases().containsValue(Phase.PAUSED); round++) {
            Map<String, Phase> phases = phases();
            Violation.unless(round < 50, "a repaired cluster cannot start or end rollouts: %s", phases);
            if (phases.isEmpty()) {
                chooseRollout(randomHost());
            }
            phases.keySet().forEach(id -> command(randomHost(), id));
            player.perform(Verb.WAIT, Duration.ofSeconds(1));
            player.perform(Verb.SETTLE);
        }
    }

    /// A full map refuses new keys, also in a rollout.
    private boolean hasRoom() {
        return simulation.host(0).replica().map().entries().size()
                < simulation.keyLimits().maxKeys();
    }

    private void settle() {
        convergence.await(() -> {
            watchers.forEach(StagedWatcher::step);
            return races.findProblem(Program.KEYS);
        });
    }

    private Map<String, Phase> phases() {
        return RolloutConvergence.phases(simulation.host(0));
    }
}
