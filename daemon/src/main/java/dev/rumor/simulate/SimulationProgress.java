package dev.rumor.simulate;

import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.Quantity;
import dev.rumor.simulation.experiment.Experiment;
import dev.rumor.simulation.experiment.ExperimentPlan;
import dev.rumor.simulation.experiment.ExperimentProgress;
import java.time.Duration;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// Shows the progress in one line on a terminal, and the committed versions with `--versions`. Suggests
/// `--detect-after` once if the failure detector slows a long run.
@NullMarked
public final class SimulationProgress implements Experiment.ProgressListener {

    private static final long FIRST_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long INTERVAL_NANOS = Duration.ofMillis(200).toNanos();
    private static final long LONG_RUN_NANOS = Duration.ofSeconds(30).toNanos();

    /// Below this share of the messages, a run without the detector is not much faster.
    private static final double MIN_DETECTOR_SHARE = 1.0 / 3;

    private static final String ERASE_LINE = "\r\033[K";

    private final Stdio stdio;
    private final ExperimentPlan plan;
    private final boolean printsVersions;
    private final LongSupplier clock;
    private final long startNanos;
    private long nextNanos;
    private boolean isShown;
    private boolean hasSuggested;

    /// @param clock real time in nanoseconds
    public SimulationProgress(Stdio stdio, ExperimentPlan plan, boolean printsVersions, LongSupplier clock) {
        this.stdio = stdio;
        this.plan = plan;
        this.printsVersions = printsVersions;
        this.clock = clock;
        this.startNanos = clock.getAsLong();
        this.nextNanos = startNanos + FIRST_NANOS;
    }

    /// The real time since the start.
    public Duration elapsed() {
        return Duration.ofNanos(clock.getAsLong() - startNanos);
    }

    @Override
    public void progressed(ExperimentProgress progress) {
        long now = clock.getAsLong();
        if (now < nextNanos) {
            return;
        }
        nextNanos = now + INTERVAL_NANOS;
        if (!hasSuggested && now - startNanos >= LONG_RUN_NANOS && progress.detectorShare() >= MIN_DETECTOR_SHARE) {
            suggestOption(progress.detectorShare());
        }
        isShown = isShown || stdio.showsProgress(printsVersions);
        if (isShown) {
            stdio.writeError(ERASE_LINE + describe(progress, now - startNanos));
        }
    }

    private void suggestOption(double share) {
        hasSuggested = true;
        erase();
        stdio.printError("the failure detector sends " + Math.round(100 * share)
                + " % of the messages; for a faster run without it, add --detect-after 2s");
    }

    private String describe(ExperimentProgress progress, long realNanos) {
        String time = Quantity.format(progress.time());
        return switch (progress.phase()) {
            case FORMING ->
                progress.startedNodes() < plan.nodes()
                        ? Quantity.number(progress.startedNodes()) + " of " + Quantity.number(plan.nodes())
                                + " nodes started"
                        : "the nodes form the cluster, " + time + " simulated";
            case BROADCASTING ->
                String.format(
                        Locale.ROOT,
                        "%.0f %% of %s simulated, %s records, %s",
                        100.0 * progress.time().toNanos() / plan.duration().toNanos(),
                        Quantity.format(plan.duration()),
                        Quantity.number(progress.records()),
                        SimulationSummary.speed(progress.time(), Duration.ofNanos(realNanos)));
            case SETTLING -> "waiting until all nodes have all records, " + time + " simulated";
        };
    }

    /// Removes the line of the progress. Call this before other output.
    public void erase() {
        if (isShown) {
            stdio.writeError(ERASE_LINE);
        }
    }

    @Override
    public void recordReachedAllNodes(int number, long afterNanos) {
        if (printsVersions) {
            stdio.out()
                    .println(String.format(
                            Locale.ROOT,
                            "committed version %d on %d/%d nodes in %s",
                            number,
                            plan.nodes(),
                            plan.nodes(),
                            SimulationSummary.time(afterNanos)));
        }
    }
}
