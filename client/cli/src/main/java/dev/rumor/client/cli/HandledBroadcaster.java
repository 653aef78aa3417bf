package dev.rumor.client.cli;

import dev.rumor.client.Handling;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.HandlingPrinter;
import dev.rumor.client.cli.common.Output;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.json.ConsumerJson;
import java.io.IOException;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Broadcasts one record at a time for `--wait handled`, and prints the result of each.
@NullMarked
final class HandledBroadcaster {

    private final Function<byte[], Handling> broadcast;
    private final boolean json;
    private final boolean quiet;
    private final Stdio stdio;

    HandledBroadcaster(Function<byte[], Handling> broadcast, boolean json, boolean quiet, Stdio stdio) {
        this.broadcast = broadcast;
        this.json = json;
        this.quiet = quiet;
        this.stdio = stdio;
    }

    /// Returns the exit code.
    int send(byte[] payload) {
        Handling handling = broadcast.apply(payload);
        try {
            print(handling);
        } catch (Output.PipeClosedException closed) {
            // `head` must not turn a record that is not handled into a success.
        }
        return (handling.isHandled() ? ExitCode.DONE : ExitCode.TIMED_OUT).number();
    }

    /// Continues after a line that is stored but not handled. Returns the exit code.
    int sendLines(LineReader lines) {
        boolean areHandled = true;
        for (long number = 1; ; number++) {
            Handling handling;
            try {
                byte[] line = next(lines);
                if (line == null) {
                    return (areHandled ? ExitCode.DONE : ExitCode.TIMED_OUT).number();
                }
                handling = broadcast.apply(line);
            } catch (RumorException e) {
                return reportFailure(number, e);
            }
            areHandled &= handling.isHandled();
            try {
                print(handling);
            } catch (Output.PipeClosedException | RumorException notPrinted) {
                String reason = notPrinted instanceof RumorException ? notPrinted.getMessage() : "the pipe is closed";
                stdio.printError(reason + "; stopped after line " + number);
                return ExitCode.FAILED.number();
            }
        }
    }

    private static byte @Nullable [] next(LineReader lines) {
        try {
            return lines.next();
        } catch (IOException e) {
            throw RumorException.failed("cannot read the input: " + e.getMessage());
        }
    }

    private int reportFailure(long line, RumorException reason) {
        stdio.printError("line " + line + ": " + reason.getMessage());
        stdio.printError(BroadcastCommand.firstUnconfirmed(line));
        if (reason.kind() != RumorException.Kind.FAILED) {
            stdio.printError(BroadcastCommand.unknownOutcome(line, line));
        }
        return ExitCode.of(reason).number();
    }

    private void print(Handling handling) {
        if (!quiet) {
            stdio.out().println(json ? ConsumerJson.handling(handling) : handling.id());
        }
        if (!json && !handling.consumers().isEmpty()) {
            HandlingPrinter.print(handling.consumers(), stdio.out());
        }
        stdio.out().flush();
        if (handling.consumers().isEmpty()) {
            stdio.printError("not handled: no consumer reads this topic; the record is stored");
        }
    }
}
