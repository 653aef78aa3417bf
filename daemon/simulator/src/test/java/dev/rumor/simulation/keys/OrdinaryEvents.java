package dev.rumor.simulation.keys;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.script.Situation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/// Events that must not fail the rollout of a good value. Each method returns the events that occurred.
///
/// At most two hosts are away, because a member that loses half of its peers returns to the stable values.
///
/// @param wanted the first event, or null if all are random
record OrdinaryEvents(
        Simulation simulation,
        Applications applications,
        Operator operator,
        List<String> keys,
        SplittableRandom random,
        Situation wanted) {

    private static final Duration DETECTION = Duration.ofSeconds(6);
    private static final Duration EXIT = Duration.ofSeconds(10);
    private static final int RESTARTS = 20;

    /// The peers of a stopped host dial it most often at about this time.
    private static final Duration FIRST_REDIAL = Duration.ofMillis(60);

    Optional<Situation> beforeStart() {
        return any(simulation.hosts(), this::isDispensable)
                .filter(_ -> wanted == null ? random.nextInt(6) == 0 : wanted == Situation.ABSENT_HOST)
                .map(host -> {
                    host.powerOff();
                    simulation.run(DETECTION);
                    return Situation.ABSENT_HOST;
                });
    }

    List<Situation> during(Exposures exposures, Duration soak) {
        List<Situation> events = new ArrayList<>();
        if (wanted != null) {
            operator.await(
                    "reach a canary",
                    Operator.REACTION,
                    () -> !exposures.hosts().isEmpty());
            inject(wanted, exposures).ifPresent(events::add);
        }
        for (int k = events.size(); k < 3; k++) {
            simulation.run(Duration.ofMillis(random.nextLong(soak.toMillis())));
            if (!operator.progress().phase().hasEnded()
                    && simulation.hosts().stream().filter(host -> !host.isUp()).count() < 2) {
                inject(randomEvent(), exposures).ifPresent(events::add);
            }
        }
        return events;
    }

    private Situation randomEvent() {
        // A member can leave only when all others have stored its records.
        boolean canLeave = simulation.hosts().stream().noneMatch(SimulatedHost::isPoweredOff);
        return switch (random.nextInt(canLeave ? 0 : 2, 4)) {
            case 0 -> Situation.CANARY_LEAVES;
            case 1 -> Situation.HOST_LEAVES;
            case 2 -> random.nextBoolean() ? Situation.RESTART_WITH_STAGED_VALUES : Situation.RESTART;
            default -> Situation.NON_USER_DIES;
        };
    }

    private Optional<Situation> inject(Situation event, Exposures exposures) {
        return switch (event) {
            case CANARY_LEAVES -> any(exposures.hosts(), this::isDispensable).map(host -> leave(host, event));
            case HOST_LEAVES -> any(simulation.hosts(), this::isDispensable).map(host -> leave(host, event));
            case RESTART_WITH_STAGED_VALUES -> any(exposures.hosts(), _ -> true).map(this::restart);
            case REPEATED_RESTARTS -> {
                for (int k = 0; k < RESTARTS && !operator.progress().phase().hasEnded(); k++) {
                    restart(exposures.hosts().getLast());
                }
                yield Optional.of(event);
            }
            case RESTART ->
                any(
                                simulation.hosts(),
                                host -> event != wanted || !exposures.hosts().contains(host))
                        .map(this::restart);
            case NON_USER_DIES ->
                any(simulation.hosts(), this::isBystander).map(host -> {
                    host.powerOff();
                    return event;
                });
            default -> Optional.empty();
        };
    }

    private Situation leave(SimulatedHost host, Situation situation) {
        host.leave(Operator.REACTION);
        operator.await("let " + host + " leave", EXIT, () -> !host.isUp());
        return situation;
    }

    private Situation restart(SimulatedHost host) {
        boolean isStaged = !host.replica().rollouts().staged().isEmpty();
        host.stop();
        if (wanted == Situation.REPEATED_RESTARTS) {
            simulation.run(FIRST_REDIAL);
        }
        operator.await("let " + host + " stop", EXIT, () -> !host.isUp());
        host.start();
        operator.await(
                "let " + host + " start",
                EXIT,
                () -> host.replica().isReady() && host.status().isCaughtUp());
        return isStaged ? Situation.RESTART_WITH_STAGED_VALUES : Situation.RESTART;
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
