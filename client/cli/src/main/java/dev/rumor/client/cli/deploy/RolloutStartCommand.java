package dev.rumor.client.cli.deploy;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.KeyChange;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RumorClient;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.formats.InputKey;
import dev.rumor.client.cli.formats.KeyLine;
import dev.rumor.client.cli.formats.KeyLines;
import dev.rumor.client.cli.formats.ValueArgument;
import dev.rumor.client.cli.signing.UnsignedWrites;
import java.io.File;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
final class RolloutStartCommand extends RolloutCommand {

    private static final String[] DESCRIPTION = {
        "Give a key a new value, first on a few hosts and then on more.",
        "",
        "The value is the argument VALUE, the content of a file, or standard input. The next stage begins when the "
                + "gates of all hosts have held for the soak time. Gates are health checks and the commands of "
                + "watch --exec. If a gate fails, all hosts return to the stable value. After the last stage, all "
                + "hosts get the value, also those that no stage selects.",
        "",
        "The command shows the progress, and exits with code 0 only if the value has become stable. The rollout "
                + "continues after Ctrl-C. With --json, each line is an object with the newest state.",
        ""
    };

    private @Nullable String key;
    private @Nullable String value;
    private @Nullable File file;
    private @Nullable File batch;
    private final StageOptions stages = new StageOptions();

    RolloutStartCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    CommandBuilder defineOwn() {
        return stages.addTo(new CommandBuilder("start", this, DESCRIPTION))
                .option(named("--file", "FILE", "Use the content of this file."), File::new, path -> file = path)
                .option(
                        named("--batch", "FILE", "Change the keys in this file, which has the format of export."),
                        File::new,
                        path -> batch = path)
                .parameter(positional(0, "KEY", false, "For example limits/rate."), text -> key = text)
                .parameter(
                        positional(1, "VALUE", false, "Put -- before a value that starts with a dash."),
                        text -> value = text);
    }

    @Override
    void run() throws IOException {
        RolloutPlan plan = stages.plan(changes());
        RolloutReport report;
        try (RumorClient client = node.connect()) {
            report = start(() -> client.startRollout(plan));
            UnsignedWrites.warn(client, plan.changes(), stdio);
        }
        if (!report.hasGates()) {
            stdio.printError("warning: no host of this rollout is known to have a gate, so a bad value may reach all"
                    + " hosts. A check that already fails does not count: see 'rumor service list', or add a health"
                    + " check or 'rumor watch --exec'");
        }
        stages.warnOfUnselectedHosts(stdio);
        follow(report, true);
    }

    private List<KeyChange> changes() throws IOException {
        if (batch != null && (key != null || file != null)) {
            throw usageError("--batch cannot be combined with KEY and --file");
        } else if (batch != null) {
            return KeyLines.readAll(batch).stream()
                    .map(RolloutStartCommand::change)
                    .toList();
        } else if (key == null) {
            throw usageError("start needs KEY or --batch");
        } else if (value != null && file != null) {
            throw usageError("VALUE and --file cannot be combined");
        }
        return List.of(KeyChange.set(key, ValueArgument.read(value, file, stdio, spec)));
    }

    private static KeyChange change(InputKey line) {
        if (line.change().flags() != 0) {
            throw line.invalid("has " + KeyLine.FLAGS + ", which a rollout cannot set");
        }
        return line.change();
    }
}
