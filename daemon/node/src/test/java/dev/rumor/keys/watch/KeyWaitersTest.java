package dev.rumor.keys.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.api.KeyView;
import dev.rumor.api.NodeApi;
import dev.rumor.api.Principal;
import dev.rumor.api.Session;
import dev.rumor.client.KeyChange;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Rights;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class KeyWaitersTest {

    @Test
    void aChangeBetweenTheReadAndTheWaitIsNoticed() throws IOException {
        record Client(Rights rights, boolean isOnThisHost, String address) implements Principal {}
        try (TestNodes nodes = new TestNodes()) {
            NodeApi node =
                    AssembledNode.of(nodes.start("n1", Map.of()).ready().join()).api();
            Session session = node.open(new Client(Rights.ALL, true, ""), Duration.ofMinutes(2));
            KeyView before = session.view().join();
            session.write(List.of(KeyChange.set("a/1", new byte[1])), Wait.local())
                    .join();

            CompletableFuture<Boolean> otherKey = before.awaitChange("a/", false);
            assertThat(before.awaitChange("a/", true)).succeedsWithin(Duration.ofMinutes(2));
            assertThat(before.awaitChange("a/1", false)).succeedsWithin(Duration.ofMinutes(2));
            assertThat(otherKey).isNotDone();
        }
    }
}
