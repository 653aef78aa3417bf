package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.HistoryEntry;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Purged;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Wait;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Progress;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.json.HistoryJson;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.PastTime;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.text.Timestamps;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ParameterException;

@NullMarked
final class HistoryCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Print the earlier values of a key, with their authors.",
        "",
        "Prints the time, id, author, message and value of each write that the node has, the newest first. The table "
                + "shortens long texts; --json prints them completely. An author is unverified unless it is the name "
                + "of a token or certificate.",
        "",
        "If the node may lack older writes, the command states where its history begins. If the key was never "
                + "written, it exits with code 5.",
        ""
    };

    private @Nullable String key;
    private @Nullable String prefix;
    private boolean all;
    private @Nullable Instant since;
    private @Nullable String author;
    private long limit = Long.MAX_VALUE;
    private boolean diff;
    private boolean purge;
    private boolean deleteBroadcasts;
    private boolean yes;
    private boolean json;
    private @Nullable String quorum;
    private @Nullable Duration within;

    HistoryCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        return new CommandBuilder("history", this, DESCRIPTION)
                .option(named("--prefix", "PREFIX", "Print all keys that begin with this text."), text -> prefix = text)
                .flag("--all", "Print all keys. This is the default with --since or --author.", on -> all = on)
                .option(
                        named("--since", "TIME", "Print only the writes since this time: 10m, 14:30."),
                        text -> PastTime.parse(text, ZonedDateTime.now()),
                        time -> since = time)
                .option(named("--author", "NAME", "Print only the writes of this author."), text -> author = text)
                .option(
                        named("--limit", "N", "Print only the newest N writes."),
                        HistoryCommand::parseLimit,
                        number -> limit = number)
                .flag("--diff", "Print the lines that each write has changed.", on -> diff = on)
                .flag("--json", "Print JSON: one object per line.", on -> json = on)
                .flag(
                        "--purge",
                        "Erase the earlier values of KEY on all members. Needs the right admin.",
                        on -> purge = on)
                .flag(
                        "--delete-broadcasts",
                        "With --purge: also delete the broadcasts that precede the values in the record log.",
                        on -> deleteBroadcasts = on)
                .flag("--yes", "With --purge: do not ask for confirmation.", on -> yes = on)
                .option(
                        named(
                                "--wait",
                                "MEMBERS",
                                "With --purge: who must have erased the values: all (default), majority or a number."),
                        text -> quorum = text)
                .option(
                        named("--within", "DURATION", "With --purge: the time limit. Default: 5m."),
                        Quantity::parseTimeout,
                        time -> within = time)
                .parameter(positional(0, "KEY", false, "An existing or deleted key."), text -> key = text);
    }

    private static long parseLimit(String text) {
        if (!text.matches("[1-9][0-9]{0,17}")) {
            throw new IllegalArgumentException("'" + text + "' is not a number of 1 or more");
        }
        return Long.parseLong(text);
    }

    @Override
    public Integer call() throws IOException {
        Wait wait = toWait();
        int selections = (key == null ? 0 : 1) + (prefix == null ? 0 : 1) + (all ? 1 : 0);
        require(
                selections == 1 || selections == 0 && hasFilter(),
                "history needs either KEY or --prefix, or --all for all keys");
        require(!"".equals(author), "--author must not be empty");
        require(!diff || !json, "--diff and --json cannot be combined");
        require(purge || !yes && quorum == null && within == null, "--yes, --wait and --within need --purge");
        require(purge || !deleteBroadcasts, "--delete-broadcasts needs --purge");
        require(
                !purge || key != null && !diff && limit == Long.MAX_VALUE && !hasFilter(),
                "--purge excludes --prefix, --all, --since, --author, --diff and --limit");
        HistoryQuery query =
                key != null ? HistoryQuery.ofKey(key) : HistoryQuery.ofPrefix(Objects.requireNonNullElse(prefix, ""));
        if (purge && !yes) {
            require(stdio.isInteractive(), "not a terminal; use --yes to confirm");
            String others = deleteBroadcasts ? ", and the broadcasts before them," : "";
            if (!stdio.confirm("Erase the earlier values of '" + key + "'" + others
                    + " on all members? The current value remains. This cannot be undone.")) {
                stdio.printError("nothing was purged");
                return ExitCode.FAILED.number();
            }
        }
        node.endWithin(purge ? wait.within() : Duration.ZERO);
        try (RumorClient client = node.connect()) {
            return purge ? purge(client, query, wait) : print(client, query);
        } finally {
            stdio.out().flush();
        }
    }

    private Wait toWait() {
        try {
            return Wait.parse(
                    quorum == null || quorum.equals("local") ? "all" : quorum,
                    Objects.requireNonNullElse(within, Purged.DEFAULT_WAIT.within()));
        } catch (IllegalArgumentException invalid) {
            throw new ParameterException(spec.commandLine(), "--wait: " + invalid.getMessage());
        }
    }

    private boolean hasFilter() {
        return since != null || author != null;
    }

    private int print(RumorClient client, HistoryQuery query) {
        HistoryQuery recent = since == null ? query : query.since(since);
        HistoryReader entries = new HistoryReader(client, author == null ? recent : recent.author(author));
        if (!query.isPrefix()) {
            client.get(query.key(), "", Duration.ZERO)
                    .map(KeyValue::attributes)
                    .filter(KeyAttributes::isStaged)
                    .ifPresent(staged -> stdio.printError("this node shows a value of the rollout " + staged.rollout()
                            + ", but the history has only stable values"));
        }
        if (!entries.hasNext() && !explainEmptyResult(client, query)) {
            return ExitCode.NOT_FOUND.number();
        }
        printEntries(entries, new HistoryPrinter(stdio.out(), query.isPrefix()), client);
        entries.begins().map(Timestamps::format).ifPresent(this::printBeginning);
        return ExitCode.DONE.number();
    }

    /// Returns false if the key was never written.
    private boolean explainEmptyResult(RumorClient client, HistoryQuery query) {
        HistoryPage unfiltered = client.readHistory(query.limit(1));
        if (hasFilter() && !unfiltered.entries().isEmpty()) {
            stdio.printError("this node has no write that matches the filter");
            return true;
        }
        boolean isFolder = !query.isPrefix() && query.key().endsWith("/");
        stdio.printError("this node has no history" + (query.key().isEmpty() ? "" : " of '" + query.key() + "'")
                + (isFolder ? "; for the keys below it, use --prefix" : ""));
        return query.isPrefix() || !unfiltered.isComplete();
    }

    private void printEntries(HistoryReader entries, HistoryPrinter printer, RumorClient client) {
        try (Progress progress = new Progress(stdio, "writes", "read", true)) {
            for (long count = 0; count < limit && entries.hasNext(); count++) {
                HistoryEntry entry = entries.next();
                if (json) {
                    // The escapes for a terminal are valid in JSON.
                    stdio.out()
                            .println(
                                    TerminalText.escape(HistoryJson.entry(entry).toString()));
                } else if (diff) {
                    printer.printDifference(entry, client);
                } else {
                    printer.addRow(entry);
                }
                progress.advance(
                        1, entry.value().isDeleted() ? 0 : entry.value().value().length);
            }
        }
        printer.printRows();
    }

    private void printBeginning(String time) {
        if (json) {
            stdio.out().println(new JsonObject().put("begins", time));
        } else {
            stdio.out().flush();
            stdio.printError("the history of this node begins at " + time + "; earlier writes can be missing");
        }
    }

    private int purge(RumorClient client, HistoryQuery query, Wait wait) {
        Purged purged;
        try {
            purged = client.purgeHistory(query.key(), wait, deleteBroadcasts);
        } catch (RumorException e) {
            if (e.code() != ErrorCode.NOT_KNOWN) {
                throw e;
            }
            stdio.printError(e.getMessage());
            return ExitCode.NOT_FOUND.number();
        }
        String others = purged.remainsIn().isEmpty() ? "" : " except " + String.join(", ", purged.remainsIn());
        // Only the user knows whether this is the value that had to go.
        String current = client.readHistory(query.limit(1)).entries().stream()
                .map(HistoryEntry::value)
                .filter(value -> !value.isDeleted())
                .map(value -> "; the current value of " + Timestamps.format(value.time()) + " remains")
                .collect(Collectors.joining());
        stdio.printError("erased the earlier values on all members" + others + current);
        stdio.out()
                .println(
                        json
                                ? JsonFormat.purged(purged)
                                : purged.acknowledgement().first());
        return ExitCode.DONE.number();
    }
}
