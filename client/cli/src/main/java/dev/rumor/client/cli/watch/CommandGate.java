package dev.rumor.client.cli.watch;

import dev.rumor.client.KeyWatch;
import dev.rumor.client.cli.state.KeyState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reports each result of a watcher or a job to the node, for rollouts and for `rumor usage`. A thread of its own sends
/// them, because the node stops reading from a watcher that does not read.
///
/// Only the newest failure and a later success wait. They include the earlier results: a result counts for the
/// staged values of its cursor that the node still shows, and each later cursor names these values too.
@NullMarked
public final class CommandGate implements AutoCloseable {

    /// @param reason is stored on all members if it ends a rollout
    /// @param output the last lines of the command, which can contain secrets
    public record Failure(String reason, String output) {}

    /// @param failure empty after a success
    record Report(String cursor, Optional<Failure> failure) {}

    private final Consumer<Report> node;
    private final ExecutorService sender = Executors.newSingleThreadExecutor();
    private @Nullable KeyState newest;
    private @Nullable KeyState attempted;
    private Optional<Failure> failure = Optional.empty();
    private @Nullable Report unsentFailure;
    private @Nullable Report unsentSuccess;

    /// @param preparation precedes each report, and can block
    public CommandGate(KeyWatch watch, Runnable preparation) {
        this(report -> {
            preparation.run();
            report.failure()
                    .ifPresentOrElse(
                            failed -> watch.reportFailure(report.cursor(), failed.reason(), failed.output()),
                            () -> watch.reportSuccess(report.cursor()));
        });
    }

    /// @param node can block
    CommandGate(Consumer<Report> node) {
        this.node = node;
    }

    /// Only the program, because all members store the name, and arguments and variables can contain secrets.
    static String name(String command) {
        String word = command.strip().split("[\\s;]", 2)[0];
        return word.matches("[\\w./-]{1,64}") ? word : "sh";
    }

    /// The command does not run for a repeated state, but the gate of a new connection needs its result.
    public synchronized void received(KeyState state) {
        newest = state;
        if (attempted != null && state.repeats(attempted)) {
            send(state.liveCursor(), failure);
        }
    }

    /// @param result empty after a success
    public synchronized void finished(KeyState state, Optional<Failure> result) {
        attempted = state;
        failure = result;
        send(newest != null && newest.repeats(state) ? newest.liveCursor() : state.liveCursor(), result);
    }

    private void send(String cursor, Optional<Failure> result) {
        if (unsentFailure == null && unsentSuccess == null && !sender.isShutdown()) {
            sender.execute(() -> takeUnsent().forEach(node));
        }
        if (result.isPresent()) {
            unsentFailure = new Report(cursor, result);
            unsentSuccess = null;
        } else {
            unsentSuccess = new Report(cursor, result);
        }
    }

    /// The failure comes first, so that a successful retry cannot make the member healthy.
    private synchronized List<Report> takeUnsent() {
        List<Report> reports = new ArrayList<>();
        Optional.ofNullable(unsentFailure).ifPresent(reports::add);
        Optional.ofNullable(unsentSuccess).ifPresent(reports::add);
        unsentFailure = null;
        unsentSuccess = null;
        return reports;
    }

    @Override
    public synchronized void close() {
        sender.shutdown();
    }
}
