package dev.rumor.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Finding;
import dev.rumor.client.Finding.Severity;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Details;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DoctorTest {

    private final TestNodes nodes = new TestNodes((settings, observer) ->
            Rumor.start(Config.of(settings), observer, protocol -> protocol.withTree(new Settings.Tree(4, 2))));

    @AfterEach
    void close() {
        nodes.close();
    }

    @Test
    void aLeafOfATreeHearsAllMembersDuringWrites() throws IOException {
        Rumor first = nodes.start("n1");
        for (int k = 2; k <= 12; k++) {
            nodes.start("n" + k, Map.of("seeds", TestNodes.address(first), "gossip-interval", "1s"));
        }
        Rumor leaf = nodes.all().getLast();

        await().untilAsserted(() -> {
            nodes.all().forEach(each -> each.broadcast("", new byte[1]));
            assertThat(leaf.doctor()).isEqualTo(DiagnosisResults.report(List.of(), 12, 12));
            assertThat(leaf.members()).anyMatch(each -> each.reachability().equals("indirect"));
        });
    }

    @Test
    void aNodeThatIsNotReadySaysWhy() throws IOException {
        Rumor stranger = nodes.start("n2", Map.of("seeds", TestNodes.address(nodes.start("n1")), "cluster", "other"));

        await().untilAsserted(() -> assertThat(stranger.doctor().findings())
                .singleElement()
                .matches(each ->
                        each.severity() == Severity.CRITICAL && each.remedy().contains("--seeds")));
    }

    @Test
    void membersAnswerWhileTheClusterVersionIsHeldBack() throws IOException {
        Rumor n1 = nodes.start("n1");
        nodes.start("n2", Map.of("seeds", TestNodes.address(n1), "max-cluster-version", "0.7"));

        awaitOnlyFinding(n1, "version", "n2");
    }

    @Test
    void onlyTheMemberThatLimitsTheCapacityIsNamed() throws IOException {
        Rumor n1 = nodes.start("n1");
        nodes.start("n2", Map.of("seeds", TestNodes.address(n1), "key-capacity", "100KiB"));
        await().until(() -> n1.status().health().keys().limitedBy().equals("n2"));

        n1.set("large", new byte[90_000]).join();

        awaitOnlyFinding(n1, "capacity", "n2");
    }

    @Test
    void aDiskFaultIsNamedOnEveryHostUntilItEnds() throws IOException {
        Rumor sick = nodes.startThree().getLast();

        sick.host().setDetail(Details.DISK, "read-only");
        nodes.all().forEach(each -> awaitOnlyFinding(each, "disk", "n3"));

        sick.host().setDetail(Details.DISK, "");
        await().until(() -> sick.doctor().status() == Severity.OK);
    }

    private static void awaitOnlyFinding(Rumor asked, String kind, String member) {
        await().untilAsserted(() -> assertThat(asked.doctor().findings())
                .extracting(Finding::kind, Finding::member)
                .containsExactly(tuple(kind, member)));
    }
}
