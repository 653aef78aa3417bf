package dev.rumor.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.Credentials;
import dev.rumor.client.Handling;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RunningConsumer;
import dev.rumor.client.WatchedValues;
import dev.rumor.client.security.Token;
import dev.rumor.node.Rumor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A process that its daemon refuses runs on with old data, so it must still count.
class RefusedProcessIT extends SecuredNodes {

    /// Longer than a daemon counts a process that has lost its connection and no longer calls.
    private static final Duration LONG_SILENCE = Duration.ofSeconds(35);

    @Test
    void aProcessCountsWithoutItsTokenAndWithoutItsRights() throws IOException {
        Token revoked = addToken("revoked", "read cache.* get flags/");
        Token limited = addToken("limited", "read cache.* get flags/");
        String access = Files.readString(file("access"));
        Rumor node = startWithSecret("n1", "secret").ready().join();
        List<RumorClient> clients = List.of(connect(node, revoked), connect(node, limited));
        List<RunningConsumer> consumers = clients.stream()
                .map(each -> closeLater(each.consume(
                        ConsumerOptions.of("purge" + clients.indexOf(each), "cache.*")
                                .temporary(),
                        _ -> {},
                        () -> {})))
                .toList();
        List<WatchedValues> watches = clients.stream()
                .map(each -> closeLater(each.watchValues("flags/", "shop" + clients.indexOf(each))))
                .toList();

        write("access", "limited write news", "limited token " + limited.id());
        reload(node);
        var ofRecord = node.broadcastHandled("cache.pages", DATA, LONG_SILENCE);
        var ofKey = node.awaitHandling(node.set("flags/a", DATA).join(), LONG_SILENCE);
        for (Handling each : List.of(ofRecord.join(), ofKey.join())) {
            assertThat(each.consumers())
                    .hasSize(2)
                    .extracting(ConsumerResult::state)
                    .noneMatch(state -> state.isFinal());
        }
        assertThat(consumers).noneMatch(RunningConsumer::isConnected);
        assertThat(watches).noneMatch(WatchedValues::isConnected);

        write("access", access);
        reload(node);
        await().until(() -> consumers.stream().allMatch(RunningConsumer::isConnected)
                && watches.stream().allMatch(WatchedValues::isConnected));
        assertThat(watches).allMatch(each -> each.values().containsKey("a"));
    }

    @Test
    void aProcessWithAnExpiredCertificateIsKnownToRun() throws Exception {
        TestAuthority authority = new TestAuthority();
        write("ca", authority.pem());
        write("access", "web read cache.*");
        Rumor node = startWithCertificate("n1", authority, "ca").ready().join();
        Path pem = authority.issue(file("web.pem"), "default/client/web");
        closeLater(connect(node, Credentials.certificate(pem, pem, file("ca")))
                .consume(ConsumerOptions.of("purge", "cache.*").temporary(), _ -> {}, () -> {}));

        // A connection outlasts its certificate, so another change has to end it.
        authority.issue(pem, "default/client/web", Instant.now().minusSeconds(60));
        write("access", "web read news");
        reload(node);
        await().untilAsserted(() -> assertThat(node.consumers("").join())
                .singleElement()
                .satisfies(purge -> assertThat(purge.description()).contains("credentials that are refused")));
        assertThat(log()).contains("is valid only from");
    }
}
