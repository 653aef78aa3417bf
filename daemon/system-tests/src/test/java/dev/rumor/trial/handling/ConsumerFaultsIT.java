package dev.rumor.trial.handling;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/// With `-Dtest.sample=true`, one seed runs instead of five. `-Dconsumers.seed=42` chooses the seed, and
/// `-Dconsumers.launcher=OTHER/rumor` runs the daemons of another build.
@Tag("processes")
class ConsumerFaultsIT {

    private static final int ROUNDS = 2;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    static LongStream seeds() {
        Long chosen = Long.getLong("consumers.seed");
        return chosen != null
                ? LongStream.of(chosen)
                : LongStream.rangeClosed(1, Boolean.getBoolean("test.sample") ? 1 : 5);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noRecordIsSkippedWithoutAGapAndNoResultIsFalse(long seed) {
        History history = new History();
        Hosts hosts = new Hosts(directory);
        try (Steps steps = new Steps(hosts, history, seed);
                hosts) {
            steps.start();
            for (int round = 0; round < ROUNDS; round++) {
                steps.round();
                check(history);
            }
            steps.killAllAndAsk();
            assertThat(check(history).counts())
                    .containsKeys("records", "gaps", "repeats", "replies", "handled waits", "unhandled waits")
                    .containsKeys("results handled", "results failed", "results skipped", "results lost");
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(
                    "seed %d, with the logs in %s: %s%nsteps:%n%s"
                            .formatted(seed, directory, failure.getMessage(), String.join("\n", history.steps)),
                    failure);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aWaitSucceedsOnlyIfEachRunningProgramHasActed(long seed) {
        assertThat(run(seed, fleet -> new ChurnSteps(fleet, seed).run()))
                .containsKeys("handled waits", "unhandled waits", "gaps", "findings of failures", "findings of losses");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noWaitFailsWhileHostsScaleInAndWorkersAreReplaced(long seed) {
        assertThat(run(seed, fleet -> new ScalingSteps(fleet, seed).run())).containsKey("handled waits");
    }

    /// Returns the counts of the model.
    private Map<String, Integer> run(long seed, Consumer<Fleet> steps) {
        Timeline timeline = new Timeline();
        Hosts hosts = new Hosts(directory);
        Throwable failure = null;
        try (Fleet fleet = new Fleet(hosts, timeline);
                hosts) {
            steps.accept(fleet);
        } catch (TestAbortedException skipped) {
            throw skipped;
        } catch (AssertionError | RuntimeException stopped) {
            failure = stopped;
            timeline.errors.add("the steps have ended early: " + stopped.getMessage());
        }
        ProgramModel model = new ProgramModel(timeline);
        System.out.printf("seed %d, %s: %s%n", seed, Timeline.format(timeline.now()), model.counts());
        if (!model.violations().isEmpty()) {
            throw new AssertionError(
                    "seed %d, with the logs in %s:%n%s%nsteps:%n%s"
                            .formatted(
                                    seed,
                                    directory,
                                    String.join("\n", model.violations()),
                                    String.join("\n", timeline.steps)),
                    failure);
        }
        return model.counts();
    }

    private static Model check(History history) {
        Model model = new Model(history);
        List<String> violations = model.violations();
        if (!violations.isEmpty()) {
            throw new AssertionError(violations.size() + " violations, beginning with\n"
                    + String.join("\n", violations.subList(0, Math.min(20, violations.size()))));
        }
        return model;
    }
}
