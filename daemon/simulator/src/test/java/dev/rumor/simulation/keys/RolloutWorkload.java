package dev.rumor.simulation.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.invariant.RolloutChecker;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.keys.Applications.Harm;
import dev.rumor.simulation.keys.Applications.Reaction;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import dev.rumor.state.rollout.RolloutRequest;
import dev.rumor.state.rollout.RolloutRequest.Deployment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
    private int rollouts;
    private int lastValue;

    /// Call this before the hosts start.
    public RolloutWorkload(
            Simulation simulation, SplittableRandom random, int steps, int maxStepMillis, boolean knowsUsers) {
        this.simulation = simulation;
        this.random = random;
        this.keys = List.of("a", "b", "c").subList(0, 1 + random.nextInt(3));
        // A map near its limit forgets deletions at once.
        int maxKeys = random.nextInt(4) == 0 ? keys.size() + 1 : 100_000;
        simulation.useKeys(new Limits(maxKeys, 1L << 30, 1 << 20));
        this.knowsUsers = knowsUsers;
        this.applications = knowsUsers
                ? new Applications(
                        simulation,
                        simulation.hosts().stream()
                                .map(_ -> Program.random(random, keys))
                                .toList())
                : new Applications(simulation);
        this.races = new RolloutRaceCheck(simulation);
        this.convergence = new RolloutConvergence(simulation, keys);
        this.maxSoakMillis = Math.min(10_000, maxStepMillis * (1 + random.nextInt(10)));
        this.stepsPerStart = 2 + random.nextInt(steps / 6);
        this.stepsPerWrite = 8 + random.nextInt(steps);
        this.stepsPerCommand = 3 + random.nextInt(steps / 2);
        this.deletes = random.nextBoolean();
        SplittableRandom moves = new SplittableRandom(simulation.options().seed());
        for (int k = 0; k < WATCHERS; k++) {
            watchers.add(new StagedWatcher(simulation, moves.split(), keys));
        }
        watchers.forEach(simulation::observe);
    }

    public void step() {
        watchers.forEach(StagedWatcher::step);
        if (random.nextInt(stepsPerStart) == 0 && rollouts < MAX_ROLLOUTS) {
            start(randomHost());
        }
        if (random.nextInt(stepsPerWrite) == 0) {
            randomHost().write(List.of(change(any(keys))));
        }
        if (random.nextInt(stepsPerCommand) == 0 && rollouts > 0) {
            command(randomHost(), "r" + (rollouts - random.nextInt(Math.min(2, rollouts))));
        }
        if (knowsUsers && random.nextInt(4) == 0) {
            approve(randomHost(), "r" + rollouts);
        }
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private SimulatedHost randomHost() {
        return any(simulation.hosts());
    }

    private Draft change(String key) {
        return deletes && random.nextInt(4) == 0
                ? Draft.delete(key)
                : Draft.put(key, ("w" + ++lastValue).getBytes(UTF_8));
    }

    private RolloutRequest request(SimulatedHost host) {
        List<Draft> changes =
                Stream.of(any(keys), any(keys)).distinct().map(this::change).toList();
        List<String> stages = List.of(any(PLANS).split(","));
        Duration soak = Duration.ofMillis(1 + random.nextInt(maxSoakMillis));
        int tolerated = random.nextInt(4) == 0 ? 1 + random.nextInt(2) : 0;
        if (!knowsUsers || !host.isUp() || host.disk().clusterVersion().isBefore(ClusterVersion.V0_4)) {
            return new RolloutRequest(changes, stages, soak, tolerated, Attributes.NONE);
        }
        Deployment deployment = random.nextBoolean()
                ? null
                : new Deployment(
                        random.nextInt(4) == 0,
                        soak.multipliedBy(stages.size() + 2).plusSeconds(1 + random.nextInt(30)),
                        stages.size() > 1 && random.nextInt(3) == 0 ? List.of(0) : List.of());
        return new RolloutRequest(
                changes,
                stages,
                soak,
                tolerated,
                Attributes.NONE,
                applications.askUsers(changes),
                List.of(),
                deployment);
    }

    private void start(SimulatedHost host) {
        String id = "r" + (rollouts + 1);
        RolloutRequest request = request(host);
        Harm harm = random.nextInt(3) > 0 ? Harm.NONE : any(knowsUsers ? List.of(Harm.values()) : TEMPORARY_HARMS);
        boolean harmsAll = random.nextBoolean();
        List<Reaction> reactions = simulation.hosts().stream()
                .map(_ -> new Reaction(
                        harmsAll || random.nextBoolean() ? harm : Harm.NONE,
                        Duration.ofMillis(random.nextInt(maxSoakMillis))))
                .toList();
        if (applications.start(host, id, request, each -> reactions.get(each.number()))) {
            races.started(host, id, RolloutChecker.realChanges(host, request));
            rollouts++;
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

    private void command(SimulatedHost host, String id) {
        switch (random.nextInt(3)) {
            case 0 -> {
                long request = host.changeRollout(node -> node.abort(id, Attributes.NONE));
                if (request >= 0) {
                    races.aborted(id, request);
                }
            }
            case 1 -> {
                int tolerated = random.nextBoolean() ? -1 : random.nextInt(3);
                if (host.changeRollout(node -> node.resume(id, tolerated)) >= 0) {
                    applications.checker().resumed(id, tolerated);
                    count("resumed");
                }
            }
            default -> {
                if (host.changeRollout(node -> node.promote(id, Attributes.NONE)) >= 0) {
                    applications.checker().promoted(id);
                    count("promoted");
                }
            }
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
        Map<String, Phase> phases = settle();
        phases.values().stream().filter(Phase.PAUSED::equals).forEach(_ -> count("paused"));
        for (int round = 0; phases.isEmpty() && hasRoom() || phases.containsValue(Phase.PAUSED); round++) {
            Violation.unless(round < 50, "a repaired cluster cannot start or end rollouts: %s", phases);
            if (phases.isEmpty()) {
                start(randomHost());
            }
            phases.keySet().forEach(id -> command(randomHost(), id));
            simulation.run(Duration.ofSeconds(1));
            phases = settle();
        }
        phases.forEach((id, phase) -> {
            count(phase.name().toLowerCase(Locale.ROOT));
            if (phase != Phase.COMPLETED && races.hasFinalWrite(id)) {
                count("undone");
            }
        });
        return outcomes;
    }

    /// A full map refuses new keys, also in a rollout.
    private boolean hasRoom() {
        return simulation.host(0).replica().map().entries().size()
                < simulation.keyLimits().maxKeys();
    }

    private Map<String, Phase> settle() {
        convergence.await(() -> {
            watchers.forEach(StagedWatcher::step);
            return races.findProblem(keys);
        });
        return RolloutConvergence.phases(simulation.host(0));
    }
}
