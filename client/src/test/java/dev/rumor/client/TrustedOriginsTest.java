package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.wire.Release;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest.AskedCase;
import dev.rumor.proto.client.v2.VersionsReply;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrustedOriginsTest {

    private static final String ZEROS = "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";
    private static final String KEY = "key:" + ZEROS;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @ParameterizedTest
    @ValueSource(strings = {"key:", "key:*", "key:AAAA*", KEY + "*", KEY + "A", KEY + "=", KEY + "\n", "KEY:" + ZEROS})
    void aMalformedKeyIsNeitherAKeyNorAName(String text) {
        assertThatThrownBy(() -> new TrustedOrigins(List.of(text)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'key:'");
    }

    @Test
    void aKeyMatchesNoName() {
        TrustedOrigins origins = new TrustedOrigins(List.of(TrustedOrigins.keyText(new byte[32])));

        assertThat(origins.keys()).containsExactly(KEY);
        assertThat(origins.names()).isEmpty();
        assertThat(List.of("key", ZEROS, "")).noneMatch(origins::matchesName);
    }

    @Test
    void aDaemonWithoutSecurityGetsNoReadThatTrustsAKey() {
        AtomicInteger reads = new AtomicInteger();
        VersionsReply.Builder versions = VersionsReply.newBuilder().setDaemon(Release.CURRENT + ".0");
        try (FakeDaemon daemon = FakeDaemon.start()
                        .on(
                                AskedCase.VERSIONS,
                                (request, client) -> client.reply(
                                        request, ClientReply.newBuilder().setVersions(versions)))
                        .on(AskedCase.READ, (request, client) -> {
                            reads.incrementAndGet();
                            client.reply(request, FakeDaemon.emptyBatch(FakeDaemon.CURSOR));
                        });
                RumorClient client = RumorClient.connect(daemon.address(), TIMEOUT)) {
            String problem = "so no record has a signature; give the cluster a secret, or trust a name";
            assertThatThrownBy(() -> subscribe(daemon, "ops-1", KEY)).hasMessageEndingWith(problem);
            assertThatThrownBy(() -> client.consume(
                            ConsumerOptions.of("ops"), ClientProcess.create("", false), keys(KEY), text -> {}))
                    .hasMessageEndingWith(problem);
            assertThat(reads).hasValue(0);

            subscribe(daemon, "ops-1").close();
            assertThat(reads).hasValue(1);
        }
    }

    private static TrustedOrigins keys(String... origins) {
        return new TrustedOrigins(List.of(origins));
    }

    private static Subscription subscribe(FakeDaemon daemon, String... origins) {
        return Subscription.open(
                ReadOptions.now(), keys(origins), List.of(daemon.address()), ConnectOptions.of(TIMEOUT), null);
    }
}
