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

    private final Handler handler;
    private final HandlerCommand command;
    private final Clock clock;
    private final Duration firstPause;
    private final Consumer<String> log;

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

    /// Handles events until the consumer is closed, or until [#stop].
    ///
    /// @param limit the number of records after which it returns; 0 for no limit
    /// @throws RumorException if the consumer was removed, or a newer connection has taken over
    public void run(RecordConsumer consumer, long limit) throws InterruptedException {
        long records = 0;
        while ((limit == 0 || records < limit) && !command.isStopped() && consumer.hasNext()) {
            ReadEvent event = consumer.nextWithSuffix();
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
            consumer.acknowledge(event, Outcome.failed("records were lost in a gap"));
            return true;
        }
        RecordId id = Handler.firstId(event);
        attempts = id.equals(attempted) ? attempts : 0;
        attempted = id;
        while (!skip(consumer, event)) {
            Outcome outcome = attempt(text.get(), event, consumer);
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

    /// A take-over or a removal stops the command. A lost connection does not, because the daemon may only restart.
    private Outcome attempt(String text, ReadEvent event, RecordConsumer consumer) throws InterruptedException {
        Outcome outcome =
                command.run(text, event, ++attempts, message -> log(event, message), () -> keepsConnection(consumer));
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

    /// A flush that fails only because of the daemon's disk must not stop the attempts.
    private static boolean keepsConnection(RecordConsumer consumer) {
        consumer.flush();
        return consumer.isConnected();
    }
}
