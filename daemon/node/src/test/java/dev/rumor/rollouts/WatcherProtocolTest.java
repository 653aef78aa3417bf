package dev.rumor.rollouts;

import static dev.rumor.rollouts.RolloutSteps.session;
import static dev.rumor.rollouts.RolloutSteps.set;
import static dev.rumor.rollouts.RolloutSteps.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.Address;
import dev.rumor.client.ClientIdentity;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Health;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.KeyValue;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.RecordId;
import dev.rumor.client.Revert;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RumorClient;
import dev.rumor.client.SchemaReport;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.Wait;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The marks of reverts, the names of clients, the output of commands and the rules, through the client protocol.
class WatcherProtocolTest {

    private static final ConnectOptions OPTIONS = ConnectOptions.of(Duration.ofMinutes(1));

    private final TestNodes nodes = new TestNodes();
    private Rumor node;
    private Address address;
    private RumorClient client;

    private void start(Map<String, String> settings) throws IOException {
        node = nodes.start("alone", settings);
        address = Address.parse(TestNodes.address(node));
        client = RumorClient.connect(address, OPTIONS, ClientIdentity.INSPECTING);
    }

    @AfterEach
    void stop() {
        client.close();
        nodes.close();
    }

    /// Whether each change up to the next cursor has the mark.
    private static Map<String, Boolean> marks(KeyWatch watch) {
        Map<String, Boolean> marks = new HashMap<>();
        for (KeyEvent event = watch.next();
                marks.isEmpty() || !(event instanceof KeyEvent.Live);
                event = watch.next()) {
            if (event instanceof KeyEvent.Changed(KeyValue value)) {
                marks.put(value.key(), value.attributes().isRevert());
            }
        }
        return marks;
    }

    @Test
    void theMarkOfARevertReachesWatchersAndSurvivesARestart(@TempDir Path directory) throws IOException {
        Map<String, String> durable = Map.of("ephemeral", "false", "data-dir", directory.toString());
        start(durable);
        client.write(List.of(set("a", "old"), set("b", "old")), Wait.local());
        RecordId deletion = client.delete("b");
        client.write(List.of(set("a", "new"), set("b", "new")), Wait.local());
        try (KeyWatch watch = client.watch("", "")) {
            assertThat(marks(watch)).isEqualTo(Map.of("a", false, "b", false));
            client.revert(Revert.ofKey("a"));
            assertThat(marks(watch)).isEqualTo(Map.of("a", true));
            client.revert(Revert.ofKey("b", deletion));
            assertThat(marks(watch)).isEqualTo(Map.of("b", true));
        }
        client.close();
        node.close();

        start(durable);
        assertThat(client.readHistory(HistoryQuery.ofKey("b")).entries())
                .map(each -> each.value().attributes().isRevert())
                .startsWith(true, false);
        try (KeyWatch watch = client.watch("", "")) {
            assertThat(marks(watch)).isEqualTo(Map.of("a", true));
            client.write(List.of(set("a", "copy")), Wait.local());
            assertThat(marks(watch)).isEqualTo(Map.of("a", false));
        }
        assertThat(client.readHistory(HistoryQuery.ofKey("a")).entries())
                .map(each -> each.value().attributes().isRevert())
                .startsWith(false, true, false);
    }

    @Test
    void theMarkDoesNotPreventARevertInAFullMap() throws IOException {
        start(Map.of("max-keys-bytes", "1MiB"));
        client.write(List.of(set("a", "old"), set("filler", "")), Wait.local());
        client.write(List.of(set("a", "new")), Wait.local());
        Health.Keys keys = client.status().health().keys();
        client.set("filler", new byte[(int) (keys.maxBytes() - keys.bytes())]);

        client.revert(Revert.ofKey("a"));

        assertThat(client.get("a").flatMap(KeyValue::text)).contains("old");
    }

    @Test
    void aClientStatesItsNameOrThatItInspects() throws IOException {
        start(Map.of());
        client.versions();
        client.get("k");
        client.list("");
        try (RumorClient program = RumorClient.connect(address, OPTIONS, ClientIdentity.named("billing"))) {
            program.get("k");
        }

        assertThat(client.usage("k", false).hosts().getFirst().clients())
                .map(KeyUsage.Client::name)
                .containsExactly("billing");
    }

    @Test
    void aWatcherDecidesWhoSeesItsOutput() throws IOException {
        start(Map.of());
        for (boolean isShared : List.of(true, false)) {
            String prefix = isShared + "/";
            try (KeyWatch gate = KeyWatch.openGate(prefix, "reload", List.of(address), OPTIONS, null, isShared)) {
                gate.reportFailure(((KeyEvent.Live) gate.next()).cursor(), "exit code 1", "line 3");

                until(() -> command(client.usage(prefix, true)).output().equals("line 3"));
                assertThat(command(session(node, "deploy " + prefix)
                                        .usage(prefix, true)
                                        .join())
                                .output())
                        .isEqualTo(isShared ? "line 3" : "");
            }
        }
    }

    private static KeyUsage.Command command(KeyUsage usage) {
        return usage.hosts().getFirst().clients().getFirst().command().orElseThrow();
    }

    @Test
    void aRuleRefusesWritesAndRolloutsButNoRestore() throws IOException {
        start(Map.of());
        List<KeyChange> invalid = List.of(set("n/a", "text"));
        client.write(invalid, Wait.local());
        SchemaRule rule = SchemaRule.ofFormat("n/", "number");

        assertThat(client.setSchema(rule, "why", Wait.local()).violations())
                .map(SchemaReport.Violation::key)
                .containsExactly("n/a");

        assertThat(client.schemas()).containsExactly(rule).isEqualTo(node.schemas());
        assertThatThrownBy(() -> client.write(invalid, Wait.local())).hasMessageContaining("number");
        assertThatThrownBy(() -> client.startRollout(RolloutPlan.of(invalid))).hasMessageContaining("number");
        client.restore(invalid, "", Wait.local());
        assertThat(client.deleteSchema("n/", "", Wait.local())).isPresent();
        assertThat(client.deleteSchema("n/", "", Wait.local())).isEmpty();
    }
}
