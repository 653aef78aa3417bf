package dev.rumor.client.cli;

import dev.rumor.client.BackupSummary;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Status;
import dev.rumor.client.Wait;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.Progress;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.formats.InputKey;
import dev.rumor.client.cli.formats.KeyDiff;
import dev.rumor.client.cli.formats.KeyWording;
import dev.rumor.client.cli.formats.SkippedKeys;
import dev.rumor.client.cli.signing.UnsignedWrites;
import dev.rumor.client.shared.BackupContent;
import dev.rumor.client.text.HiddenValues;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Imports the values of a prefix from a backup into a running cluster.
@NullMarked
final class PrefixRestore {

    record Options(
            String prefix, String message, boolean dryRun, boolean prune, boolean force, boolean yes, boolean json) {}

    private final Options options;
    private final HiddenValues hidden;
    private final Stdio stdio;
    private final List<InputKey> input = new ArrayList<>();
    private final SkippedKeys skippedKeys = new SkippedKeys();

    /// The values that have expired, or that belong to a member.
    private int skipped;

    PrefixRestore(Options options, HiddenValues hidden, Stdio stdio) {
        this.options = options;
        this.hidden = hidden;
        this.stdio = stdio;
    }

    ExitCode run(BackupContent backups, Path file, NodeOptions node) throws IOException {
        try {
            BackupSummary backup;
            try (Progress progress = new Progress(stdio, "entries", "read", false)) {
                backup = backups.read(file, this::select, progress::advance);
            }
            BackupText.warnIfOutOfContact(backup, stdio);
            if (input.isEmpty()) {
                stdio.printError("the backup has no keys to restore that begin with '" + options.prefix() + "'"
                        + (skipped == 0 ? "" : "; " + skippedText()));
                return ExitCode.NOT_FOUND;
            }
            try (RumorClient client = node.connect()) {
                return restore(backup, client);
            }
        } catch (OutOfMemoryError e) {
            input.clear();
            throw RumorException.failed("the values do not fit into the heap of "
                    + Quantity.bytes(Runtime.getRuntime().maxMemory())
                    + ": restore longer prefixes, or set a larger heap, as in RUMOR_JAVA_OPTS=-Xmx4g");
        }
    }

    private void select(BackupContent.Value value) {
        if (!value.key().startsWith(options.prefix())) {
            return;
        }
        Optional<Duration> ttl = value.expires().map(end -> Duration.between(Instant.now(), end));
        if (value.whileUp() || ttl.isPresent() && ttl.get().toMillis() <= 0) {
            skipped++;
            skippedKeys.add(value.key());
            return;
        }
        KeyChange change = KeyChange.set(value.key(), value.value()).flags(value.flags());
        input.add(new InputKey(ttl.map(change::ttl).orElse(change), 0, null, System.nanoTime()));
    }

    private ExitCode restore(BackupSummary backup, RumorClient client) throws IOException {
        Status.Limits limits = client.status().limits();
        input.forEach(each -> each.check(limits));
        ImportPlan plan = new ImportPlan(input, skippedKeys, true);
        new ImportComparison(options.prefix(), true, options.prune(), options.force()).compare(plan, client, stdio);
        if (!options.json() || options.dryRun() || !options.yes()) {
            plan.print(new KeyDiff(stdio.out(), options.json(), hidden));
            stdio.out().flush();
        }
        if (options.prune() && !options.force()) {
            plan.checkPruning();
        }
        explainRest(plan);
        UnsignedWrites.warnOfInput(client, plan.changes(), stdio);
        if (options.dryRun()) {
            stdio.printError(plan.summary("would restore", "would prune"));
            return ExitCode.DONE;
        }
        if (!plan.changes().isEmpty() && !options.yes() && !confirm(plan, backup)) {
            stdio.printError("nothing was restored");
            return ExitCode.FAILED;
        }
        new KeyBatches(client::restore, limits, stdio, options.prune() ? "restored or pruned" : "restored")
                .write(plan.changes(), message(backup), Wait.local());
        report(plan);
        return ExitCode.DONE;
    }

    private boolean confirm(ImportPlan plan, BackupSummary backup) throws IOException {
        return stdio.confirm("Change " + KeyWording.count(plan.changes().size()) + " to the state of "
                + BackupText.source(backup) + "?");
    }

    private void explainRest(ImportPlan plan) {
        if (plan.kept() > 0) {
            stdio.printError("keeping " + KeyWording.count(plan.kept()) + " that the backup lacks; --prune deletes "
                    + (options.prune() ? "no key with a lifetime, now or in the backup" : "such keys"));
        }
        if (skipped > 0) {
            stdio.printError(skippedText());
        }
    }

    private String skippedText() {
        return "skipping " + KeyWording.count(skipped) + " with --while-up or an expired --ttl";
    }

    private String message(BackupSummary backup) {
        return options.message().isEmpty()
                ? "restored from the backup of " + BackupText.source(backup)
                : options.message();
    }

    private void report(ImportPlan plan) {
        if (options.json()) {
            JsonObject counts = plan.counts("restored").put("kept", plan.kept()).put("skipped", skipped);
            stdio.out().println(counts);
            stdio.out().flush();
        } else {
            stdio.printError(plan.summary("restored", "pruned"));
        }
    }
}
