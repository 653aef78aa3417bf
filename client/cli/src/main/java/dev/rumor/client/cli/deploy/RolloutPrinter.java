package dev.rumor.client.cli.deploy;

import static dev.rumor.client.cli.common.CommandBuilder.named;

import dev.rumor.client.RolloutReport;
import dev.rumor.client.cli.common.Output;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.json.RolloutJson;
import dev.rumor.client.text.HiddenValues;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.TerminalText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Prints the changes of a rollout as lines, which suit both a terminal and a log. The number of lines does not grow
/// with the size of a large stage.
@NullMarked
final class RolloutPrinter {

    /// A large stage reports its healthy hosts in this number of steps.
    private static final int STEPS = 10;

    /// The cause of a wait can change with each host. Some CI systems end a job that prints nothing.
    private static final Duration MIN_PAUSE = Duration.ofSeconds(5);

    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    private final Stdio stdio;
    private final boolean json;
    private final HiddenValues hidden;
    private @Nullable RolloutReport last;
    private int begunStages;
    private String shownWait = "";
    private Duration shownTimeLeft = Duration.ZERO;

    RolloutPrinter(Stdio stdio, boolean json, HiddenValues hidden) {
        this.stdio = stdio;
        this.json = json;
        this.hidden = hidden;
    }

    synchronized void show(RolloutReport report) {
        if (!json) {
            List<String> lines = lines(report);
            if (report.isUndone()) {
                lines.add("rollout " + report.id() + " was undone afterwards");
            }
            print(stdio, out -> lines.forEach(line -> out.println(TerminalText.escape(line))));
        } else if (last == null || report.hasChangedSince(last)) {
            print(stdio, out -> out.println(RolloutJson.status(report, hidden)));
        }
        last = report;
    }

    /// Prints why a deployment waits, unless the last such line is recent.
    ///
    /// @param timeLeft until the deadline
    synchronized void showWait(Duration timeLeft) {
        if (json || last == null || last.state().hasEnded() || last.waitingFor().isEmpty()) {
            return;
        }
        Duration pause = last.waitingFor().equals(shownWait) ? MAX_PAUSE : MIN_PAUSE;
        if (shownWait.isEmpty() || shownTimeLeft.minus(timeLeft).compareTo(pause) >= 0) {
            shownWait = last.waitingFor();
            shownTimeLeft = timeLeft;
            String remaining =
                    last.remaining().isZero() ? "" : "at least " + Quantity.format(last.remaining()) + " remaining, ";
            String line =
                    "  waiting for " + shownWait + " (" + remaining + "deadline in " + Quantity.format(timeLeft) + ")";
            print(stdio, out -> out.println(TerminalText.escape(line)));
        }
    }

    static void print(Stdio stdio, Consumer<Output> lines) {
        try {
            lines.accept(stdio.out());
            stdio.out().flush();
        } catch (Output.PipeClosedException closed) {
            // Other commands now exit with code 0, which here would mean that the values are stable.
        }
    }

    private List<String> lines(RolloutReport report) {
        List<String> lines = new ArrayList<>();
        if (last == null) {
            lines.add("rollout " + report.id() + " of " + RolloutText.keys(report, RolloutText.MAX_NAMES)
                    + ", soak time " + Quantity.format(report.soak()));
        }
        for (int stage = 0; stage <= report.stage() && !report.hosts().isEmpty(); stage++) {
            addStage(lines, report, stage);
        }
        // The plan of a deployment has already listed these hosts.
        List<String> listed = last != null
                ? RolloutText.unawaitedHosts(last)
                : report.deployment().isPresent() ? RolloutText.unawaitedHosts(report) : List.of();
        RolloutText.unawaitedHosts(report).stream()
                .filter(line -> !listed.contains(line))
                .forEach(lines::add);
        // An unsuccessful end is the error of the command.
        boolean isError = report.state().hasEnded() && !report.hasSucceeded();
        if (hasNewState(report) && !isError) {
            lines.add(RolloutText.result(report, hidden));
        }
        return lines;
    }

    private boolean hasNewState(RolloutReport report) {
        if (last == null) {
            return report.state() != RolloutReport.State.RUNNING;
        }
        return report.state() != last.state()
                || report.awaitsApproval() && (!last.awaitsApproval() || report.stage() != last.stage());
    }

    private void addStage(List<String> lines, RolloutReport report, int stage) {
        List<RolloutReport.Host> hosts = RolloutText.hostsOf(report, stage);
        if (stage == begunStages) {
            lines.add("stage " + RolloutText.stage(report, stage) + ": " + RolloutText.names(hosts));
            begunStages++;
            shownWait = "";
            boolean isSoaking = hosts.stream().anyMatch(host -> host.state() == RolloutReport.HostState.SOAKING);
            if (isSoaking && !report.state().hasEnded() && report.deployment().isEmpty() && stdio.printsToTerminal()) {
                lines.add("  soaking for " + Quantity.format(report.soak()));
            }
        }
        addHosts(lines, last == null ? List.of() : last.hostsOf(stage), hosts);
    }

    private void addHosts(List<String> lines, List<RolloutReport.Host> before, List<RolloutReport.Host> now) {
        Set<RolloutReport.Host> known = new HashSet<>(before);
        int total = now.size();
        RolloutText.byState(now).forEach((state, hosts) -> {
            if (state == RolloutReport.HostState.WAITING || state == RolloutReport.HostState.SOAKING) {
                return;
            }
            long earlier = before.stream().filter(host -> host.state() == state).count();
            int named = state == RolloutReport.HostState.HEALTHY && total > RolloutText.MAX_NAMES
                    ? 0
                    : RolloutText.MAX_NAMES;
            hosts.stream()
                    .filter(host -> !known.contains(host))
                    .limit(Math.max(0, named - earlier))
                    .forEach(host -> lines.add("  " + host.name() + " " + state.label()
                            + (host.reason().isEmpty()
                                    ? ""
                                    : ": " + hidden.reason(host.reason(), host.reasonWithoutOutput()))));
            if (hosts.size() > named && (earlier <= named || STEPS * hosts.size() / total > STEPS * earlier / total)) {
                lines.add("  " + Quantity.number(hosts.size()) + " of " + Quantity.number(total) + " " + state.label());
            }
        });
    }
}
