package dev.rumor.client.cli.common;

import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.FakeDaemon;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ReconnectingClientTest {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    /// The caller checks that the daemon still has its data. A wait could otherwise succeed with older keys.
    @Test
    void eachNewConnectionComesFromTheCaller() throws InterruptedException {
        AtomicInteger checks = new AtomicInteger();
        try (FakeDaemon daemon = FakeDaemon.start().on(MEMBERS, (request, connection) -> connection.close());
                ReconnectingClient client = new ReconnectingClient(
                        () -> {
                            checks.incrementAndGet();
                            return RumorClient.connect(daemon.address(), LIMIT);
                        },
                        text -> {})) {
            assertThatThrownBy(client.current()::members).isInstanceOf(RumorException.class);
            client.awaitDaemon(LIMIT);
            assertThat(checks).hasValue(2);
        }
    }
}
