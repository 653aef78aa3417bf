package dev.rumor.client.cli.deploy;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.KeyUsage;
import dev.rumor.client.RumorClient;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.UsageJson;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

@NullMarked
public final class UsageCommand implements Callable<Integer> {

    private static final String[] DESCRIPTION = {
        "Show the clients that use a key or a prefix, on all hosts.",
        "",
        "A client uses a key if it watches the key, or has read it in the last 30 days. The command shows the write "
                + "that each client has received, and whether the command of a watcher has applied it. It also lists "
                + "the hosts whose clients are not known.",
        "",
        "To see the output of a failed command, you need the right admin, or the watcher needs --share-output.",
        ""
    };

    private final Stdio stdio;
    private final NodeOptions node = new NodeOptions();
    private CommandSpec spec = CommandSpec.create();
    private @Nullable String key;
    private @Nullable String prefix;
    private boolean json;

    public UsageCommand(Stdio stdio) {
        this.stdio = stdio;
    }

    public CommandSpec spec() {
        spec = node.addTo(new CommandBuilder("usage", this, DESCRIPTION)
                .option(
                        named("--prefix", "PREFIX", "All keys that begin with this text."),
                        text -> text,
                        text -> prefix = text)
                .flag("--json", "Print JSON.", on -> json = on)
                .parameter(
                        positional(0, "KEY", false, "A key, or a prefix that ends with /."),
                        text -> text,
                        text -> key = text));
        return spec;
    }

    @Override
    public Integer call() {
        String asked = key == null ? prefix : key;
        if (asked == null || key != null && prefix != null) {
            throw new ParameterException(spec.commandLine(), "usage needs either KEY or --prefix");
        }
        try (RumorClient client = node.connect()) {
            KeyUsage usage = client.usage(asked, prefix != null || asked.endsWith("/"));
            if (json) {
                stdio.out().println(UsageJson.format(usage));
            } else {
                UsagePrinter.print(usage, stdio.out());
            }
        }
        stdio.out().flush();
        return ExitCode.DONE.number();
    }
}
