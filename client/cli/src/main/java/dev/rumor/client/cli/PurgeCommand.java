package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;

import dev.rumor.client.Handling;
import dev.rumor.client.RumorClient;
import dev.rumor.client.caches.CachePurges;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.HandlingPrinter;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.PositionalParamSpec;

@NullMarked
public final class PurgeCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Remove keys from a cache in all processes.",
        "",
        "The command succeeds when no process can serve the old values. Otherwise, it names the hosts that have not "
                + "confirmed this, and exits with code 4. You can safely repeat it.",
        ""
    };

    private final PositionalParamSpec keys = PositionalParamSpec.builder()
            .index("1..*")
            .arity("0..*")
            .paramLabel("KEY")
            .type(String[].class)
            .build();

    private String cache = "";
    private Duration within = CachePurges.DEFAULT_WITHIN;
    private boolean all;
    private boolean json;

    public PurgeCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        CommandBuilder command = new CommandBuilder("purge", this, DESCRIPTION)
                .flag("--all", "Remove all keys.", on -> all = on)
                .option(
                        named("--within", "DURATION", "Time limit: 1ms to 24h. Default: 10s."),
                        Quantity::parseTimeout,
                        time -> within = time)
                .flag("--json", "Print JSON.", on -> json = on)
                .parameter(
                        PositionalParamSpec.builder().index("0").required(true).paramLabel("CACHE"),
                        text -> cache = text);
        command.spec().addPositional(keys);
        return command;
    }

    @Override
    public Integer call() {
        List<String> named = List.of(Objects.<String[]>requireNonNullElse(keys.getValue(), new String[0]));
        require(all == named.isEmpty(), "purge needs either KEY or --all");
        // An unset variable of a script must not clear the cache.
        require(!named.contains(""), "KEY must not be empty; use --all to remove all keys");
        node.endWithin(within);
        try (RumorClient client = node.connect()) {
            Handling result = client.purge(cache, all ? CachePurges.CLEAR : named, within);
            if (result.isHandled() && result.hosts() == 0) {
                stdio.printError("no process has the cache '" + cache + "' now");
            }
            return HandlingPrinter.report(result, json, stdio).number();
        }
    }
}
