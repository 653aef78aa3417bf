package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ReservedPortsTest {

    @Test
    @EnabledOnOs(OS.LINUX)
    void theSystemGivesThePortOfAStoppedServerToNoOtherOne() throws IOException {
        Set<Integer> stopped = new HashSet<>();
        for (int k = 0; k < 100; k++) {
            try (FakeDaemon daemon = FakeDaemon.start()) {
                stopped.add(daemon.address().port());
            }
        }
        // Without the reservations, about one of a hundred servers gets such a port.
        for (int k = 0; k < 2_000; k++) {
            try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                assertThat(stopped).doesNotContain(other.getLocalPort());
            }
        }
    }

    @Test
    void aStoppedServerRefusesConnectionsAndCanStartAgain() throws IOException {
        int port = ReservedPorts.port();
        for (int k = 0; k < 200; k++) {
            FakeDaemon daemon = FakeDaemon.start(port);
            new Socket("127.0.0.1", port).close();
            daemon.close();
            assertThatThrownBy(() -> new Socket("127.0.0.1", port)).isInstanceOf(ConnectException.class);
        }
    }
}
