package dev.rumor.client.cli.deploy;

import dev.rumor.client.KeyUsage;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.formats.KeyWording;
import dev.rumor.client.shared.ReaderText;
import dev.rumor.client.text.HiddenValues;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Explains the end of a rollout on standard error.
@NullMarked
record RolloutOutcome(NodeOptions node, Stdio stdio, boolean json, HiddenValues hidden) {

    /// The hosts of a stage usually fail for the same reason.
    private static final int MAX_EXPLAINED_HOSTS = 3;

    /// A little more than a node waits for silent members.
    private static final Duration USAGE_TIME = Duration.ofSeconds(7);

    /// @throws RumorException unless the rollout has succeeded
    void report(RolloutReport first, RolloutReport end) {
        if (end.hasSucceeded()) {
            warn(
                    "no gate has passed after a program read the new value of ",
                    end.keys(RolloutReport.Coverage.UNTESTED));
            if (end.deployment().isEmpty()) {
                warn("no program has read ", RolloutText.keysWithoutUsers(end, RolloutReport.Coverage.UNUSED));
                warn(
                        "no program is known to have read ",
                        RolloutText.keysWithoutUsers(end, RolloutReport.Coverage.UNKNOWN));
            } else { // the plan has listed the keys that are in the sources of no job
                warn("no job needs ", found(first, end, RolloutReport.Coverage.UNUSED));
                warn("no job is known to need ", found(first, end, RolloutReport.Coverage.UNKNOWN));
            }
            return;
        }
        if (end.state() == RolloutReport.State.COMPLETED) {
            throw RumorException.failed("rollout " + end.id() + " completed without a test of "
                    + KeyWording.count(end.untestedKeys()) + " ("
                    + RolloutText.list(end.keys(RolloutReport.Coverage.UNTESTED)) + "); 'rumor rollout undo "
                    + end.id() + "' reverts it");
        }
        // Scripts expect a single line from a plain rollout that has failed.
        if (end.state() == RolloutReport.State.FAILED
                && end.deployment().isPresent()
                && !end.coverage().isEmpty()) {
            explainFailure(end);
        }
        if (end.hasMissedRead()) {
            end.keys(RolloutReport.Coverage.UNTESTED).stream().findFirst().ifPresent(this::nameReaders);
        }
        throw RumorException.failed(RolloutText.result(end, hidden));
    }

    private static List<String> found(RolloutReport first, RolloutReport end, RolloutReport.Coverage coverage) {
        return RolloutText.keysWithoutUsers(end, coverage).stream()
                .filter(key -> first.coverage().get(key) != coverage)
                .toList();
    }

    private void nameReaders(String key) {
        try (BackgroundCall<KeyUsage> call = new BackgroundCall<>(() -> ask(key, false))) {
            call.await(USAGE_TIME)
                    .ifPresent(usage -> stdio.printError("'" + key + "' is untested; " + ReaderText.advice(usage)));
        } catch (RumorException e) {
            stdio.printError("cannot ask for the readers of '" + key + "': " + e.getMessage());
        }
    }

    /// JSON has the same facts, and its result remains the last line.
    private void warn(String problem, List<String> keys) {
        if (!json && !keys.isEmpty()) {
            stdio.printError("warning: " + problem + RolloutText.list(keys));
        }
    }

    private void explainFailure(RolloutReport end) {
        String keys = KeyWording.commonPrefix(end.coverage().keySet());
        boolean isPrefix = end.coverage().size() > 1;
        if (!hidden.hidesAny()) {
            printOutput(end, keys, isPrefix);
        }
        stdio.printError("'rumor usage " + (isPrefix ? "--prefix " : "") + (keys.isEmpty() ? "\"\"" : keys)
                + "' shows the clients and the output of failed commands");
    }

    private void printOutput(RolloutReport end, String keys, boolean isPrefix) {
        try (BackgroundCall<KeyUsage> call = new BackgroundCall<>(() -> ask(keys, isPrefix))) {
            call.await(USAGE_TIME).ifPresent(usage -> printCommands(end, usage));
        } catch (RumorException e) {
            stdio.printError("cannot ask for the output of failed commands: " + e.getMessage());
        }
    }

    private KeyUsage ask(String keys, boolean isPrefix) {
        try (RumorClient client = node.connect()) {
            return client.usage(keys, isPrefix);
        }
    }

    private void printCommands(RolloutReport report, KeyUsage usage) {
        List<String> failed = report.hosts().stream()
                .filter(host -> host.state() == RolloutReport.HostState.FAILED)
                .map(RolloutReport.Host::name)
                .limit(MAX_EXPLAINED_HOSTS)
                .toList();
        usage.hosts().stream()
                .filter(host -> failed.contains(host.name()))
                .flatMap(host -> UsagePrinter.failures(host).stream())
                .forEach(stdio::printError);
    }
}
