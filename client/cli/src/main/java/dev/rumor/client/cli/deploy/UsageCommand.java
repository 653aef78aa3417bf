package dev.rumor.client.cli.deploy;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.KeyUsage;
import dev.rumor.client.RumorClient;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.json.UsageJson;
import dev.rumor.client.text.TerminalText;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
public final class UsageCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Show the clients that use a key or a prefix, on all hosts.",
        "",
        "A client uses a key if it watches the key, or has read it in the last 30 days. The command shows the write "
                + "that each client has received, and whether the command of a watcher has applied it. If the clients "
                + "of a host are not known, it names the host, and exits with code 4.",
        "",
        "To see the output of a failed command, you need the right admin, or the watcher needs --share-output.",
        ""
    };

    private @Nullable String key;
    private @Nullable String prefix;
    private @Nullable String forgotten;
    private @Nullable String host;
    private boolean json;

    public UsageCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        return new CommandBuilder("usage", this, DESCRIPTION)
                .option(named("--prefix", "PREFIX", "All keys that begin with this text."), text -> prefix = text)
                .option(
                        named("--forget", "CLIENT", "Forget these reads of a client. Needs the right set."),
                        text -> forgotten = text)
                .option(named("--host", "NAME", "With --forget: only on this member."), text -> host = text)
                .flag("--json", "Print JSON.", on -> json = on)
                .parameter(positional(0, "KEY", false, "A key, or a prefix that ends with /."), text -> key = text);
    }

    @Override
    public Integer call() {
        String asked = key == null ? prefix : key;
        if (asked == null || key != null && prefix != null) {
            throw usageError("usage needs either KEY or --prefix");
        }
        if (host != null && (forgotten == null || host.isEmpty())) {
            throw usageError("--host needs --forget and the name of a member");
        }
        boolean isPrefix = prefix != null || asked.endsWith("/");
        boolean isComplete = true;
        try (RumorClient client = node.connect()) {
            if (forgotten != null) {
                printForgotten(forgotten, client.forgetReader(asked, isPrefix, forgotten, host == null ? "" : host));
            } else {
                KeyUsage usage = client.usage(asked, isPrefix);
                isComplete = usage.isComplete();
                if (json) {
                    stdio.out().println(UsageJson.format(usage));
                } else {
                    UsagePrinter.print(usage, stdio.out());
                }
            }
        }
        stdio.out().flush();
        return (isComplete ? ExitCode.DONE : ExitCode.TIMED_OUT).number();
    }

    private void printForgotten(String client, List<String> hosts) {
        String text = hosts.isEmpty()
                ? "nothing to forget: no such read of '" + client + "' is noted"
                : "forgot '" + client + "' on " + RolloutText.list(hosts);
        stdio.out().println(json ? UsageJson.forgotten(hosts) : TerminalText.escape(text));
    }
}
