package dev.rumor.client.cli;

import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.STATUS;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.WATCH;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.WRITE;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.FakeDaemon;
import dev.rumor.client.FakeDaemon.ClientConnection;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.client.WatchReplies;
import dev.rumor.client.internal.Contents;
import dev.rumor.proto.client.v2.BroadcastReply;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.HealthReport;
import dev.rumor.proto.client.v2.HistoryReply;
import dev.rumor.proto.client.v2.Limits;
import dev.rumor.proto.client.v2.StatusReply;
import dev.rumor.proto.client.v2.WriteReply;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;

/// Makes a [FakeDaemon] answer watches with the events that a test defines.
public final class FakeKeys {

    public static final KeyEvent.Live LIVE = new KeyEvent.Live("a cursor");

    /// Sends the events of one watch.
    public interface Script {
        void run(Events events) throws IOException;
    }

    public static final class Events {
        private final ClientRequest request;
        private final ClientConnection connection;

        private Events(ClientRequest request, ClientConnection connection) {
            this.request = request;
            this.connection = connection;
        }

        public Events send(KeyEvent... events) throws IOException {
            connection.reply(request, WatchReplies.of(events));
            return this;
        }

        public void loseConnection() throws IOException {
            connection.close();
        }
    }

    private final Deque<Script> watches = new ConcurrentLinkedDeque<>();
    private final List<KeyChange> written = new CopyOnWriteArrayList<>();
    private volatile List<KeyValue> listed = List.of();

    public FakeKeys(FakeDaemon daemon) {
        daemon.on(WATCH, this::watch);
        daemon.on(WRITE, this::write);
        daemon.on(
                ClientRequest.AskedCase.HISTORY,
                (request, connection) -> connection.reply(
                        request, ClientReply.newBuilder().setHistory(HistoryReply.getDefaultInstance())));
        daemon.on(
                STATUS,
                (request, connection) -> connection.reply(
                        request,
                        ClientReply.newBuilder()
                                .setStatus(StatusReply.newBuilder()
                                        .setHealth(HealthReport.newBuilder().setSynchronised(true))
                                        .setName("n1")
                                        .setLimits(Limits.newBuilder()
                                                .setMaxPayload(1 << 20)
                                                .setRetainHard(512 << 20)))));
    }

    /// The next watch receives these events, and then it ends.
    public FakeKeys onWatch(Script script) {
        watches.add(script);
        return this;
    }

    /// The next watch receives one complete state, and then it ends. `texts` contains keys and values.
    public FakeKeys onWatch(String... texts) {
        return onWatch(events -> {
            events.send(state(texts));
        });
    }

    /// From now on, these are the values that a client can list.
    public void onList(KeyValue... values) {
        listed = List.of(values);
    }

    /// The keys that a client has written.
    public List<KeyChange> written() {
        return written;
    }

    private void watch(ClientRequest request, ClientConnection connection) throws IOException {
        Events events = new Events(request, connection);
        if (request.getWatch().getFollow()) {
            watches.remove().run(events);
        } else {
            listed.forEach(each -> {
                try {
                    events.send(new KeyEvent.Changed(each));
                } catch (IOException e) {
                    throw new IllegalStateException(e);
                }
            });
        }
        connection.reply(request, WatchReplies.last());
    }

    private void write(ClientRequest request, ClientConnection connection) throws IOException {
        for (var each : request.getWrite().getChangesList()) {
            byte[] value = each.hasValue() ? each.getValue().toByteArray() : null;
            Optional<String> expected = each.hasExpected() ? Optional.of(each.getExpected()) : Optional.empty();
            written.add(new KeyChange(
                    each.getKey(),
                    value,
                    Duration.ofMillis(each.getTtlMs()),
                    each.getWhileUp(),
                    expected,
                    each.getFlags()));
        }
        connection.reply(
                request,
                ClientReply.newBuilder()
                        .setWrite(WriteReply.newBuilder()
                                .setWritten(BroadcastReply.newBuilder()
                                        .setOrigin(FakeDaemon.ORIGIN)
                                        .setFirst(1)
                                        .setCount(1))));
    }

    /// A complete state: keys and values in turn.
    public static KeyEvent[] state(String... texts) {
        List<KeyEvent> events = new ArrayList<>();
        for (int k = 0; k < texts.length; k += 2) {
            events.add(set(texts[k], texts[k + 1]));
        }
        events.add(LIVE);
        return events.toArray(KeyEvent[]::new);
    }

    public static KeyEvent set(String key, String value) {
        return new KeyEvent.Changed(value(key, value));
    }

    public static KeyEvent delete(String key) {
        return new KeyEvent.Changed(value(key, null));
    }

    /// Equal values have the same id.
    public static KeyValue value(String key, String text) {
        byte[] bytes = text == null ? null : text.getBytes(UTF_8);
        return new Contents.OfKeyValue(
                        key,
                        bytes,
                        new RecordId(FakeDaemon.ORIGIN, 1 + Math.abs(Arrays.hashCode(bytes))),
                        Instant.ofEpochMilli(FakeDaemon.TIME_MILLIS),
                        Optional.empty(),
                        false,
                        KeyAttributes.NONE)
                .result();
    }
}
