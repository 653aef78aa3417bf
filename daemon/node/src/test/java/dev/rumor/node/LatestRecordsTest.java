package dev.rumor.node;

import static dev.rumor.node.TestConsumers.send;
import static dev.rumor.node.TestNodes.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.api.Principal;
import dev.rumor.api.Session;
import dev.rumor.api.Session.RecordPage;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.TopicPatterns;
import dev.rumor.client.security.Rights;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LatestRecordsTest {

    private record Client(Rights rights, boolean isOnThisHost, String address) implements Principal {}

    private final TestNodes nodes = new TestNodes();

    @AfterEach
    void closeAll() {
        nodes.close();
    }

    private static Session session(Rumor node, String rules) {
        Client client = new Client(new Rights("test", Rights.parseRules(List.of(rules.split(" ")))), true, "test");
        return AssembledNode.of(node).api().open(client, TestConsumers.MINUTE);
    }

    private static List<RecordPage> pages(Session session, TopicPatterns topics) {
        List<RecordPage> pages = new ArrayList<>();
        Optional<RecordId> before = Optional.empty();
        do {
            pages.add(session.latest(topics, before).join());
            before = pages.getLast().next();
        } while (before.isPresent());
        return pages;
    }

    private static List<RecordId> ids(List<RecordPage> pages) {
        return pages.stream()
                .flatMap(each -> each.records().stream())
                .map(ReceivedRecord::id)
                .toList();
    }

    @Test
    void thePagesHaveEachBroadcastOfAllNodesOnceAndTheNewestFirst(@TempDir Path directory) throws IOException {
        Rumor first = nodes.start("n1");
        Rumor second = nodes.startDurable("n2", directory, "seeds", address(first));
        List<RecordId> sent = new ArrayList<>();
        for (int k = 0; k < 230; k++) {
            sent.add(send(k % 10 == 0 ? second : first, "news", "text"));
            first.set("key", new byte[] {(byte) k}).join();
        }

        for (Rumor each : List.of(first, second)) {
            Session session = session(each, "admin");
            await().untilAsserted(() ->
                    assertThat(ids(pages(session, TopicPatterns.ALL))).containsExactlyInAnyOrderElementsOf(sent));
            List<RecordPage> pages = pages(session, TopicPatterns.ALL);
            assertThat(pages).map(page -> page.records().size()).containsExactly(100, 100, 30);
            assertThat(ids(pages).reversed()).map(RecordId::number).isSorted();
            assertThat(pages).noneMatch(RecordPage::hasGaps);
        }
    }

    @Test
    void aPageEndsEarlyIfTheLogHasMuchElse() throws IOException {
        Rumor node = nodes.start("n1");
        RecordId old = send(node, "news", "old");
        for (int k = 0; k < 100; k++) {
            node.broadcast("bulk", new byte[60_000]).join();
        }
        RecordId recent = send(node, "news", "recent");

        List<RecordPage> pages = pages(session(node, "admin"), new TopicPatterns(List.of("news")));

        assertThat(pages).hasSize(2);
        assertThat(ids(pages)).containsExactly(recent, old);
    }

    @Test
    void aClientSeesOnlyTheTopicsThatItMayRead() throws IOException {
        Rumor node = nodes.start("n1");
        RecordId open = send(node, "news", "open");
        send(node, "secret", "hidden");

        assertThat(ids(pages(session(node, "read news"), TopicPatterns.ALL))).containsExactly(open);
        assertThatThrownBy(() -> pages(session(node, "get a"), TopicPatterns.ALL))
                .hasMessageContaining("permission denied");
    }
}
