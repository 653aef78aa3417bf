package dev.rumor.simulation.detection;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Commit;
import dev.rumor.simulation.SimulatedHost;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Checks that no verdict and no member entry changes in a [SteadyState], and that the nodes send only the messages
/// of an idle cluster.
final class StabilityCheck {

    private final Consumer<String> violations;

    /// Simulated clients never give up. While one waits for a number of members, its node asks the root of the tree.
    private final Map<Long, SimulatedHost> countedWaits = new HashMap<>();

    StabilityCheck(Consumer<String> violations) {
        this.violations = violations;
    }

    void verdictChanged(ProcessView judge, ProcessView.@Nullable Verdict before, ProcessView.Verdict after) {
        String name = after.member().name();
        if (before == null || before.isAbsent() == after.isAbsent()) {
            report(judge.host + " gets a new entry of " + name);
        } else {
            report(name + (after.isAbsent() ? " turns absent at " : " returns at ") + judge.host);
        }
    }

    void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        if (event instanceof Event.BroadcastRequested request
                && request.quorum().count() > 1) {
            countedWaits.put(request.request(), host);
        }
        for (int k = 0; k < effects.size() && !countedWaits.isEmpty(); k++) {
            switch (effects.get(k)) {
                case Effect.Confirm confirm -> countedWaits.remove(confirm.request());
                case Effect.Reject reject -> countedWaits.remove(reject.request());
                default -> {}
            }
        }
    }

    void processEnded(SimulatedHost host) {
        countedWaits.values().removeIf(host::equals);
    }

    void messageSent(SimulatedHost from, SimulatedHost to, Message message) {
        if (!isIdle(message)) {
            report(from + " sends " + message + " to " + to);
        }
    }

    private void report(String change) {
        violations.accept(
                change + ", although the cluster has been constant for " + SteadyState.SETTLE.toSeconds() + " s");
    }

    /// Dials and comparisons never end. A comparison is larger while two members differ, for example in the
    /// tombstones that they have removed. [IdleCostCheck] limits the bytes of all these messages.
    private boolean isIdle(Message message) {
        return switch (message) {
            case Message.Heartbeat _, Message.Ping _, Message.Pong _, Message.Digest _ -> true;
            case Message.Hello _, Message.Refusal _, Message.Attach _, Message.Vector _ -> true;
            case Message.StateSync _, Message.Entries _, Message.EntryIds _, Message.Summary _ -> true;
            // Like a vector that asks for receipts, a relayed query repeats while a majority is absent.
            case Message.Relayed relayed ->
                relayed.statements().receipts().stream()
                        .allMatch(each -> each.member().equals(each.origin()));
            case Message.StatusQuery _, Message.StatusAnswer _ -> !countedWaits.isEmpty();
            case Message.Commits commits -> commits.commits().stream().noneMatch(Commit::isComplete);
            case Message.DirectoryQuery _,
                    Message.Subscribe _,
                    Message.InTransit _,
                    Message.Query _,
                    Message.QueryAnswer _,
                    Message.AccessSync _,
                    Message.Checkpoint _,
                    Message.CheckpointReceipts _,
                    Message.DirectoryStatus _,
                    Message.Claim _,
                    Message.Fetch _,
                    Message.History _,
                    Message.Receipts _,
                    Message.Reports _,
                    Message.ReportIds _,
                    Message.Runs _,
                    Message.Unavailable _ -> false;
        };
    }
}
