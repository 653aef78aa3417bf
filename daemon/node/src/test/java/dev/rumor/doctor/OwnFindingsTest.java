package dev.rumor.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Finding;
import dev.rumor.host.NodeState;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.protocol.Status.LogStatus;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.questions.DoctorCodec.Overdue;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OwnFindingsTest {

    @Test
    void aNodeLagsOnlyIfItLacksAnOverdueRecord() throws Exception {
        try (TestNodes nodes = new TestNodes()) {
            Rumor node = nodes.start("n1").ready().join();
            node.set("key", new byte[1]).join();
            NodeState state = AssembledNode.of(node).tcp().state().join();
            LogStatus log = state.status().logs().getFirst();
            List<Overdue> overdue =
                    List.of(new Overdue(log.origin(), log.stored().number()), new Overdue(new Origin("n2", 1), 1));
            OwnFindings own = new OwnFindings("n1", AssembledNode.of(node).api().keys(), Optional.empty());

            assertThat(AssembledNode.of(node)
                            .tcp()
                            .loop()
                            .submit(() -> own.find(state, overdue, List.of()))
                            .get())
                    .extracting(Finding::message)
                    .containsExactly("it lacks records of n2 that are more than 10 s old");
        }
    }

    @Test
    void aLimitIsCriticalBeforeItIsReachedExactly() throws Exception {
        try (TestNodes nodes = new TestNodes()) {
            Rumor node = nodes.start("n1", Map.of("max-keys", "100")).ready().join();
            for (int k = 0; k < 97; k++) {
                node.set("key" + k, new byte[1]).join();
            }
            assertThat(node.doctor().findings())
                    .extracting(Finding::severity)
                    .containsExactly(Finding.Severity.WARNING);
            node.set("last", new byte[1]).join();
            await().untilAsserted(() -> assertThat(node.doctor().findings())
                    .extracting(Finding::severity)
                    .containsExactly(Finding.Severity.CRITICAL));
        }
    }

    @Test
    void aSilentSeedThatKeepsTheClusterVersionLowIsNamed() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
                TestNodes nodes = new TestNodes()) {
            String seed = "127.0.0.1:" + silent.getLocalPort();
            Rumor first = nodes.start("n1", Map.of("seeds", seed));
            nodes.start("n2", Map.of("seeds", seed + "," + TestNodes.address(first)));

            await().untilAsserted(() -> assertThat(first.doctor().findings())
                    .filteredOn(each ->
                            each.kind().equals("version") && each.member().equals("n1"))
                    .singleElement()
                    .extracting(Finding::message)
                    .asString()
                    .contains(seed, "cluster version at 0.7"));

            nodes.start("n3", Map.of("seeds", TestNodes.address(first), "first", "true"));
            await().untilAsserted(() -> assertThat(first.doctor().findings())
                    .extracting(Finding::kind)
                    .doesNotContain("version"));
        }
    }
}
