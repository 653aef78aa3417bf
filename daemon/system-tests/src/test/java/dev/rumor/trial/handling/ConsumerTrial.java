package dev.rumor.trial.handling;

import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/// Each seed takes minutes, so each kind of run has a class of its own, and the classes run at the same time.
///
/// With `-Dtest.sample=true`, one seed runs instead of five. `-Dconsumers.seed=42` chooses the seed, and
/// `-Dconsumers.launcher=OTHER/rumor` runs the daemons of another build.
abstract class ConsumerTrial {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    static LongStream seeds() {
        Long chosen = Long.getLong("consumers.seed");
        return chosen != null
                ? LongStream.of(chosen)
                : LongStream.rangeClosed(1, Boolean.getBoolean("test.sample") ? 1 : 5);
    }

    /// Returns the counts of the model.
    Map<String, Integer> run(long seed, Consumer<Fleet> steps) {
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
}
