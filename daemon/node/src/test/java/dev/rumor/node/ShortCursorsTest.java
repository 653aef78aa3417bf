package dev.rumor.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RumorClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The cursors of a cluster that has had many members.
@Tag("node")
class ShortCursorsTest {

    private static final int WRITERS = 200;
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /// A cursor with all writers has more than 5,000 characters.
    private static final int MAX_CHARACTERS = 500;

    @Test
    void cursorsOmitRemovedOriginsAndContinueAtANewNode(@TempDir Path directory) throws IOException {
        ShortLivedWriters.create(directory, WRITERS);
        try (TestNodes nodes = new TestNodes()) {
            Rumor first = nodes.start("n1", Map.of("ephemeral", "false", "data-dir", directory.toString()));
            try (RumorClient client = connect(first.ready().join())) {
                List<ReadEvent> before = read(client, ReadOptions.start());
                await().atMost(LIMIT).until(() -> watchCursor(client).length() < MAX_CHARACTERS);
                List<ReadEvent> all = read(client, ReadOptions.start());
                assertThat(payloads(all))
                        .isEqualTo(IntStream.range(0, WRITERS)
                                .mapToObj(k -> "job-" + k)
                                .toList());
                assertThat(all).allSatisfy(each -> assertThat(each.cursor()).hasSizeLessThan(MAX_CHARACTERS));

                String cursor = watchCursor(client);
                client.delete("job-7");
                try (RumorClient other =
                        connect(nodes.start("n2", first).ready().join())) {
                    await().atMost(LIMIT)
                            .until(() -> read(other, ReadOptions.start()).size() == WRITERS);
                    assertContinues(other, all);
                    assertContinues(other, before);
                    assertThat(other.get("job-199", cursor, LIMIT)).isPresent();
                    try (KeyWatch watch = other.watch("", cursor)) {
                        assertThat(watch.next())
                                .matches(event -> event instanceof KeyEvent.Changed(var value)
                                        && value.key().equals("job-7"));
                        assertThat(watch.next()).isInstanceOf(KeyEvent.Live.class);
                    }
                }
            }
        }
    }

    private static void assertContinues(RumorClient client, List<ReadEvent> all) {
        for (int k = WRITERS - 1; k >= 0; k -= 13) {
            assertThat(payloads(read(client, ReadOptions.after(all.get(k).cursor()))))
                    .isEqualTo(payloads(all.subList(k + 1, WRITERS)));
        }
    }

    private static RumorClient connect(Rumor node) {
        return RumorClient.connect(node.address(), LIMIT);
    }

    private static List<ReadEvent> read(RumorClient client, ReadOptions options) {
        try (Stream<ReadEvent> events = client.read(options)) {
            return events.toList();
        }
    }

    private static List<String> payloads(List<ReadEvent> events) {
        return events.stream()
                .map(event -> new String(((ReadEvent.Received) event).record().payload(), UTF_8))
                .toList();
    }

    private static String watchCursor(RumorClient client) {
        try (KeyWatch watch = client.watch("none/", "")) {
            return ((KeyEvent.Live) watch.next()).cursor();
        }
    }
}
