package dev.rumor.simulation.keys;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.invariant.RolloutChecker;
import dev.rumor.simulation.invariant.Violation;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Records which hosts really show the values of one rollout, and in which stage. It compares this order with the
/// programs of the hosts.
final class Exposures {

    private final Applications applications;
    private final String id;
    private final List<String> keys;
    private final Map<SimulatedHost, Integer> stages = new LinkedHashMap<>();

    /// @param keys those that the rollout changes
    Exposures(Applications applications, String id, List<String> keys) {
        this.applications = applications;
        this.id = id;
        this.keys = keys;
    }

    void note(SimulatedHost host) {
        if (RolloutChecker.shows(host, id)) {
            stages.putIfAbsent(
                    host, host.replica().rollouts().status(id).orElseThrow().stage());
            Program program = applications.program(host);
            Violation.unless(
                    program.usesAny(keys) || isUnknown(host), "%s shows %s, but uses no changed key", host, id);
            Violation.unless(program.trait() != Program.Trait.MAINTENANCE, "%s shows %s in maintenance", host, id);
        }
    }

    List<SimulatedHost> hosts() {
        return List.copyOf(stages.keySet());
    }

    List<SimulatedHost> membersOf(String group) {
        return hosts().stream()
                .filter(host -> applications.program(host).groups(keys).contains(group))
                .toList();
    }

    private boolean isUnknown(SimulatedHost host) {
        return applications.program(host).trait() == Program.Trait.UNKNOWN;
    }

    /// For a completed rollout whose first stage was `1`.
    ///
    /// @param groups those that have a tester
    void checkOrder(List<String> groups) {
        int covered = groups.stream().mapToInt(this::stageOfCanary).max().orElseThrow();
        long early = stages.values().stream().filter(stage -> stage <= covered).count();
        Violation.unless(early <= groups.size(), "%s spreads before each group has a canary: %s", id, stages);
        int last = Collections.max(stages.values());
        stages.forEach((host, stage) -> Violation.unless(
                stage == last || !isUnknown(host), "%s reaches the unknown %s early: %s", id, host, stages));
    }

    private int stageOfCanary(String group) {
        List<SimulatedHost> users = membersOf(group);
        int first = users.stream().mapToInt(stages::get).min().orElse(0);
        Violation.unless(
                users.stream()
                        .anyMatch(host -> stages.get(host) == first
                                && applications.program(host).isTester()),
                "no canary of %s can test for the %s: %s",
                id,
                group,
                stages);
        return first;
    }
}
