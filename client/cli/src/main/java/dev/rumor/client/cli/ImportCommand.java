package dev.rumor.client.cli;

import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Status;
import dev.rumor.client.Wait;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.HandledKeys;
import dev.rumor.client.cli.common.MessageOption;
import dev.rumor.client.cli.common.ReconnectingClient;
import dev.rumor.client.cli.common.ShowValues;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.WaitOptions;
import dev.rumor.client.cli.formats.ImportSource;
import dev.rumor.client.cli.formats.InputKey;
import dev.rumor.client.cli.formats.KeyDiff;
import dev.rumor.client.cli.formats.KeyWording;
import dev.rumor.client.cli.signing.InputSigner;
import dev.rumor.client.cli.signing.SignOption;
import dev.rumor.client.cli.signing.UnsignedWrites;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

public final class ImportCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Set the keys in a file, in a directory, or in standard input.",
        "",
        "Reads the output of 'rumor export', 'consul kv export' and 'etcdctl get -w json', JSON, YAML, TOML, INI, "
                + ".env files and Java properties. In a directory, each file that is not hidden becomes one key.",
        "",
        "The command checks the whole input first, and writes only the keys that differ. If it fails after it has "
                + "imported some keys, it names the first key that is missing. Repeat the command to continue.",
        "",
        "The command skips values that have expired, and values with while_up that another node has written. Only "
                + "that node can tie them to itself.",
        ""
    };

    private boolean dryRun;
    private boolean prune;
    private boolean force;
    private boolean json;
    private final ImportSource source = new ImportSource();
    private final SignOption sign = new SignOption();
    private final MessageOption message = new MessageOption();
    private final WaitOptions waitOptions = new WaitOptions(WaitOptions.Handlers.JOBS);

    public ImportCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        CommandBuilder command = source.addTo(new CommandBuilder("import", this, DESCRIPTION))
                .flag("--dry-run", "Print the differences, and write nothing.", on -> dryRun = on)
                .flag("--prune", ImportSource.PRUNE_HELP, on -> prune = on)
                .flag(
                        "--force",
                        "Prune even more than half of the keys, or on a node that is out of contact.",
                        on -> force = on)
                .option(ShowValues.option())
                .flag("--json", "Print JSON.", on -> json = on);
        return waitOptions.addHandledTo(message.addTo(sign.addTo(command)));
    }

    @Override
    public Integer call() {
        source.checkPruning(prune, force, spec);
        waitOptions.checkHandled(spec);
        try {
            return importAll(sign.signer(source, node, spec, stdio::printError), source.read(stdio));
        } catch (OutOfMemoryError e) {
            throw ImportSource.tooLarge();
        }
    }

    private int importAll(Optional<InputSigner> signer, List<InputKey> read) {
        HandledKeys handled = new HandledKeys(waitOptions, json, stdio);
        try (ReconnectingClient daemon = handled.connect(node)) {
            RumorClient client = daemon.current();
            Status status = client.status();
            InputSigner.Options options = new InputSigner.Options(prune, dryRun, false);
            List<InputKey> input =
                    signer.map(each -> each.sign(read, client, options)).orElse(read);
            List<InputKey> own = withoutValuesOfOthers(input, status.name());
            own.forEach(each -> each.check(status.limits()));
            if (prune && own.isEmpty()) {
                throw RumorException.failed("--prune refuses an input without keys: to delete all keys, use "
                        + "'rumor delete --prefix " + source.prefix() + "'");
            }
            ImportPlan plan = new ImportPlan(own, source.skipped(), dryRun);
            if (signer.isPresent()) {
                plan.supersede(client.rollouts());
            }
            if (!own.isEmpty()) {
                String prefix = prune ? source.prefix() : plan.commonPrefix();
                new ImportComparison(prefix, prune || dryRun, prune, force).compare(plan, client, stdio);
            }
            if (dryRun) {
                plan.print(new KeyDiff(stdio.out(), json, hidden()));
                stdio.out().flush();
            }
            if (prune && !force) {
                plan.checkPruning();
            }
            if (!dryRun) {
                String action = prune ? "imported or pruned" : "imported";
                new KeyBatches(client::write, status.limits(), stdio, action)
                        .write(plan.changes(), message.text(), Wait.local());
            }
            report(plan, input.size() - own.size());
            if (signer.isEmpty()) {
                UnsignedWrites.warnOfInput(client, plan.changes(), stdio);
            }
            // The unchanged keys count too, so that a repeated command cannot succeed while a job lacks them.
            List<String> keys = Stream.concat(own.stream(), plan.changes().stream())
                    .map(InputKey::key)
                    .toList();
            return dryRun ? ExitCode.DONE.number() : handled.await(daemon, keys);
        }
    }

    private List<InputKey> withoutValuesOfOthers(List<InputKey> input, String nodeName) {
        List<InputKey> own = new ArrayList<>();
        for (InputKey each : input) {
            if (!each.change().whileUp()
                    || each.writer() == null
                    || each.writer().equals(nodeName)) {
                own.add(each);
            } else {
                source.skipped().add(each.key());
            }
        }
        return own;
    }

    private void report(ImportPlan plan, int skipped) {
        String summary = dryRun ? plan.summary("would import", "would prune") : plan.summary("imported", "pruned");
        if (json && !dryRun) {
            stdio.out().println(plan.counts("imported").put("skipped", skipped));
            stdio.out().flush();
        } else if (skipped == 0) {
            stdio.printError(summary);
        } else {
            stdio.printError(
                    summary + ", skipped " + KeyWording.count(skipped) + " that other nodes have set with --while-up");
        }
    }
}
