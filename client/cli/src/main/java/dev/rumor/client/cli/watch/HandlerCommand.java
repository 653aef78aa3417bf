package dev.rumor.client.cli.watch;

import dev.rumor.client.Outcome;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.consumers.Attempt;
import dev.rumor.client.text.Quantity;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// One run of a command of a [Handler]. While it runs, the daemon hears so each second.
@NullMarked
final class HandlerCommand {

    private static final long REPORT_NANOS = Duration.ofSeconds(1).toNanos();

    /// A background process of the command can keep its standard output open.
    private static final Duration REPLY_TIME = Duration.ofSeconds(2);

    private final Handler handler;
    private final ReadEvent event;
    private final Attempt attempt;
    private final Attempt.Store daemon;
    private long reportedNanos = System.nanoTime();
    private boolean wasStopped;

    HandlerCommand(Handler handler, ReadEvent event, Attempt attempt, Attempt.Store daemon) {
        this.handler = handler;
        this.event = event;
        this.attempt = attempt;
        this.daemon = daemon;
    }

    /// Returns a success or [Outcome#retrying].
    Outcome run(Consumer<String> log) throws InterruptedException {
        boolean isRecord = event instanceof ReadEvent.Received;
        boolean replies = isRecord && handler.replies();
        ShellCommand command = new ShellCommand(
                isRecord ? handler.command() : handler.gapCommand().orElseThrow(),
                handler.environment(event, attempt.number()),
                ChangeCommand.FIRST_WARNING,
                handler.timeout().orElse(null),
                "records");
        byte[] input = isRecord ? ((ReadEvent.Received) event).record().payload() : new byte[0];
        CommandReply reply = new CommandReply();
        try (CommandOutput output = replies ? CommandOutput.asReply(reply) : CommandOutput.inherited()) {
            OptionalInt code = command.run(input, output, log, this::reportIfDue);
            if (code.isEmpty()) {
                return Outcome.retrying(
                        "no end within " + Quantity.format(handler.timeout().orElseThrow()));
            } else if (code.getAsInt() != 0) {
                return Outcome.retrying("exit code " + code.getAsInt());
            }
            output.await(REPLY_TIME);
            return Outcome.reply(reply.text(log));
        } catch (IOException e) {
            return Outcome.retrying("cannot start the command: " + e.getMessage());
        } catch (CancellationException e) {
            wasStopped = true;
            return Outcome.retrying("interrupted: the process that ran the command was stopped");
        }
    }

    /// Whether the command has not finished because this process stops.
    boolean wasStopped() {
        return wasStopped;
    }

    private void reportIfDue() {
        if (System.nanoTime() - reportedNanos >= REPORT_NANOS) {
            daemon.store(attempt, false);
            reportedNanos = System.nanoTime();
        }
    }
}
