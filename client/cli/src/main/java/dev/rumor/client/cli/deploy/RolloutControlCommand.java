package dev.rumor.client.cli.deploy;

import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.RolloutReport;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ContinuedWait;
import dev.rumor.client.cli.common.MessageOption;
import dev.rumor.client.cli.common.ReconnectingClient;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.signing.UnsignedWrites;
import dev.rumor.client.json.RolloutJson;
import dev.rumor.client.text.TerminalText;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;

/// The commands that change a rollout.
@NullMarked
final class RolloutControlCommand extends RolloutCommand {

    enum Action {
        ABORT("End a rollout. All hosts return to the stable values."),
        RESUME("Continue a paused rollout. This node then advances it."),
        PROMOTE("Make the values of a rollout stable, without the remaining stages."),
        APPROVE("Continue a deployment that waits for an approval."),
        UNDO("Restore the values before a completed rollout, on all hosts at once.");

        private final String description;

        Action(String description) {
            this.description = description;
        }
    }

    private final Action action;
    private final MessageOption message = new MessageOption();
    private String id = "";
    private OptionalInt tolerated = OptionalInt.empty();

    RolloutControlCommand(Stdio stdio, Action action) {
        super(stdio);
        this.action = action;
    }

    @Override
    CommandBuilder defineOwn() {
        CommandBuilder command = new CommandBuilder(action.name().toLowerCase(Locale.ROOT), this, action.description)
                .parameter(positional(0, "ID", true, "See 'rumor rollout list'."), text -> id = text);
        return switch (action) {
            case RESUME -> StageOptions.addTolerate(command, count -> tolerated = OptionalInt.of(count));
            case UNDO -> waitOptions.addHandledTo(message.addTo(command));
            default -> command;
        };
    }

    @Override
    void run() {
        try (ReconnectingClient daemon = connectForWait()) {
            RumorClient client = daemon.current();
            switch (action) {
                case ABORT -> print(client.abortRollout(id));
                case RESUME -> resume(client);
                case PROMOTE -> print(client.promoteRollout(id));
                case APPROVE -> approve(client);
                case UNDO -> undo(daemon);
            }
        }
    }

    private void resume(RumorClient client) {
        RolloutReport report =
                tolerated.isPresent() ? client.resumeRollout(id, tolerated.getAsInt()) : client.resumeRollout(id);
        if (report.state() == RolloutReport.State.PAUSED) {
            throw RumorException.failed(RolloutText.result(report, hidden()));
        }
        print(report);
        if (report.state() == RolloutReport.State.RUNNING && !json) {
            stdio.printError("the rollout pauses again if a stage has more silent hosts than --tolerate "
                    + report.tolerated() + " allows; 'rumor rollout status --follow " + id + "' waits for the result");
        }
    }

    private void approve(RumorClient client) {
        RolloutReport report = client.approveRollout(id);
        check(report);
        print(report, "approved; " + RolloutText.result(report, hidden()));
    }

    private void undo(ReconnectingClient daemon) {
        RumorClient client = daemon.current();
        RolloutReport report = client.undoRollout(id, message.text());
        print(report, "rollout " + id + " undone: its keys have their previous values");
        List<String> keys = report.keys();
        UnsignedWrites.warnOfKeys(client, keys, stdio);
        awaitJobs(
                within -> ContinuedWait.run(daemon, within, Duration.ZERO, (each, time) -> each.awaitJobs(keys, time)));
    }

    /// Another end of the rollout can win against the request.
    private void check(RolloutReport report) {
        boolean hasWorked = switch (report.state()) {
            case RUNNING, PAUSED -> action == Action.RESUME || action == Action.APPROVE;
            case COMPLETED -> action != Action.ABORT;
            case FAILED, ABORTED, SUPERSEDED -> action == Action.ABORT;
        };
        if (!hasWorked) {
            throw RumorException.failed(RolloutText.result(report, hidden()));
        }
    }

    private void print(RolloutReport report) {
        check(report);
        print(report, RolloutText.result(report, hidden()));
    }

    private void print(RolloutReport report, String text) {
        stdio.out().println(json ? RolloutJson.status(report, hidden()) : TerminalText.escape(text));
        stdio.out().flush();
    }
}
