package dev.rumor.consul;

import static dev.rumor.consul.ConsulPort.EVENTUALLY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.KeyChange;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.Wait;
import dev.rumor.consul.ConsulPort.Answer;
import dev.rumor.consul.query.RouteTable;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Keys, transactions, blocking queries and events in a cluster. Only the first node allows `cas`.
class KeysAndEventsIT {

    private static final int MAX_TRANSACTION_CHANGES = 4096;
    private static final int MAX_EVENT_BYTES = 4 << 10;

    private static ConsulPort first;
    private static ConsulPort second;
    private static Map<String, String> secondSettings;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        first = ConsulPort.start("n1", Map.of("consul-local-cas", "true", "consul-indexes", "counted", "tag", "canary"))
                .ready();
        secondSettings = Map.of("seeds", "" + TestNodes.address(first.node().rumor()), "data-dir", "" + directory);
        second = ConsulPort.start("n2", secondSettings).ready();
    }

    @AfterAll
    static void stop() {
        first.close();
        second.close();
    }

    /// @param operations each has a verb and a key
    private static String txn(String... operations) {
        return Stream.of(operations)
                .map(each -> "{'KV':{'Verb':'" + each.replace(" ", "','key':'") + "','Value':'b24='},'Node':null}")
                .collect(Collectors.joining(",", "PUT txn [", "]"));
    }

    @Test
    void aValueAndItsFlagsReachABlockedQueryOnAnotherNode() {
        long absent = second.expect(404, "GET kv/flag/a+b").index();
        CompletableFuture<Answer> blocked = second.begin("GET kv/flag/a+b?index=" + absent);
        first.ok("PUT kv/flag%2Fa+b?flags=18446744073709551615 on");
        assertThat(blocked.join().body())
                .contains("\"Key\":\"flag/a+b\",\"Flags\":18446744073709551615,\"Value\":\"b24=\"");
        Answer local = first.ok("GET kv/flag/a+b?consistent&dc=dc1");
        assertThat(local.body().replaceAll("Index\":\\d+", ""))
                .isEqualTo(second.ok("GET kv/flag/a+b").body().replaceAll("Index\":\\d+", ""));
        assertThat(local.json().at("/0/ModifyIndex").asLong()).isEqualTo(local.index());
        first.ok("PUT kv/flag/a+b");
        assertThat(first.ok("GET kv/flag/a+b").body()).contains("\"Flags\":0,\"Value\":null");
    }

    @Test
    void aBlockedQueryNoticesAStagedValueWhichCasCannotPublish() {
        first.ok("PUT kv/staged old");
        String query = "GET kv/staged?raw&index=";
        CompletableFuture<Answer> staging =
                first.begin(query + first.ok("GET kv/staged").index());
        RolloutPlan plan = RolloutPlan.of(List.of(KeyChange.set("staged", new byte[] {'n'})))
                .stages("tag:canary,all")
                .soak(Duration.ofHours(1));
        String id = first.node().rumor().startRollout(plan).join().id();
        assertThat(staging.join().body()).isEqualTo("n");
        long index = staging.join().index();
        assertThat(first.expect(412, "PUT kv/staged?cas=" + index + " newer").body())
                .contains("rollout " + id);

        CompletableFuture<Answer> returning = first.begin(query + index);
        first.node().rumor().abortRollout(id).join();
        assertThat(returning.join().body()).isEqualTo("old");
        assertThat(returning.join().index()).isGreaterThan(index);
    }

    @Test
    void aRuleRefusesAValueAndItsWholeTransaction() {
        first.node()
                .rumor()
                .setSchema(SchemaRule.ofFormat("ruled/n", "number"), "", Wait.local())
                .join();
        for (String request :
                new String[] {"PUT kv/ruled/n on", "PUT kv/ruled/n?cas=0 on", txn("set ruled/free", "set ruled/n")}) {
            assertThat(first.expect(400, request).body())
                    .contains("'ruled/n' breaks the rule 'ruled/n' (number): at line 1, column 1");
        }
        first.expect(404, "GET kv/ruled/?recurse");
        first.ok("PUT kv/ruled/n 1");
    }

    @Test
    void namesAreCutAtTheSeparator() {
        first.ok(txn("set dir/", "set dir/a", "set dir/b/1", "set dir/b/2", "set dirt"));
        assertThat(first.ok("GET kv/dir/?keys&recurse&separator=/").body())
                .isEqualTo("[\"dir/\",\"dir/a\",\"dir/b/\"]");
        first.ok("DELETE kv/dir/?recurse");
        assertThat(first.ok("GET kv/dir?keys").body()).isEqualTo("[\"dirt\"]");
    }

    @Test
    void aTreeThatExceedsATransactionCanBeListedAndDeleted() {
        List<KeyChange> keys = IntStream.range(0, MAX_TRANSACTION_CHANGES)
                .mapToObj(k -> KeyChange.set("big/" + k, new byte[1]))
                .toList();
        first.node().rumor().write(keys, Wait.local()).join();
        first.ok("PUT kv/big/last");
        first.expect(413, txn("delete-tree big/"));
        assertThat(first.ok("GET kv/big/?recurse").json().size()).isEqualTo(keys.size() + 1);
        first.ok("DELETE kv/big/?recurse");
        first.expect(404, "GET kv/big/?recurse");
    }

    @Test
    void aTransactionAppliesEverythingOrNothing() {
        Answer failed = first.expect(409, txn("set t/a", "get t/b"));
        assertThat(failed.json().at("/Errors/0/OpIndex").asInt()).isEqualTo(1);
        first.expect(400, txn("set t/a", "set t/\\n"));
        long absent = second.expect(404, "GET kv/t/?keys").index();
        first.expect(404, "GET kv/t/?keys");
        CompletableFuture<Answer> blocked = second.begin("GET kv/t/?keys&index=" + absent);
        Answer done = first.ok(txn("set t/x", "delete-tree t/", "set t/b", "cas t/a", "get-tree t/"));
        assertThat(done.json().findValuesAsString("Key")).containsExactly("t/x", "t/b", "t/a", "t/a", "t/b");
        assertThat(blocked.join().body()).isEqualTo("[\"t/a\",\"t/b\"]");
    }

    @Test
    void oneOfSeveralConditionalWritersOnANodeWins() {
        assertThat(first.ok("PUT kv/cas?cas=0 start").body()).isEqualTo("true");
        long index = first.ok("GET kv/cas").index();
        List<CompletableFuture<Answer>> writers = IntStream.range(0, 8)
                .mapToObj(k -> first.begin("PUT kv/cas?cas=" + index + " " + k))
                .toList();
        assertThat(writers.stream().map(each -> each.join().body()))
                .containsOnly("true", "false")
                .containsOnlyOnce("true");
        assertThat(first.ok("DELETE kv/cas?cas=" + index).body()).isEqualTo("false");
        first.ok("DELETE kv/cas?cas=" + first.ok("GET kv/cas").index());
        first.expect(404, "GET kv/cas");
    }

    @Test
    void anIdenticalWriteIsNoChangeForAWatcher() {
        first.ok("PUT kv/same 1");
        long index = first.ok("GET kv/same").index();
        first.ok("PUT kv/same 1");
        assertThat(first.ok("GET kv/same?wait=1ms&index=" + index).index()).isEqualTo(index);
    }

    @Test
    void aQueryForAnEmptyPrefixEndsWithAnyChange() {
        long index = first.expect(404, "GET kv/none/?recurse").index();
        CompletableFuture<Answer> blocked = first.begin("GET kv/none/?recurse&index=" + index);
        first.ok("PUT kv/elsewhere 1");
        assertThat(blocked.join().index()).isGreaterThan(index);
    }

    @Test
    void aClientThatAlternatesBetweenDaemonsMissesNoChange() {
        List<ConsulPort> daemons = List.of(first, second);
        Answer seen = first.expect(404, "GET kv/balanced?raw");
        int requests = 0;
        for (int k = 1; k <= 30; k++) {
            String value = k % 3 == 0 ? "" : "v" + k;
            CompletableFuture<Answer> write =
                    first.begin((value.isEmpty() ? "DELETE" : "PUT") + " kv/balanced " + value);
            while (!seen.body().equals(value)) {
                Answer next = daemons.get(requests++ % 2).send("GET kv/balanced?raw&index=" + seen.index());
                assertThat(next.index()).isGreaterThan(seen.index());
                seen = next;
            }
            assertThat(write.join().body()).isEqualTo("true");
        }
    }

    @Test
    void aClientMissesNothingWhileItsDaemonRestarts() throws IOException {
        second.ok(txn("set restart/a", "set restart/b"));
        long keys = second.ok("GET kv/restart/?keys").index();
        long unchanged = second.ok("GET kv/restart/a").index();
        first.ok("PUT event/fire/restart 1");
        long events = second.ok("GET event/list?name=restart&index=1").index();
        EVENTUALLY.until(() -> first.send("GET kv/restart/b").status() == 200);
        second.close();
        first.ok("DELETE kv/restart/b");
        first.ok("PUT event/fire/restart 2");
        second = ConsulPort.start("n2", secondSettings).ready();

        Answer after = second.ok("GET kv/restart/?keys&index=" + keys);
        assertThat(after.body()).isEqualTo("[\"restart/a\"]");
        assertThat(after.index()).isGreaterThan(keys);
        assertThat(second.ok("GET kv/restart/a").index()).isEqualTo(unchanged);
        Answer list = second.ok("GET event/list?name=restart&index=" + events);
        assertThat(list.json().findValuesAsString("Payload")).containsExactly("MQ==", "Mg==");
        assertThat(list.index()).isGreaterThan(events);
    }

    @Test
    void anEventReachesOnlyTheMembersThatMatchItsFilters() {
        second.node()
                .rumor()
                .register(ServiceDefinition.of("web", 80).withTags(List.of("blue")))
                .join();
        first.node()
                .rumor()
                .broadcast("consul.event", new byte[] {'x'}, Wait.local())
                .join();
        List<String> ids = Stream.of("node=1$", "service=we.&tag=blue", "service=web&tag=red", "node=")
                .map(filter -> first.ok("PUT event/fire/deploy?" + filter)
                        .json()
                        .get("ID")
                        .asString())
                .toList();
        EVENTUALLY.untilAsserted(() -> {
            assertThat(first.ok("GET event/list?name=deploy").json().findValuesAsString("ID"))
                    .containsExactly(ids.get(0), ids.get(3));
            assertThat(second.ok("GET event/list?name=deploy").json().findValuesAsString("ID"))
                    .containsExactly(ids.get(1), ids.get(3));
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        GET kv/                                 | 400 | Missing key name
        GET kv/a?index=-1                       | 400 | invalid index
        GET kv/a?wait=5                         | 400 | invalid wait
        GET kv/a?wait=99999999999h              | 400 | invalid wait
        GET kv/a?filter=x                       | 400 | filter
        GET kv/a?stale&consistent               | 400 | exclude
        GET kv/a?ns=x                           | 400 | namespaces
        GET kv/%ff                              | 400 | UTF-8
        GET kv/a?dc=other                       | 500 | --datacenter
        GET nothing                             | 404 | unknown path
        POST kv/a                               | 405 | supports only
        PUT kv/%00                              | 400 | control character
        PUT kv/a?flags=18446744073709551616     | 400 | invalid flags
        PUT kv/a?cas=0                          | 501 | --consul-local-cas
        DELETE kv/a?cas=1                       | 501 | --consul-local-cas
        PUT kv/a?acquire=x                      | 501 | consensus
        PUT session/create {}                   | 501 | consensus
        PUT txn [{'KV':{'Verb':'check-index'}}] | 501 | --consul-local-cas
        PUT txn [{'KV':{'Verb':'lock'}}]        | 501 | consensus
        PUT txn [{'Service':{}}]                | 501 | only KV
        PUT txn [{'KV':{'Value':'on'}}]         | 400 | Base64
        PUT txn [{'KV':{'Key':[]}}]             | 400 | must be a string
        PUT txn [{'KV':{'Prefix':'a'}}]         | 400 | 'Prefix' is not supported
        PUT txn [{'KV':{'Flags':-1}}]           | 400 | from 0 to
        PUT txn [[[[[[[[[[[[[[[[[[[[            | 400 | nesting
        PUT txn [{'KV':{'Key':                  | 400 | invalid JSON
        PUT txn [][]                            | 400 | one JSON array
        PUT event/fire/                         | 400 | name
        PUT event/fire/a?node=(                 | 400 | regular expression
        PUT event/fire/a?tag=x                  | 400 | service
        """)
    void aBadRequestGetsAShortText(String request, int status, String text) {
        assertThat(second.expect(status, request).body())
                .contains(text)
                .doesNotStartWith("{")
                .hasSizeLessThan(300);
    }

    @Test
    void oversizedInputIsRefused() {
        String largest = "x".repeat(RouteTable.MAX_BODY_BYTES);
        first.ok("PUT kv/large " + largest);
        assertThat(first.expect(413, "PUT kv/large x" + largest).body()).contains("524288");
        assertThat(first.ok("GET kv/large?raw").body()).isEqualTo(largest);
        first.expect(413, txn("set a,".repeat(65).split(",")));
        first.expect(413, "PUT event/fire/a " + "x".repeat(MAX_EVENT_BYTES + 1));
    }

    @Test
    void aValueThatTheLogCannotHoldIsRefused() throws IOException {
        try (ConsulPort small =
                ConsulPort.start("small", Map.of("retain-bytes", "64KiB")).ready()) {
            assertThat(small.expect(413, "PUT kv/large " + "x".repeat(140_000)).body())
                    .contains("--retain-hard");
            small.expect(404, "GET kv/large");
        }
    }

    @Test
    void foreignWebPagesAreRefused() throws IOException {
        first.expect(403, "PUT kv/page 1", "Origin", "https://example.org");
        first.expect(403, txn("set page"), "Sec-Fetch-Site", "cross-site");
        try (Socket rebound = first.open("kv/?recurse", "example.org")) {
            assertThat(new String(rebound.getInputStream().readNBytes(12), UTF_8))
                    .endsWith("421");
        }
    }
}
