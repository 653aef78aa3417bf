package dev.rumor.client.cli.deploy;

import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.KeyChange;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RolloutStatus;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ContinuedWait;
import dev.rumor.client.cli.common.MessageOption;
import dev.rumor.client.cli.common.ReconnectingClient;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.signing.UnsignedWrites;
import dev.rumor.client.json.RolloutJson;
import dev.rumor.client.text.HiddenValues;
import dev.rumor.client.text.JsonObject;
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
    CommandBuilder define() {
        CommandBuilder command = new CommandBuilder(action.name().toLowerCase(Locale.ROOT), this, action.description)
                .parameter(positional(0, "ID", true, "See 'rumor rollout list'."), text -> text, text -> id = text);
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
                case ABORT -> print(client, client.abortRollout(id));
                case RESUME -> resume(client);
                case PROMOTE -> print(client, client.promoteRollout(id));
                case APPROVE -> approve(client);
                case UNDO -> undo(daemon);
            }
        }
    }

    private void resume(RumorClient client) {
        RolloutStatus status =
                tolerated.isPresent() ? client.resumeRollout(id, tolerated.getAsInt()) : client.resumeRollout(id);
        if (status.state() == RolloutStatus.State.PAUSED) {
            throw RumorException.failed(RolloutText.result(client.rolloutReport(id)));
        }
        print(client, status);
        if (status.state() == RolloutStatus.State.RUNNING && !json) {
            stdio.printError("the rollout pauses again if a stage has more silent hosts than --tolerate "
                    + status.tolerated() + " allows; 'rumor rollout status --follow " + id + "' waits for the result");
        }
    }

    private void approve(RumorClient client) {
        RolloutReport report = client.approveRollout(id);
        check(report);
        print(client, report, "approved; " + RolloutText.result(report));
    }

    private void undo(ReconnectingClient daemon) {
        RumorClient client = daemon.current();
        RolloutReport report = client.undoRollout(id, message.text());
        print(client, report, "rollout " + id + " undone: its keys have their previous values");
        List<String> keys =
                report.status().changes().stream().map(KeyChange::key).toList();
        UnsignedWrites.warnOfKeys(client, keys, stdio);
        awaitJobs(
                within -> ContinuedWait.run(daemon, within, Duration.ZERO, (each, time) -> each.awaitJobs(keys, time)));
    }

    /// Another end of the rollout can win against the request.
    private void check(RolloutReport report) {
        boolean hasWorked = switch (report.status().state()) {
            case RUNNING, PAUSED -> action == Action.RESUME || action == Action.APPROVE;
            case COMPLETED -> action != Action.ABORT;
            case FAILED, ABORTED, SUPERSEDED -> action == Action.ABORT;
        };
        if (!hasWorked) {
            throw RumorException.failed(RolloutText.result(report));
        }
    }

    private void print(RumorClient client, RolloutStatus status) {
        RolloutReport report = RolloutReport.of(status);
        check(report);
        print(client, report, RolloutText.result(report));
    }

    private void print(RumorClient client, RolloutReport report, String text) {
        HiddenValues hidden = hide.values();
        stdio.out().println(json ? hidden.filter(details(client, report)) : TerminalText.escape(hidden.filter(text)));
        stdio.out().flush();
    }

    /// The change has succeeded, so a failure of this second request must not fail the command.
    private JsonObject details(RumorClient client, RolloutReport known) {
        try {
            return RolloutJson.status(client.rolloutDetails(id));
        } catch (RumorException e) {
            stdio.printError("cannot read the details of the rollout: " + e.getMessage());
            return RolloutJson.status(known.status());
        }
    }
}
