package dev.rumor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.Address;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.http.api.HttpTestClient;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Checks the order in which records of several nodes are read. Each record is broadcast after all nodes have
/// received the previous one, so that its timestamp is later on every clock.
class ReadOrderTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final HttpTestClient http = new HttpTestClient();
    private final TestNodes nodes = new TestNodes(http::start);
    private final List<RecordId> broadcast = new ArrayList<>();

    @BeforeEach
    void broadcastAtThreeNodesInTurn() throws IOException {
        List<Rumor> three = nodes.startThree();
        for (int k = 0; k < 12; k++) {
            Rumor node = three.get(2 - k % 3);
            String topic = k % 2 == 0 ? "even" : "odd";
            broadcast.add(node.broadcast(topic, ("record " + k).getBytes(UTF_8), Wait.members(3, MINUTE))
                    .join()
                    .first());
        }
    }

    @AfterEach
    void closeAll() {
        http.close();
        nodes.close();
    }

    @Test
    void everyNodePrintsRecordsInTheOrderInWhichTheyWereBroadcast() {
        for (Rumor node : nodes.all()) {
            assertThat(read(node, ReadOptions.start())).as(node.name()).isEqualTo(broadcast);
        }
    }

    @Test
    void httpReturnsRecordsInTheOrderInWhichTheyWereBroadcast() {
        for (Rumor node : nodes.all()) {
            assertThat(http.get(node, "/v1/records")
                            .body()
                            .lines()
                            .map(line -> RecordId.parse(
                                    HttpTestClient.json(line).get("id").asString())))
                    .as(node.name())
                    .containsExactlyElementsOf(broadcast);
        }
    }

    @Test
    void aReaderContinuesAtAnotherNodeAfterAnyRecord() {
        String cursor = "start";
        List<RecordId> read = new ArrayList<>();
        for (int k = 0; k < broadcast.size(); k++) {
            ReadEvent.Received next = (ReadEvent.Received)
                    events(nodes.all().get(k % 3), ReadOptions.after(cursor)).getFirst();
            read.add(next.record().id());
            cursor = next.cursor();
        }
        assertThat(read).isEqualTo(broadcast);
        assertThat(read(nodes.all().getFirst(), ReadOptions.after(cursor))).isEmpty();
    }

    @Test
    void aTopicAndALimitDoNotChangeTheOrder() {
        List<RecordId> odd = List.of(broadcast.get(1), broadcast.get(3), broadcast.get(5), broadcast.get(7));
        assertThat(read(nodes.all().getFirst(), ReadOptions.start().topic("odd").limit(4)))
                .isEqualTo(odd);
    }

    private static List<RecordId> read(Rumor node, ReadOptions selection) {
        return events(node, selection).stream()
                .map(each -> ((ReadEvent.Received) each).record().id())
                .toList();
    }

    private static List<ReadEvent> events(Rumor node, ReadOptions selection) {
        Address address = node.address();
        try (RumorClient client = RumorClient.connect(address, MINUTE);
                Stream<ReadEvent> events = client.read(selection)) {
            return events.toList();
        }
    }
}
