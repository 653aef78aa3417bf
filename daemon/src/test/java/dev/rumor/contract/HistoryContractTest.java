package dev.rumor.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyChange;
import dev.rumor.client.ReservedPorts;
import dev.rumor.client.Revert;
import dev.rumor.client.RumorClient;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.TestTimeout;
import dev.rumor.program.ProgramSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/// Runs the same cases for the history against the front ends of one node. Each case has its own keys.
class HistoryContractTest {

    enum Kind {
        CLIENT_PROTOCOL,
        HTTP,
        EMBEDDED
    }

    private static final Map<String, Token> TOKENS = new HashMap<>();
    private static final List<Runnable> CLOSERS = new ArrayList<>();

    @TempDir
    private static Path directory;

    private static DaemonNode node;

    @BeforeAll
    static void start() throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), ClusterSecrets.generate());
        List<String> rights = new ArrayList<>(List.of("ops admin", "app get shown/ set hidden/ get own/ set own/"));
        for (String name : List.of("ops", "app")) {
            Token token = Token.generate(
                    name, Token.Trust.ofKeys(ClusterSecrets.read(secret).publicKeys()));
            TOKENS.put(name, token);
            Files.writeString(directory.resolve(name), token.encode());
            rights.add(name + " token " + token.id());
        }
        Map<String, String> settings = Map.of(
                "name",
                "n1",
                "listen",
                ReservedPorts.address(),
                "http",
                "127.0.0.1:0",
                "ephemeral",
                "true",
                "secret-file",
                secret.toString(),
                "access-file",
                Files.write(directory.resolve("access"), rights).toString());
        node = DaemonNode.start(ProgramSettings.config(settings), NodeObserver.NONE);
        node.rumor().ready().join();
    }

    @AfterAll
    static void stop() {
        CLOSERS.forEach(Runnable::run);
        node.close();
    }

    private static HistoryFrontEnd open(Kind kind, String name) {
        return switch (kind) {
            case CLIENT_PROTOCOL -> {
                Credentials token = Credentials.token(directory.resolve(name));
                RumorClient client =
                        RumorClient.connect(node.rumor().address(), new ConnectOptions(TestTimeout.LIMIT, token));
                CLOSERS.add(client::close);
                yield new HistoryFrontEnd.Client(client);
            }
            case HTTP -> {
                HttpFrontEnd http = new HttpFrontEnd(
                        node.httpAddress().orElseThrow(), TOKENS.get(name).bearer());
                CLOSERS.add(http::close);
                yield new HistoryFrontEnd.Http(http);
            }
            case EMBEDDED -> new HistoryFrontEnd.Embedded(node.rumor());
        };
    }

    private static void set(HistoryFrontEnd history, String key, String... values) {
        for (String value : values) {
            history.write(KeyChange.set(key, value.getBytes(UTF_8)), "für " + value);
        }
    }

    private static List<String> values(String prefix) {
        return node.rumor().list(prefix).stream()
                .map(each -> each.text().orElseThrow())
                .toList();
    }

    private static void assertFails(ErrorCode code, ThrowingCallable request) {
        assertThatThrownBy(request).hasFieldOrPropertyWithValue("code", code);
    }

    @ParameterizedTest
    @EnumSource
    void pagesContainAllWritesWithTheirMessages(Kind kind) {
        HistoryFrontEnd history = open(kind, "ops");
        HistoryQuery query = HistoryQuery.ofKey("pages/" + kind).limit(2);
        set(history, query.key(), "1", "2", "3");
        JsonNode first = history.read(query);
        assertThat(first.findValuesAsString("message")).containsExactly("für 3", "für 2");
        JsonNode last = history.read(query.page(first.get("next").asString()));
        assertThat(last.findValuesAsString("value")).containsExactly("1");
        assertThat(last.has("next")).isFalse();
        assertThat(last.get("complete").asBoolean()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aKeyCanBeRevertedUntilItsHistoryIsPurged(Kind kind) {
        HistoryFrontEnd history = open(kind, "ops");
        String key = "key/" + kind;
        assertFails(ErrorCode.NOT_KNOWN, () -> history.purge(key));
        set(history, key, "1");
        assertFails(ErrorCode.CONDITION_FAILED, () -> history.purge(key));
        Revert toFirst = Revert.ofKey(key, node.rumor().get(key).orElseThrow().id());
        set(history, key, "2");
        history.write(KeyChange.delete(key), "");
        history.revert(Revert.ofKey(key), "");
        assertThat(values(key)).containsExactly("2");
        history.revert(toFirst, "back");
        assertThat(values(key)).containsExactly("1");
        history.purge(key);
        assertThat(history.read(HistoryQuery.ofKey(key)).findValuesAsString("message"))
                .containsExactly("back");
        assertFails(ErrorCode.NOT_KNOWN, () -> history.revert(toFirst, ""));
    }

    @ParameterizedTest
    @EnumSource
    void aPrefixReturnsToATimeAsPlanned(Kind kind) {
        HistoryFrontEnd history = open(kind, "ops");
        String prefix = "prefix/" + kind + "/";
        set(history, prefix + "a", "old a");
        set(history, prefix + "b", "old b");
        Instant time = node.rumor().get(prefix + "b").orElseThrow().time();
        await().until(() -> System.currentTimeMillis() > time.toEpochMilli());
        Revert revert = Revert.ofPrefix(prefix, time);
        set(history, prefix + "a", "new");
        String outdated = history.plan(revert).get("plan").asString();
        history.write(KeyChange.delete(prefix + "b"), "");
        set(history, prefix + "c", "new");
        assertFails(ErrorCode.CONDITION_FAILED, () -> history.revert(revert.plan(outdated), ""));
        JsonNode plan = history.plan(revert);
        assertThat(plan.findValuesAsString("action")).containsExactly("change", "add", "delete");
        assertThat(values(prefix)).containsExactly("new", "new");
        assertThat(history.revert(revert.plan(plan.get("plan").asString()), "").has("id"))
                .isTrue();
        assertThat(values(prefix)).containsExactly("old a", "old b");
        assertThat(history.revert(revert, "").has("id")).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void aRevertOfAllKeysCanSkipABusyOne(Kind kind) {
        HistoryFrontEnd history = open(kind, "ops");
        String prefix = "busy/" + kind + "/";
        set(history, prefix + "beat", "0");
        set(history, prefix + "setting", "kept");
        Instant time = node.rumor().get(prefix + "setting").orElseThrow().time();
        await().until(() -> System.currentTimeMillis() > time.toEpochMilli());
        history.write(KeyChange.delete(prefix + "setting"), "");
        set(history, prefix + "beat", "abcdefghij".split(""));
        Revert revert = Revert.ofPrefix("", time);
        assertFails(ErrorCode.NOT_KNOWN, () -> history.plan(revert));
        String plan = history.plan(revert.skipUnknown(true)).get("plan").asString();
        set(history, prefix + "beat", "last");
        assertThat(history.revert(revert.plan(plan).skipUnknown(true), "").get("skipped"))
                .hasToString("{\"count\":1,\"keys\":[\"" + prefix + "beat\"],\"unnamed\":false}");
        assertThat(values(prefix)).containsExactly("last", "kept");
    }

    @ParameterizedTest
    @EnumSource
    void failuresHaveTheSameCodes(Kind kind) {
        HistoryFrontEnd history = open(kind, "ops");
        assertFails(ErrorCode.INVALID, () -> history.read(HistoryQuery.ofKey("")));
        assertFails(
                ErrorCode.INVALID, () -> history.read(HistoryQuery.ofKey("a").limit(0)));
        assertFails(
                ErrorCode.INVALID, () -> history.read(HistoryQuery.ofKey("a").page("no page")));
        assertFails(ErrorCode.NOT_KNOWN, () -> history.revert(Revert.ofKey("unknown"), ""));
        assertFails(ErrorCode.TOO_LARGE, () -> history.write(KeyChange.delete("a"), "m".repeat(1025)));
    }

    @ParameterizedTest
    @EnumSource(names = {"CLIENT_PROTOCOL", "HTTP"})
    void theTokenDeterminesTheAuthorAndTheRights(Kind kind) {
        HistoryFrontEnd app = open(kind, "app");
        set(open(Kind.EMBEDDED, ""), "shown/a", "1", "2");
        set(app, "hidden/a", "secret", "other secret");
        set(app, "own/a", "1");
        JsonNode all = app.read(HistoryQuery.ofPrefix(""));
        assertThat(all.findValuesAsString("key")).containsOnly("shown/a", "own/a");
        assertThat(all.at("/entries/0/author").asString()).isEqualTo("app");
        assertThat(all.at("/entries/0/author_verified").asBoolean()).isTrue();
        assertFails(ErrorCode.DENIED, () -> app.read(HistoryQuery.ofKey("hidden/a")));
        assertFails(ErrorCode.DENIED, () -> app.plan(Revert.ofKey("hidden/a")));
        assertFails(ErrorCode.DENIED, () -> app.revert(Revert.ofKey("hidden/a"), ""));
        assertFails(ErrorCode.DENIED, () -> app.revert(Revert.ofKey("shown/a"), ""));
        assertFails(
                ErrorCode.DENIED,
                () -> app.plan(Revert.ofPrefix("", Instant.EPOCH).skipUnknown(true)));
        assertFails(ErrorCode.DENIED, () -> app.purge("own/a"));
    }

    @ParameterizedTest
    @EnumSource
    void aFilterAppliesBeforeTheLimit(Kind kind) {
        String key = "hidden/filtered-" + kind;
        HistoryFrontEnd app = open(Kind.HTTP, "app");
        HistoryFrontEnd history = open(kind, "ops");
        set(app, key, "early");
        Instant early = node.rumor().get(key).orElseThrow().time();
        await().until(() -> System.currentTimeMillis() > early.toEpochMilli());
        set(app, key, "1");
        HistoryQuery query = HistoryQuery.ofPrefix("")
                .limit(2)
                .author("app")
                .since(node.rumor().get(key).orElseThrow().time());
        set(app, key, "2", "3");
        set(history, key, "other");

        JsonNode first = history.read(query);
        JsonNode last = history.read(query.page(first.get("next").asString()));

        assertThat(first.findValuesAsString("value")).containsExactly("3", "2");
        assertThat(last.findValuesAsString("value")).containsExactly("1");
        assertThat(last.has("next")).isFalse();
    }
}
