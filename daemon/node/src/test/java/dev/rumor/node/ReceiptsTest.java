package dev.rumor.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.Member;
import dev.rumor.client.Receipts;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorException;
import dev.rumor.client.Wait;
import dev.rumor.client.internal.Contents;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReceiptsTest {

    private static final byte[] PAYLOAD = "hello".getBytes(UTF_8);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final TestNodes nodes = new TestNodes();

    @AfterEach
    void closeAll() {
        nodes.close();
    }

    @Test
    void aBroadcastCanWaitForAllMembers() throws IOException {
        Rumor rumor = startThree();
        Acknowledgement result =
                rumor.broadcast("orders", PAYLOAD, Wait.all(MINUTE)).join();
        assertThat(result.reached()).isTrue();
        Receipts receipts = rumor.receipts(result.first());
        assertThat(receipts).isEqualTo(new Contents.OfReceipts(3, 3, List.of()).result());
        RecordId unknown = new RecordId("n9~000001", 1);
        assertThatThrownBy(() -> rumor.receipts(unknown))
                .isInstanceOf(RumorException.class)
                .hasMessage("this node does not know which members have stored " + unknown);
    }

    @Test
    void withOneMemberOfflineOnlyAMajorityCanBeReached() throws IOException {
        Rumor rumor = startThree();
        stopAbruptly(nodes.all().getLast());
        Acknowledgement result = rumor.broadcast("orders", PAYLOAD, Wait.all(Duration.ofMillis(100)))
                .join();
        assertThat(result.reached()).isFalse();
        assertThat(result.missing()).contains("n3");
        assertThat(rumor.broadcast("orders", PAYLOAD, Wait.majority(MINUTE))
                        .join()
                        .reached())
                .isTrue();
    }

    @Test
    void aWaitForTooManyMembersIsRefused() throws IOException {
        Rumor rumor = startThree();
        assertThatThrownBy(() -> rumor.broadcast("orders", PAYLOAD, Wait.members(4, MINUTE))
                        .join())
                .hasMessageContaining("cannot wait for 4 members: only 3 are active");
        assertThat(rumor.status().records()).isZero();
    }

    @Test
    void aBroadcastBeforeTheNodeIsReadyCanWait() throws IOException {
        Rumor rumor = nodes.start("n1", Map.of("seeds", "127.0.0.1:1"));
        assertThat(rumor.broadcast("", PAYLOAD, Wait.members(1, MINUTE)).join().reached())
                .isTrue();
    }

    @Test
    void aNodeThatStopsEndsPendingWaits() throws IOException {
        Rumor rumor = startThree();
        stopAbruptly(nodes.all().getLast());
        CompletableFuture<Acknowledgement> waiting = rumor.broadcast("", PAYLOAD, Wait.all(Duration.ofHours(1)));
        rumor.close();
        assertThat(waiting.join().missing()).contains("n3");
    }

    @Test
    void anEphemeralNodeThatIsClosedLeavesTheCluster() throws IOException {
        Rumor rumor = startThree();
        nodes.all().getLast().close();
        assertThat(rumor.members()).extracting(Member::name).containsExactly("n1", "n2");
        assertThat(rumor.broadcast("", PAYLOAD, Wait.all(MINUTE)).join().reached())
                .isTrue();
    }

    /// Stops a node that remains a member.
    private static void stopAbruptly(Rumor node) {
        node.host().tcp().close().join();
    }

    private Rumor startThree() throws IOException {
        return nodes.startThree().getFirst();
    }
}
