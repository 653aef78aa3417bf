package dev.rumor.simulation.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.keys.Applications.Harm;
import dev.rumor.simulation.keys.Applications.Reaction;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import dev.rumor.state.rollout.RolloutRequest;
import dev.rumor.state.rollout.RolloutRequest.Deployment;
import dev.rumor.state.usage.Use;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// A cluster with users, non-users and ordinary events, but without other faults. The programs alone therefore
/// determine the result of each rollout. Among the faults of a [RolloutWorkload], any rollout may fail.
public final class DeploymentRun {

    /// Each of these keys has at least one program that can test it.
    private static final List<String> TESTABLE = List.of("a", "b");

    private static final String READ_AT_START = "c";
    private static final String UNUSED = "d";
    private static final Deployment STRICT = new Deployment(false, Duration.ZERO, List.of());
    private static final List<String> PLANS = List.of("1,all", "1,50%,all", "1,3,all");

    private final Simulation simulation;
    private final SplittableRandom random;
    private final List<Program> programs = new ArrayList<>();
    private final Applications applications;
    private final Operator operator;
    private final Duration soak;
    private final Consumer<String> count;
    private List<Draft> lastChanges = List.of();
    private int lastValue;

    /// @param simulation has at least six hosts, which are not running yet
    /// @param count gets the name of each situation that the run has checked
    public DeploymentRun(Simulation simulation, SplittableRandom random, Consumer<String> count) {
        this.simulation = simulation;
        this.random = random;
        this.count = count;
        this.soak = Duration.ofMillis(500 + random.nextInt(1_000));
        TESTABLE.forEach(key -> programs.add(new Program(any(Program.FOLLOWING), List.of(key), Program.Trait.NONE)));
        programs.add(new Program(Use.READ, List.of(READ_AT_START), Program.Trait.NONE));
        while (programs.size() < simulation.hosts().size()) {
            programs.add(Program.random(random, TESTABLE));
        }
        Collections.shuffle(programs, random);
        simulation.useKeys();
        this.applications = new Applications(simulation, programs);
        this.operator = new Operator(simulation, applications, any(simulation.hosts()));
        simulation.observe(operator);
    }

    public void run() {
        simulation.start();
        simulation.run(Duration.ofMillis(100));
        operator.await(
                "get a ready cluster",
                Duration.ofMinutes(1),
                () -> simulation.hosts().stream().allMatch(DeploymentRun::isReady));
        operator.host().write(changes(List.of("a", "b", READ_AT_START, UNUSED)));
        simulation.run(Duration.ofMillis(500));
        List<Runnable> episodes = List.of(
                this::goodValue,
                this::badValue,
                this::badValue,
                this::stoppedService,
                this::approval,
                this::untestedKey);
        try {
            any(episodes).run();
            if (random.nextInt(3) == 0) {
                any(episodes).run();
            } else {
                ordinaryEvents();
            }
        } catch (Violation violation) {
            throw new Violation(violation.getMessage() + "; the hosts run " + programs);
        }
    }

    private static boolean isReady(SimulatedHost host) {
        return host.replica().isReady()
                && host.replica().acceptsWrites()
                && !host.disk().clusterVersion().isBefore(ClusterVersion.V0_4);
    }

    // --- episodes

    private void goodValue() {
        List<String> keys = someKeys();
        List<Draft> changes = new ArrayList<>(changes(keys));
        Deployment deployment = strictOrNone();
        if (deployment == null) { // the node removes such keys from a deployment before it starts
            changes.add(Draft.put(READ_AT_START, operator.stable(READ_AT_START).value()));
            count.accept("unchanged value");
        }
        Exposures exposures = start(changes, List.of(), deployment, _ -> Harm.NONE);
        expectEnd(Phase.COMPLETED);
        exposures.checkOrder(groups(keys));
        count.accept(groups(keys).size() > 1 ? "several groups" : "one group");
        if (random.nextBoolean()) {
            operator.undo();
            count.accept("undo");
        } else {
            start(changes, List.of(), null, _ -> Harm.NONE);
            expectEnd(Phase.COMPLETED);
            count.accept("no change");
        }
    }

    private void badValue() {
        List<String> keys = someKeys();
        String bad = any(groups(keys));
        List<Draft> changes = changes(keys);
        Harm harm = random.nextInt(4) == 0 ? Harm.FAILS : Harm.CRASHES;
        Set<SimulatedHost> reached = new LinkedHashSet<>();
        int retries = 1 + random.nextInt(3);
        for (int attempt = 0; attempt <= retries; attempt++) {
            Exposures exposures = start(
                    changes,
                    List.of(),
                    strictOrNone(),
                    program -> program.groups(keys).contains(bad) ? harm : Harm.NONE);
            expectEnd(Phase.FAILED);
            boolean spreads = reached.addAll(exposures.membersOf(bad)) && attempt > 0;
            Violation.unless(
                    !spreads && reached.size() <= keys.size(),
                    "a bad value has reached %s after %d retries",
                    reached,
                    attempt);
            count.accept(attempt == 0 ? "bad value" : harm == Harm.CRASHES ? "retry while down" : "retry");
        }
        fix(keys, List.of());
        count.accept("fix");
    }

    /// No rollout has caused the failure, so the operator must name the service.
    private void stoppedService() {
        String key = any(TESTABLE);
        List<SimulatedHost> testers = hosts(program -> program.canTest(key));
        List<String> services = testers.stream()
                .map(host -> applications.program(host).service())
                .distinct()
                .toList();
        testers.forEach(applications::crash);
        fix(List.of(key), services);
        count.accept("fix of a named service");
    }

    private void fix(List<String> keys, List<String> services) {
        start(changes(keys), services, strictOrNone(), _ -> Harm.NONE);
        completeWithRestarts();
        Violation.unless(simulation.hosts().stream().noneMatch(applications::isDown), "a fix has skipped a program");
    }

    private void approval() {
        if (random.nextInt(3) == 0) {
            expire(changes(someKeys()), List.of(0));
            count.accept("deadline without approval");
            return;
        }
        start(changes(someKeys()), List.of(), new Deployment(false, Duration.ZERO, List.of(0)), _ -> Harm.NONE);
        operator.await(
                "ask for approval", limit(), () -> operator.progress().outlook().awaitsApproval());
        simulation.run(soak);
        operator.approve();
        expectEnd(Phase.COMPLETED);
        count.accept("approval");
    }

    private void untestedKey() {
        switch (random.nextInt(4)) {
            case 0 -> {
                expire(changes(List.of("a", READ_AT_START)), List.of());
                count.accept("deadline without a read");
            }
            case 1 -> {
                Deployment lenient = random.nextBoolean() ? null : new Deployment(true, Duration.ZERO, List.of());
                start(changes(List.of("a", READ_AT_START)), List.of(), lenient, _ -> Harm.NONE);
                expectEnd(Phase.COMPLETED);
                count.accept("untested key allowed");
            }
            case 2 -> {
                start(changes(List.of(READ_AT_START)), List.of(), STRICT, _ -> Harm.NONE);
                completeWithRestarts();
                count.accept("read after a restart");
            }
            default -> {
                start(changes(List.of("a", UNUSED)), List.of(), strictOrNone(), _ -> Harm.NONE);
                expectEnd(Phase.COMPLETED);
                count.accept("unused key");
            }
        }
    }

    private void expire(List<Draft> changes, List<Integer> approvals) {
        Duration deadline = soak.multipliedBy(5).plusSeconds(2);
        long due = simulation.now() + deadline.toNanos();
        start(changes, List.of(), new Deployment(false, deadline, approvals), _ -> Harm.NONE);
        operator.expectEnd(Phase.ABORTED, deadline.plus(Operator.REACTION));
        Violation.unless(simulation.now() >= due, "a deployment has ended before its deadline");
    }

    /// This episode is the last one, because its hosts do not return.
    private void ordinaryEvents() {
        List<String> keys = someKeys();
        OrdinaryEvents events = new OrdinaryEvents(simulation, applications, operator, keys, random);
        events.beforeStart().ifPresent(count);
        Exposures exposures = start(changes(keys), List.of(), strictOrNone(), _ -> Harm.NONE);
        events.during(exposures, soak).forEach(count);
        operator.expectEnd(Phase.COMPLETED, limit().plus(Operator.REACTION.multipliedBy(3)));
    }

    // --- requests

    /// Only a strict deployment or a retry waits for a poller, so the others get programs that react within the soak
    /// time.
    private Exposures start(
            List<Draft> changes, List<String> services, Deployment deployment, Function<Program, Harm> harm) {
        RolloutRequest request = new RolloutRequest(
                changes,
                List.of(any(PLANS).split(",")),
                soak,
                0,
                Attributes.NONE,
                applications.askUsers(changes),
                services,
                deployment);
        boolean waits = changes == lastChanges || deployment != null && !deployment.allowsUntested();
        lastChanges = changes;
        countBystanders(changes.stream().map(Draft::key).toList());
        return operator.start(request, host -> {
            long maxMillis = waits && !applications.isDown(host) ? 2 * soak.toMillis() : soak.toMillis() / 3;
            return new Reaction(harm.apply(applications.program(host)), Duration.ofMillis(random.nextLong(maxMillis)));
        });
    }

    private void countBystanders(List<String> keys) {
        for (Program program : programs) {
            if (program.trait() != Program.Trait.NONE) {
                count.accept(program.trait().name().toLowerCase(Locale.ROOT) + " host");
            } else if (!program.usesAny(keys) && program.hasCheck()) {
                count.accept("flapping non-user");
            }
        }
    }

    private void expectEnd(Phase phase) {
        operator.expectEnd(phase, limit());
    }

    /// The operator restarts programs when the deployment asks for a read.
    private void completeWithRestarts() {
        operator.await("end", limit(), () -> {
            if (operator.progress().outlook().waitingFor().startsWith("a read")) {
                applications.restartReaders();
            }
            return operator.progress().phase().hasEnded();
        });
        expectEnd(Phase.COMPLETED);
    }

    /// A poller needs up to two soak times to read, and two more for its check.
    private Duration limit() {
        return soak.multipliedBy(4)
                .plus(Operator.REACTION)
                .multipliedBy(operator.progress().stages().size());
    }

    private Deployment strictOrNone() {
        return random.nextBoolean() ? STRICT : null;
    }

    private List<String> groups(List<String> keys) {
        return programs.stream()
                .filter(Program::isTester)
                .flatMap(each -> each.groups(keys).stream())
                .distinct()
                .toList();
    }

    private List<String> someKeys() {
        return random.nextBoolean() ? TESTABLE : List.of(any(TESTABLE));
    }

    private List<Draft> changes(List<String> keys) {
        return keys.stream()
                .map(key -> Draft.put(key, ("v" + ++lastValue).getBytes(UTF_8)))
                .toList();
    }

    private List<SimulatedHost> hosts(Predicate<Program> condition) {
        return simulation.hosts().stream()
                .filter(host -> condition.test(applications.program(host)))
                .toList();
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
