package dev.rumor.keys.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.api.NodeException;
import dev.rumor.api.Principal;
import dev.rumor.api.Schemas;
import dev.rumor.api.Session;
import dev.rumor.api.WriteNote;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Revert;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.SchemaReport;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Rights;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The rules in running nodes.
class SchemasTest {

    private static final SchemaRule NUMBERS = SchemaRule.ofFormat("n/", "number");

    private record Client(Rights rights, boolean isOnThisHost, String address) implements Principal {}

    private final TestNodes nodes = new TestNodes();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        nodes.close();
    }

    private static Session open(Rumor node, String rules) {
        Rights rights = new Rights("test", Rights.parseRules(List.of(rules.split(" "))));
        return AssembledNode.of(node).api().open(new Client(rights, true, "test"), TestTimeout.LIMIT);
    }

    private static CompletableFuture<SchemaReport> add(Rumor node, SchemaRule rule) {
        return open(node, "admin").schemas().set(rule, WriteNote.NONE, Wait.local());
    }

    private static KeyChange change(String key, String value) {
        return KeyChange.set(key, value.getBytes(UTF_8));
    }

    private static CompletableFuture<Session.Written> write(Rumor node, KeyChange... changes) {
        return open(node, "admin").write(List.of(changes), Wait.local());
    }

    private static NodeException assertFails(ErrorCode code, String text, CompletableFuture<?> request) {
        NodeException failure =
                NodeException.of(request.handle((result, cause) -> cause).join());
        assertThat(failure).hasMessageContaining(text);
        assertThat(failure.code()).isEqualTo(code);
        return failure;
    }

    @Test
    void aRuleListsOldValuesAndAppliesOnAllMembersUntilItIsDeleted() throws IOException {
        Rumor first = nodes.start("n1");
        write(first, change("n/bad", "x"), change("n/good", "1"), change("other", "x"))
                .join();
        SchemaReport report = add(first, NUMBERS).join();
        assertThat(List.of(report.checked(), report.invalid(), report.unchecked()))
                .containsExactly(2, 1, 0);
        assertThat(report.violations()).singleElement().asString().contains("n/bad", "line 1, column 1");

        Rumor second = nodes.start("n2", first);
        Schemas schemas = open(second, "admin").schemas();
        await().ignoreExceptions().until(() -> schemas.list().join().equals(List.of(NUMBERS)));
        CompletableFuture<?> batch = write(second, change("n/a", "1"), change("n/b", "x"));
        assertThat(assertFails(ErrorCode.INVALID, "'n/b'", batch).index()).isEqualTo(1);
        assertThat(second.list("")).extracting(KeyValue::key).containsExactly("n/bad", "n/good", "other");

        assertThat(schemas.delete("n/", WriteNote.NONE, Wait.local()).join()).isPresent();
        assertThat(schemas.delete("n/", WriteNote.NONE, Wait.local()).join()).isEmpty();
        write(second, change("n/b", "x")).join();
    }

    @Test
    void theFirstWriteAfterARestartMeetsTheLatestRule() throws IOException {
        Map<String, String> durable = Map.of("ephemeral", "false", "data-dir", directory.toString());
        try (Rumor node = nodes.start("n1", durable)) {
            add(node, SchemaRule.ofFormat("n/", "yaml")).join();
            write(node, change("n/a", "x")).join();
            add(node, NUMBERS).join();
            assertFails(ErrorCode.INVALID, "(number)", write(node, change("n/a", "x")));
        }
        assertFails(ErrorCode.INVALID, "(number)", write(nodes.start("n1", durable), change("n/a", "x")));
    }

    @Test
    void aRuleBlocksNoDeleteNoRevertAndNoRestoreOfAnAdmin() throws IOException {
        Rumor node = nodes.start("n1");
        write(node, change("n/a", "old")).join();
        add(node, NUMBERS).join();
        Session writer = open(node, "get n/ set n/");
        writer.write(List.of(KeyChange.delete("n/a")), Wait.local()).join();
        writer.history()
                .revert(Revert.ofKey("n/a"), WriteNote.NONE, Wait.local())
                .join();
        assertThat(node.get("n/a").flatMap(KeyValue::text)).contains("old");

        List<KeyChange> saved = List.of(change("n/a", "saved"));
        WriteNote restore = new WriteNote("", "", true);
        assertFails(ErrorCode.INVALID, "needs the right admin", writer.write(saved, restore, Wait.local()));
        open(node, "admin").write(saved, restore, Wait.local()).join();
        assertThat(node.get("n/a").flatMap(KeyValue::text)).contains("saved");
    }

    @Test
    void otherClientsOnlySeeTheRulesOfTheirKeys() throws IOException {
        Rumor node = nodes.start("n1");
        add(node, NUMBERS).join();
        add(node, SchemaRule.ofFormat("secret/", "json")).join();
        Schemas schemas = open(node, "get n/a set n/").schemas();
        assertFails(ErrorCode.DENIED, "admin", schemas.set(NUMBERS, WriteNote.NONE, Wait.local()));
        assertFails(ErrorCode.DENIED, "admin", schemas.delete("n/", WriteNote.NONE, Wait.local()));
        assertThat(schemas.list().join()).containsExactly(NUMBERS);
    }

    @Test
    void aRolloutOfAnInvalidValueDoesNotStart() throws IOException {
        Rumor node = nodes.start("n1");
        add(node, NUMBERS).join();
        assertThatThrownBy(() -> node.startRollout(RolloutPlan.of(List.of(change("n/a", "x"))))
                        .join())
                .hasMessageContaining("'n/a' breaks the rule 'n/'");
        assertThat(node.rollouts()).isEmpty();
    }

    @Test
    void rulesHaveLimits() throws IOException {
        Rumor node = nodes.start("n1");
        assertFails(ErrorCode.INVALID, "a pattern needs", add(node, SchemaRule.ofFormat("", "json")));
        assertFails(ErrorCode.INVALID, "limit is 500", add(node, SchemaRule.ofFormat("k".repeat(501), "json")));
        for (int k = 0; k < 256; k++) {
            add(node, SchemaRule.ofFormat("k" + k, "json")).join();
        }
        assertFails(ErrorCode.QUOTA, "256 rules", add(node, NUMBERS));
        add(node, SchemaRule.ofFormat("k0", "yaml")).join();
    }

    @Test
    void aWriteWithoutARuleDoesNotOvertakeAValidatedOne() throws IOException {
        Rumor node = nodes.start("n1");
        add(node, NUMBERS).join();
        List<CompletableFuture<Session.Written>> writes = new ArrayList<>();
        for (int k = 0; k < 200; k++) {
            writes.add(write(node, change("n/a", "1")));
            write(node, change("n/a", "refused"));
            writes.add(write(node, KeyChange.delete("n/a")));
            writes.add(write(node, change("other", "x")));
        }
        assertThat(writes)
                .extracting(each -> each.join().acknowledgement().first().number())
                .isSorted();
        assertThat(node.get("n/a")).isEmpty();
    }

    @Test
    void aSlowClientDelaysNoOtherOneAndTheQueueHasALimit() {
        ValidationQueue queue = new ValidationQueue(task -> {});
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        CompletableFuture<Boolean> served = new CompletableFuture<>();
        try {
            IntStream.range(0, 31).forEach(k -> queue.add("slow", 1 << 20, released::join));
            queue.add("other", 1 << 20, () -> served.complete(true));
            assertThat(served).succeedsWithin(TestTimeout.LIMIT);
            assertThatThrownBy(() -> queue.add("slow", 1, () -> {})).hasMessageContaining("overloaded");
        } finally {
            released.complete(true);
        }
    }
}
