package dev.rumor.client.cli.watch;

import dev.rumor.client.Outcome;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.cli.common.GracefulStop;
import dev.rumor.client.cli.common.WorkGate;
import dev.rumor.client.consumers.Acknowledger;
import dev.rumor.client.consumers.Attempt;
import dev.rumor.client.text.Quantity;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Runs a command for each record of a consumer, repeats it after a failure, and acknowledges the outcome.
///
/// The daemon stores each attempt before its command starts, so the attempts and their pauses outlast this process.
@NullMarked
public final class RecordHandler {

    public static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    /// How often a pause checks that the consumer still has its connection.
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /// Follows a request that has to be repeated.
    private static final Duration REQUEST_PAUSE = Duration.ofMillis(500);

    /// The last attempt for an event.
    private record Past(ReadEvent event, long number, Outcome outcome, long endNanos) {

        /// Two gaps with one id can stand for different records, so a gap never inherits a success.
        boolean concerns(ReadEvent other) {
            return event instanceof ReadEvent.Received received
                    ? other instanceof ReadEvent.Received again
                            && received.record().equals(again.record())
                    : other instanceof ReadEvent.Gap
                            && Acknowledger.records(event).equals(Acknowledger.records(other))
                            && outcome.kind() != Outcome.Kind.HANDLED;
        }
    }

    private final Handler handler;
    private final Clock clock;
    private final Duration firstPause;
    private final Consumer<String> log;
    private final long runner = ThreadLocalRandom.current().nextLong();
    private final WorkGate gate = new WorkGate();

    /// By origin, until the daemon has saved the final outcome. A daemon without a disk forgets the attempts when it
    /// restarts, and delivers the event again.
    private final Map<String, Past> unsaved = new HashMap<>();

    /// Whether an acknowledgement can still be on its way. It must arrive before the next attempt begins.
    private boolean mustFlush;

    /// @param firstPause follows the first failure; each further pause is twice as long
    public RecordHandler(Handler handler, Clock clock, Duration firstPause, Consumer<String> log) {
        this.handler = handler;
        this.clock = clock;
        this.firstPause = firstPause;
        this.log = log;
    }

    /// Handles events until the consumer is closed, or until [#stop].
    ///
    /// @param limit the number of records after which it returns; 0 for no limit
    /// @throws RumorException if the consumer was removed, or a newer connection has taken over. A running command
    ///     finishes first
    public void run(RecordConsumer consumer, long limit) throws InterruptedException {
        long records = 0;
        while ((limit == 0 || records < limit)
                && !gate.awaitClose(Duration.ZERO)
                && consumer.hasNext()
                && gate.enter()) {
            try {
                ReadEvent event = consumer.nextWithSuffix();
                if (handle(consumer, event) && event instanceof ReadEvent.Received) {
                    records++;
                }
            } finally {
                gate.leave();
            }
        }
    }

    /// Begins no further attempt, and waits until the daemon has the outcome of the running one. Any thread can call
    /// this.
    public void stop() {
        gate.close();
    }

    /// Returns whether this object has given the event its final outcome.
    private boolean handle(RecordConsumer consumer, ReadEvent event) throws InterruptedException {
        if (event instanceof ReadEvent.Gap gap) {
            log.accept("gap: no longer available: " + gap.records());
            if (handler.gapCommand().isEmpty()) {
                acknowledge(consumer, event, Outcome.failed("records were lost in a gap"));
                return true;
            }
        }
        Past past = Optional.ofNullable(unsaved.get(origin(event)))
                .filter(each -> each.concerns(event))
                .orElse(new Past(event, 0, Outcome.retrying(""), 0));
        Attempt.State state = Attempt.State.UNKNOWN;
        while (past.outcome().kind() == Outcome.Kind.RETRYING) {
            if (past.number() > 0
                    && !awaitRetry(consumer, pause(past).minusNanos(System.nanoTime() - past.endNanos()))) {
                return false;
            }
            Optional<Outcome> skippedAtOnce = skip(event);
            if (skippedAtOnce.isPresent()) {
                acknowledge(consumer, event, skippedAtOnce.get());
                return true;
            }

            Attempt attempt = new Attempt(Acknowledger.records(event), runner, past.number() + 1, Optional.empty());
            Attempt.Answer answer = begin(consumer, event, attempt);
            state = answer.state();
            if (state == Attempt.State.UNANSWERED) {
                return false;
            } else if (state == Attempt.State.DONE) {
                // The daemon ignores this outcome, but the connection passes its events in their order.
                acknowledge(consumer, event, Outcome.skipped(""));
                return false;
            } else if (state == Attempt.State.OUTDATED) {
                past = note(event, answer.number(), Outcome.retrying(answer.reason()), answer.age());
                continue;
            }
            HandlerCommand command = new HandlerCommand(handler, event, attempt, store(consumer));
            // The wait for the attempt has no limit, so the record can be too old by now.
            Optional<Outcome> skipped = skip(event);
            Outcome outcome = skipped.isPresent() ? skipped.get() : command.run(message -> log(event, message));
            past = note(event, attempt.number(), outcome, Duration.ZERO);
            state = finish(consumer, event, attempt.ended(past.outcome()));
            if (command.wasStopped()) {
                return false;
            } else if (past.outcome().kind() == Outcome.Kind.RETRYING && state == Attempt.State.UNKNOWN) {
                consumer.acknowledge(event, past.outcome());
            }
        }
        // An event that this connection does not pass arrives again on the next one.
        if (state != Attempt.State.SAVED && !consumer.isConnected()) {
            return false;
        }
        consumer.acknowledge(event, past.outcome());
        boolean isSaved = consumer.flush() || state == Attempt.State.SAVED;
        if (isSaved) {
            unsaved.remove(origin(event));
        }
        return isSaved || consumer.isConnected();
    }

    private Optional<Outcome> skip(ReadEvent event) {
        Optional<Outcome> refusal = handler.refuse(event, clock.instant());
        refusal.ifPresent(each -> log(event, each.kind().label() + ": " + each.text()));
        return refusal;
    }

    private void acknowledge(RecordConsumer consumer, ReadEvent event, Outcome outcome) {
        consumer.acknowledge(event, outcome);
        unsaved.remove(origin(event));
        mustFlush = true;
    }

    private static String origin(ReadEvent event) {
        return Acknowledger.records(event).first().origin();
    }

    private static Attempt.Store store(RecordConsumer consumer) {
        return consumer instanceof Attempt.Store store
                ? store
                : (attempt, begins) -> Attempt.Answer.of(Attempt.State.UNKNOWN);
    }

    /// Waits while the command has to wait. The state is [Attempt.State#UNANSWERED] after a stop or a lost connection.
    private Attempt.Answer begin(RecordConsumer consumer, ReadEvent event, Attempt attempt)
            throws InterruptedException {
        if (mustFlush) {
            consumer.flush();
            mustFlush = false;
        }
        String logged = "";
        while (true) {
            Attempt.Answer answer = store(consumer).store(attempt, true);
            String problem = "";
            if (answer.state() == Attempt.State.BUSY) {
                problem = "waiting for the command of an earlier process";
            } else if (answer.state() == Attempt.State.UNSAVED && handler.maxAttempts() > 0) {
                // Without a limit, the command runs, because it may be the one that repairs the disk.
                problem = "waiting until the daemon can save the attempt";
            } else if (answer.state() != Attempt.State.UNANSWERED) {
                return answer;
            }
            if (!problem.isEmpty() && !problem.equals(logged)) {
                log(event, problem);
                logged = problem;
            }
            if (!awaitRetry(consumer, REQUEST_PAUSE)) {
                return Attempt.Answer.of(Attempt.State.UNANSWERED);
            }
        }
    }

    /// Waits for a daemon that is away, also during a stop.
    private Attempt.State finish(RecordConsumer consumer, ReadEvent event, Attempt attempt)
            throws InterruptedException {
        Attempt.State state = store(consumer).store(attempt, false).state();
        if (state == Attempt.State.UNANSWERED) {
            // The consumer reports its lost connection only when this thread reads again.
            log(event, "cannot give the result to the daemon; trying again");
        }
        while (state == Attempt.State.UNANSWERED && !GracefulStop.isOver()) {
            Thread.sleep(REQUEST_PAUSE.toMillis());
            state = store(consumer).store(attempt, false).state();
        }
        return state;
    }

    private Past note(ReadEvent event, long number, Outcome outcome, Duration age) {
        boolean isLast = handler.maxAttempts() > 0 && number >= handler.maxAttempts();
        boolean hasFailed = outcome.kind() == Outcome.Kind.RETRYING;
        Past past = new Past(
                event,
                number,
                hasFailed && isLast ? Outcome.failed(outcome.text()) : outcome,
                System.nanoTime() - age.toNanos());
        if (hasFailed && isLast) {
            log(event, outcome.text() + "; failed after " + number + (number == 1 ? " attempt" : " attempts"));
        } else if (hasFailed) {
            Duration rest = Collections.max(List.of(pause(past).minus(age), Duration.ZERO));
            log(event, outcome.text() + "; next attempt in " + Quantity.format(rest));
        }
        unsaved.put(origin(event), past);
        return past;
    }

    private void log(ReadEvent event, String message) {
        log.accept(
                (event instanceof ReadEvent.Gap ? "gap " : "record ") + Acknowledger.records(event) + ": " + message);
    }

    private Duration pause(Past past) {
        return Collections.min(List.of(firstPause.multipliedBy(1L << Math.min(past.number() - 1, 30)), MAX_PAUSE));
    }

    /// Returns false if this connection must not attempt the event again.
    private boolean awaitRetry(RecordConsumer consumer, Duration time) throws InterruptedException {
        for (Duration rest = time; !gate.awaitClose(Collections.min(List.of(rest, CHECK_INTERVAL))); ) {
            rest = rest.minus(CHECK_INTERVAL);
            if (!consumer.isConnected()) {
                return false;
            } else if (rest.compareTo(Duration.ZERO) <= 0) {
                return true;
            }
        }
        return false;
    }
}
