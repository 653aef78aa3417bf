package dev.rumor.trial.handling;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Outcome;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.trial.handling.History.Consumer;
import dev.rumor.trial.handling.History.Delivery;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

/// A program that reads one consumer on a thread of its own, until it dies or is closed.
final class Handler implements AutoCloseable {

    /// Each handler handles the records whose label begins with this text.
    static final String PROBE = "probe";

    /// How a handler ends. In each case, it has got records that it does not acknowledge. The daemon cannot see whether
    /// it has acted on them.
    enum Death {
        EXIT,
        /// The connection remains open, and the handler flushes nothing.
        HANG,
        RETRY_FOREVER
    }

    /// @param events the number of events that it acknowledges before it dies
    record Life(int events, Death death) {
        static final Life ENDLESS = new Life(Integer.MAX_VALUE, Death.EXIT);

        @Override
        public String toString() {
            return equals(ENDLESS) ? "endless" : death + " after " + events + " events";
        }
    }

    private record Unacknowledged(ReadEvent event, Delivery delivery) {}

    private final History history;
    private final Consumer consumer;
    private final Life life;
    private final SplittableRandom random;
    private final RecordConsumer records;
    private final Thread thread;
    private final Deque<Unacknowledged> unacknowledged = new ArrayDeque<>();
    private final List<Delivery> unflushed = new ArrayList<>();
    private long connection;
    private boolean isConnectionUsed;

    Handler(History history, Consumer consumer, RumorClient client, Life life, long seed) {
        this.history = history;
        this.consumer = consumer;
        this.life = life;
        this.random = new SplittableRandom(seed);
        this.connection = history.now();
        ConsumerOptions options = ConsumerOptions.of(consumer.name, consumer.patterns.toArray(String[]::new));
        this.records = client.consume(options, _ -> connectionLost());
        this.thread = Thread.ofPlatform().daemon().start(this::run);
    }

    /// The library calls this on the reading thread, before and after it connects again.
    private void connectionLost() {
        if (isConnectionUsed) {
            isConnectionUsed = false;
            connection = history.now();
            unacknowledged.clear();
            unflushed.clear();
        }
    }

    private void run() {
        try {
            for (int done = 0; records.hasNext(); ) {
                receive();
                if (records.isReady() && random.nextInt(3) == 0) {
                    continue; // reads ahead
                }
                for (; !unacknowledged.isEmpty(); done++) {
                    if (done == life.events) {
                        die();
                        return;
                    }
                    acknowledge(unacknowledged.remove());
                }
                if (random.nextInt(8) == 0) {
                    flush();
                }
            }
        } catch (RuntimeException failure) {
            // A take-over and a removal have this code.
            if (!(failure instanceof RumorException known && known.code() == ErrorCode.CONDITION_FAILED)) {
                history.errors.add("the handler of " + consumer + " has failed: " + failure);
            }
        }
    }

    private void receive() {
        ReadEvent event = records.next();
        Delivery delivery;
        if (event instanceof ReadEvent.Received received) {
            RecordId id = received.record().id();
            delivery = new Delivery(connection, history.now(), id, id.number(), received.record());
        } else {
            var range = ((ReadEvent.Gap) event).records();
            delivery = new Delivery(connection, history.now(), range.first(), range.last(), null);
        }
        isConnectionUsed = true;
        consumer.deliveries.add(delivery);
        unacknowledged.add(new Unacknowledged(event, delivery));
    }

    private void acknowledge(Unacknowledged next) {
        if (random.nextInt(10) == 0) {
            records.acknowledge(next.event, Outcome.retrying("busy"));
        }
        next.delivery.outcome = outcome(next.delivery);
        next.delivery.acknowledged = history.now();
        records.acknowledge(next.event, next.delivery.outcome);
        unflushed.add(next.delivery);
    }

    /// A repeated record has the same outcome. Otherwise, a success in one attempt would excuse a false result.
    private Outcome outcome(Delivery delivery) {
        if (delivery.isGap() || delivery.label().startsWith(PROBE)) {
            return Outcome.HANDLED;
        }
        return switch (new SplittableRandom(Objects.hash(consumer.path(), delivery.label())).nextInt(12)) {
            case 0 -> Outcome.failed("exit code 1");
            case 1 -> Outcome.skipped("too old");
            case 2, 3, 4 -> Outcome.reply(consumer + " has handled " + delivery.label());
            default -> Outcome.HANDLED;
        };
    }

    private void flush() {
        if (records.flush()) {
            long time = history.now();
            unflushed.forEach(each -> each.flushed = time);
            unflushed.clear();
        }
    }

    private void die() {
        history.step("the handler of " + consumer + " dies: " + life);
        if (life.death == Death.EXIT) {
            records.close();
        } else if (life.death == Death.RETRY_FOREVER) {
            records.acknowledge(unacknowledged.element().event, Outcome.retrying("exit code 2"));
        }
    }

    boolean isAlive() {
        return thread.isAlive();
    }

    @Override
    public void close() {
        records.close();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
