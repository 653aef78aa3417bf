package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/// The exception for a null argument names the parameter.
class NullArgumentsTest {

    private static final Duration TIME = Duration.ofMinutes(5);
    private static final Address NODE = new Address("127.0.0.1", 1);
    private static final byte[] BYTES = new byte[1];
    private static final Path FILE = Path.of("file");

    private static void assertNames(String parameter, ThrowingCallable... calls) {
        for (ThrowingCallable each : calls) {
            assertThatNullPointerException().isThrownBy(each).withMessage(parameter + " must not be null");
        }
    }

    private static <T> List<T> oneNull() {
        return Collections.singletonList(null);
    }

    @Test
    void inARequestForRecords() {
        try (FakeDaemon daemon = FakeDaemon.start();
                RumorClient client = RumorClient.connect(daemon.address(), TIME)) {
            assertNames(
                    "topic", () -> client.broadcast(null, BYTES), () -> client.broadcastAsync(null, List.of(BYTES)));
            assertNames("payload", () -> client.broadcast("", null));
            assertNames("payloads", () -> client.broadcastAsync("", null));
            assertNames("the elements of payloads", () -> client.broadcastAsync("", oneNull()));
            assertNames(
                    "wait",
                    () -> client.broadcast("", BYTES, null),
                    () -> client.broadcastAsync("", List.of(BYTES), null));
            assertNames("options", () -> client.read(null), () -> client.subscribe(null));
            assertNames("others", () -> client.subscribe(ReadOptions.now(), (Address[]) null));
            assertNames("id", () -> client.receipts(null));
            assertNames("within", () -> client.leave(null));
            assertNames("name", () -> client.evict(null, false));

            client.broadcast("", BYTES);
            assertThat(daemon.payloads()).containsExactly(BYTES);
        }
    }

    @Test
    void inARequestForKeys() {
        try (FakeDaemon daemon = FakeDaemon.start();
                RumorClient client = RumorClient.connect(daemon.address(), TIME)) {
            assertNames(
                    "key",
                    () -> client.set(null, BYTES),
                    () -> client.delete(null),
                    () -> client.get(null),
                    () -> client.history(null));
            assertNames("within", () -> client.get("a", "", null));
            assertNames("prefix", () -> client.list(null), () -> client.watch(null, ""));
            assertNames("the elements of others", () -> client.watch("", "", NODE, null));
            assertNames("changes", () -> client.write(null, Wait.local()));
            assertNames("the elements of changes", () -> client.write(oneNull(), Wait.local()));
            assertNames("wait", () -> client.write(List.of(KeyChange.delete("a")), null));
        }
    }

    @Test
    void inAConnection() {
        assertNames("address", () -> RumorClient.connect(null, TIME));
        assertNames("timeout", () -> RumorClient.connect(NODE, (Duration) null));
        assertNames("options", () -> RumorClient.connect(NODE, (ConnectOptions) null));
        assertNames("nodes", () -> KeyWatch.open("", "", null, TIME, message -> {}));
        assertNames(
                "the elements of nodes", () -> Subscription.open(ReadOptions.now(), oneNull(), TIME, message -> {}));
        assertNames("connect", () -> KeyWatch.open("", "", List.of(NODE), (ConnectOptions) null, message -> {}));
        assertNames("file", () -> Credentials.token(null));
        assertNames("certificate", () -> Credentials.certificate(null, FILE, FILE));
        assertNames("key", () -> Credentials.certificate(FILE, null, FILE));
        assertNames("authorities", () -> Credentials.certificate(FILE, FILE, null));
    }

    @Test
    void inAValue() {
        assertNames("host", () -> new Address(null, 1));
        assertNames("text", () -> Address.parse(null), () -> RecordId.parse(null));
        assertNames("origin", () -> new RecordId(null, 1));
        assertNames("ttl", () -> KeyChange.delete("a").ttl(null));
        assertNames("id", () -> KeyChange.delete("a").ifMatch(null));
        assertNames("expected", () -> new KeyChange("a", BYTES, TIME, false, null, 0));
        assertNames("cursor", () -> ReadOptions.after(null));
        assertNames("from", () -> new ReadOptions(null, Optional.empty(), TopicPatterns.ALL, 0));
        assertNames(
                "topic", () -> ReadOptions.now().topic(null), () -> new ReadOptions("now", null, TopicPatterns.ALL, 0));
        assertNames("topics", () -> ReadOptions.now().topics(null));
        assertNames("within", () -> Wait.majority(null));
        assertNames("quorum", () -> Wait.parse(null, TIME), () -> new Wait(null, 0, TIME));
    }

    @Test
    void aNullValueDeletesTheKeyAsInRelease02() {
        assertThat(KeyChange.set("a", null)).isEqualTo(KeyChange.delete("a"));
    }
}
