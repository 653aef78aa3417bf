package dev.rumor.client;

import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.WATCH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.internal.Contents;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/// A watch loses its connection after the first reply.
class KeyWatchTest {

    private static final KeyEvent CHANGE = new KeyEvent.Changed(new Contents.OfKeyValue(
                    "k",
                    new byte[1],
                    new RecordId(FakeDaemon.ORIGIN, 1),
                    Instant.EPOCH,
                    Optional.empty(),
                    false,
                    KeyAttributes.NONE)
            .result());
    private static final KeyEvent RESET = new KeyEvent.Reset();
    private static final KeyEvent END = new KeyEvent.Live("end");

    private final List<String> cursors = new CopyOnWriteArrayList<>();

    /// Returns the events of the second connection.
    private List<KeyEvent> reconnectAfter(KeyEvent... first) throws IOException {
        try (FakeDaemon daemon = FakeDaemon.start()) {
            daemon.on(WATCH, (request, connection) -> {
                cursors.add(request.getWatch().getAfter());
                boolean isFirst = cursors.size() == 1;
                connection.reply(request, isFirst ? WatchReplies.of(first) : WatchReplies.last(END));
                if (isFirst) {
                    connection.close();
                }
            });
            List<KeyEvent> events = new ArrayList<>();
            try (KeyWatch watch = KeyWatch.open("", "old", List.of(daemon.address()), Duration.ofMinutes(1), null)) {
                watch.forEachRemaining(events::add);
            }
            return events.subList(first.length, events.size());
        }
    }

    @Test
    void itContinuesAtTheLastCursor() throws IOException {
        assertThat(reconnectAfter(CHANGE, new KeyEvent.Live("new"))).containsExactly(END);
        assertThat(cursors).containsExactly("old", "new");
    }

    @Test
    void itRequestsAllValuesAfterAnIncompleteReset() throws IOException {
        assertThat(reconnectAfter(RESET)).containsExactly(RESET, END);
        assertThat(cursors).containsExactly("old", "");
    }

    @Test
    void itRequestsAllValuesAfterChangesThatNoCursorDescribes() throws IOException {
        assertThat(reconnectAfter(CHANGE)).containsExactly(RESET, END);
        assertThat(cursors).containsExactly("old", "");
    }
}
