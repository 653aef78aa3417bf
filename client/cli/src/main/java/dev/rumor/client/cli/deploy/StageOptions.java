package dev.rumor.client.cli.deploy;

import static dev.rumor.client.cli.common.CommandBuilder.named;

import dev.rumor.client.KeyChange;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutStage;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.MessageOption;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.OptionSpec;

/// The options that `deploy` and `rollout start` share.
@NullMarked
final class StageOptions {

    private List<RolloutStage> stages = RolloutStage.parseList(RolloutPlan.DEFAULT_STAGES);
    private Duration soak = RolloutPlan.DEFAULT_SOAK;
    private int tolerated;
    private final MessageOption message = new MessageOption();
    private final OptionSpec services = CommandBuilder.repeatable(
            "--service", "NAME", "The hosts of this service are the users of the keys, and its checks are gates.");

    CommandBuilder addTo(CommandBuilder command) {
        String stagesHelp = "The hosts of each stage, including earlier ones: a number, a percentage, tag:NAME, "
                + "tag:NAME=VALUE or all. Default: " + RolloutPlan.DEFAULT_STAGES.replace("%", "%%") + ".";
        String soakHelp = "For how long the gates must hold in each stage. Default: " + Quantity.format(soak) + ".";
        command.option(named("--stages", "LIST", stagesHelp), RolloutStage::parseList, list -> stages = list)
                .option(named("--soak", "DURATION", soakHelp), Quantity::parseTimeout, time -> soak = time)
                .option(services);
        return addTolerate(message.addTo(command), count -> tolerated = count);
    }

    RolloutPlan plan(List<KeyChange> changes) {
        return new RolloutPlan(changes, stages, soak, tolerated, message.text(), CommandBuilder.values(services));
    }

    int count() {
        return stages.size();
    }

    void warnOfUnselectedHosts(Stdio stdio) {
        if (!stages.contains(RolloutStage.all()) && !stages.contains(RolloutStage.percent(100))) {
            stdio.printError("after the last stage, all other hosts get the values at once");
        }
    }

    static CommandBuilder addTolerate(CommandBuilder command, Consumer<Integer> field) {
        return command.option(
                named("--tolerate", "N", "Do not pause if at most N hosts do not report."),
                StageOptions::parseCount,
                field);
    }

    private static Integer parseCount(String text) {
        if (!text.matches("[0-9]{1,6}")) {
            throw new IllegalArgumentException("must be a number of hosts from 0 to 999999, not '" + text + "'");
        }
        return Integer.valueOf(text);
    }
}
