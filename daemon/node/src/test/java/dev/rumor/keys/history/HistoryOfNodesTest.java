package dev.rumor.keys.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.api.History;
import dev.rumor.api.Principal;
import dev.rumor.api.Session;
import dev.rumor.api.WriteNote;
import dev.rumor.client.Author;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.client.Revert;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Rights;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.storage.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryOfNodesTest {

    private record Client(Rights rights, boolean isOnThisHost, String address) implements Principal {}

    private final TestNodes nodes = new TestNodes();

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        nodes.close();
    }

    private Rumor onDisk(Map<String, String> more) throws IOException {
        Map<String, String> settings = new HashMap<>(more);
        settings.putAll(Map.of("ephemeral", "false", "data-dir", directory.toString()));
        return nodes.start("disk", settings);
    }

    private static void set(Rumor node, String key, String... values) {
        Stream.of(values).forEach(each -> node.set(key, each.getBytes(UTF_8)).join());
    }

    private static String get(Rumor node, String key) {
        return node.get(key).flatMap(KeyValue::text).orElse("-");
    }

    private static HistoryPage page(Rumor node, String key) {
        return node.readHistory(HistoryQuery.ofKey(key)).join();
    }

    private static List<String> values(Rumor node, String key) {
        return page(node, key).entries().stream()
                .map(each -> each.value().text().orElse("-"))
                .toList();
    }

    /// A time between the earlier writes and the later ones.
    private static Instant moment() {
        long now = System.currentTimeMillis() + 5;
        await().pollInterval(Duration.ofMillis(1)).until(() -> System.currentTimeMillis() > now + 5);
        return Instant.ofEpochMilli(now);
    }

    private static Session session(Rumor node, String rights) {
        Client client = new Client(new Rights("test", Rights.parseRules(List.of(rights.split(" ")))), true, "test");
        return AssembledNode.of(node).api().open(client, Duration.ofMinutes(1));
    }

    private static void assertFails(CompletableFuture<?> request, String message) {
        assertThatThrownBy(request::join).hasMessageContaining(message);
    }

    private String historyFiles() throws IOException {
        StringBuilder all = new StringBuilder();
        for (String name : Disk.of(directory).fileNames()) {
            if (name.startsWith("keys.db") || name.startsWith("history")) {
                all.append(new String(Files.readAllBytes(directory.resolve(name)), UTF_8));
            }
        }
        return all.toString();
    }

    @Test
    void anAuthorNeedsNoRoomInTheRecord() throws IOException {
        Rumor node = nodes.start("n1", Map.of("max-payload", "1KiB"));
        List<KeyChange> full = List.of(KeyChange.set("a", new byte[1_024]), KeyChange.set("b", new byte[980]));
        Session session = session(node, "admin");
        session.write(full, new WriteNote("€".repeat(500), ""), Wait.local()).join();
        assertThat(page(node, "a").entries().getFirst().author()).contains(new Author("€".repeat(64), false));

        node.write(full.subList(0, 1), "m".repeat(1_024), Wait.local()).join();
        assertThat(page(node, "a").entries().getFirst().message()).hasSize(1_024);
        assertFails(node.write(full, "m".repeat(1_025), Wait.local()), "the limit is 1024");
    }

    @Test
    void aKeyReturnsToAnEarlierValueAfterARestart() throws IOException {
        Rumor first = onDisk(Map.of());
        set(first, "rate", "100");
        assertFails(first.revert(Revert.ofKey("rate")), "has no earlier value");
        RecordId id = first.get("rate").orElseThrow().id();
        set(first, "rate", "200", "oops");
        first.close();

        Rumor node = onDisk(Map.of());
        node.revert(Revert.ofKey("rate")).join();
        node.revert(Revert.ofKey("rate", id)).join();
        node.delete("rate").join();
        node.revert(Revert.ofKey("rate")).join();
        assertThat(values(node, "rate")).containsExactly("100", "-", "100", "200", "oops", "200", "100");
        assertThat(page(node, "rate").isComplete()).isTrue();

        set(node, "rate", "1", "2", "3", "4");
        assertThat(values(node, "rate")).hasSize(10);
        assertThat(page(node, "rate").isComplete()).isFalse();
        assertFails(node.revert(Revert.ofKey("rate", id)), "has no write " + id);
        assertFails(node.revert(Revert.ofPrefix("", Instant.EPOCH)), "'rate' does not reach back");
        assertFails(node.revert(Revert.ofKey("other")), "no history of the key 'other'");
    }

    @Test
    void aPrefixReturnsInOneRecordOrAfterItsPlanWasAccepted() throws IOException {
        Rumor node = nodes.start("n1", Map.of("max-payload", "1KiB"));
        List<String> large = List.of("q/1", "q/2", "q/3");
        large.forEach(key -> set(node, key, "x".repeat(1_000)));
        Stream.of("p/changed", "p/deleted", "p/same").forEach(key -> set(node, key, "old"));
        Instant time = moment();
        Stream.of("p/changed", "p/new", "q/1", "q/2", "q/3").forEach(key -> set(node, key, "new"));
        node.delete("p/deleted").join();

        assertThat(node.revert(Revert.ofPrefix("p/", time)).join().plan().changes())
                .isEqualTo(3);
        assertThat(node.list("p/")).map(each -> each.text().orElseThrow()).containsExactly("old", "old", "old");
        assertThat(node.revert(Revert.ofPrefix("p/", time)).join().acknowledgement())
                .isEmpty();

        Revert revert = Revert.ofPrefix("q/", time);
        assertFails(node.revert(revert), "not atomic");
        String outdated = node.planRevert(revert).join().plan().id();
        set(node, "q/2", "concurrent");
        assertFails(node.revert(revert.plan(outdated)), "nothing was reverted");
        node.revert(revert.plan(node.planRevert(revert).join().plan().id())).join();
        assertThat(large).allMatch(key -> get(node, key).length() == 1_000);
    }

    @Test
    void pagesContainOnlyTheKeysThatTheClientMayRead() throws IOException {
        Rumor node = nodes.start("n1");
        set(node, "open/a b", "1", "2");
        set(node, "secret", "s");
        set(node, "open/c", "3");
        History history = session(node, "get open/").history();
        List<String> seen = new ArrayList<>();
        HistoryQuery query = HistoryQuery.ofPrefix("").limit(1);
        do {
            HistoryPage page = history.read(query, "").join();
            page.entries().forEach(each -> seen.add(each.value().text().orElseThrow()));
            query = query.page(page.next());
        } while (!query.page().isEmpty());

        assertThat(seen).containsExactly("3", "2", "1");
        assertFails(history.read(query.page("x"), ""), "invalid page");
        assertFails(history.read(HistoryQuery.ofKey("secret"), ""), "'get'");
        assertFails(history.plan(Revert.ofPrefix("", Instant.MAX)), "'get'");
        assertFails(history.revert(Revert.ofKey("open/a b"), WriteNote.NONE, Wait.local()), "'set'");
        assertFails(history.purge("open/c", false, WriteNote.NONE, Wait.local()), "'admin'");
    }

    @Test
    void aPurgeReachesTheFilesOfAnAbsentMemberAndSurvivesARestart() throws IOException {
        Rumor admin = nodes.start("admin");
        Map<String, String> seeds = Map.of("seeds", TestNodes.address(admin));
        Rumor absent = onDisk(seeds);
        await().until(() -> TestNodes.seesCompleteCluster(admin, 2));
        set(absent, "password", "leaked", "leaked too");
        await().until(() -> get(admin, "password").equals("leaked too"));
        absent.close();
        assertThat(historyFiles()).contains("leaked");

        set(admin, "password", "new");
        assertFails(admin.purgeHistory("password"), "is absent");
        assertThat(session(admin, "admin").history("password", "").join()).hasSize(1);
        assertFails(admin.revert(Revert.ofKey("password")), "does not reach back");
        for (int k = 0; k < 2; k++) {
            Rumor returned = onDisk(seeds);
            await().until(() -> values(returned, "password").equals(List.of("new")));
            returned.close();
            assertThat(historyFiles()).doesNotContain("leaked");
        }
    }
}
