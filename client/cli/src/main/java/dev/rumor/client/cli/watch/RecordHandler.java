package dev.rumor.client.cli.watch;

import dev.rumor.client.Outcome;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RecordId;
import dev.rumor.client.text.Quantity;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Runs a command for each record of a consumer, repeats it after a failure, and acknowledges the outcome.
@NullMarked
public final class RecordHandler {

    public static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    /// How often a pause checks that the consumer still has its connection.
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /// A failed connection shows its cause without a request, so this wait is short.
    private static final long CAUSE_MILLIS = 200;

    private final Handler handler;
    private final HandlerCommand command;
    private final Clock clock;
    private final Duration firstPause;
    private final Consumer<String> log;

    /// A call of `hasNext` on another thread. No other thread reads while it exists.
    private @Nullable CompletableFuture<Boolean> lookahead;

    /// Whether the connection that delivered the current event was lost.
    private volatile boolean hasLostConnection;

    /// The attempts for an event continue if a new connection delivers it again.
    private @Nullable RecordId attempted;

    private long attempts;

    /// @param firstPause follows the first failure; each further pause is twice as long
    public RecordHandler(Handler handler, Clock clock, Duration firstPause, Consumer<String> log) {
        this.handler = handler;
        this.command = new HandlerCommand(handler);
        this.clock = clock;
        this.firstPause = firstPause;
        this.log = log;
    }

    /// Pass this method as the log to [dev.rumor.client.RumorClient#consume]. Only these messages show that the
    /// consumer connects again, and will repeat the current event.
    public void connectionChanged(String message) {
        hasLostConnection = true;
        log.accept(message);
    }

    /// Handles events until the consumer is closed, or until [#stop].
    ///
    /// @param limit the number of records after which it returns; 0 for no limit
    /// @throws RumorException if the consumer was removed, or a newer connection has taken over
    public void run(RecordConsumer consumer, long limit) throws InterruptedException {
        long records = 0;
        while ((limit == 0 || records < limit) && !command.isStopped() && hasNext(consumer)) {
            ReadEvent event = consumer.nextWithSuffix();
            hasLostConnection = false;
            if (handle(consumer, event) && event instanceof ReadEvent.Received) {
                records++;
            }
        }
    }

    /// Stops the running command, whose record is then neither handled nor failed. Any thread can call this.
    public void stop() {
        command.stop();
    }

    /// Returns whether the event has a final outcome.
    private boolean handle(RecordConsumer consumer, ReadEvent event) throws InterruptedException {
        Optional<String> text = Optional.of(handler.command());
        if (event instanceof ReadEvent.Gap gap) {
            log.accept("gap: no longer available: " + gap.records());
            text = handler.gapCommand();
        }
        if (text.isEmpty()) {
            consumer.acknowledge(event);
            return true;
        }
        RecordId id = Handler.firstId(event);
        attempts = id.equals(attempted) ? attempts : 0;
        attempted = id;
        while (!skip(consumer, event)) {
            Outcome outcome = attempt(text.get(), event);
            if (command.isStopped()) {
                return false;
            }
            logFailure(event, outcome);
            consumer.acknowledge(event, outcome);
            if (outcome.kind() != Outcome.Kind.RETRYING) {
                // After a failure, the next call of `hasNext` connects again, or throws the cause.
                consumer.flush();
                return true;
            } else if (!awaitRetry(consumer)) {
                return false;
            }
        }
        return true;
    }

    private boolean skip(RecordConsumer consumer, ReadEvent event) {
        Optional<String> reason = handler.reasonToSkip(event, clock.instant());
        reason.ifPresent(text -> {
            log(event, "skipped: " + text);
            consumer.acknowledge(event, Outcome.skipped(text));
        });
        return reason.isPresent();
    }

    private Outcome attempt(String text, ReadEvent event) throws InterruptedException {
        Outcome outcome = command.run(text, event, ++attempts, message -> log(event, message));
        boolean isLast = handler.maxAttempts() > 0 && attempts >= handler.maxAttempts();
        return isLast && outcome.kind() == Outcome.Kind.RETRYING ? Outcome.failed(outcome.text()) : outcome;
    }

    private void logFailure(ReadEvent event, Outcome outcome) {
        if (outcome.kind() == Outcome.Kind.RETRYING) {
            log(event, outcome.text() + "; next attempt in " + Quantity.format(pause()));
        } else if (outcome.kind() == Outcome.Kind.FAILED) {
            log(event, outcome.text() + "; failed after " + attempts + (attempts == 1 ? " attempt" : " attempts"));
        }
    }

    private void log(ReadEvent event, String message) {
        String subject =
                event instanceof ReadEvent.Gap gap ? "gap " + gap.records() : "record " + Handler.firstId(event);
        log.accept(subject + ": " + message);
    }

    private Duration pause() {
        return Collections.min(List.of(firstPause.multipliedBy(1L << Math.min(attempts - 1, 30)), MAX_PAUSE));
    }

    /// Returns false if this connection must not attempt the event again.
    private boolean awaitRetry(RecordConsumer consumer) throws InterruptedException {
        for (Duration rest = pause(); keepsConnection(consumer); rest = rest.minus(CHECK_INTERVAL)) {
            if (rest.compareTo(Duration.ZERO) <= 0) {
                return true;
            } else if (command.awaitStop(Collections.min(List.of(rest, CHECK_INTERVAL)))) {
                return false;
            }
        }
        return false;
    }

    /// A flush also fails if only the disk of the daemon is faulty. `hasNext` shows the difference, but in that case it
    /// waits for the next record, so it runs on another thread.
    private boolean keepsConnection(RecordConsumer consumer) throws InterruptedException {
        if (consumer.flush()) {
            return !hasLostConnection;
        }
        if (lookahead == null) {
            lookahead = CompletableFuture.supplyAsync(consumer::hasNext, RecordHandler::startThread);
        }
        awaitLookahead(CAUSE_MILLIS);
        return !hasLostConnection;
    }

    private static void startThread(Runnable task) {
        Thread thread = new Thread(task, "rumor-next-record");
        thread.setDaemon(true);
        thread.start();
    }

    private boolean hasNext(RecordConsumer consumer) throws InterruptedException {
        awaitLookahead(Long.MAX_VALUE);
        return consumer.hasNext();
    }

    private void awaitLookahead(long millis) throws InterruptedException {
        try {
            if (lookahead != null) {
                lookahead.get(millis, TimeUnit.MILLISECONDS);
                lookahead = null;
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known ? known : new IllegalStateException(e);
        } catch (TimeoutException stillWaiting) {
            // The consumer waits for a record or for its daemon.
        }
    }
}
