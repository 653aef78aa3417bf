package dev.rumor.client.cli;

import dev.rumor.client.KeyWatch;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reports the results of `watch --exec` to the node, for which the command is a gate of rollouts. A thread of its
/// own sends them, because the node stops reading from a watcher that does not read.
@NullMarked
final class CommandGate implements AutoCloseable {

    private final KeyWatch watch;
    private final ExecutorService sender = Executors.newSingleThreadExecutor();
    private @Nullable KeyState newest;
    private @Nullable KeyState attempted;
    private Optional<String> failure = Optional.empty();

    CommandGate(KeyWatch watch) {
        this.watch = watch;
    }

    /// Only the program, because all members store the name, and arguments and variables can contain secrets.
    static String name(String command) {
        String word = command.strip().split("[\\s;]", 2)[0];
        return word.matches("[\\w./-]{1,64}") ? word : "sh";
    }

    /// The command does not run for a repeated state, but the gate of a new connection needs its result.
    synchronized void received(KeyState state) {
        newest = state;
        if (attempted != null && state.repeats(attempted)) {
            send(state.liveCursor(), failure);
        }
    }

    /// @param result the reason of a failure; empty after a success
    synchronized void finished(KeyState state, Optional<String> result) {
        attempted = state;
        failure = result;
        send(newest != null && newest.repeats(state) ? newest.liveCursor() : state.liveCursor(), result);
    }

    private void send(String cursor, Optional<String> result) {
        if (!sender.isShutdown()) {
            sender.execute(() -> result.ifPresentOrElse(
                    reason -> watch.reportFailure(cursor, reason), () -> watch.reportSuccess(cursor)));
        }
    }

    @Override
    public synchronized void close() {
        sender.shutdown();
    }
}
