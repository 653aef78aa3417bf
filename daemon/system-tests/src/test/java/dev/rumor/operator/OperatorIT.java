package dev.rumor.operator;

import static org.assertj.core.api.Assertions.fail;

import dev.rumor.deploy.Checkout;
import dev.rumor.node.TestTimeout;
import dev.rumor.releases.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Checks that exit code 0 and "ok" from `rumor doctor` are true, whatever an operator has done before. The seed
/// repeats the actions, but not their timing.
@Tag("processes")
class OperatorIT {

    private static final long SEED = Long.parseLong(System.getProperty("operator.seed", "1"));
    private static final Path LAUNCHER = Checkout.ROOT.resolve(System.getProperty("operator.launcher", "rumor"));
    private static final Duration PATIENCE =
            Duration.ofSeconds(number("operator.patience", TestTimeout.LIMIT.toSeconds()));

    /// Up to this number of failures, the remaining steps continue in a new cluster.
    private static final int MAX_FAILURES = number("operator.failures", 1);

    private static final int MAX_ATTEMPTS = 20;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final Random random = new Random(SEED);
    private final Set<Object> effective = new HashSet<>();
    private final List<String> journal = Collections.synchronizedList(new ArrayList<>());
    private int step;
    private String title;

    @Test
    @Timeout(value = 50, unit = TimeUnit.MINUTES)
    void eachSuccessIsTrue() throws IOException {
        run(
                shuffled(Action.values()),
                List.of("h1", "h2"),
                (fleet, terminal) -> new Operator(fleet, terminal, PATIENCE));
    }

    /// With three hosts, a bad value can pass one host that does not use it, and then reach two that do.
    @Test
    @Timeout(value = 50, unit = TimeUnit.MINUTES)
    void jobsHaveTheReportedFiles() throws IOException {
        run(
                shuffled(JobAction.values()),
                List.of("h1", "h2", "h3"),
                (fleet, terminal) -> new JobOperator(fleet, terminal, PATIENCE));
    }

    /// Returns rounds that have each action once, so that even a short run has all of them.
    private <A> List<A> shuffled(A[] kinds) {
        int count = number("operator.steps", kinds.length);
        List<A> actions = new ArrayList<>();
        while (actions.size() < count) {
            List<A> round = new ArrayList<>(List.of(kinds));
            Collections.shuffle(round, random);
            actions.addAll(round);
        }
        return actions.subList(0, count);
    }

    private <A> void run(List<A> actions, List<String> hosts, BiFunction<Fleet, Terminal, Scenario<A>> scenario)
            throws IOException {
        List<String> failures = new ArrayList<>();
        Throwable cause = null;
        do {
            announce("start of a new cluster");
            Path home = Files.createDirectory(directory.resolve("cluster" + failures.size()));
            Terminal terminal = new Terminal(new Release("tested", LAUNCHER, LAUNCHER.getParent()), home, this::note);
            try (Fleet fleet = new Fleet(terminal, hosts);
                    Scenario<A> operator = scenario.apply(fleet, terminal)) {
                runCluster(operator, actions);
            } catch (AssertionError | RuntimeException failure) {
                note("FAILED: " + failure.getMessage());
                failures.add(title + ": " + failure.getMessage());
                cause = failure;
            }
        } while (step < actions.size() && failures.size() < MAX_FAILURES);
        if (cause != null) {
            String heading =
                    "-Doperator.seed=%d -Doperator.steps=%d, logs in %s".formatted(SEED, actions.size(), directory);
            fail(String.join("\n\n", heading, String.join("\n", failures), String.join("\n", journal)), cause);
        }
    }

    private <A> void runCluster(Scenario<A> operator, List<A> actions) {
        operator.begin();
        while (step < actions.size()) {
            perform(operator, actions.get(step));
        }
        actions.forEach(action -> requireEffect(operator, action));
        announce("repair of all machines");
        operator.end();
    }

    /// A product that refuses every command would satisfy the model. So each action must work in a repaired fleet.
    private <A> void requireEffect(Scenario<A> operator, A action) {
        for (int attempt = 0; !effective.contains(action); attempt++) {
            Checker.require(attempt < MAX_ATTEMPTS, "%s never succeeds", action);
            operator.repairAll();
            perform(operator, operator.ordinaryChange());
            perform(operator, action);
        }
    }

    private <A> void perform(Scenario<A> operator, A action) {
        announce("step " + ++step + ", " + action);
        if (operator.step(action, random.nextLong())) {
            effective.add(action);
        }
    }

    private void announce(String text) {
        title = text;
        note(text);
    }

    private void note(String line) {
        journal.add(line);
        if (Boolean.getBoolean("operator.trace")) {
            System.out.println(line);
        }
    }

    /// Unlike `Integer.getInteger`, this method does not ignore an invalid value.
    private static int number(String property, long defaultValue) {
        return Integer.parseInt(System.getProperty(property, String.valueOf(defaultValue)));
    }
}
