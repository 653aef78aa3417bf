package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.wire.Release;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest.AskedCase;
import dev.rumor.proto.client.v2.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VersionExchangeTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final FakeDaemon daemon = FakeDaemon.start();

    @AfterEach
    void close() {
        daemon.close();
    }

    private RumorClient connect() {
        return RumorClient.connect(daemon.address(), TIMEOUT);
    }

    private void answerWith(ClientReply.Builder reply) {
        daemon.on(AskedCase.VERSIONS, (request, client) -> client.reply(request, reply));
    }

    private void assertEachConnectionIsRefused(String version) {
        List<Address> nodes = List.of(daemon.address());
        List<ThrowingCallable> connections = List.of(
                this::connect,
                () -> Subscription.open(ReadOptions.start(), nodes, TIMEOUT, null),
                () -> KeyWatch.open("", "", nodes, TIMEOUT, null));
        connections.forEach(each -> assertThatThrownBy(each)
                .hasFieldOrPropertyWithValue("code", ErrorCode.NEEDS_UPGRADE)
                .hasMessage(daemon.address() + " runs Rumor " + version + ", and this client needs " + Release.CURRENT
                        + " or newer; upgrade the daemons before their clients"));
    }

    @Test
    void theClientStatesTheReleaseOfTheBuild() throws IOException {
        assertThat(Files.readString(Path.of("pom.xml"))).contains("<version>" + Release.CURRENT + ".");
    }

    @Test
    void aDaemonStatesItsVersions() {
        daemon.withVersions("0.7", "n2");
        try (RumorClient client = connect()) {
            assertThat(client.versions())
                    .returns(Release.CURRENT + ".0", Versions::daemon)
                    .returns("0.7", Versions::cluster)
                    .returns(List.of("n2"), Versions::heldBackBy);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.3.0", "0.7.0", "0.7.12"})
    void anOlderDaemonIsRefused(String version) {
        answerWith(FakeDaemon.versions(version));
        assertEachConnectionIsRefused(version);
    }

    @Test
    void aDaemonThatDoesNotKnowTheRequestIsRefused() {
        answerWith(ClientReply.newBuilder().setFailure(Failure.newBuilder().setCode(Failure.Code.CODE_UNSUPPORTED)));
        assertEachConnectionIsRefused("0.2 or older");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.9.0", "0.10.0", "1.0.0"})
    void aNewerDaemonIsUsed(String version) {
        answerWith(FakeDaemon.versions(version));
        try (RumorClient client = connect()) {
            assertThat(client.broadcast("", new byte[1])).hasToString(FakeDaemon.id(1));
        }
    }

    @Test
    void aConnectionThatEndsBeforeTheAnswerHasHadNoEffect() {
        daemon.on(AskedCase.VERSIONS, (request, client) -> client.close());
        assertThatThrownBy(this::connect).hasFieldOrPropertyWithValue("code", ErrorCode.UNREACHABLE);
    }
}
