package dev.rumor.client.cli;

import static dev.rumor.client.internal.ClientAccess.ACCESS;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.Handling;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.ContinuedWait;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.HandlingPrinter;
import dev.rumor.client.cli.common.Output;
import dev.rumor.client.cli.common.ReconnectingClient;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.consumers.SentRecord;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.NullMarked;

/// Broadcasts records for `--wait handled`, and prints the result of each. An id is printed before its wait, so that
/// `rumor status` can continue an interrupted command.
@NullMarked
final class HandledBroadcaster {

    /// The number of stored lines that can wait for their turn.
    private static final int MAX_AHEAD = 65_536;

    /// Reports a batch that is not stored, and returns the exit code.
    interface FailureReport {
        int print(LineBroadcaster.Batch failed, RumorException reason, List<LineBroadcaster.Batch> sentAfter);
    }

    /// Waits for the result of a line. Returns an exit code, or -1 at the end of the input.
    private interface Turn {
        int await() throws InterruptedException;
    }

    private final ReconnectingClient client;
    private final String topic;
    private final Duration within;
    private final boolean json;
    private final boolean quiet;
    private final Stdio stdio;

    private final BlockingQueue<Turn> turns = new LinkedBlockingQueue<>(MAX_AHEAD);

    private volatile long printedLines;

    /// Waits until the daemon knows the consumers, so that a daemon that cannot start a wait stores nothing.
    ///
    /// @param client must have no other request during a wait
    HandledBroadcaster(
            ReconnectingClient client, String topic, Duration within, boolean json, boolean quiet, Stdio stdio) {
        this.client = client;
        this.topic = topic;
        this.within = within;
        this.json = json;
        this.quiet = quiet;
        this.stdio = stdio;
        client.current().consumers("");
    }

    /// Returns the exit code.
    int send(byte[] payload) {
        return await(stored(1, client.current().broadcast(topic, payload), payload), Duration.ZERO);
    }

    /// Standard output has each id directly before its result, so the others go to standard error.
    private SentRecord stored(long line, RecordId id, byte[] payload) {
        if (json || !quiet && line > printedLines + 1) {
            stdio.printError("stored " + id);
        }
        return SentRecord.of(id, topic, payload);
    }

    /// @param restartTime how long the daemon may be away, even if the time of the wait is over
    private int await(SentRecord sent, Duration restartTime) {
        printId(sent.id());
        try {
            List<ConsumerResult> results = ContinuedWait.run(
                    client,
                    within,
                    restartTime,
                    (each, time) -> ACCESS.awaitHandling(each, sent, time).consumers());
            return print(new Contents.OfHandling(sent.id(), results).result());
        } catch (RumorException e) {
            stdio.printError("the record is stored; continue with: rumor status " + sent.id() + " --wait handled");
            throw e;
        }
    }

    // --- lines

    /// Stores all lines at once, and waits for one after the other. Continues after a line that is not handled.
    ///
    /// @param broadcaster uses another client, and has not started
    /// @return the exit code
    int sendLines(LineBroadcaster broadcaster, FailureReport report) throws InterruptedException {
        Thread reader = DaemonThreads.start("rumor-stored-lines", () -> addTurns(broadcaster, report));
        int worst = ExitCode.DONE.number();
        try {
            for (int code = turns.take().await(); code >= 0; code = turns.take().await()) {
                if (code != ExitCode.DONE.number() && code != ExitCode.TIMED_OUT.number()) {
                    return code;
                }
                worst = Math.max(worst, code);
                printedLines++;
                if (stdio.out().isPipeClosed()) {
                    stdio.printError("the pipe is closed; stopped after line " + printedLines
                            + ", and later lines can be stored");
                    return ExitCode.FAILED.number();
                }
            }
            return worst;
        } catch (RumorException e) {
            stdio.printError("line " + (printedLines + 1) + ": " + e.getMessage());
            stdio.printError("the results from this line on are unknown, and later lines can be stored");
            return ExitCode.of(e).number();
        } finally {
            broadcaster.stop();
            reader.interrupt();
        }
    }

    private void addTurns(LineBroadcaster broadcaster, FailureReport report) {
        try {
            Turn last = () -> -1;
            try {
                storeAll(broadcaster.start(), report);
            } catch (RuntimeException e) {
                last = () -> {
                    throw e;
                };
            }
            turns.put(last);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private void storeAll(LineBroadcaster broadcaster, FailureReport report) throws InterruptedException {
        for (LineBroadcaster.Batch next = broadcaster.next(() -> {}); next != null; next = broadcaster.next(() -> {})) {
            LineBroadcaster.Batch batch = next;
            try {
                Acknowledgement result = batch.await();
                for (int k = 0; k < batch.lines(); k++) {
                    SentRecord sent = stored(
                            batch.first() + k, result.id(k), batch.payloads().get(k));
                    addTurn(() -> await(sent, ReconnectingClient.RESTART_TIME));
                }
            } catch (RumorException e) {
                List<LineBroadcaster.Batch> sentAfter = broadcaster.stop();
                turns.put(() -> report.print(batch, e, sentAfter));
                return;
            }
        }
    }

    /// The connection may have ended while the command waited for the line.
    private void addTurn(Turn turn) throws InterruptedException {
        turns.put(() -> {
            client.awaitDaemon(ReconnectingClient.RESTART_TIME);
            return turn.await();
        });
    }

    private void printId(RecordId id) {
        try {
            if (!json && !quiet) {
                stdio.out().println(id);
                stdio.out().flush();
            }
        } catch (Output.PipeClosedException closed) {
            // The exit code still reports the result.
        }
    }

    private int print(Handling handling) {
        return HandlingPrinter.report(handling, json, stdio).number();
    }
}
