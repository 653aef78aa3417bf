package dev.rumor.client.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.FakeDaemon;
import dev.rumor.client.ReservedPorts;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class RefusedConnectionTest {

    private FakeDaemon daemon;

    @AfterEach
    void stop() throws IOException {
        if (daemon != null) {
            daemon.close();
        }
    }

    @Test
    void aCommandReachesADaemonThatStartsAfterItsFirstAttempt() throws IOException {
        int port = ReservedPorts.port();
        NodeOptions node = new NodeOptions();
        Callable<Integer> command = () -> 0;
        new CommandLine(node.addTo(new CommandBuilder("test", command, "A command.")))
                .parseArgs("--node", "127.0.0.1:" + port);

        try (RumorClient client = node.whenListening(() -> {
            try {
                return RumorClient.connect(node.addresses().get(0), node.options());
            } catch (RumorException refused) {
                daemon = FakeDaemon.start(port);
                throw refused;
            }
        })) {
            assertThat(daemon).isNotNull();
            assertThat(client.status()).isNotNull();
        }
    }
}
