package dev.rumor.simulation.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.protocol.Status.LogStatus;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Runs a repaired cluster until all hosts agree on the stable values and on the state of each rollout. No rollout
/// may still run, and only a paused one may have staged values.
record RolloutConvergence(Simulation simulation, List<String> keys) {

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /// @param otherProblem returns a further reason to wait, or an empty string
    void await(Supplier<String> otherProblem) {
        int limit = 180 + 30 * simulation.hosts().size(); // a node compares its map with one member in 30 s
        for (int seconds = 0; ; seconds++) {
            String problem = simulation.hosts().stream()
                    .map(this::findProblem)
                    .filter(each -> !each.isEmpty())
                    .findFirst()
                    .orElseGet(otherProblem);
            if (problem.isEmpty()) {
                return;
            }
            Violation.unless(seconds < limit, "%d s after the last fault, %s", limit, problem);
            simulation.run(INTERVAL);
        }
    }

    private String findProblem(SimulatedHost host) {
        if (!host.isUp() || !host.replica().isReady() || !host.replica().acceptsWrites()) {
            return host + " has no complete map";
        }
        for (LogStatus log : host.status().logs()) {
            if (host.replica().map().applied(log.origin()) < log.stored().number()) {
                return host + " has not applied " + log;
            }
        }
        SimulatedHost first = simulation.host(0);
        Map<String, Phase> phases = phases(host);
        if (phases.containsValue(Phase.RUNNING) || !phases.equals(phases(first))) {
            return host + " has the rollouts " + phases + ", and " + first + " has " + phases(first);
        }
        for (String key : keys) {
            if (!stable(host, key).equals(stable(first, key))) {
                return host + " has " + key + "=" + stable(host, key) + " instead of " + stable(first, key);
            }
            KeyEntry staged = host.replica().rollouts().staged().find(key);
            if (staged != null && phases.get(staged.attributes().rollout()) != Phase.PAUSED) {
                return host + " shows a staged value of " + key + " with the rollouts " + phases;
            }
        }
        return "";
    }

    static Map<String, Phase> phases(SimulatedHost host) {
        Map<String, Phase> phases = new TreeMap<>();
        host.replica().rollouts().list().forEach(status -> phases.put(status.id(), status.phase()));
        return phases;
    }

    private static String stable(SimulatedHost host, String key) {
        KeyEntry entry = host.replica().map().get(key);
        return entry == null ? "nothing" : new String(entry.value(), UTF_8);
    }
}
