package dev.rumor.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Wait;
import dev.rumor.node.ListenerSubscription;
import dev.rumor.node.Rumor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The two front ends with a Java API.
final class JavaFrontEnds {

    private interface Events {
        KeyEvent next() throws InterruptedException;
    }

    private JavaFrontEnds() {}

    static <T> T call(Supplier<T> request) {
        try {
            return request.get();
        } catch (RumorException | CompletionException thrown) {
            RumorException failure =
                    thrown instanceof RumorException known ? known : (RumorException) thrown.getCause();
            throw new FrontEnd.Failure(failure.code(), failure.getMessage());
        }
    }

    private static String text(KeyValue value) {
        return value.key() + "=" + value.text().orElse("");
    }

    private static String payload(ReadEvent event) {
        return ((ReadEvent.Received) event).record().text().orElseThrow();
    }

    private static List<String> collect(Events events, Runnable whenLive) throws InterruptedException {
        List<String> seen = new ArrayList<>();
        for (KeyEvent event = events.next(); !(event instanceof KeyEvent.Live); event = events.next()) {
            seen.add(text(((KeyEvent.Changed) event).value()));
        }
        whenLive.run();
        seen.add(text(((KeyEvent.Changed) events.next()).value()));
        return seen;
    }

    record Client(RumorClient client) implements FrontEnd {

        @Override
        public RecordId write(KeyChange change, Wait wait) {
            return call(() -> client.write(List.of(change), wait).first());
        }

        @Override
        public Optional<String> get(String key) {
            return call(() -> client.get(key).flatMap(KeyValue::text));
        }

        @Override
        public List<String> list(String prefix) {
            return call(
                    () -> client.list(prefix).stream().map(JavaFrontEnds::text).toList());
        }

        @Override
        public List<String> watch(String prefix, String cursor, Runnable whenLive) throws InterruptedException {
            try (KeyWatch watch = call(() -> client.watch(prefix, cursor))) {
                return collect(() -> call(watch::next), whenLive);
            }
        }

        @Override
        public RecordId broadcast(String topic, String payload, Wait wait) {
            return call(
                    () -> client.broadcast(topic, payload.getBytes(UTF_8), wait).first());
        }

        @Override
        public String readFirst(String cursor) {
            try (Stream<ReadEvent> events = call(() -> client.read(ReadOptions.after(cursor)))) {
                return payload(call(events::findFirst).orElseThrow());
            }
        }

        @Override
        public int receipts(RecordId id) {
            return call(() -> client.receipts(id).stored());
        }

        @Override
        public void close() {
            client.close();
        }
    }

    record Embedded(Rumor node) implements FrontEnd {

        @Override
        public RecordId write(KeyChange change, Wait wait) {
            return call(() -> node.write(List.of(change), wait).join().first());
        }

        @Override
        public Optional<String> get(String key) {
            return call(() -> node.get(key)).flatMap(KeyValue::text);
        }

        @Override
        public List<String> list(String prefix) {
            return call(() -> node.list(prefix)).stream()
                    .map(JavaFrontEnds::text)
                    .toList();
        }

        @Override
        public List<String> watch(String prefix, String cursor, Runnable whenLive) throws InterruptedException {
            BlockingQueue<KeyEvent> events = new LinkedBlockingQueue<>();
            try (ListenerSubscription _ = call(() -> node.watch(prefix, cursor, events::add))) {
                return collect(events::take, whenLive);
            }
        }

        @Override
        public RecordId broadcast(String topic, String payload, Wait wait) {
            return call(() ->
                    node.broadcast(topic, payload.getBytes(UTF_8), wait).join().first());
        }

        @Override
        public String readFirst(String cursor) throws InterruptedException {
            BlockingQueue<ReadEvent> events = new LinkedBlockingQueue<>();
            try (ListenerSubscription _ = call(() -> node.subscribe(ReadOptions.after(cursor), events::add))) {
                return payload(events.take());
            }
        }

        @Override
        public int receipts(RecordId id) {
            return call(() -> node.receipts(id).stored());
        }

        @Override
        public void close() {}
    }
}
