package dev.rumor.client.cli.watch;

import dev.rumor.client.Outcome;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.text.Quantity;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Runs the commands of a [Handler], one at a time.
@NullMarked
final class HandlerCommand {

    /// The exit codes after SIGHUP, SIGINT and SIGTERM.
    private static final List<Integer> SIGNALLED = List.of(129, 130, 143);

    /// A signal to a whole service can end the command before this process notices it.
    private static final Duration SIGNAL_DELAY = Duration.ofSeconds(1);

    private final Handler handler;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile @Nullable GuardedProcess running;

    HandlerCommand(Handler handler) {
        this.handler = handler;
    }

    /// Returns a success or [Outcome#retrying]. The result has no meaning if [#isStopped] is true afterwards.
    ///
    /// @param check runs each second; its exception stops the command
    Outcome run(String text, ReadEvent event, long attempt, Consumer<String> log, Runnable check)
            throws InterruptedException {
        boolean isRecord = event instanceof ReadEvent.Received;
        byte[] input = isRecord ? ((ReadEvent.Received) event).record().payload() : new byte[0];
        CommandReply reply = isRecord && handler.replies() ? new CommandReply() : null;
        try (GuardedProcess process =
                GuardedProcess.start(text, handler.environment(event, attempt), input, shell -> start(shell, reply))) {
            running = process;
            if (isStopped()) {
                return Outcome.retrying("stopped");
            }
            Duration timeout = handler.timeout().orElse(null);
            if (!process.await(ChangeCommand.FIRST_WARNING, timeout, "records", log, check)) {
                return Outcome.retrying(
                        "no end within " + Quantity.format(handler.timeout().orElseThrow()));
            } else if (process.exitCode() == 0) {
                return reply == null ? Outcome.HANDLED : Outcome.reply(reply.await(log));
            } else if (SIGNALLED.contains(process.exitCode())) {
                awaitStop(SIGNAL_DELAY);
            }
            return Outcome.retrying("exit code " + process.exitCode());
        } catch (IOException e) {
            return Outcome.retrying("cannot start the command: " + e.getMessage());
        } finally {
            running = null;
        }
    }

    private static Process start(ProcessBuilder shell, @Nullable CommandReply reply) throws IOException {
        Process process = shell.redirectOutput(reply == null ? Redirect.INHERIT : Redirect.PIPE)
                .redirectError(Redirect.INHERIT)
                .start();
        if (reply != null) {
            reply.follow(process.getInputStream());
        }
        return process;
    }

    /// Stops the running command with its children, and waits for their end. Any thread can call this.
    void stop() {
        stopped.countDown();
        GuardedProcess process = running;
        if (process != null) {
            process.endGuard();
        }
    }

    boolean isStopped() {
        return stopped.getCount() == 0;
    }

    /// Returns whether [#stop] was called before the end of this time.
    boolean awaitStop(Duration time) throws InterruptedException {
        return stopped.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }
}
