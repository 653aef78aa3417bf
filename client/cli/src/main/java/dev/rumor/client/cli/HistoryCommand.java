package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.HistoryEntry;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Purged;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.MissingReceipts;
import dev.rumor.client.cli.common.Progress;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.WaitOptions;
import dev.rumor.client.json.HistoryJson;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.PastTime;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.text.Timestamps;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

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
    private final WaitOptions waitOptions = new WaitOptions();

    HistoryCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        CommandBuilder command = new CommandBuilder("history", this, DESCRIPTION)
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
                        "With --purge: delete retained broadcasts if the record log cannot lose the values otherwise.",
                        on -> deleteBroadcasts = on)
                .flag("--yes", "With --purge: do not ask for confirmation.", on -> yes = on)
                .parameter(positional(0, "KEY", false, "An existing or deleted key."), text -> key = text);
        return waitOptions.addTo(command);
    }

    private static long parseLimit(String text) {
        if (!text.matches("[1-9][0-9]{0,17}")) {
            throw new IllegalArgumentException("'" + text + "' is not a number of 1 or more");
        }
        return Long.parseLong(text);
    }

    @Override
    public Integer call() throws IOException {
        Wait wait = waitOptions.toWait(spec);
        int selections = (key == null ? 0 : 1) + (prefix == null ? 0 : 1) + (all ? 1 : 0);
        require(
                selections == 1 || selections == 0 && hasFilter(),
                "history needs either KEY or --prefix, or --all for all keys");
        require(!"".equals(author), "--author must not be empty");
        require(!diff || !json, "--diff and --json cannot be combined");
        require(purge || !yes && wait.isLocal(), "--yes and --wait need --purge");
        require(purge || !deleteBroadcasts, "--delete-broadcasts needs --purge");
        require(
                !purge || key != null && !diff && limit == Long.MAX_VALUE && !hasFilter(),
                "--purge excludes --prefix, --all, --since, --author, --diff and --limit");
        HistoryQuery query =
                key != null ? HistoryQuery.ofKey(key) : HistoryQuery.ofPrefix(Objects.requireNonNullElse(prefix, ""));
        if (purge && !yes) {
            require(stdio.isInteractive(), "not a terminal; use --yes to confirm");
            String others = deleteBroadcasts ? ", and the retained broadcasts before them," : "";
            if (!stdio.confirm("Remove the earlier values of '" + key + "'" + others
                    + " on all members? This cannot be undone.")) {
                stdio.printError("nothing was purged");
                return ExitCode.FAILED.number();
            }
        }
        try (RumorClient client = node.connect()) {
            return purge ? purge(client, query, wait) : print(client, query);
        } finally {
            stdio.out().flush();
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

    /// After a mistyped key, the user must not believe that a secret is gone.
    private int purge(RumorClient client, HistoryQuery query, Wait wait) {
        HistoryPage page = client.readHistory(query.limit(1));
        if (page.entries().isEmpty()) {
            String result = page.isComplete() ? ", so nothing was purged" : "; check the spelling of the key";
            stdio.printError("this node has no history of '" + query.key() + "'" + result);
            if (page.isComplete()) {
                return ExitCode.NOT_FOUND.number();
            }
        }
        Purged purged = client.purgeHistory(query.key(), wait, deleteBroadcasts);
        if (purged.remainsIn().isEmpty()) {
            stdio.printError("purged the values; each member removes them from its record log within seconds");
        }
        purged.remainsIn()
                .forEach(place -> stdio.printError("purged the history, but the values remain " + describe(place)));
        Acknowledgement result = purged.acknowledgement();
        stdio.out().println(json ? JsonFormat.purged(purged, !wait.isLocal()) : result.first());
        return MissingReceipts.report(result, wait, stdio);
    }

    private static String describe(String place) {
        return place.equals(Purged.RECORD_LOG)
                ? "in the record log (log-*.seg in the data directory of each member) until it is trimmed;"
                        + " to delete the retained broadcasts before them, repeat the command with --delete-broadcasts"
                : "in the " + place + " until it has ended";
    }
}
