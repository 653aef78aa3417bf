package dev.rumor.client.cli.deploy;

import static dev.rumor.client.cli.common.CommandBuilder.named;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.DeployPlan;
import dev.rumor.client.DeployResult;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Status;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ContinuedWait;
import dev.rumor.client.cli.common.PatternOption;
import dev.rumor.client.cli.common.ReconnectingClient;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.formats.ImportSource;
import dev.rumor.client.cli.formats.InputKey;
import dev.rumor.client.cli.signing.InputSigner;
import dev.rumor.client.cli.signing.SignOption;
import dev.rumor.client.cli.signing.UnsignedWrites;
import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.OptionSpec;

@NullMarked
public final class DeployCommand extends RolloutCommand {

    private static final String[] DESCRIPTION = {
        "Roll out a directory or a file, tested on the hosts that use it.",
        "",
        "  rumor deploy config/ --prefix web/ --prune",
        "",
        "Takes the inputs of 'rumor import'. The command validates the values, prints the differences and the chosen "
                + "hosts, and rolls out the changed keys in stages. If a health check or the command of a watcher "
                + "fails, all hosts return to the stable values.",
        "",
        "Exits with code 0 if nothing has changed, or if the values have become stable and each changed key that has "
                + "users was tested. The deployment continues after Ctrl-C. With --json, the first line is the plan, "
                + "and each further line is the newest state of the rollout.",
        ""
    };

    private final ImportSource source = new ImportSource();
    private final SignOption sign = new SignOption();
    private final StageOptions stages = new StageOptions();
    private final OptionSpec approvals = CommandBuilder.repeatable(
            "--approve-after", "STAGE", "Wait for 'rumor rollout approve' after this stage. The first stage is 1.");
    private final PatternOption uncheckedSyntax = PatternOption.of(
            "--skip-syntax-check", "Do not require the format of the extension for these keys. Rules still apply.");
    private Duration deadline = Duration.ZERO;
    private boolean dryRun;
    private boolean prune;
    private boolean force;
    private boolean allowsUntested;

    /// Those of the input, with the manifest.
    private List<String> inputKeys = List.of();

    public DeployCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    CommandBuilder defineOwn() {
        CommandBuilder command = source.addTo(new CommandBuilder("deploy", this, DESCRIPTION))
                .flag(
                        "--dry-run",
                        "Validate, print the plan, and write nothing. Needs only the right get.",
                        on -> dryRun = on)
                .flag("--prune", ImportSource.PRUNE_HELP, on -> prune = on)
                .flag("--force", "Prune even more than half of the keys.", on -> force = on);
        return waitOptions
                .addHandledTo(stages.addTo(sign.addTo(command)))
                .option(uncheckedSyntax.spec())
                .option(approvals)
                .option(
                        named(
                                "--deadline",
                                "DURATION",
                                "Abort after this time. Default: 30m plus the soak times and the turns of jobs."),
                        Quantity::parseTtl,
                        time -> deadline = time)
                .flag(
                        "--allow-untested",
                        "Also change keys whose users cannot test them. Needs the right set.",
                        on -> allowsUntested = on);
    }

    @Override
    void run() {
        source.checkPruning(prune, force, spec);
        Optional<InputSigner> signer = sign.signer(source, node, spec, stdio::printError);
        DeployResult deployed;
        try {
            deployed = send(emptyPlan(), signer, source.read(stdio));
        } catch (OutOfMemoryError e) {
            throw ImportSource.tooLarge();
        }
        RolloutPrinter.print(stdio, out -> new DeployPrinter(out, json, hidden(), signer.isPresent()).print(deployed));
        deployed.rollout().ifPresent(report -> {
            if (!json) {
                deployed.warnings().forEach(warning -> stdio.printError("warning: " + warning));
            }
            stages.warnOfUnselectedHosts(stdio);
            if (!dryRun) {
                follow(report, true);
            }
        });
        if (!dryRun) {
            awaitJobs(within -> results(deployed, within));
        }
    }

    /// The unchanged keys count too, so that a repeated command cannot succeed while a job lacks them.
    private List<ConsumerResult> results(DeployResult deployed, Duration within) {
        Stream<String> changed = deployed.changes().stream().map(KeyChange::key);
        List<String> keys = Stream.concat(inputKeys.stream(), changed).toList();
        try (ReconnectingClient daemon = connectForWait()) {
            return ContinuedWait.run(daemon, within, Duration.ZERO, (client, time) -> {
                // This can be another node than the one that has reported the end.
                deployed.rollout().ifPresent(report -> client.awaitRolloutReport(report.id()));
                return client.awaitJobs(keys, time);
            });
        }
    }

    private DeployPlan emptyPlan() {
        List<Integer> numbers = CommandBuilder.values(approvals).stream()
                .flatMap(text -> Stream.of(text.split(",", -1)))
                .map(this::stageNumber)
                .distinct()
                .sorted()
                .toList();
        return DeployPlan.of(stages.plan(List.of()))
                .skipSyntaxCheck(uncheckedSyntax.patterns())
                .deadline(deadline)
                .allowUntested(allowsUntested)
                .approveAfter(numbers);
    }

    private int stageNumber(String text) {
        int number = text.strip().matches("[0-9]{1,6}") ? Integer.parseInt(text.strip()) : 0;
        if (number < 1 || number > stages.count()) {
            throw usageError("--approve-after must be the number of a stage, from 1 to " + stages.count() + ", not '"
                    + text + "'");
        }
        return number;
    }

    private DeployResult send(DeployPlan emptyPlan, Optional<InputSigner> signer, List<InputKey> input) {
        if (input.isEmpty()) {
            // A failed checkout must neither pass as "no change" nor prune all keys.
            throw RumorException.failed("the input has no keys, so nothing was deployed: check the path");
        }
        try (RumorClient client = node.connect()) {
            InputSigner.Options options = new InputSigner.Options(prune, dryRun, !allowsUntested);
            List<InputKey> keys =
                    signer.map(each -> each.sign(input, client, options)).orElse(input);
            DeployPlan plan = withKeys(
                    withPruning(emptyPlan, client), keys, client.status().limits());
            inputKeys = keys.stream().map(InputKey::key).toList();
            DeployResult result = dryRun ? client.planDeployment(plan) : start(() -> client.deploy(plan));
            if (signer.isEmpty()) {
                UnsignedWrites.warn(client, result.changes(), stdio);
            }
            return result;
        }
    }

    private DeployPlan withPruning(DeployPlan plan, RumorClient client) {
        if (!prune) {
            return plan;
        }
        Set<String> kept = source.skipped().list(client);
        return plan.prune(new DeployPlan.Prune(source.prefix(), force, kept));
    }

    /// As in an import, the last value of a repeated key counts.
    private static DeployPlan withKeys(DeployPlan plan, List<InputKey> input, Status.Limits limits) {
        Map<String, KeyChange> changes = new TreeMap<>();
        for (InputKey each : input) {
            each.check(limits);
            if (each.change().whileUp() || !each.change().ttl().isZero()) {
                throw each.invalid("has a lifetime, which a deployment cannot set: remove it from the input");
            }
            changes.put(each.key(), each.change());
        }
        return plan.changes(List.copyOf(changes.values()));
    }
}
