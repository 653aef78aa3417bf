package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.HandledKeys;
import dev.rumor.client.cli.common.MessageOption;
import dev.rumor.client.cli.common.MissingReceipts;
import dev.rumor.client.cli.common.ReconnectingClient;
import dev.rumor.client.cli.common.ShowValues;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.WaitOptions;
import dev.rumor.client.cli.formats.InputKey;
import dev.rumor.client.cli.formats.KeyDiff;
import dev.rumor.client.cli.formats.KeyWording;
import dev.rumor.client.cli.signing.UnsignedWrites;
import dev.rumor.client.json.JsonFormat;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.PositionalParamSpec;

public final class DeleteCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Delete a key, or all keys with a prefix, on all nodes.",
        "",
        "Prints the id of the write. If the node does not have the key, the command exits with code 5. It deletes the "
                + "key in this case too, because another node can have a value that this node has not received.",
        "",
        "With --prefix, the command deletes the keys that list prints, and prints the id of the last write. If there "
                + "are none, it exits with code 5.",
        ""
    };

    private String key;
    private String prefix;
    private boolean dryRun;
    private RecordId expected;
    private boolean json;
    private final WaitOptions waitOptions = new WaitOptions(WaitOptions.Handlers.JOBS);
    private final MessageOption message = new MessageOption();

    public DeleteCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        CommandBuilder command = new CommandBuilder("delete", this, DESCRIPTION)
                .option(
                        named(
                                "--if-match",
                                "ID",
                                "Delete the key only if its current value has this id. Otherwise, exit "
                                        + "with code 6."),
                        RecordId::parse,
                        id -> expected = id)
                .option(
                        named("--prefix", "PREFIX", "Delete all keys that begin with this text, for example app/."),
                        text -> prefix = text)
                .flag("--dry-run", "With --prefix: print the keys, and delete nothing.", on -> dryRun = on)
                .option(ShowValues.option())
                .flag("--json", "Print JSON.", on -> json = on)
                .parameter(PositionalParamSpec.builder().arity("0..1").paramLabel("KEY"), text -> key = text);
        return waitOptions.addTo(message.addTo(command));
    }

    @Override
    public Integer call() {
        require(key != null || prefix != null, "delete needs KEY");
        require(prefix == null || key == null && expected == null, "--prefix excludes KEY and --if-match");
        // An unset variable of a script must not delete all keys.
        require(prefix == null || !prefix.isEmpty(), "--prefix must not be empty");
        require(prefix != null || !dryRun, "--dry-run needs --prefix");
        Wait wait = waitOptions.toWait(spec);
        node.endWithin(waitOptions.handledWithin().orElse(wait.within()));
        try (ReconnectingClient daemon = handled().connect(node)) {
            return prefix == null ? deleteKey(daemon, wait) : deletePrefix(daemon, wait);
        }
    }

    private HandledKeys handled() {
        return new HandledKeys(waitOptions, json, stdio);
    }

    private int deleteKey(ReconnectingClient daemon, Wait wait) {
        RumorClient client = daemon.current();
        KeyChange change =
                expected == null ? KeyChange.delete(key) : KeyChange.delete(key).ifMatch(expected);
        boolean exists = client.get(key).isPresent();
        int code = report(client.write(List.of(change), message.text(), wait), wait);
        UnsignedWrites.warn(client, exists ? List.of(change) : List.of(), stdio);
        code = Math.max(code, handled().await(daemon, List.of(key)));
        return exists || code != ExitCode.DONE.number() ? code : ExitCode.NOT_FOUND.number();
    }

    private int deletePrefix(ReconnectingClient daemon, Wait wait) {
        RumorClient client = daemon.current();
        List<InputKey> keys = new ArrayList<>();
        KeyDiff diff = new KeyDiff(stdio.out(), json, hidden());
        client.forEachStableKey(prefix, value -> {
            keys.add(InputKey.delete(value.key()));
            if (dryRun) {
                diff.print(KeyChange.delete(value.key()), value);
            }
        });
        stdio.out().flush();
        if (client.status().health().outOfContact().isPresent()) {
            stdio.printError("the node is out of contact, so other nodes can have more keys with this prefix");
        }
        if (keys.isEmpty()) {
            stdio.printError("no key begins with " + prefix);
            return ExitCode.NOT_FOUND.number();
        }
        UnsignedWrites.warnOfInput(client, keys, stdio);
        if (dryRun) {
            stdio.printError("would delete " + KeyWording.count(keys.size()));
            return ExitCode.DONE.number();
        }
        Acknowledgement last = new KeyBatches(client::write, client.status().limits(), stdio, "deleted")
                .write(keys, message.text(), wait)
                .orElseThrow();
        stdio.printError("deleted " + KeyWording.count(keys.size()));
        return Math.max(
                report(last, wait),
                handled().await(daemon, keys.stream().map(InputKey::key).toList()));
    }

    private int report(Acknowledgement result, Wait wait) {
        stdio.out().println(json ? JsonFormat.acknowledgement(result, 0, !wait.isLocal()) : result.first());
        stdio.out().flush();
        return MissingReceipts.report(result, wait, stdio);
    }
}
