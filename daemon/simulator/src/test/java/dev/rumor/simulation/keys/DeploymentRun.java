package dev.rumor.simulation.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.keys.Applications.Harm;
import dev.rumor.simulation.keys.Applications.Reaction;
import dev.rumor.simulation.script.Situation;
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
    private static final Deployment STRICT = new Deployment(false, Duration.ZERO, List.of(), false);
    private static final List<String> PLANS = List.of("1,all", "1,50%,all", "1,3,all");
    private static final List<Situation> UNTESTED_KEYS = List.of(
            Situation.DEADLINE_WITHOUT_A_READ,
            Situation.UNTESTED_KEY_ALLOWED,
            Situation.READ_AFTER_A_RESTART,
            Situation.UNUSED_KEY);

    private final Simulation simulation;
    private final SplittableRandom random;
    private final List<Program> programs = new ArrayList<>();
    private final Applications applications;
    private final Operator operator;
    private final Duration soak;
    private final Situation wanted;
    private final Consumer<Situation> count;
    private List<Draft> lastChanges = List.of();
    private int lastValue;

    /// @param simulation has at least six hosts, which are not running yet
    /// @param wanted the run makes the choices that lead to this situation; if it is null, all choices are random
    /// @param count gets each situation that the run has checked
    public DeploymentRun(Simulation simulation, SplittableRandom random, Situation wanted, Consumer<Situation> count) {
        this.simulation = simulation;
        this.random = random;
        this.wanted = wanted;
        this.count = count;
        this.soak = Duration.ofMillis(500 + random.nextInt(1_000));
        TESTABLE.forEach(key -> programs.add(new Program(any(Program.FOLLOWING), List.of(key), Program.Trait.NONE)));
        programs.add(new Program(Use.READ, List.of(READ_AT_START), Program.Trait.NONE));
        addWantedPrograms();
        while (programs.size() < simulation.hosts().size()) {
            programs.add(Program.random(random, TESTABLE));
        }
        Collections.shuffle(programs, random);
        simulation.useKeys();
        this.applications = new Applications(simulation, programs);
        this.operator = new Operator(simulation, applications, any(hosts(this::suitsOperator)));
        simulation.observe(operator);
    }

    private void addWantedPrograms() {
        switch (wanted) {
            case UNGATED_HOST -> programs.add(new Program(Use.WATCH, TESTABLE, Program.Trait.UNGATED));
            case UNKNOWN_HOST -> programs.add(new Program(Use.WATCH, someKeys(), Program.Trait.UNKNOWN));
            case MAINTENANCE_HOST -> programs.add(new Program(Use.WATCH, TESTABLE, Program.Trait.MAINTENANCE));
            // A canary leaves only if another host can test its keys.
            case CANARY_LEAVES -> programs.add(new Program(Use.WATCH, TESTABLE, Program.Trait.NONE));
            case ONE_GROUP ->
                programs.addAll(Collections.nCopies(simulation.hosts().size() - programs.size(), programs.getFirst()));
            case null, default -> {}
        }
    }

    /// The host of the operator neither leaves nor dies.
    private boolean suitsOperator(Program program) {
        return switch (wanted) {
            case CANARY_LEAVES -> program.keys().contains(READ_AT_START);
            case NON_USER_DIES -> program.isTester();
            case null, default -> true;
        };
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
        try {
            if (wanted == null) {
                randomEpisodes();
            } else {
                wantedEpisode().run();
            }
        } catch (Violation violation) {
            throw new Violation(violation.getMessage() + "; the hosts run " + programs);
        }
    }

    private void randomEpisodes() {
        List<Runnable> episodes = List.of(
                this::goodValue,
                this::badValue,
                this::badValue,
                this::stoppedService,
                this::approval,
                this::untestedKey);
        any(episodes).run();
        if (random.nextInt(3) == 0) {
            any(episodes).run();
        } else {
            ordinaryEvents();
        }
    }

    private Runnable wantedEpisode() {
        return switch (wanted) {
            case ONE_GROUP, SEVERAL_GROUPS, UNCHANGED_VALUE, UNDO, NO_CHANGE -> this::goodValue;
            case FLAPPING_NON_USER, UNGATED_HOST, UNKNOWN_HOST, MAINTENANCE_HOST -> this::goodValue;
            case BAD_VALUE, RETRY, RETRY_WHILE_DOWN, FIX -> this::badValue;
            case FIX_OF_A_NAMED_SERVICE -> this::stoppedService;
            case APPROVAL, DEADLINE_WITHOUT_APPROVAL -> this::approval;
            case DEADLINE_WITHOUT_A_READ, UNTESTED_KEY_ALLOWED, READ_AFTER_A_RESTART, UNUSED_KEY -> this::untestedKey;
            case ABSENT_HOST, CANARY_LEAVES, HOST_LEAVES, NON_USER_DIES -> this::ordinaryEvents;
            case RESTART, RESTART_WITH_STAGED_VALUES, REPEATED_RESTARTS -> this::ordinaryEvents;
        };
    }

    /// Returns the random choice, unless one of its two results is wanted.
    private boolean choose(Situation ifTrue, Situation ifFalse, boolean randomChoice) {
        return wanted == ifTrue || wanted != ifFalse && randomChoice;
    }

    private static boolean isReady(SimulatedHost host) {
        return host.replica().isReady() && host.replica().acceptsWrites();
    }

    // --- episodes

    private void goodValue() {
        List<String> keys = someKeys();
        List<Draft> changes = new ArrayList<>(changes(keys));
        Deployment deployment = wanted == Situation.UNCHANGED_VALUE ? null : strictOrNone();
        if (deployment == null) { // the node removes such keys from a deployment before it starts
            changes.add(Draft.put(READ_AT_START, operator.stable(READ_AT_START).value()));
            count.accept(Situation.UNCHANGED_VALUE);
        }
        Exposures exposures = start(changes, List.of(), deployment, _ -> Harm.NONE);
        expectEnd(Phase.COMPLETED);
        exposures.checkOrder(groups(keys));
        count.accept(groups(keys).size() > 1 ? Situation.SEVERAL_GROUPS : Situation.ONE_GROUP);
        if (choose(Situation.UNDO, Situation.NO_CHANGE, random.nextBoolean())) {
            operator.undo();
            count.accept(Situation.UNDO);
        } else {
            start(changes, List.of(), null, _ -> Harm.NONE);
            expectEnd(Phase.COMPLETED);
            count.accept(Situation.NO_CHANGE);
        }
    }

    private void badValue() {
        List<String> keys = someKeys();
        String bad = any(groups(keys));
        List<Draft> changes = changes(keys);
        boolean staysUp = choose(Situation.RETRY, Situation.RETRY_WHILE_DOWN, random.nextInt(4) == 0);
        Harm harm = staysUp ? Harm.FAILS : Harm.CRASHES;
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
            count.accept(attempt == 0 ? Situation.BAD_VALUE : staysUp ? Situation.RETRY : Situation.RETRY_WHILE_DOWN);
        }
        fix(keys, List.of());
        count.accept(Situation.FIX);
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
        count.accept(Situation.FIX_OF_A_NAMED_SERVICE);
    }

    private void fix(List<String> keys, List<String> services) {
        start(changes(keys), services, strictOrNone(), _ -> Harm.NONE);
        completeWithRestarts();
        Violation.unless(simulation.hosts().stream().noneMatch(applications::isDown), "a fix has skipped a program");
    }

    private void approval() {
        if (choose(Situation.DEADLINE_WITHOUT_APPROVAL, Situation.APPROVAL, random.nextInt(3) == 0)) {
            expire(changes(someKeys()), List.of(0));
            count.accept(Situation.DEADLINE_WITHOUT_APPROVAL);
            return;
        }
        start(changes(someKeys()), List.of(), new Deployment(false, Duration.ZERO, List.of(0), false), _ -> Harm.NONE);
        operator.await(
                "ask for approval", limit(), () -> operator.progress().outlook().awaitsApproval());
        simulation.run(soak);
        operator.approve();
        expectEnd(Phase.COMPLETED);
        count.accept(Situation.APPROVAL);
    }

    private void untestedKey() {
        switch (wanted == null ? any(UNTESTED_KEYS) : wanted) {
            case DEADLINE_WITHOUT_A_READ -> {
                expire(changes(List.of("a", READ_AT_START)), List.of());
                count.accept(Situation.DEADLINE_WITHOUT_A_READ);
            }
            case UNTESTED_KEY_ALLOWED -> {
                Deployment lenient =
                        random.nextBoolean() ? null : new Deployment(true, Duration.ZERO, List.of(), false);
                start(changes(List.of("a", READ_AT_START)), List.of(), lenient, _ -> Harm.NONE);
                expectEnd(Phase.COMPLETED);
                count.accept(Situation.UNTESTED_KEY_ALLOWED);
            }
            case READ_AFTER_A_RESTART -> {
                start(changes(List.of(READ_AT_START)), List.of(), STRICT, _ -> Harm.NONE);
                completeWithRestarts();
                count.accept(Situation.READ_AFTER_A_RESTART);
            }
            default -> {
                start(changes(List.of("a", UNUSED)), List.of(), strictOrNone(), _ -> Harm.NONE);
                expectEnd(Phase.COMPLETED);
                count.accept(Situation.UNUSED_KEY);
            }
        }
    }

    private void expire(List<Draft> changes, List<Integer> approvals) {
        Duration deadline = soak.multipliedBy(5).plusSeconds(2);
        long due = simulation.now() + deadline.toNanos();
        start(changes, List.of(), new Deployment(false, deadline, approvals, false), _ -> Harm.NONE);
        operator.expectEnd(Phase.ABORTED, deadline.plus(Operator.REACTION));
        Violation.unless(simulation.now() >= due, "a deployment has ended before its deadline");
    }

    /// This episode is the last one, because its hosts do not return.
    private void ordinaryEvents() {
        List<String> keys = someKeys();
        OrdinaryEvents events = new OrdinaryEvents(simulation, applications, operator, keys, random, wanted);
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
                count.accept(Situation.valueOf(program.trait() + "_HOST"));
            } else if (!program.usesAny(keys) && program.hasCheck()) {
                count.accept(Situation.FLAPPING_NON_USER);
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
        boolean usesAll = choose(Situation.SEVERAL_GROUPS, Situation.ONE_GROUP, random.nextBoolean());
        return usesAll ? TESTABLE : List.of(any(TESTABLE));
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
