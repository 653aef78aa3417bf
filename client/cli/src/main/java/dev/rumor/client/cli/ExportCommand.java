package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.KeyValue;
import dev.rumor.client.RumorClient;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.formats.KeyLine;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.text.JsonObject;
import java.util.ArrayList;
import java.util.List;

public final class ExportCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Print all keys, or those with a prefix, as lines of JSON.",
        "",
        "The command import reads this format. Each object has the keys key, value (or value_base64 if it is not valid "
                + "UTF-8), id, node and time, expires or while_up if the value has a lifetime, and consul_flags if "
                + "it has flags. During a rollout, the command prints the stable values.",
        ""
    };

    private String prefix = "";
    private String prefixOption;

    public ExportCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        return new CommandBuilder("export", this, DESCRIPTION)
                .option(named("--prefix", "PREFIX", "The same as the argument."), text -> prefixOption = text)
                .parameter(
                        positional(0, "PREFIX", false, "Export only keys that begin with this text."),
                        text -> prefix = text);
    }

    @Override
    public Integer call() {
        if (prefixOption != null && !prefix.isEmpty()) {
            throw usageError("PREFIX and --prefix cannot be combined");
        }
        try (RumorClient client = node.connect()) {
            List<KeyValue> values = new ArrayList<>(); // a lost connection must not leave half a backup
            client.forEachStableKey(prefixOption == null ? prefix : prefixOption, values::add);
            for (KeyValue each : values) {
                JsonObject json = JsonFormat.value(each);
                long flags = each.attributes().flags();
                // A string, because jq and JavaScript round numbers of 64 bits.
                stdio.out().println(flags == 0 ? json : json.put(KeyLine.FLAGS, Long.toUnsignedString(flags)));
            }
        }
        stdio.out().flush();
        return ExitCode.DONE.number();
    }
}
