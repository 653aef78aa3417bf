package dev.rumor.http.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.MemberDiagnosis;
import dev.rumor.client.MemberDiagnosis.Change;
import dev.rumor.client.MemberDiagnosis.Observer;
import dev.rumor.client.RumorClient;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Asks running nodes why they consider a member present or absent.
class MemberDiagnosisIT {

    private final HttpTestClient http = new HttpTestClient();
    private final TestNodes nodes = new TestNodes(http::start);

    @AfterEach
    void closeAll() {
        http.close();
        nodes.close();
    }

    @Test
    void theObserversHearAMemberUntilItStops(@TempDir Path directory) throws IOException {
        Rumor n1 = nodes.start("n1");
        nodes.start("n2", n1);
        Rumor n3 = nodes.start(
                "n3", Map.of("seeds", TestNodes.address(n1), "ephemeral", "false", "data-dir", directory.toString()));
        await().until(() -> TestNodes.seesCompleteCluster(n1, 3));
        try (RumorClient client = RumorClient.connect(n1.address(), Duration.ofMinutes(1))) {
            await().untilAsserted(() -> {
                MemberDiagnosis running = client.diagnose("n3");
                assertThat(running.observers())
                        .extracting(Observer::name, Observer::state)
                        .containsExactly(tuple("n1", "heard"), tuple("n2", "heard"));
                assertThat(running.observers().getFirst().roundTrip()).isPresent();
                assertThat(running.brokenLinks()).isEmpty();
            });
            n3.close();
            await().untilAsserted(() -> {
                MemberDiagnosis stopped = client.diagnose("n3");
                assertThat(stopped.observers()).extracting(Observer::state).containsExactly("lost", "lost");
                assertThat(stopped.observers())
                        .allMatch(each -> each.lastHeard().isPresent());
                assertThat(stopped.changes()).extracting(Change::kind).contains("stopped");
            });
        }
        assertThat(HttpTestClient.json(http.get(n1, "/v1/members/n3")).get("observers"))
                .hasSize(2);
    }

    @Test
    void anUnknownNameIsAnError() throws IOException {
        Rumor node = nodes.start("n1");
        assertThatThrownBy(() -> node.diagnose("n9"))
                .hasMessageContaining("no member has the name 'n9'")
                .hasFieldOrPropertyWithValue("code", ErrorCode.NOT_KNOWN);
        assertThat(http.get(node, "/v1/members/n9").statusCode()).isEqualTo(404);
    }
}
