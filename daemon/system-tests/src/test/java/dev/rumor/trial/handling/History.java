package dev.rumor.trial.handling;

import dev.rumor.client.Handling;
import dev.rumor.client.Outcome;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/// The sent records and the events of the handlers. Any thread can add to it. All times are values of [#now].
final class History {

    static final long NEVER = Long.MAX_VALUE;

    /// A broadcast, whose payload is its label.
    static final class Sent {
        final String label;
        final String host;
        final String topic;
        final long requested;

        /// Null unless the daemon has confirmed the record.
        volatile RecordId id;

        volatile long confirmed = NEVER;

        /// Whether the confirmation says that all hosts of that time have the record.
        volatile boolean isEverywhere;

        private Sent(String label, String host, String topic, long requested) {
            this.label = label;
            this.host = host;
            this.topic = topic;
            this.requested = requested;
        }

        @Override
        public String toString() {
            return label + " (" + topic + ", " + id + ")";
        }
    }

    /// A consumer from its creation to its removal. A later one can have the same host and name.
    static final class Consumer {
        final String host;
        final String name;
        final List<String> patterns;
        final long requested;
        final List<Delivery> deliveries = new CopyOnWriteArrayList<>();
        final List<Long> damages = new CopyOnWriteArrayList<>();
        volatile long confirmed = NEVER;
        volatile long removalRequested = NEVER;
        volatile long removalConfirmed = NEVER;

        private Consumer(String host, String name, List<String> patterns, long requested) {
            this.host = host;
            this.name = name;
            this.patterns = patterns;
            this.requested = requested;
        }

        boolean matches(String topic) {
            return patterns.stream()
                    .anyMatch(each -> each.endsWith("*")
                            ? topic.startsWith(each.substring(0, each.length() - 1))
                            : topic.equals(each));
        }

        /// The host and the name.
        String path() {
            return host + "/" + name;
        }

        @Override
        public String toString() {
            return path() + "@" + requested;
        }
    }

    /// A record or a gap that a handler has got.
    static final class Delivery {
        /// A time before the connection was opened. It also identifies the connection.
        final long connection;

        final long time;
        final RecordId first;
        final long last;

        /// Null for a gap.
        final ReceivedRecord record;

        /// Never a retry. Null until the handler begins to acknowledge.
        volatile Outcome outcome;

        volatile long acknowledged = NEVER;

        /// When a flush that has confirmed the acknowledgement has returned.
        volatile long flushed = NEVER;

        Delivery(long connection, long time, RecordId first, long last, ReceivedRecord record) {
            this.connection = connection;
            this.time = time;
            this.first = first;
            this.last = last;
            this.record = record;
        }

        boolean isGap() {
            return record == null;
        }

        String label() {
            return isGap() ? "gap" : record.text().orElse("");
        }

        boolean covers(RecordId id) {
            return first.number() <= id.number()
                    && id.number() <= last
                    && first.origin().equals(id.origin());
        }

        @Override
        public String toString() {
            String range = first + (isGap() ? ".." + RecordId.format(last) : "");
            return label() + " (" + range + ") at " + time + " on the connection " + connection;
        }
    }

    /// The result of `broadcastHandled` or of `handling`.
    ///
    /// @param listed the paths of the consumers that the sender has listed before a broadcast
    record Answer(Sent sent, long requested, long time, Handling handling, Set<String> listed, boolean isWait) {}

    final Map<String, Sent> sent = new ConcurrentHashMap<>();
    final List<Consumer> consumers = new CopyOnWriteArrayList<>();
    final List<Answer> answers = new CopyOnWriteArrayList<>();
    final List<String> steps = new CopyOnWriteArrayList<>();

    /// The errors of handlers that no fault explains.
    final List<String> errors = new CopyOnWriteArrayList<>();

    private final AtomicLong clock = new AtomicLong();

    /// Each call returns a greater number.
    long now() {
        return clock.incrementAndGet();
    }

    void step(String text) {
        steps.add(now() + " " + text);
    }

    Sent addBroadcast(String label, String host, String topic) {
        Sent record = new Sent(label, host, topic, now());
        sent.put(label, record);
        return record;
    }

    Consumer addConsumer(String host, String name, List<String> patterns) {
        Consumer consumer = new Consumer(host, name, patterns, now());
        consumers.add(consumer);
        return consumer;
    }

    /// The consumers that are not removed.
    List<Consumer> existing() {
        return consumers.stream().filter(each -> each.removalRequested == NEVER).toList();
    }
}
