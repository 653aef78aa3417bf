package dev.rumor.clients;

import static dev.rumor.clients.AppHosts.call;
import static dev.rumor.clients.Driver.GAP;
import static dev.rumor.clients.Driver.failure;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.KeyValue;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.clients.Driver.Handle;
import dev.rumor.clients.Driver.HandleState;
import dev.rumor.clients.Driver.Until;
import dev.rumor.node.TestTimeout;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What each client does when its daemon, its network, its token or its own process fails.
@Tag("workers")
class ClientFaultsIT extends ClientScenarios {

    /// A small log, so that a scenario can fill it. It has two segments, because a trim of the only one would also
    /// delete the newest records.
    @Override
    String[] daemonOptions() {
        return "--max-payload 4KiB --retain-bytes 2MiB --retain-hard 4MiB".split(" ");
    }

    @Test
    void anUnreachedWaitNamesTheHosts() {
        inEachLanguage(language -> {
            Driver app = start(language, n1);
            Driver away = start(language, n3);
            away.consume();
            away.watch();
            app.broadcast("/a", Until.HANDLED);
            app.set("flag", "on", Until.HANDLED);
            together(n3::kill);
            app.broadcast("/b", Until.reached("majority"));
            app.set("flag", "off", Until.reached(2));
            for (Object quorum : List.of("all", 3, "handled")) {
                await().untilAsserted(() -> assertThat(failedWrites(app, Until.briefly(quorum)))
                        .allSatisfy(
                                message -> assertThat(message).contains("n3").doesNotContain("n2")));
            }
        });
    }

    @Test
    void aWriteWhoseWaitFailsRaisesAndIsNotSentAgain() {
        inEachLanguage(language -> {
            Driver app = start(language, n1);
            Handle purge = app.consume();
            together(n3::kill);
            assertThat(failedWrites(app, Until.briefly(3)))
                    .allSatisfy(message -> assertThat(message).contains("is stored"));

            app.broadcast("/last", Until.STORED);
            purge.eventually(state -> assertThat(state.calls()).containsExactly("/x", "/x", "/y", "/last"));
            List<KeyValue> writes = call(n1, client -> client.history(app.prefix + "flag"));
            assertThat(writes).filteredOn(each -> !each.isDeleted()).hasSize(1);
        });
    }

    private static List<String> failedWrites(Driver app, Until until) {
        return List.of(
                failure("wait", () -> app.broadcast("/x", until)),
                failure("wait", () -> app.batch(List.of("/x", "/y"), until)),
                failure("wait", () -> app.delete("flag", until)),
                failure("wait", () -> app.set("flag", "x", until)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "KILL"})
    void aRestartOfTheDaemonLosesNothing(String signal) {
        List<String> pages = IntStream.range(0, 1_500).mapToObj(k -> "/" + k).toList();
        inEachLanguage(language -> {
            Driver app = start(language, n2);
            Driver sender = start(language, n1);
            Handle temporary = app.consume();
            Handle durable = app.consume("name", app.name + "-durable", "durable", true);
            Handle flags = app.watch();
            sender.set("old", "1", Until.HANDLED);
            sender.batch(pages.subList(0, 500), Until.HANDLED);

            // The daemon ends while the callbacks have records that it has sent, and will send again.
            sender.broadcast("hold", Until.STORED);
            sender.batch(pages.subList(500, 1_000), Until.ALL);
            temporary.eventually(state -> assertThat(state.calls()).contains("hold"));
            together(() -> {
                n2.signal(signal);
                n2.exitCode();
            });
            app.release();
            List.of(temporary, durable, flags).forEach(each -> each.awaitConnected(false));
            assertThat(flags.read("old")).contains("1");
            sender.batch(pages.subList(1_000, 1_500), Until.STORED);
            sender.delete("old", Until.STORED);
            sender.set("new", "2", Until.STORED);

            together(hosts::repair);
            List.of(temporary, durable, flags).forEach(each -> each.awaitConnected(true));
            sender.broadcast("/last", Until.HANDLED);
            for (Handle each : List.of(temporary, durable)) {
                assertThat(each.state().calls().stream().distinct().filter(call -> !call.equals("hold")))
                        .containsExactlyElementsOf(with(pages, "/last"));
            }
            app.set("own", "3", Until.HANDLED);
            assertThat(flags.state().values()).isEqualTo(Map.of("new", "2", "own", "3"));
        });
    }

    private static List<String> with(List<String> first, String last) {
        List<String> all = new ArrayList<>(first);
        all.add(last);
        return all;
    }

    /// The daemon repeats the records if it can still find the start of the consumer, and otherwise sends a gap.
    @Test
    void aDaemonThatHasLostItsConsumersSkipsNothingWithoutAGap() {
        inEachLanguage(language -> {
            Driver app = start(language, n2);
            List<Handle> purges = List.of(app.consume(), app.consume("name", app.name + "-durable", "durable", true));
            Handle flags = app.watch();
            together(() -> {
                n2.kill();
                File consumers = n2.dataDirectory().resolve("consumers").toFile();
                assertThat(consumers).isNotEmptyDirectory();
                assertThat(consumers.renameTo(hosts.directory.resolve("lost").toFile()))
                        .isTrue();
            });
            purges.forEach(each -> each.awaitConnected(false));
            flags.awaitConnected(false);
            failure("unreachable", () -> app.set("flag", "lost", Until.STORED));
            call(n1, client -> client.broadcast(app.topic, "/missed".getBytes(UTF_8)));

            together(hosts::repair);
            purges.forEach(
                    each -> each.eventually(state -> assertThat(state.calls()).containsAnyOf(GAP, "/missed")));
            purges.forEach(each -> each.awaitConnected(true));
            flags.awaitConnected(true);
            app.broadcast("/a", Until.HANDLED);
            app.set("other", "on", Until.HANDLED);
            assertThat(purges)
                    .allSatisfy(each -> assertThat(each.state().calls()).contains("/a"));
            assertThat(flags.state().values()).isEqualTo(Map.of("other", "on"));
        });
    }

    @Test
    void recordsThatTheLogHasDroppedCauseAGap() {
        inEachLanguage(language -> {
            Driver app = start(language, n1);
            app.consume("durable", true).close();
            app.broadcast("/dropped", Until.ALL);
            together(() -> {
                try (RumorClient client = n1.client()) {
                    for (int k = 0; k < 200; k++) {
                        client.broadcastAsync(
                                        "fill", Collections.nCopies(8, new byte[4_000]), Wait.all(TestTimeout.LIMIT))
                                .join();
                    }
                }
            });
            Handle purge = app.consume("durable", true);
            app.broadcast("/a", Until.HANDLED);
            assertThat(purge.state().calls()).startsWith(GAP).endsWith("/a").containsOnly(GAP, "/a");
        });
    }

    @Test
    void aPartitionIsVisibleAndLosesNothing() {
        inEachLanguage(language -> {
            Driver sender = start(language, n1);
            Driver app = start(language, n2);
            Handle purge = app.consume();
            Handle flags = app.watch();
            sender.broadcast("/a", Until.HANDLED);
            sender.set("flag", "on", Until.HANDLED);

            together(hosts::cutAllLinks);
            assertThat(failure("wait", () -> sender.broadcast("/b", Until.briefly("handled"))))
                    .contains("n2");
            assertThat(failure("wait", () -> sender.set("flag", "off", Until.briefly("majority"))))
                    .contains("n2", "n3");
            List.of(purge, flags).forEach(each -> each.awaitConnected(false));
            assertThat(flags.read("flag")).contains("on");
            assertThat(purge.state().calls()).containsExactly("/a");

            together(hosts::repair);
            List.of(purge, flags).forEach(each -> each.awaitConnected(true));
            flags.eventually(state -> assertThat(state.values()).isEqualTo(Map.of("flag", "off")));
            sender.broadcast("/c", Until.HANDLED);
            assertThat(purge.state().calls()).containsExactly("/a", "/b", "/c");
        });
    }

    /// A request would not return, because the daemon cannot answer, and the timeout of the client is that of the test.
    @Test
    void readingAWatchedFlagMakesNoRequest() {
        inEachLanguage(language -> {
            Driver app = start(language, n2);
            Handle flags = app.watch();
            app.set("flag", "on", Until.HANDLED);
            together(() -> n2.signal("STOP"));
            try {
                await().untilAsserted(() -> {
                    assertThat(flags.read("flag")).contains("on");
                    assertThat(flags.read("missing")).isEmpty();
                });
            } finally {
                together(() -> n2.signal("CONT"));
            }
        });
    }

    @Test
    void aRotatedTokenNeedsNoRestartAndARevokedOneIsDenied() {
        inEachLanguage(language -> {
            Path token = hosts.directory.resolve(language + ".token");
            Map<String, String> environment = hosts.environment(n1);
            environment.put("RUMOR_TOKEN_FILE", token.toString());
            hosts.grant(language + "-1", token);
            Driver app = start(language, environment, TestTimeout.LIMIT);
            List<Handle> purges = List.of(app.consume(), app.consume("name", app.name + "-durable", "durable", true));
            Handle flags = app.watch();
            app.broadcast("/a", Until.HANDLED);

            hosts.grant(language + "-2", token);
            hosts.revoke(language + "-1");
            // A write that crosses the end of the old connection has an unknown outcome, and no client repeats it.
            await().ignoreException(Driver.ClientFailure.class).untilAsserted(() -> app.get("flag"));
            app.broadcast("/b", Until.HANDLED);
            app.set("flag", "on", Until.HANDLED);

            hosts.revoke(language + "-2");
            purges.forEach(each -> each.awaitConnected(false));
            flags.awaitConnected(false);
            failure("denied", () -> app.get("flag"));
            failure("denied", () -> app.broadcast("/denied", Until.STORED));
            call(n1, client -> client.broadcast(app.topic, "/c".getBytes(UTF_8)));
            call(n1, client -> client.set(app.prefix + "flag", "off".getBytes(UTF_8)));
            assertThat(flags.read("flag")).contains("on");

            hosts.grant(language + "-3", token);
            purges.forEach(each -> each.awaitConnected(true));
            assertThat(await().until(flags::state, HandleState::connected).values())
                    .isEqualTo(Map.of("flag", "off"));
            app.broadcast("/d", Until.HANDLED);
            // The temporary consumer can have ended while its process had no valid token.
            assertThat(purges.getFirst().state().calls().stream().distinct().toList())
                    .isIn(
                            List.of("/a", "/b", "/c", "/d"),
                            List.of("/a", "/b", GAP, "/d"),
                            List.of("/a", "/b", GAP, "/c", "/d"));
            // A gap without a loss does no harm. The Java client has one after each refusal.
            assertThat(purges.getLast().state().calls().stream().distinct().filter(call -> !call.equals(GAP)))
                    .containsExactly("/a", "/b", "/c", "/d");
        });
    }
}
