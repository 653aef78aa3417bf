package dev.rumor.simulation.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.simulation.SimulatedGates;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.invariant.RolloutChecker;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.rollout.RolloutHost.Gate;
import dev.rumor.state.rollout.RolloutHost.Verdict;
import dev.rumor.state.rollout.RolloutProgress;
import dev.rumor.state.rollout.RolloutRequest;
import dev.rumor.state.usage.Use;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/// Hosts with one job each, whose sources contain all keys of a deployment. Only a job knows which keys it needs.
/// The first host advances the deployment.
public final class JobFleet implements SimulatedGates, RolloutChecker.Evidence, SimulationObserver {

    /// Each job that needs this key fails.
    public static final String BAD = "bad";

    private static final String ID = "jobs";
    private static final Duration STEP = Duration.ofMillis(100);
    private static final Duration RENDER_TIME = Duration.ofMillis(50);

    /// A job that needs none of the keys has no file to reload.
    private static final Duration RELOAD_TIME = Duration.ofSeconds(1);

    private final Simulation simulation;
    private final IntFunction<List<String>> needs;
    private final IntPredicate isStopped;
    private final RolloutChecker checker;

    /// When the job of each host that shows the values has its result.
    private final Map<SimulatedHost, Long> resultNanos = new HashMap<>();

    private final BitSet reached = new BitSet();
    private List<String> keys = List.of();

    /// Starts the hosts.
    ///
    /// @param needs the keys that the job of each host needs
    public JobFleet(Simulation simulation, IntFunction<List<String>> needs, IntPredicate isStopped) {
        this.simulation = simulation;
        this.needs = needs;
        this.isStopped = isStopped;
        this.checker = new RolloutChecker(simulation, this);
        simulation.useKeys();
        simulation.useGates(this);
        simulation.observe(checker); // first, because it asks about values that a host has just left
        simulation.observe(this);
        simulation.start();
        for (int steps = 0; !simulation.hosts().stream().allMatch(JobFleet::isReady); steps++) {
            Violation.unless(steps < 3_000, "the hosts do not become ready");
            simulation.run(STEP);
        }
    }

    private static boolean isReady(SimulatedHost host) {
        return host.isUp() && host.replica().isReady() && host.replica().acceptsWrites();
    }

    /// Uses the default stages.
    public void deploy(Duration soak, String... changed) {
        keys = List.of(changed);
        Map<String, List<Use>> uses = new TreeMap<>();
        simulation
                .hosts()
                .forEach(host -> uses.put(
                        host.name(),
                        Collections.nCopies(keys.size(), hasStoppedJob(host) ? Use.STOPPED : Use.COMMAND)));
        RolloutRequest request = new RolloutRequest(
                keys.stream()
                        .map(key -> Draft.put(key, ("new " + key).getBytes(UTF_8)))
                        .toList(),
                List.of("1", "10%", "all"),
                soak,
                0,
                Attributes.NONE,
                uses,
                List.of(),
                new RolloutRequest.Deployment(false, Duration.ZERO, List.of(), false));
        checker.started(simulation.host(0), ID, request);
        Violation.unless(simulation.host(0).changeRollout(node -> node.start(ID, request)) >= 0, "no start");
    }

    /// Returns the remaining time of the deployment.
    public Duration awaitEnd() {
        long start = simulation.now();
        while (status().filter(each -> each.phase().hasEnded()).isEmpty()) {
            Violation.unless(simulation.now() - start < Duration.ofHours(1).toNanos(), "no end: %s", status());
            simulation.run(STEP);
        }
        return Duration.ofNanos(simulation.now() - start);
    }

    public Optional<RolloutProgress> status() {
        SimulatedHost first = simulation.host(0);
        return first.isUp() ? first.replica().rollouts().status(ID) : Optional.empty();
    }

    /// The number of hosts that have shown the values, and need this key.
    public long reachedUsers(String key) {
        return reached.stream().filter(host -> needs.apply(host).contains(key)).count();
    }

    private List<String> needed(SimulatedHost host) {
        return keys.stream().filter(needs.apply(host.number())::contains).toList();
    }

    private boolean hasResult(SimulatedHost host) {
        return simulation.now() >= resultNanos.getOrDefault(host, Long.MAX_VALUE);
    }

    // --- events

    @Override
    public void stagedChanged(SimulatedHost host, StagedValues staged) {
        if (!RolloutChecker.shows(host, ID)) {
            resultNanos.remove(host);
        } else if (!resultNanos.containsKey(host)) {
            Duration time = needed(host).isEmpty() ? RENDER_TIME : RELOAD_TIME;
            reached.set(host.number());
            resultNanos.put(host, simulation.now() + time.toNanos());
            simulation.scheduleAfter(time, () -> {
                if (host.isUp() && !host.isPaused()) {
                    host.gatesChanged();
                }
            });
        }
    }

    @Override
    public void processEnded(SimulatedHost host, String reason) {
        resultNanos.remove(host);
    }

    // --- questions of the checker

    @Override
    public boolean hasWorked(SimulatedHost host, String id) {
        return hasResult(host) && !needed(host).contains(BAD);
    }

    @Override
    public List<String> testedKeys(SimulatedHost host, String id) {
        return hasWorked(host, id) ? needed(host) : List.of();
    }

    @Override
    public List<String> unneededKeys(SimulatedHost host, String id) {
        return keys.stream()
                .filter(key -> hasWorked(host, id) && !needed(host).contains(key))
                .toList();
    }

    // --- questions of the nodes

    @Override
    public List<Gate> of(SimulatedHost host, String rollout, long sinceNanos) {
        if (hasStoppedJob(host)) {
            return List.of();
        } else if (!hasWorked(host, rollout)) {
            return List.of(Gate.command("job", hasResult(host) ? Verdict.FAILING : Verdict.PENDING, "", keys));
        }
        return List.of(
                Gate.command("job", Verdict.PASSING, "", needed(host)).withUnneeded(unneededKeys(host, rollout)));
    }

    @Override
    public boolean hasStoppedJob(SimulatedHost host) {
        return isStopped.test(host.number());
    }

    @Override
    public OptionalLong receivedNanos(SimulatedHost host, String key) {
        return hasResult(host) && needed(host).contains(key)
                ? OptionalLong.of(resultNanos.get(host))
                : OptionalLong.empty();
    }
}
