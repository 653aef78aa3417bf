package dev.rumor.frameworks;

import dev.rumor.frameworks.Scenario.Phase;
import dev.rumor.node.TestTimeout;
import dev.rumor.trial.fleet.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.stream.Stream;

/// The part of [FrameworksIT] that runs in a [Sandbox], whose end also ends all hosts.
final class SandboxMain {

    static final String VIOLATIONS = "violations.txt";

    private SandboxMain() {}

    /// @param arguments the directory of the run, that of the database, `rumor` or `local`, and the phases
    public static void main(String[] arguments) {
        Sandbox.endWithParent();
        TestTimeout.setDefault();
        try {
            run(Path.of(arguments[0]), Path.of(arguments[1]), arguments[2], arguments[3].split(","));
            System.exit(0);
        } catch (Throwable e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    private static void run(Path directory, Path database, String cache, String[] phases)
            throws IOException, InterruptedException {
        Fleet fleet = new Fleet(directory, database, cache);
        History history = new History();
        try (Load load = new Load(fleet.applications, history)) {
            Scenario scenario = new Scenario(fleet, load, history);
            StallMeter.start(history, directory);
            for (String phase : phases) {
                System.out.printf("%s begins at %d ms, %s%n", phase, history.now(), Instant.now());
                scenario.run(Phase.valueOf(phase));
            }
        } finally {
            Stream<String> events = Stream.of(history.expectations, history.saves, history.reads, history.stalls)
                    .flatMap(Collection::stream)
                    .map(Object::toString);
            Files.write(directory.resolve("history.txt"), events.toList());
            Checker checker = new Checker(history);
            Files.write(directory.resolve(VIOLATIONS), checker.violations());
            checker.report().forEach(System.out::println);
        }
    }
}
