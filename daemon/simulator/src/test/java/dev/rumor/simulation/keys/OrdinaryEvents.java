package dev.rumor.simulation.keys;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/// Events that must not fail the rollout of a good value. Each method returns the names of the events that occurred.
///
/// At most two hosts are away, because a member that loses half of its peers returns to the stable values.
record OrdinaryEvents(
        Simulation simulation,
        Applications applications,
        Operator operator,
        List<String> keys,
        SplittableRandom random) {

    private static final Duration DETECTION = Duration.ofSeconds(6);
    private static final Duration EXIT = Duration.ofSeconds(10);

    Optional<String> beforeStart() {
        return any(simulation.hosts(), this::isDispensable)
                .filter(_ -> random.nextInt(6) == 0)
                .map(host -> {
                    host.powerOff();
                    simulation.run(DETECTION);
                    return "absent host";
                });
    }

    List<String> during(Exposures exposures, Duration soak) {
        List<String> events = new ArrayList<>();
        for (int k = 0; k < 3; k++) {
            simulation.run(Duration.ofMillis(random.nextLong(soak.toMillis())));
            if (!operator.progress().phase().hasEnded()
                    && simulation.hosts().stream().filter(host -> !host.isUp()).count() < 2) {
                inject(exposures).ifPresent(events::add);
            }
        }
        return events;
    }

    private Optional<String> inject(Exposures exposures) {
        // A member can leave only when all others have stored its records.
        boolean canLeave = simulation.hosts().stream().noneMatch(SimulatedHost::isPoweredOff);
        return switch (random.nextInt(canLeave ? 0 : 2, 4)) {
            case 0 -> any(exposures.hosts(), this::isDispensable).map(host -> leave(host, "canary leaves"));
            case 1 -> any(simulation.hosts(), this::isDispensable).map(host -> leave(host, "host leaves"));
            case 2 ->
                any(random.nextBoolean() ? exposures.hosts() : simulation.hosts(), _ -> true)
                        .map(this::restart);
            default ->
                any(simulation.hosts(), this::isBystander).map(host -> {
                    host.powerOff();
                    return "non-user dies";
                });
        };
    }

    private String leave(SimulatedHost host, String name) {
        host.leave(Operator.REACTION);
        operator.await("let " + host + " leave", EXIT, () -> !host.isUp());
        return name;
    }

    private String restart(SimulatedHost host) {
        boolean isStaged = !host.replica().rollouts().staged().isEmpty();
        host.stop();
        operator.await("let " + host + " stop", EXIT, () -> !host.isUp());
        host.start();
        operator.await(
                "let " + host + " start",
                EXIT,
                () -> host.replica().isReady() && host.status().isCaughtUp());
        return isStaged ? "restart with staged values" : "restart";
    }

    private boolean isBystander(SimulatedHost host) {
        return host != operator.host() && !applications.program(host).usesAny(keys);
    }

    private boolean isDispensable(SimulatedHost host) {
        return host != operator.host()
                && keys.stream()
                        .allMatch(key -> simulation.hosts().stream()
                                .anyMatch(other -> other != host
                                        && other.isUp()
                                        && applications.program(other).canTest(key)));
    }

    private Optional<SimulatedHost> any(List<SimulatedHost> hosts, Predicate<SimulatedHost> condition) {
        List<SimulatedHost> choices =
                hosts.stream().filter(SimulatedHost::isUp).filter(condition).toList();
        return choices.isEmpty() ? Optional.empty() : Optional.of(choices.get(random.nextInt(choices.size())));
    }
}
