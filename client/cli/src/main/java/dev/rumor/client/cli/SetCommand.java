package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.HandledKeys;
import dev.rumor.client.cli.common.MessageOption;
import dev.rumor.client.cli.common.MissingReceipts;
import dev.rumor.client.cli.common.ReconnectingClient;
import dev.rumor.client.cli.common.ShowValues;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.WaitOptions;
import dev.rumor.client.cli.formats.InputKey;
import dev.rumor.client.cli.formats.KeyLines;
import dev.rumor.client.cli.formats.ValueArgument;
import dev.rumor.client.cli.signing.UnsignedWrites;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.text.Quantity;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

public final class SetCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Set the value of a key on all nodes.",
        "",
        "The value is the argument VALUE, the content of a file, or standard input. It is stored without changes. The "
                + "last write of a key wins.",
        "",
        "With --batch, the command sets several keys, and all new values become visible at the same time. The file has "
                + "the format of export.",
        "",
        "Prints the id of the write. With --wait, the command also waits until other members have stored it. On "
                + "timeout, "
                + "it lists the members that lack it and exits with code 4. These members receive it later.",
        ""
    };

    private String key;
    private String value;
    private File file;
    private File batch;
    private Duration ttl = Duration.ZERO;
    private boolean whileUp;
    private RecordId expected;
    private boolean ifAbsent;
    private boolean json;
    private final WaitOptions waitOptions = new WaitOptions(WaitOptions.Handlers.JOBS);
    private final MessageOption message = new MessageOption();

    public SetCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        CommandBuilder command = new CommandBuilder("set", this, DESCRIPTION)
                .option(named("--file", "FILE", "Use the content of this file."), File::new, path -> file = path)
                .option(named("--batch", "FILE", "Set the keys in this file."), File::new, path -> batch = path)
                .option(
                        named("--ttl", "DURATION", "Delete the key after this time, for example 30s or 7d."),
                        Quantity::parseTtl,
                        time -> ttl = time)
                .flag(
                        "--while-up",
                        "Hide the value while the node is out of contact, and delete it when the node leaves the "
                                + "cluster.",
                        on -> whileUp = on)
                .option(
                        named(
                                "--if-match",
                                "ID",
                                "Set the key only if its current value has this id. Otherwise, exit with code 6."),
                        RecordId::parse,
                        id -> expected = id)
                .flag(
                        "--if-absent",
                        "Set the key only if it does not exist. Otherwise, exit with code 6.",
                        on -> ifAbsent = on)
                .option(ShowValues.option())
                .flag("--json", "Print JSON.", on -> json = on)
                .parameter(
                        positional(0, "KEY", false, "1 to 512 bytes, for example flags/checkout."), text -> key = text)
                .parameter(
                        positional(1, "VALUE", false, "Put -- before a value that starts with a dash."),
                        text -> value = text);
        return waitOptions.addTo(message.addTo(command));
    }

    @Override
    public Integer call() throws IOException {
        checkUsage();
        Wait wait = waitOptions.toWait(spec);
        node.endWithin(waitOptions.handledWithin().orElse(wait.within()));
        List<KeyChange> single = batch == null ? List.of(change()) : List.of();
        List<InputKey> lines = batch == null ? List.of() : KeyLines.readAll(batch);
        HandledKeys handled = new HandledKeys(waitOptions, json, stdio);
        try (ReconnectingClient daemon = handled.connect(node)) {
            RumorClient client = daemon.current();
            Acknowledgement result = batch == null
                    ? client.write(single, message.text(), wait)
                    : KeyBatches.writeRecord(client::write, lines, message.text(), wait);
            stdio.out().println(json ? JsonFormat.acknowledgement(result, 0, !wait.isLocal()) : result.first());
            stdio.out().flush();
            List<KeyChange> changes = batch == null
                    ? single
                    : lines.stream().map(InputKey::change).toList();
            UnsignedWrites.warn(client, changes, stdio);
            return wait.isLocal()
                    ? handled.await(daemon, changes.stream().map(KeyChange::key).toList())
                    : MissingReceipts.report(result, wait, stdio);
        }
    }

    private void checkUsage() {
        if (batch != null
                && (key != null || file != null || whileUp || expected != null || ifAbsent || !ttl.isZero())) {
            throw usageError("--batch can be combined only with --message, --wait, --within, --show-values and --json");
        }
        if (batch == null && key == null) {
            throw usageError("set needs KEY");
        }
        if (value != null && file != null) {
            throw usageError("VALUE and --file cannot be combined");
        }
        if (expected != null && ifAbsent) {
            throw usageError("--if-match and --if-absent cannot be combined");
        }
    }

    private KeyChange change() throws IOException {
        KeyChange change = KeyChange.set(key, ValueArgument.read(value, file, stdio, spec))
                .ttl(ttl)
                .whileUp(whileUp);
        if (ifAbsent) {
            return change.ifAbsent();
        }
        return expected == null ? change : change.ifMatch(expected);
    }
}
