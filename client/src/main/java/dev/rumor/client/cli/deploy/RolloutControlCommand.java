package dev.rumor.client.cli.deploy;

import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.RolloutStatus;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.RolloutJson;
import dev.rumor.client.text.TerminalText;
import java.util.Locale;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;

/// The commands that change an open rollout.
@NullMarked
final class RolloutControlCommand extends RolloutCommand {

    enum Action {
        ABORT("End a rollout. All hosts return to the stable values."),
        RESUME("Continue a paused rollout. This node then advances it."),
        PROMOTE("Make the values of a rollout stable, without the remaining stages.");

        private final String description;

        Action(String description) {
            this.description = description;
        }
    }

    private final Action action;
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
        return action == Action.RESUME ? addTolerate(command, count -> tolerated = OptionalInt.of(count)) : command;
    }

    @Override
    void run() {
        RolloutStatus status = request();
        // Another end of the rollout can win against this request.
        boolean hasWorked = switch (action) {
            case ABORT -> status.state().hasEnded() && status.state() != RolloutStatus.State.COMPLETED;
            case RESUME ->
                status.state() == RolloutStatus.State.RUNNING || status.state() == RolloutStatus.State.COMPLETED;
            case PROMOTE -> status.state() == RolloutStatus.State.COMPLETED;
        };
        if (!hasWorked) {
            throw RumorException.failed(RolloutText.result(status));
        }
        stdio.out().println(json ? RolloutJson.status(status) : TerminalText.escape(RolloutText.result(status)));
        stdio.out().flush();
        if (status.state() == RolloutStatus.State.RUNNING && !json) {
            stdio.printError("the rollout pauses again if a stage has more silent hosts than --tolerate "
                    + status.tolerated() + " allows; 'rumor rollout status --follow " + id + "' waits for the result");
        }
    }

    private RolloutStatus request() {
        try (RumorClient client = node.connect()) {
            return switch (action) {
                case ABORT -> client.abortRollout(id);
                case RESUME ->
                    tolerated.isPresent() ? client.resumeRollout(id, tolerated.getAsInt()) : client.resumeRollout(id);
                case PROMOTE -> client.promoteRollout(id);
            };
        }
    }
}
