package dev.rumor.client.cli.deploy;

import static dev.rumor.client.cli.common.CommandBuilder.named;

import dev.rumor.client.RolloutStatus;
import dev.rumor.client.cli.common.Output;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.RolloutJson;
import dev.rumor.client.text.TerminalText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Prints the changes of a rollout as lines, which suit both a terminal and a log. The number of lines does not grow
/// with the size of a large stage.
@NullMarked
final class RolloutPrinter {

    /// A large stage reports its healthy hosts in this number of steps.
    private static final int STEPS = 10;

    private final Stdio stdio;
    private final boolean json;
    private @Nullable RolloutStatus last;
    private int begunStages;

    RolloutPrinter(Stdio stdio, boolean json) {
        this.stdio = stdio;
        this.json = json;
    }

    void show(RolloutStatus status) {
        try {
            if (!json) {
                lines(status).forEach(line -> stdio.out().println(TerminalText.escape(line)));
            } else if (!status.equals(last)) {
                stdio.out().println(RolloutJson.status(status));
            }
            stdio.out().flush();
        } catch (Output.PipeClosedException closed) {
            // Other commands now exit with code 0, which here would mean that the values are stable.
        }
        last = status;
    }

    private List<String> lines(RolloutStatus status) {
        List<String> lines = new ArrayList<>();
        if (last == null) {
            lines.add("rollout " + status.id() + " of " + RolloutText.keys(status, RolloutText.MAX_NAMES)
                    + ", soak time " + Quantity.format(status.soak()));
        }
        for (int stage = 0; stage <= status.stage(); stage++) {
            List<RolloutStatus.Host> hosts = status.hostsOf(stage);
            if (stage == begunStages) {
                lines.add("stage " + RolloutText.stage(status, stage) + ": " + RolloutText.names(hosts));
                begunStages++;
                boolean isSoaking = hosts.stream().anyMatch(host -> host.state() == RolloutStatus.HostState.SOAKING);
                if (isSoaking && !status.state().hasEnded() && stdio.printsToTerminal()) {
                    lines.add("  soaking for " + Quantity.format(status.soak()));
                }
            }
            addHosts(lines, last == null ? List.of() : last.hostsOf(stage), hosts);
        }
        RolloutStatus.State state = status.state();
        // An unsuccessful end is the error of the command.
        boolean isError = state.hasEnded() && state != RolloutStatus.State.COMPLETED;
        if (state != (last == null ? RolloutStatus.State.RUNNING : last.state()) && !isError) {
            lines.add(RolloutText.result(status));
        }
        return lines;
    }

    private static void addHosts(List<String> lines, List<RolloutStatus.Host> before, List<RolloutStatus.Host> now) {
        Set<RolloutStatus.Host> known = new HashSet<>(before);
        int total = now.size();
        RolloutText.byState(now).forEach((state, hosts) -> {
            if (state == RolloutStatus.HostState.WAITING || state == RolloutStatus.HostState.SOAKING) {
                return;
            }
            long earlier = before.stream().filter(host -> host.state() == state).count();
            int named = state == RolloutStatus.HostState.HEALTHY && total > RolloutText.MAX_NAMES
                    ? 0
                    : RolloutText.MAX_NAMES;
            hosts.stream()
                    .filter(host -> !known.contains(host))
                    .limit(Math.max(0, named - earlier))
                    .forEach(host -> lines.add("  " + host.name() + " " + state.label()
                            + (host.reason().isEmpty() ? "" : ": " + host.reason())));
            if (hosts.size() > named && (earlier <= named || STEPS * hosts.size() / total > STEPS * earlier / total)) {
                lines.add("  " + Quantity.number(hosts.size()) + " of " + Quantity.number(total) + " " + state.label());
            }
        });
    }
}
