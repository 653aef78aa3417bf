package dev.rumor.trial.handling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Daemons, links, files and handlers fail.
@Tag("processes")
class ConsumerFaultsIT extends ConsumerTrial {

    private static final int ROUNDS = 2;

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
