package dev.rumor.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RunningConsumer;
import dev.rumor.client.WatchedValues;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// A client closes its connection to a daemon that has become silent. Its process still runs, so it must still count.
class SilentDaemonTest {

    @AutoClose
    private final TestNodes nodes = new TestNodes();

    private volatile boolean isSilent;

    @Test
    void aProcessThatGivesUpItsConnectionHasNotEnded() throws IOException {
        Rumor node = nodes.start("n1").ready().join();
        ServerSocket relay = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(() -> relayAll(relay, node.address()));
        try (relay;
                RumorClient client =
                        RumorClient.connect(new Address("127.0.0.1", relay.getLocalPort()), Duration.ofSeconds(10));
                WatchedValues flags = client.watchValues("flags/", "shop");
                RunningConsumer purge =
                        client.consume(ConsumerOptions.of("purge").temporary(), _ -> {}, () -> {})) {
            isSilent = true;
            relay.close();
            await().until(() -> !flags.isConnected() && !purge.isConnected());
            await().until(() -> node.consumers("").join().getFirst().state() == ConsumerStatus.State.STOPPED);

            // A process that has ended would be gone after three seconds, and both waits would then succeed.
            Duration within = Duration.ofSeconds(5);
            var ofKey = node.awaitHandling(node.set("flags/a", new byte[0]).join(), within);
            var ofRecord = node.broadcastHandled("news", new byte[0], within);
            assertThat(ofKey.join().unhandled()).hasSize(1);
            assertThat(ofRecord.join().unhandled()).hasSize(1);
        }
    }

    private void relayAll(ServerSocket relay, Address node) {
        try {
            while (true) {
                Socket client = relay.accept();
                Socket daemon = new Socket(node.host(), node.port());
                Thread.ofVirtual().start(() -> copy(client, daemon, () -> true));
                Thread.ofVirtual().start(() -> copy(daemon, client, () -> !isSilent));
            }
        } catch (IOException closed) {
            // The test has closed the relay.
        }
    }

    private static void copy(Socket from, Socket to, BooleanSupplier passes) {
        try (to) {
            byte[] bytes = new byte[4_096];
            for (int count; (count = from.getInputStream().read(bytes)) >= 0; ) {
                if (passes.getAsBoolean()) {
                    to.getOutputStream().write(bytes, 0, count);
                }
            }
        } catch (IOException closed) {
            // The other direction has ended.
        }
    }
}
