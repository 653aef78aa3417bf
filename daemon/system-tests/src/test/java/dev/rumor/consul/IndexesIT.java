package dev.rumor.consul;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.Address;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RolloutPlan;
import dev.rumor.consul.ConsulPort.Answer;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// What clients assume about indexes, beyond the documentation of Consul.
@Tag("discovery")
class IndexesIT {

    private final List<ConsulPort> started = new ArrayList<>();

    @AfterEach
    void stop() {
        started.forEach(ConsulPort::close);
    }

    private ConsulPort start(String name, Map<String, String> settings) throws IOException {
        started.add(ConsulPort.start(name, settings));
        return started.getLast().ready();
    }

    private static Address address(ConsulPort port) {
        return port.node().consulAddress().orElseThrow();
    }

    private static String seed(ConsulPort port) {
        return TestNodes.address(port.node().rumor()).toString();
    }

    private static List<Long> all(Answer answer, String field) {
        return answer.json().findValues(field).stream().map(JsonNode::asLong).toList();
    }

    @Test
    void onlyTheChangedKeyGetsANewIndexAlsoAfterARestart(@TempDir Path directory) throws IOException {
        Map<String, String> settings = Map.of("data-dir", "" + directory);
        ConsulPort port = start("n1", settings);
        port.ok("PUT kv/app/a 0");
        port.ok("PUT kv/app/b 0");
        Answer first = port.ok("GET kv/app/?recurse");
        Answer last = first;
        for (int k = 1; k <= 20; k++) {
            if (k == 10) {
                port.close();
                port = start("n1", settings);
                assertThat(port.ok("GET kv/app/a").index()).isEqualTo(first.index());
            }
            port.ok("PUT kv/app/b " + k % 2);
            Answer next = port.ok("GET kv/app/?recurse&index=" + last.index());
            assertThat(next.index()).isStrictlyBetween(last.index(), (long) Integer.MAX_VALUE);
            assertThat(all(next, "ModifyIndex")).containsExactly(first.index(), next.index());
            assertThat(all(next, "CreateIndex")).isEqualTo(all(first, "CreateIndex"));
            last = next;
        }
    }

    @Test
    void theStableValuesReturnAsChangesAfterAnAbortedRollout() throws IOException {
        ConsulPort port = start("n1", Map.of());
        port.ok("PUT kv/app/a old");
        port.ok("PUT kv/app/b old");
        StrictWatcher watcher = new StrictWatcher("app/");
        watcher.follow(address(port), Map.of("a", "old", "b", "old"));
        RolloutPlan plan = RolloutPlan.of(List.of(KeyChange.set("app/a", new byte[] {'n'}), KeyChange.delete("app/b")));
        String id = port.node()
                .rumor()
                .startRollout(plan.stages("all").soak(Duration.ofHours(1)))
                .join()
                .id();
        watcher.follow(address(port), Map.of("a", "n"));
        port.node().rumor().abortRollout(id).join();
        watcher.follow(address(port), Map.of("a", "old", "b", "old"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"counted", "portable"})
    void aWatcherBehindALoadBalancerAppliesEveryChange(String kind) throws IOException {
        ConsulPort first = start("n1", Map.of("consul-indexes", kind));
        start("n2", Map.of("consul-indexes", kind, "seeds", seed(first)));
        StrictWatcher watcher = new StrictWatcher("app/");
        Map<String, String> expected = new HashMap<>();
        Random random = new Random(1);
        for (int k = 0; k < 100; k++) {
            String key = "k" + random.nextInt(3);
            int value = random.nextInt(3);
            first.ok(value == 0 ? "DELETE kv/app/" + key : "PUT kv/app/" + key + " " + value);
            expected.compute(key, (_, _) -> value == 0 ? null : "" + value);
            started.get(random.nextInt(2)).send("GET kv/app/" + key);
            ConsulPort.EVENTUALLY.until(() ->
                    watcher.poll(address(started.get(random.nextInt(2))), "1ms").equals(expected));
        }
        assertThat(watcher.index() > Integer.MAX_VALUE).isEqualTo(kind.equals("portable"));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2_000_000_000, 1L << 50})
    void aForeignIndexIsContinuedForItsClientOnly(long foreign) throws IOException {
        ConsulPort port = start("n1", Map.of("consul-local-cas", "true", "consul-indexes", "counted"));
        port.ok("PUT kv/a 'ModifyIndex':7");
        long own = port.ok("GET kv/a").index();
        assertThat(port.ok("GET kv/a?raw&wait=1ms&index=" + foreign).body()).isEqualTo("\"ModifyIndex\":7");
        Answer answer = port.ok("GET kv/a?wait=10m&index=" + foreign);
        assertThat(answer.index()).isGreaterThan(foreign);
        assertThat(all(answer, "ModifyIndex")).containsExactly(answer.index());
        assertThat(port.ok("GET kv/a?wait=1ms&index=" + answer.index())).isEqualTo(answer);
        assertThat(port.ok("PUT kv/a?cas=" + answer.index() + " 2").body()).isEqualTo("true");
        assertThat(port.ok("PUT kv/a?cas=" + answer.index() + " 3").body()).isEqualTo("false");
        assertThat(port.ok("GET kv/a?index=" + answer.index()).index()).isGreaterThan(answer.index());
        assertThat(port.ok("GET kv/a").index()).isStrictlyBetween(own, own + 10);
    }

    @ParameterizedTest
    @ValueSource(longs = {2_000_000_000, 1L << 50})
    void casAcceptsTheRaisedIndexOfARowUntilItChanges(long foreign) throws IOException {
        ConsulPort port = start("n1", Map.of("consul-local-cas", "true", "consul-indexes", "counted"));
        port.ok("PUT kv/app/a 1");
        long raised = all(port.ok("GET kv/app/?recurse&wait=1ms&index=" + foreign), "ModifyIndex")
                .getFirst();
        assertThat(raised).isGreaterThan(foreign);
        assertThat(port.ok("PUT kv/app/a?cas=" + raised + " 2").body()).isEqualTo("true");
        assertThat(port.ok("PUT kv/app/a?cas=" + raised + " 3").body()).isEqualTo("false");
    }

    @Test
    void portableIndexesAreValidOnEveryDaemon() throws IOException {
        ConsulPort first = start("n1", Map.of("consul-indexes", "portable", "consul-local-cas", "true"));
        first.ok("PUT kv/a 1");
        first.ok("PUT agent/service/register {'Name':'web'}");
        ConsulPort second = start("n2", Map.of("consul-indexes", "portable", "seeds", seed(first)));
        for (String query : List.of("GET kv/a", "GET health/service/web")) {
            ConsulPort.EVENTUALLY.untilAsserted(() -> {
                Answer answer = first.ok(query);
                assertThat(second.ok(query + "?wait=1ms&index=" + answer.index()))
                        .isEqualTo(answer);
            });
        }
        assertThat(first.ok("PUT kv/a?cas=" + second.ok("GET kv/a").index() + " 2")
                        .body())
                .isEqualTo("true");
    }

    @Test
    void casAcceptsTheIndexOfAnotherDaemonByDefault() throws IOException {
        ConsulPort writer = start("n1", Map.of("consul-local-cas", "true"));
        ConsulPort reader = start("n2", Map.of("consul-local-cas", "true", "seeds", seed(writer)));
        writer.ok("PUT kv/a 1");
        ConsulPort.EVENTUALLY.untilAsserted(() -> reader.ok("GET kv/a"));
        long index = reader.ok("GET kv/a").index();

        assertThat(writer.ok("PUT kv/a?cas=" + index + " 2").body()).isEqualTo("true");
        assertThat(writer.ok("PUT kv/a?cas=" + index + " 3").body()).isEqualTo("false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"get", "get-or-empty", "get-tree"})
    void aKeyThatATransactionHasMissedReturnsWithNewIndexes(String verb) throws IOException {
        ConsulPort port = start("n1", Map.of());
        String read = "PUT txn [{'KV':{'Verb':'" + verb + "','Key':'a'}}]";
        port.ok("PUT kv/a 1");
        long before = all(port.ok(read), "ModifyIndex").getFirst();
        port.ok("DELETE kv/a");
        port.send(read);
        port.ok("PUT kv/a 1");

        assertThat(all(port.ok(read), "CreateIndex").getFirst()).isGreaterThan(before);
    }

    @Test
    void anInstanceThatPassesAgainHasANewerRow(@TempDir Path directory) throws IOException {
        ConsulPort first = start("n1", Map.of());
        // With a third member, the first one does not become isolated.
        start("n2", Map.of("seeds", seed(first)));
        Map<String, String> settings = Map.of("data-dir", "" + directory, "seeds", seed(first));
        start("n3", settings).ok("PUT agent/service/register {'Name':'web'}");
        awaitPassing(first, 1);
        started.getLast().close();
        long without = awaitPassing(first, 0).index();
        start("n3", settings);

        assertThat(all(awaitPassing(first, 1), "ModifyIndex")).anyMatch(index -> index > without);
    }

    private static Answer awaitPassing(ConsulPort port, int count) {
        return ConsulPort.EVENTUALLY.until(
                () -> port.ok("GET health/service/web?passing"),
                answer -> answer.json().size() == count);
    }

    @Test
    void aTransactionReturnsTheIndexOfItsWrite() throws IOException {
        ConsulPort port = start("n1", Map.of());
        Answer written = port.ok("PUT txn [{'KV':{'Verb':'set','Key':'a','Value':'b24='}}]");
        assertThat(all(written, "ModifyIndex"))
                .containsExactly(port.ok("GET kv/a").index());
    }

    /// APISIX reads without an index, and drops its upstreams if it gets an earlier one again.
    @ParameterizedTest
    @ValueSource(strings = {"health/service/web", "health/state/any", "catalog/services", "catalog/service/web"})
    void theIndexRisesWhenTheCatalogueReturnsToAnEarlierState(String path) throws IOException {
        ConsulPort port = start("n1", Map.of());
        long last = port.ok("GET " + path).index();
        for (int k = 0; k < 4; k++) {
            port.ok("PUT agent/service/"
                    + (k % 2 == 0 ? "register {'Name':'web','Check':{'TTL':'1h'}}" : "deregister/web"));
            port.ok("GET " + path + "?index=" + last);
            Answer next = port.ok("GET " + path);
            assertThat(next.index()).isStrictlyBetween(last, (long) Integer.MAX_VALUE);
            assertThat(all(next, "ModifyIndex")).allMatch(each -> each <= next.index());
            last = next.index();
        }
    }
}
