package dev.rumor.clients;

import static dev.rumor.clients.AppHosts.call;
import static dev.rumor.clients.Driver.GAP;
import static dev.rumor.clients.Driver.failure;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.clients.Driver.ClientFailure;
import dev.rumor.clients.Driver.Handle;
import dev.rumor.clients.Driver.Until;
import dev.rumor.clients.Driver.Written;
import dev.rumor.node.TestTimeout;
import dev.rumor.security.TestAuthority;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What each client does while all daemons work.
@Tag("clients")
class ClientOperationsIT extends ClientScenarios {

    /// Text that a URL, a reader of lines, a decoder or an object of JavaScript can change.
    private static final List<String> KEYS = List.of(
            "a b",
            "100%",
            "%41",
            "q?x=1",
            "h#1",
            "a+b&c=d",
            "grüße/日本/😀",
            "line\u2028end",
            "a//b/",
            "../up",
            "x/./y",
            "back\\slash",
            "__proto__");

    private static final List<String> TEXTS = List.of(
            "",
            " ",
            "two\r\nlines\n",
            "a\u2028b\u2029c\u0085d",
            "\ufeffmark",
            "nul\0",
            "\"\\",
            "grüße 😀",
            "null",
            "€".repeat(20_000));

    private static final List<Until> WAITS =
            List.of(Until.STORED, Until.reached("majority"), Until.reached(2), Until.ALL, Until.HANDLED);

    /// A false absence on a busy machine would fail a wait.
    @Override
    String[] daemonOptions() {
        return new String[] {"--failure-timeout", "30s"};
    }

    @Test
    void setsGetsListsAndDeletesKeys() {
        inEachLanguage(language -> {
            Driver app = start(language, n1);
            assertThat(app.get("a")).isEmpty();
            assertThat(app.list()).isEmpty();

            Written first = app.set("a", "1", Until.STORED);
            app.set("b/c", "", Until.ALL);
            assertThat(call(n3, client -> client.get(app.prefix + "a")).map(KeyValue::id))
                    .contains(RecordId.parse(first.id()));
            assertThat(app.get("a")).contains("1");
            assertThat(app.get("b/c")).contains("");
            assertThat(app.list()).containsOnly(entry(app.prefix + "a", "1"), entry(app.prefix + "b/c", ""));
            assertThat(app.list("prefix", app.prefix + "b/")).containsOnlyKeys(app.prefix + "b/c");

            app.delete("a", Until.STORED);
            assertThat(app.get("a")).isEmpty();
            assertThat(app.list()).containsOnlyKeys(app.prefix + "b/c");
            assertThat(failure("invalid", () -> app.set("k".repeat(600), "1", Until.STORED)))
                    .contains("512");
        });
    }

    @Test
    void eachWriteTakesEachWait() {
        inEachLanguage(language -> {
            Driver app = start(language, n1);
            Handle purge = app.consume();
            Handle flags = app.watch();
            List<String> sent = new ArrayList<>();
            for (Until until : WAITS) {
                String text = "wait " + until.quorum();
                app.broadcast(text, until);
                app.batch(List.of(text + " 1", text + " 2"), until);
                sent.addAll(List.of(text, text + " 1", text + " 2"));
                app.set("gone", text, until);
                app.delete("gone", until);
                app.set("flag", text, until);
            }
            // The last waits were for "handled", so the callbacks have run.
            assertThat(purge.state().calls()).isEqualTo(sent);
            assertThat(flags.state().values()).isEqualTo(Map.of("flag", "wait handled"));
        });
    }

    @Test
    void handledCountsHostsAndProcesses() {
        inEachLanguage(language -> {
            Driver app = start(language, n1);
            List<Driver> all = List.of(app, start(language, n2));
            List<Handle> purges =
                    List.of(app.consume(), app.consume(), all.getLast().consume());
            List<Handle> flags = List.of(app.watch(), app.watch(), all.getLast().watch());

            assertThat(List.of(app.broadcast("/a", Until.HANDLED), app.set("flag", "on", Until.HANDLED)))
                    .allSatisfy(each -> assertThat(each).isEqualTo(new Written(each.id(), 2, 3)));
            assertThat(purges)
                    .allSatisfy(each -> assertThat(each.state().calls()).containsExactly("/a"));
            assertThat(flags).allSatisfy(each -> assertThat(each.read("flag")).contains("on"));
        });
    }

    @Test
    void noConsumerIsNoSuccess() {
        inEachLanguage(language -> {
            Driver app = start(language, n1);
            Until brief = Until.briefly("handled");
            // Nobody waits for a watch without a name. In Java, this is another class.
            List<Handle> withoutName = language == Language.JAVA ? List.of() : List.of(app.watch("name", null));
            failure("wait", () -> app.broadcast("/a", brief));
            failure("wait", () -> app.batch(List.of("/a", "/b"), brief));
            failure("wait", () -> app.delete("other", brief));
            failure("wait", () -> app.set("flag", "on", brief));

            assertThat(app.get("flag")).contains("on");
            withoutName.forEach(
                    each -> each.eventually(state -> assertThat(state.values()).isEqualTo(Map.of("flag", "on"))));
            assertThat(consumers(n1, app)).isEmpty();
        });
    }

    @Test
    void aRecordIsHandledOnlyWhenItsCallbackHasReturned() {
        inEachLanguage(language -> {
            Driver app = start(language, n1);
            Handle purge = app.consume();
            assertThat(failure("wait", () -> app.broadcast("hold", Until.briefly("handled"))))
                    .contains("n1");
            assertThat(failure("wait", () -> app.broadcast("/next", Until.briefly("handled"))))
                    .contains("n1");
            purge.eventually(state -> assertThat(state.calls()).containsExactly("hold"));

            app.release();
            app.broadcast("/last", Until.HANDLED);
            assertThat(purge.state().calls()).containsExactly("hold", "/next", "/last");
        });
    }

    @Test
    void aCallbackThatThrowsFailsItsRecordAndIsFollowedByAGap() {
        inEachLanguage(language -> {
            Driver app = start(language, n1);
            Handle purge = start(language, n2).consume();
            // The second reason exceeds the limit of the daemon.
            String tooLong = "bad " + "€".repeat(2_000);
            assertThat(failure("wait", () -> app.broadcast("bad ü &#", Until.HANDLED)))
                    .contains("n2", "cannot use bad ü &#");
            assertThat(failure("wait", () -> app.broadcast(tooLong, Until.HANDLED)))
                    .contains("n2", "cannot use bad €€€");
            assertThat(failure("wait", () -> app.batch(List.of("/a", "bad", "/b"), Until.HANDLED)))
                    .contains("n2", "cannot use bad");

            RecordId first = RecordId.parse(
                    app.batch(List.of("/c", "bad", "/d"), Until.STORED).id());
            app.broadcast("/e", Until.HANDLED);
            assertThat(IntStream.range(0, 3)
                            .mapToObj(k -> new RecordId(first.origin(), first.number() + k))
                            .map(id -> call(n1, client -> client.handling(id)).isHandled()))
                    .containsExactly(true, false, true);
            assertThat(purge.state().calls())
                    .isEqualTo(expectedCalls(
                            "bad ü &#", GAP, tooLong, GAP, "/a", "bad", GAP, "/b", "/c", "bad", GAP, "/d", "/e"));
        });
    }

    /// @param calls with the gaps that follow failed callbacks
    private List<String> expectedCalls(String... calls) {
        return Stream.of(calls).filter(each -> hasLeases() || !each.equals(GAP)).toList();
    }

    @Test
    void aRefusedChangeLeavesTheOldValues() {
        inEachLanguage(language -> {
            Driver app = start(language, n1);
            app.set("flag", "on", Until.ALL);
            Handle flags = start(language, n2).watch();
            assertThat(flags.read("flag")).contains("on");

            await().untilAsserted(() -> assertThat(
                            failure("wait", () -> app.set("flag", "bad ü", Until.briefly("handled"))))
                    .contains("n2", "cannot use bad ü"));
            failure("wait", () -> app.set("other", "1", Until.briefly("handled")));
            assertThat(flags.state().values()).isEqualTo(Map.of("flag", "on"));

            app.set("flag", "off", Until.HANDLED);
            assertThat(flags.state().values()).isEqualTo(Map.of("flag", "off", "other", "1"));
        });
    }

    @Test
    void aWatchDoesNotStartWithRefusedValues() {
        inEachLanguage(language -> {
            Driver app = start(language, hosts.environment(n1), Duration.ofSeconds(2));
            call(n1, client -> client.set(app.prefix + "flag", "bad".getBytes(UTF_8)));
            await().untilAsserted(() -> assertThatThrownBy(app::watch)
                    .isInstanceOf(ClientFailure.class)
                    .hasMessageContaining("cannot use bad"));
            await().untilAsserted(() -> assertThat(consumers(n1, app)).isEmpty());
        });
    }

    @Test
    void aBatchKeepsItsOrderAndIsStoredCompletelyOrNotAtAll() {
        inEachLanguage(language -> {
            Driver app = start(language, n1);
            String news = app.name + ".news";
            Handle purge = app.consume("topics", List.of(app.topic, news));
            List<List<String>> records =
                    List.of(List.of(app.topic, "1"), List.of(app.name + ".other", "2"), List.of(news, "3"));
            app.write("batch", Until.ALL, "records", records);
            failure("too_large", () -> app.batch(List.of("4", "x".repeat((1 << 20) + 1)), Until.STORED));

            app.batch(List.of("5", "6"), Until.HANDLED);
            assertThat(purge.state().calls()).containsExactly("1", "3", "5", "6");
        });
    }

    @Test
    void textArrivesUnchanged() {
        inEachLanguage(language -> {
            Driver app = start(language, n1);
            String topic = app.name + ".ü&a=b+%41#?";
            Handle purge = app.consume("topics", List.of(topic));
            Handle flags = app.watch();
            Map<String, String> values = new HashMap<>();
            for (int k = 0; k < KEYS.size(); k++) {
                String key = KEYS.get(k);
                String text = TEXTS.get(k % TEXTS.size());
                values.put(key, text);
                app.set(key, text, Until.HANDLED);
                assertThat(app.get(key)).contains(text);
                assertThat(app.list("prefix", app.prefix + key)).isEqualTo(Map.of(app.prefix + key, text));
                assertThat(call(n1, client -> client.get(app.prefix + key)).map(KeyValue::value))
                        .as(key)
                        .hasValueSatisfying(bytes -> assertThat(bytes).isEqualTo(text.getBytes(UTF_8)));
            }
            assertThat(flags.state().values()).isEqualTo(values);
            assertThat(app.watch("name", app.name + "-2", "prefix", app.prefix + "grüße/日本/")
                            .read("😀"))
                    .contains(values.get("grüße/日本/😀"));
            KEYS.forEach(key -> app.delete(key, Until.HANDLED));
            assertThat(flags.state().values()).isEmpty();

            TEXTS.forEach(text -> app.write("broadcast", Until.STORED, "topic", topic, "payload", text));
            app.write(
                    "batch",
                    Until.HANDLED,
                    "records",
                    TEXTS.stream().map(text -> List.of(topic, text)).toList());
            assertThat(purge.state().calls())
                    .isEqualTo(
                            List.of(TEXTS, TEXTS).stream().flatMap(List::stream).toList());
        });
    }

    @Test
    void bytesArriveUnchanged() {
        byte[] all = new byte[256];
        IntStream.range(0, all.length).forEach(k -> all[k] = (byte) k);
        String bytes = "hex:" + HexFormat.of().formatHex(all);
        inEachLanguage(language -> {
            Driver app = start(language, n1);
            Handle purge = app.consume("binary", true);
            Handle flags = app.watch("binary", true);
            app.broadcast(bytes, Until.STORED);
            app.batch(List.of("ü", bytes, "hex:"), Until.HANDLED);
            app.set("text", "ü", Until.STORED);
            app.set("raw", bytes, Until.HANDLED);

            assertThat(call(n1, client -> client.get(app.prefix + "raw"))
                            .orElseThrow()
                            .value())
                    .isEqualTo(all);
            assertThat(purge.state().calls()).containsExactly(bytes, "hex:c3bc", bytes, "hex:");
            assertThat(flags.state().values()).isEqualTo(Map.of("raw", bytes, "text", "hex:c3bc"));
            assertThat(app.get("raw", "binary", true)).contains(bytes);
            assertThat(app.list("binary", true))
                    .isEqualTo(Map.of(app.prefix + "raw", bytes, app.prefix + "text", "hex:c3bc"));
        });
    }

    @Test
    void bytesAreNeverMistakenForText() {
        inEachLanguage(language -> {
            if (language == Language.JAVA) {
                return; // its values are always bytes
            }
            Driver app = start(language, n1);
            Handle purge = app.consume();
            Handle flags = app.watch();
            assertThat(failure("wait", () -> app.broadcast("hex:ff", Until.HANDLED)))
                    .contains("n1", "UTF-8");
            await().untilAsserted(() -> assertThat(
                            failure("wait", () -> app.set("raw", "hex:ff", Until.briefly("handled"))))
                    .contains("n1", "UTF-8"));
            purge.eventually(state -> assertThat(state.calls()).isEqualTo(expectedCalls(GAP)));
            assertThat(flags.state().values()).isEmpty();
            assertThat(failure("invalid", () -> app.get("raw"))).contains("UTF-8");
            assertThat(failure("invalid", app::list)).contains("UTF-8");
        });
    }

    @Test
    void aBurstOfRecordsArrivesOnceAndInOrder() {
        List<String> pages = IntStream.range(0, 20_000).mapToObj(k -> "/" + k).toList();
        inEachLanguage(language -> {
            Driver app = start(language, n1);
            Handle purge = app.consume();
            for (int end = 4_000; end <= pages.size(); end += 4_000) {
                app.batch(pages.subList(end - 4_000, end), end < pages.size() ? Until.STORED : Until.HANDLED);
            }
            assertThat(purge.state().calls()).isEqualTo(pages);
        });
    }

    @Test
    void aWatchShowsOnlyCompleteWritesOfABurst() {
        inEachLanguage(language -> {
            Driver app = start(language, n1);
            Handle flags = app.watch();
            try (RumorClient writer = n2.client()) {
                for (int k = 1; k <= 200; k++) {
                    byte[] value = String.valueOf(k).getBytes(UTF_8);
                    writer.write(
                            List.of(KeyChange.set(app.prefix + "a", value), KeyChange.set(app.prefix + "b", value)),
                            Wait.local());
                }
            }
            flags.eventually(state -> assertThat(state.values()).isEqualTo(Map.of("a", "200", "b", "200")));
            assertThat(flags.state().calls())
                    .doesNotHaveDuplicates()
                    .map(each -> (Map<?, ?>) each)
                    .allSatisfy(each -> assertThat(each.get("a")).isEqualTo(each.get("b")));
        });
    }

    @Test
    void aTemporaryConsumerAndAWatchEndWithTheirProcess() {
        inEachLanguage(language -> {
            Driver closing = start(language, n1);
            Driver exiting = start(language, n2);
            Driver killed = start(language, n3);
            List<Handle> handles = List.of(closing.consume(), closing.watch());
            List.of(exiting, killed).forEach(each -> List.of(each.consume(), each.watch()));
            assertThat(closing.broadcast("/a", Until.HANDLED).hosts()).isEqualTo(3);

            handles.forEach(Handle::close);
            assertThat(exiting.exit()).isZero();
            killed.close();
            hosts.all()
                    .forEach(host -> await().untilAsserted(
                                    () -> assertThat(consumers(host, closing)).isEmpty()));
            // The end of a process fails no wait, so waits fail only when the sender has learnt of all ends.
            await().untilAsserted(() -> failure("wait", () -> closing.broadcast("/b", Until.briefly("handled"))));
            await().untilAsserted(() -> failure("wait", () -> closing.set("flag", "on", Until.briefly("handled"))));
            assertThat(handles).noneMatch(each -> each.state().connected());
            assertThat(handles.getFirst().state().calls()).containsExactly("/a");
        });
    }

    @Test
    void aDurableConsumerWaitsForItsNextProcess() {
        inEachLanguage(language -> {
            Driver app = start(language, n1);
            Handle first = app.consume("durable", true);
            app.broadcast("/a", Until.HANDLED);
            first.close();
            assertThat(failure("wait", () -> app.broadcast("/b", Until.briefly("handled"))))
                    .contains("n1");

            Handle second = app.consume("durable", true);
            app.broadcast("/c", Until.HANDLED);
            assertThat(second.state().calls()).containsExactly("/b", "/c");

            // A newer process takes over for good.
            Handle third = start(language, n1).consume("durable", true);
            second.awaitConnected(false);
            app.broadcast("/d", Until.HANDLED);
            assertThat(second.state().calls()).containsExactly("/b", "/c");
            assertThat(third.state().calls()).containsExactly("/d");
            assertThat(consumers(n1, app)).singleElement().returns(false, ConsumerStatus::isTemporary);
        });
    }

    @Test
    void findsTheDaemonAndItsLocalTokenAsTheCommandDoes() {
        Map<String, String> environment = Map.of(
                "RUMOR_NODE", n2.address(), "RUMOR_DATA_DIR", n2.dataDirectory().toString());
        inEachLanguage(language -> {
            Driver app = start(language, environment, TestTimeout.LIMIT);
            app.consume();
            assertThat(app.broadcast("/a", Until.HANDLED).id()).startsWith("n2~");
        });
    }

    /// The daemon would accept the token, so only the client can cause the error.
    @Test
    void refusesADaemonWithAnotherCertificate() throws Exception {
        Path secret = hosts.directory.resolve("other.secret");
        Path token = hosts.directory.resolve("other.token");
        Path authority = hosts.directory.resolve("other.crt");
        AppHosts.replace(secret, ClusterSecrets.generate());
        Token.Trust other = Token.Trust.ofKeys(ClusterSecrets.read(secret).publicKeys());
        AppHosts.replace(token, Token.read(hosts.appToken).withTrust(other).encode());
        AppHosts.replace(authority, new TestAuthority().markedPem());
        Map<String, String> wrong = hosts.environment(n1);
        wrong.putAll(Map.of("RUMOR_TOKEN_FILE", token.toString(), "RUMOR_TLS_CA", authority.toString()));
        Map<String, String> missing = new HashMap<>(wrong);
        missing.remove("RUMOR_TLS_CA");

        inEachLanguage(language -> {
            for (Map<String, String> environment : List.of(wrong, missing)) {
                Driver app = start(language, environment, Duration.ofSeconds(1));
                for (Runnable request : List.<Runnable>of(() -> app.set("a", "1", Until.STORED), app::consume)) {
                    await().untilAsserted(() -> assertThatThrownBy(request::run)
                            .isInstanceOf(ClientFailure.class)
                            .hasMessageFindingMatch("(?i)certificate|not trust"));
                }
                List<KeyValue> stored = call(n1, client -> client.list(app.prefix));
                assertThat(stored).isEmpty();
                assertThat(consumers(n1, app)).isEmpty();
            }
        });
    }
}
