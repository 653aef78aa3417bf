package dev.rumor.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.Wait;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.TestTimeout;
import dev.rumor.program.ProgramSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FrontEndContractTest {

    enum Kind {
        CLIENT_PROTOCOL,
        HTTP,
        EMBEDDED
    }

    private DaemonNode node;
    private FrontEnd frontEnd;

    private void startNode(Map<String, String> settings) throws IOException {
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(Map.of("name", "n1", "listen", "127.0.0.1:0", "http", "127.0.0.1:0", "ephemeral", "true"));
        node = DaemonNode.start(ProgramSettings.config(all), NodeObserver.NONE);
        node.rumor().ready().join();
    }

    private void start(Kind kind, Map<String, String> settings) throws IOException {
        startNode(settings);
        frontEnd = switch (kind) {
            case CLIENT_PROTOCOL ->
                new JavaFrontEnds.Client(RumorClient.connect(node.rumor().address(), TestTimeout.LIMIT));
            case HTTP -> new HttpFrontEnd(node.httpAddress().orElseThrow(), "");
            case EMBEDDED -> new JavaFrontEnds.Embedded(node.rumor());
        };
    }

    @AfterEach
    void stop() {
        frontEnd.close();
        node.close();
    }

    private static KeyChange change(String key, String value) {
        return KeyChange.set(key, value.getBytes(UTF_8));
    }

    private RecordId write(KeyChange change) {
        return frontEnd.write(change, Wait.local());
    }

    private static void assertFails(ErrorCode code, String text, ThrowingCallable request) {
        assertThatThrownBy(request)
                .hasMessageContaining(text)
                .isInstanceOfSatisfying(
                        FrontEnd.Failure.class,
                        failure -> assertThat(failure.code).isEqualTo(code));
    }

    @ParameterizedTest
    @EnumSource
    void aWriteIsVisibleWhenItReturns(Kind kind) throws IOException {
        start(kind, Map.of());
        write(change("a/2", "two"));
        write(change("a/1", "one"));
        write(change("b", "other"));
        assertThat(frontEnd.get("a/1")).contains("one");
        assertThat(frontEnd.list("a/")).containsExactly("a/1=one", "a/2=two");
        write(KeyChange.delete("a/1"));
        assertThat(frontEnd.get("a/1")).isEmpty();
        assertThat(frontEnd.list("a/")).containsExactly("a/2=two");
    }

    @ParameterizedTest
    @EnumSource
    void aWatcherGetsTheValuesAndTheChangesOfItsPrefix(Kind kind) throws Exception {
        start(kind, Map.of());
        write(change("a/1", "old"));
        List<String> seen = frontEnd.watch("a/", "", () -> {
            write(change("b", "other"));
            write(change("a/2", "new"));
        });
        assertThat(seen).containsExactly("a/1=old", "a/2=new");
    }

    @ParameterizedTest
    @EnumSource
    void aBroadcastCanBeReadAndHasReceipts(Kind kind) throws Exception {
        start(kind, Map.of());
        RecordId id = frontEnd.broadcast("news", "hello", Wait.all(TestTimeout.LIMIT));
        assertThat(frontEnd.readFirst("start")).isEqualTo("hello");
        assertThat(frontEnd.receipts(id)).isEqualTo(1);
        assertFails(ErrorCode.NOT_KNOWN, "does not know", () -> frontEnd.receipts(new RecordId("n9~000001", 1)));
    }

    @ParameterizedTest
    @EnumSource
    void anInvalidRequestMustNotBeRepeated(Kind kind) throws IOException {
        start(kind, Map.of("max-payload", "10B"));
        assertFails(ErrorCode.INVALID, "control character", () -> write(change("a\tb", "v")));
        assertFails(ErrorCode.INVALID, "the limit is 512", () -> write(change("k".repeat(513), "v")));
        assertFails(ErrorCode.INVALID, "the cursor must be", () -> frontEnd.readFirst("nonsense"));
        assertFails(ErrorCode.INVALID, "the cursor must be", () -> frontEnd.watch("", "nonsense", () -> {}));
        assertFails(ErrorCode.TOO_LARGE, "the limit is 10", () -> write(change("k", "v".repeat(11))));
    }

    @ParameterizedTest
    @EnumSource
    void aRuleRefusesAValueWithItsKeyAndThePlace(Kind kind) throws IOException {
        start(kind, Map.of());
        SchemaRule rule = SchemaRule.ofJsonSchema("app/", "properties: {port: {maximum: 99}}");
        node.rumor().setSchema(rule, "", Wait.local()).join();
        write(change("app/a.yaml", "port: 80"));
        String refusal = "the value of 'app/a.yaml' breaks the rule 'app/' (json-schema): at ";
        assertFails(ErrorCode.INVALID, refusal + "/port", () -> write(change("app/a.yaml", "port: 100")));
        assertFails(ErrorCode.INVALID, refusal + "line 2, column 3", () -> write(change("app/a.yaml", "a: 1\n b: 2")));
        assertThat(frontEnd.get("app/a.yaml")).contains("port: 80");
        write(KeyChange.delete("app/a.yaml"));
        assertThat(frontEnd.list("")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aFailedConditionWritesNothing(Kind kind) throws IOException {
        start(kind, Map.of());
        RecordId first = write(change("k", "1").ifAbsent());
        RecordId second = write(change("k", "2").ifMatch(first));
        assertFails(
                ErrorCode.CONDITION_FAILED,
                second.toString(),
                () -> write(change("k", "3").ifMatch(first)));
        assertFails(
                ErrorCode.CONDITION_FAILED,
                second.toString(),
                () -> write(change("k", "3").ifAbsent()));
        assertThat(frontEnd.get("k")).contains("2");
    }

    @ParameterizedTest
    @EnumSource
    void aLimitOfTheNodeAllowsARetry(Kind kind) throws IOException {
        start(kind, Map.of("max-keys", "1"));
        write(change("first", "v"));
        assertFails(ErrorCode.QUOTA, "the limit of 1 keys", () -> write(change("second", "v")));
        Wait two = Wait.members(2, TestTimeout.LIMIT);
        assertFails(ErrorCode.NOT_READY, "only 1 is active", () -> frontEnd.broadcast("", "x", two));
        assertFails(ErrorCode.NOT_READY, "only 1 is active", () -> frontEnd.write(change("first", "w"), two));
        assertThat(frontEnd.list("")).containsExactly("first=v");
    }

    /// The application of an embedded node has all rights.
    @ParameterizedTest
    @EnumSource(names = {"CLIENT_PROTOCOL", "HTTP"})
    void aClientGetsOnlyWhatItsRightsAllow(Kind kind, @TempDir Path directory) throws Exception {
        startWithRights(kind, directory, "get own/ set own/ write own");
        node.rumor().set("secret", new byte[1]).join();
        write(change("own/1", "v"));
        assertThat(frontEnd.list("")).containsExactly("own/1=v");
        assertFails(ErrorCode.DENIED, "'get' for 'secret'", () -> frontEnd.get("secret"));
        assertFails(ErrorCode.DENIED, "'set' for 'secret'", () -> write(change("secret", "v")));
        assertFails(ErrorCode.DENIED, "'get' for 'sec'", () -> frontEnd.list("sec"));
        assertFails(ErrorCode.DENIED, "'write' for 'other'", () -> frontEnd.broadcast("other", "x", Wait.local()));
        assertFails(ErrorCode.DENIED, "'read'", () -> frontEnd.readFirst("start"));
    }

    private void startWithRights(Kind kind, Path directory, String rights) throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), ClusterSecrets.generate());
        Token token = Token.generate(
                "app", Token.Trust.ofKeys(ClusterSecrets.read(secret).publicKeys()));
        Path access = Files.writeString(directory.resolve("access"), "app token " + token.id() + "\napp " + rights);
        startNode(Map.of("secret-file", secret.toString(), "access-file", access.toString()));
        Credentials credentials = Credentials.token(Files.writeString(directory.resolve("token"), token.encode()));
        frontEnd = kind == Kind.HTTP
                ? new HttpFrontEnd(node.httpAddress().orElseThrow(), token.bearer())
                : new JavaFrontEnds.Client(RumorClient.connect(
                        node.rumor().address(), new ConnectOptions(TestTimeout.LIMIT, credentials)));
    }

    @ParameterizedTest
    @EnumSource
    void keysCanBeReadWhileTheEventLoopOfTheNodeIsBlocked(Kind kind) throws Exception {
        start(kind, Map.of());
        write(change("k", "1"));
        CompletableFuture<Void> blocked = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        AssembledNode.of(node.rumor()).tcp().loop().execute(() -> {
            blocked.complete(null);
            released.join();
        });
        try {
            blocked.join();
            assertThat(frontEnd.get("k")).contains("1");
            assertThat(frontEnd.list("")).containsExactly("k=1");
            List<String> seen = frontEnd.watch("", "", () -> {
                released.complete(null);
                write(change("k", "2"));
            });
            assertThat(seen).containsExactly("k=1", "k=2");
        } finally {
            released.complete(null);
        }
    }

    @Test
    void theClientProtocolReportsAnInvalidKeyAsAbsent() throws IOException {
        start(Kind.EMBEDDED, Map.of());
        String id = write(change("k", "v")).toString();
        try (RumorClient client = RumorClient.connect(node.rumor().address(), TestTimeout.LIMIT)) {
            assertThat(client.get("a\tb")).isEmpty();
            assertThat(client.get("a\tb", id, TestTimeout.LIMIT)).isEmpty();
            assertThatThrownBy(() -> client.get("k", "nonsense", TestTimeout.LIMIT))
                    .hasMessageContaining("cursor");
        }
    }

    @Test
    void anEmbeddedWatcherNoticesAChangeThatFollowsItsStartAtOnce() throws Exception {
        start(Kind.EMBEDDED, Map.of());
        for (int k = 0; k < 200; k++) {
            write(change("k", "v"));
            CountDownLatch deleted = new CountDownLatch(1);
            try (var _ = node.rumor().watch("k", "", event -> {
                if (event instanceof KeyEvent.Changed(var value) && value.isDeleted()) {
                    deleted.countDown();
                }
            })) {
                write(KeyChange.delete("k"));
                deleted.await();
            }
        }
    }
}
