package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Revert;
import dev.rumor.client.RevertPlan;
import dev.rumor.client.RevertReport;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Wait;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.HandledKeys;
import dev.rumor.client.cli.common.MessageOption;
import dev.rumor.client.cli.common.MissingReceipts;
import dev.rumor.client.cli.common.Progress;
import dev.rumor.client.cli.common.ReconnectingClient;
import dev.rumor.client.cli.common.ShowValues;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.WaitOptions;
import dev.rumor.client.cli.formats.KeyDiff;
import dev.rumor.client.cli.formats.KeyWording;
import dev.rumor.client.cli.signing.UnsignedWrites;
import dev.rumor.client.json.HistoryJson;
import dev.rumor.client.shared.RevertTarget;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.ShortList;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.text.Timestamps;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
final class RevertCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Restore an earlier value of a key, or of all keys with a prefix.",
        "",
        "A revert is a new write with an old value. Without --to, the key gets "
                + "its previous value, also if it was deleted. Identical writes count as one. "
                + "Prints the id of the write.",
        "",
        "With --prefix, the command also deletes the keys that were created after the time. All changes become "
                + "visible together, unless the command first says that they do not fit into one record. If the "
                + "history of a key is too short, it names the key and changes nothing, except with --skip-unknown.",
        ""
    };

    private @Nullable String key;
    private @Nullable String prefix;
    private @Nullable String target;
    private boolean all;
    private boolean skipUnknown;
    private boolean dryRun;
    private boolean json;
    private final MessageOption message = new MessageOption();
    private final WaitOptions waitOptions = new WaitOptions(WaitOptions.Handlers.JOBS);

    RevertCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        CommandBuilder command = new CommandBuilder("revert", this, DESCRIPTION)
                .option(
                        named(
                                "--to",
                                "ID|TIME",
                                "The id of a write, an age such as 10m, or a time such as 14:30, '2026-01-31 14:30' "
                                        + "or 2026-01-31T14:30:00Z. A time without a zone is local time."),
                        text -> target = text)
                .option(
                        named("--prefix", "PREFIX", "Restore all keys that begin with this text. Needs --to TIME."),
                        text -> prefix = text)
                .flag("--all", "Restore all keys of the cluster. Needs --to TIME.", on -> all = on)
                .flag(
                        "--skip-unknown",
                        "Leave out the keys whose state at the time is unknown, and name them.",
                        on -> skipUnknown = on)
                .flag("--dry-run", "Print the differences, and write nothing.", on -> dryRun = on)
                .option(ShowValues.option())
                .flag("--json", "Print JSON.", on -> json = on)
                .parameter(positional(0, "KEY", false, "An existing or deleted key."), text -> key = text);
        return waitOptions.addTo(message.addTo(command));
    }

    @Override
    public Integer call() {
        Revert revert = parse();
        Wait wait = waitOptions.toWait(spec);
        HandledKeys handled = new HandledKeys(waitOptions, json, stdio);
        try (ReconnectingClient daemon = handled.connect(node)) {
            RumorClient client = daemon.current();
            RevertReport planned = plan(client, revert);
            if (planned == null) {
                String subject = revert.isPrefix() ? "a key with the prefix '" : "the key '";
                stdio.printError("this node has no history of " + subject + revert.key() + "'");
                return ExitCode.NOT_FOUND.number();
            }
            RevertPlan plan = planned.plan();
            if (plan.changes() == 0 && target == null && !followsDeletion(client, revert.key())) {
                // The node takes this for the retry of a revert, but the previous write was no deletion.
                throw RumorException.failed("the previous write of '" + revert.key()
                        + "' has the same value; pass an id from 'rumor history' to --to");
            }
            warn(client, plan, planned.skipped());
            if (dryRun) {
                print(planned, client);
                summarise("would revert ", planned, revert);
                return ExitCode.DONE.number();
            }
            RevertReport result = write(client, revert, plan, wait);
            if (json) {
                stdio.out().println(HistoryJson.reverted(result, !wait.isLocal()));
            } else {
                result.acknowledgement().ifPresent(written -> stdio.out().println(written.first()));
            }
            int code = result.acknowledgement()
                    .map(written -> MissingReceipts.report(written, wait, stdio))
                    .orElse(ExitCode.DONE.number());
            if (code == ExitCode.DONE.number()) {
                summarise("reverted ", result, revert);
            }
            UnsignedWrites.warnOfKeys(
                    client, plan.steps().stream().map(RevertPlan.Step::key).toList(), stdio);
            return Math.max(code, awaitJobs(handled, daemon, revert, plan));
        }
    }

    /// A plan names only its first keys, and none if a repeated command has nothing left to revert.
    private static int awaitJobs(HandledKeys handled, ReconnectingClient daemon, Revert revert, RevertPlan plan) {
        if (plan.changes() > 0 && plan.changes() == plan.steps().size()) {
            return handled.await(
                    daemon, plan.steps().stream().map(RevertPlan.Step::key).toList());
        }
        return revert.isPrefix()
                ? handled.awaitPrefix(daemon, revert.key())
                : handled.await(daemon, List.of(revert.key()));
    }

    private void warn(RumorClient client, RevertPlan plan, RevertReport.Skipped skipped) {
        if (client.status().health().outOfContact().isPresent()) {
            stdio.printError("the node is out of contact, so other nodes can have newer writes");
        }
        if (!plan.isAtomic()) {
            stdio.printError("this revert is not atomic: it needs " + Quantity.records(plan.records())
                    + ", so readers can see a part of the changes");
        }
        if (!json) {
            skipped.keys()
                    .forEach(each -> stdio.printError("skipping '" + each + "': its state at that time is unknown"));
            if (skipped.hasUnnamed()) {
                stdio.printError("deleted keys can remain missing, because this node may have lost their names");
            }
        }
    }

    /// Returns null if the node knows that no such key was ever written.
    private @Nullable RevertReport plan(RumorClient client, Revert revert) {
        HistoryQuery newest = new HistoryQuery(revert.key(), revert.isPrefix(), 1, "", Instant.EPOCH, Optional.empty());
        try (Progress progress = new Progress(stdio, "keys", "compared", false)) {
            RevertReport planned = client.planRevert(revert, step -> progress.advance(step.keys(), step.bytes()));
            return planned.plan().changes() == 0 && hasNoWrites(client.readHistory(newest)) ? null : planned;
        } catch (RumorException e) {
            if (e.code() == ErrorCode.NOT_KNOWN && !revert.isPrefix() && hasNoWrites(client.readHistory(newest))) {
                return null;
            }
            throw e;
        }
    }

    private static boolean followsDeletion(RumorClient client, String key) {
        HistoryReader history = new HistoryReader(client, HistoryQuery.ofKey(key));
        history.next(); // the current value
        return history.hasNext() && history.next().value().isDeleted();
    }

    private static boolean hasNoWrites(HistoryPage page) {
        return page.entries().isEmpty() && page.isComplete();
    }

    private RevertReport write(RumorClient client, Revert revert, RevertPlan plan, Wait wait) {
        if (!plan.isAtomic()) {
            // An age such as 10m means another time in a second attempt.
            String time = Timestamps.format(revert.time().orElseThrow());
            stdio.printError("if it is interrupted, repeat it with --to " + time);
        }
        try (Progress progress = new Progress(stdio, "of " + KeyWording.count(plan.changes()), "reverted", false)) {
            return client.revert(revert.plan(plan.id()), message.text(), wait, step -> {
                if (step.isWritten()) {
                    progress.advance(step.keys(), step.bytes());
                } else {
                    progress.advance(0, 0);
                }
            });
        }
    }

    private Revert parse() {
        ZonedDateTime now = ZonedDateTime.now(ZoneId.systemDefault());
        try {
            if (key != null && prefix == null && !all && !skipUnknown) {
                return RevertTarget.ofKey(key, target, now);
            } else if (key == null && (prefix != null || all) && target != null) {
                return RevertTarget.ofPrefix(prefix == null ? "" : prefix, all, target, now)
                        .skipUnknown(skipUnknown);
            }
        } catch (IllegalArgumentException invalid) {
            throw usageError(String.valueOf(invalid.getMessage()));
        }
        throw usageError(
                key != null && skipUnknown
                        ? "--skip-unknown needs --prefix or --all instead of KEY"
                        : "revert needs either KEY, or --prefix and --to, or --all and --to");
    }

    /// Repeats the time in UTC, so that the user sees how the command has understood it.
    private void summarise(String action, RevertReport report, Revert revert) {
        stdio.out().flush();
        if (json) {
            return;
        }
        RevertPlan plan = report.plan();
        String time =
                revert.time().map(each -> " to " + Timestamps.format(each)).orElse("");
        String deleted = plan.deletions() == 0 ? "" : "; this deletes " + KeyWording.count(plan.deletions());
        String restored = revert.isPrefix() || plan.steps().isEmpty()
                ? ""
                : plan.steps()
                        .get(0)
                        .restored()
                        .map(id -> "; this restores the write " + id)
                        .orElse("");
        int count = report.skipped().count();
        String skipped = count == 0 ? "" : "; skipped " + KeyWording.count(count);
        stdio.printError(
                plan.changes() == 0
                        ? "nothing to revert" + time
                                + (report.skipped().isEmpty() ? ": no value differs" : ": no known value differs")
                                + skipped
                        : action + KeyWording.count(plan.changes()) + time + restored + deleted + skipped);
    }

    private void print(RevertReport planned, RumorClient client) {
        RevertPlan plan = planned.plan();
        if (json) {
            stdio.out().println(HistoryJson.reverted(planned, false));
            return;
        }
        plan.steps().forEach(step -> print(step, client));
        if (plan.changes() > plan.steps().size()) {
            stdio.out()
                    .println(
                            "..." + ShortList.more(plan.changes() - plan.steps().size()));
        }
    }

    private void print(RevertPlan.Step step, RumorClient client) {
        HistoryReader history = new HistoryReader(client, HistoryQuery.ofKey(step.key()));
        Optional<KeyValue> current = step.current().flatMap(history::skipTo);
        Optional<KeyValue> restored = step.restored().flatMap(history::skipTo);
        if (current.isPresent() == step.current().isPresent()
                && restored.isPresent() == step.restored().isPresent()) {
            KeyChange change = restored.map(value -> KeyChange.set(step.key(), value.value()))
                    .orElseGet(() -> KeyChange.delete(step.key()));
            new KeyDiff(stdio.out(), false, hidden()).print(change, current.orElse(null));
        } else {
            // The history has dropped one of the values.
            String result = step.restored().map(id -> "gets the value of " + id).orElse("is deleted");
            stdio.out().println(TerminalText.escape("~ " + step.key() + "  (" + result + ")"));
        }
    }
}
