package dev.rumor.simulation.swarm;

import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.script.Script;
import dev.rumor.simulation.script.Shrinker;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Saves a failing run as a short scenario file.
final class Reproduction {

    /// A saved scenario runs with this number of seeds, because a change of the code changes the timing of each one.
    static final int TIMINGS = 4;

    private Reproduction() {}

    static Stream<Script> timings(Script script) {
        return IntStream.range(0, TIMINGS).mapToObj(k -> script.withSeed(script.seed() + k));
    }

    static Optional<Throwable> failure(Script script) {
        return failure(new ScenarioRun(script, _ -> List.of()));
    }

    static Optional<Throwable> failure(ScenarioRun run) {
        try {
            run.run();
            return Optional.empty();
        } catch (RuntimeException | AssertionError | StackOverflowError cause) {
            return Optional.of(cause);
        }
    }

    /// The check that has failed, and the plain words of its message up to the first value or list.
    static String kind(Throwable cause) {
        String place = Stream.of(cause.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("dev.rumor")
                        && !frame.getClassName().equals(Violation.class.getName()))
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .findFirst()
                .orElse("");
        return Stream.of(String.valueOf(cause.getMessage())
                        .split("[\\[{(=]", 2)[0]
                        .split(" "))
                .filter(word -> word.matches("[a-z]+[:,]?"))
                .collect(Collectors.joining(" ", place + " ", ""));
    }

    /// Returns the content of the file, or nothing if the run succeeds.
    static Optional<String> shrink(ScenarioRun run, BooleanSupplier shouldStop) {
        return shrink(run, Reproduction::failure, shouldStop);
    }

    /// @param replay runs a shorter script, and returns its failure
    static Optional<String> shrink(
            ScenarioRun run, Function<Script, Optional<Throwable>> replay, BooleanSupplier shouldStop) {
        return failure(run).map(cause -> {
            Predicate<Script> fails =
                    script -> replay.apply(script).map(Reproduction::kind).equals(Optional.of(kind(cause)));
            Script shortest = Shrinker.shrink(run.script(), fails, shouldStop);
            return "# %s\n# %d of %d timings had this failure.\n%s"
                    .formatted(
                            Swarm.describe(replay.apply(shortest).orElse(cause)),
                            timings(shortest).filter(fails).count(),
                            TIMINGS,
                            shortest);
        });
    }
}
