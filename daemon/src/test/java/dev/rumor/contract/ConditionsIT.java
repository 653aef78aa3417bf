package dev.rumor.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RecordId;
import dev.rumor.client.ReservedPorts;
import dev.rumor.client.Revert;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.TestNodes;
import dev.rumor.node.TestTimeout;
import dev.rumor.program.ProgramSettings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The condition of a write needs a majority, through all front ends.
class ConditionsIT {

    private final List<DaemonNode> nodes = new ArrayList<>();
    private final Map<String, String> addresses = new HashMap<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        nodes.forEach(DaemonNode::close);
    }

    private DaemonNode start(String name) throws IOException {
        Map<String, String> settings = new HashMap<>(Map.of(
                "name",
                name,
                "listen",
                addresses.computeIfAbsent(name, _ -> ReservedPorts.address()),
                "data-dir",
                directory.resolve(name).toString(),
                "http",
                "127.0.0.1:0",
                "consul-http",
                "127.0.0.1:0",
                "consul-local-cas",
                "true"));
        if (!name.equals("n1")) {
            settings.put("seeds", addresses.get("n1"));
        }
        nodes.add(DaemonNode.start(ProgramSettings.config(settings), NodeObserver.NONE));
        nodes.getLast().rumor().ready().join();
        return nodes.getLast();
    }

    private DaemonNode join(String name) throws IOException {
        DaemonNode node = start(name);
        await().until(() -> nodes.stream().allMatch(each -> TestNodes.seesCompleteCluster(each.rumor(), nodes.size())));
        return node;
    }

    private static KeyChange set(String value) {
        return KeyChange.set("list", value.getBytes(UTF_8));
    }

    private static FrontEnd embedded(DaemonNode node) {
        return new JavaFrontEnds.Embedded(node.rumor());
    }

    /// Repeats the write while the node is not ready, as a program may. The result is empty after a success.
    private static Optional<ErrorCode> outcome(DaemonNode node, KeyChange change) {
        return await().until(() -> attempt(node, change), each -> !each.equals(Optional.of(ErrorCode.NOT_READY)));
    }

    private static Optional<ErrorCode> attempt(DaemonNode node, KeyChange change) {
        try {
            embedded(node).write(change, Wait.local());
            return Optional.empty();
        } catch (FrontEnd.Failure failure) {
            return Optional.of(failure.code);
        }
    }

    private static void assertRefused(FrontEnd frontEnd, KeyChange change) {
        assertThatThrownBy(() -> frontEnd.write(change, Wait.local()))
                .hasMessageContainingAll("nothing was written", "cannot reach a majority", "rumor evict")
                .isInstanceOfSatisfying(
                        FrontEnd.Failure.class,
                        failure -> assertThat(failure.code).isEqualTo(ErrorCode.NOT_READY));
    }

    private static HttpResponse<String> putConsul(DaemonNode node, String path, String body) {
        try (HttpClient client = HttpClient.newHttpClient()) {
            URI uri = URI.create("http://" + node.consulAddress().orElseThrow() + "/v1/" + path);
            HttpRequest request = HttpRequest.newBuilder(uri)
                    .PUT(BodyPublishers.ofString(body.replace('\'', '"')))
                    .build();
            return client.sendAsync(request, BodyHandlers.ofString()).join();
        }
    }

    @Test
    void aNodeWithoutAMajorityRefusesOnlyTheConditionsOfClients() throws IOException {
        DaemonNode node = start("n1");
        RecordId id = embedded(node).write(set("lone").ifAbsent(), Wait.local());
        join("n2").close();
        await().until(() -> node.rumor().status().health().outOfContact().isPresent());

        try (RumorClient client = RumorClient.connect(node.rumor().address(), TestTimeout.LIMIT);
                FrontEnd http = new HttpFrontEnd(node.httpAddress().orElseThrow(), "")) {
            for (FrontEnd each : List.of(new JavaFrontEnds.Client(client), http, embedded(node))) {
                assertRefused(each, set("x").ifMatch(id));
                assertRefused(each, set("x").ifAbsent());
                assertRefused(each, KeyChange.delete("list").ifMatch(id));
            }
            assertThatThrownBy(
                            () -> client.write(List.of(KeyChange.delete("other"), set("x").ifMatch(id)), Wait.local()))
                    .hasMessageContaining("majority");
            assertThatThrownBy(() -> client.startRollout(RolloutPlan.of(List.of(set("x").ifMatch(id)))))
                    .hasMessageContaining("majority");
            String checkOfOtherKey =
                    "[{'KV':{'Verb':'check-not-exists','Key':'a'}},{'KV':{'Verb':'delete','Key':'list'}}]";
            assertThat(List.of(putConsul(node, "kv/list?cas=0", "x"), putConsul(node, "txn", checkOfOtherKey)))
                    .allSatisfy(each -> assertThat(each.statusCode() + each.body())
                            .startsWith("503")
                            .contains("majority"));
            assertThat(http.get("list")).contains("lone");

            assertThat(putConsul(node, "txn", "[{'KV':{'Verb':'delete','Key':'a'}}]")
                            .statusCode())
                    .isEqualTo(200);
            http.write(set("plain"), Wait.local());
            client.revert(Revert.ofKey("list"));
            assertThat(http.get("list")).contains("lone");
            client.abortRollout(
                    client.startRollout(RolloutPlan.of(List.of(set("x"))).soak(Duration.ofHours(1)))
                            .id());

            client.evict("n2", false);
            assertThat(outcome(node, KeyChange.set("new", new byte[0]).ifAbsent()))
                    .isEmpty();
        }
    }

    @Test
    void aRestartedNodeDoesNotReplaceTheValueThatItHasMissed() throws IOException {
        DaemonNode first = start("n1");
        DaemonNode second = join("n2");
        DaemonNode third = join("n3");
        RecordId old = embedded(first).write(set("x"), Wait.all(TestTimeout.LIMIT));
        third.close();
        assertThat(outcome(first, set("x,y").ifMatch(old)))
                .as("two of three members")
                .isEmpty();
        embedded(first).broadcast("", "", Wait.majority(TestTimeout.LIMIT));
        first.close();
        second.close();

        DaemonNode restarted = start("n3");
        assertRefused(embedded(restarted), set("x,z").ifMatch(old));
        start("n1");
        assertThat(outcome(restarted, set("x,z").ifMatch(old))).contains(ErrorCode.CONDITION_FAILED);
        assertThat(embedded(restarted).get("list")).contains("x,y");
    }
}
