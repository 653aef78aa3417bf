package dev.rumor.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.cli.common.Stdio;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.simulation.experiment.Experiment;
import dev.rumor.simulation.experiment.ExperimentPlan;
import dev.rumor.simulation.network.Zones;
import dev.rumor.simulation.time.Delay;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SimulationProgressTest {

    private static final String ERASE_LINE = "\r\033[K";
    private static final Duration SLOW = Duration.ofSeconds(2);

    /// Returns the standard error of a simulation.
    ///
    /// @param step the real time between two reports of progress
    private static String run(ExperimentPlan plan, boolean isTerminal, Duration step) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Stdio stdio = new Stdio(InputStream.nullInputStream(), out, err, descriptor -> isTerminal);
        AtomicLong clock = new AtomicLong();
        SimulationProgress progress = new SimulationProgress(stdio, plan, false, () -> clock.addAndGet(step.toNanos()));
        Experiment.run(plan, progress);
        progress.erase();
        stdio.out().flush();
        assertThat(out.size()).isZero();
        return err.toString(StandardCharsets.UTF_8);
    }

    private static ExperimentPlan plan(double rate, Optional<Duration> detectAfter) {
        Delay delay = Delay.constant(Duration.ofMillis(1));
        return new ExperimentPlan(
                8,
                Settings.Gossip.DEFAULT,
                Settings.Tree.DEFAULT,
                rate,
                100,
                Quorum.ALL,
                0,
                delay,
                delay,
                List.of(),
                0,
                Duration.ofSeconds(20),
                1,
                true,
                false,
                Zones.NONE,
                detectAfter);
    }

    @Test
    void aTerminalShowsEachPhaseInOneLine() {
        assertThat(run(plan(5, Optional.of(Duration.ZERO)), true, SLOW))
                .containsSubsequence(
                        ERASE_LINE + "1 of 8 nodes started",
                        ERASE_LINE + "the nodes form the cluster, ",
                        ERASE_LINE + "0 % of 20 s simulated, 0 records, ",
                        " % of 20 s simulated, 50 records, ",
                        ERASE_LINE + "waiting until all nodes have all records, ")
                .endsWith(ERASE_LINE)
                .doesNotContain("\n");
    }

    @Test
    void theSpeedOfALargeClusterIsNotRoundedToZero() {
        assertThat(SimulationSummary.speed(Duration.ofSeconds(30), Duration.ofSeconds(750)))
                .isEqualTo("0.04 times as fast as real time");
        assertThat(SimulationSummary.speed(Duration.ofSeconds(30), Duration.ofSeconds(20)))
                .isEqualTo("1.5 times as fast as real time");
    }

    @Test
    void aShortRunShowsNothing() {
        assertThat(run(plan(0, Optional.empty()), true, Duration.ofMillis(1))).isEmpty();
    }

    @Test
    void aLongRunSuggestsTheOptionOnceEvenWithoutATerminal() {
        assertThat(run(plan(0, Optional.empty()), false, SLOW))
                .matches("rumor: the failure detector sends \\d+ % of the messages; for a faster run without it,"
                        + " add --detect-after 2s\n");
    }

    @Test
    void theOptionIsNotSuggestedIfRecordsCauseMostMessages() {
        assertThat(run(plan(50, Optional.empty()), false, Duration.ofMillis(100)))
                .isEmpty();
    }
}
