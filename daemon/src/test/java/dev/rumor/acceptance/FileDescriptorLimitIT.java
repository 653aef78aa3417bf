package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.RumorClient;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDescriptorLimitIT {

    @TempDir
    private Path directory;

    @Test
    void aDaemonWithoutFreeFileDescriptorsLogsOneWarningAndRecovers() throws IOException {
        int port = DaemonProcess.freePorts(1).getFirst();
        String command = "ulimit -n 150; exec '" + Program.LAUNCHER
                + "' daemon --name n1 --data-dir n1 --listen 127.0.0.1:" + port;
        List<Socket> connections = new ArrayList<>();
        try (Program daemon = Program.start(directory, "sh", "-c", command)) {
            await().until(() -> !daemon.outputLines().isEmpty());
            for (int k = 0; k < 200; k++) {
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
                socket.getOutputStream().write("RUMC".getBytes(StandardCharsets.US_ASCII));
                connections.add(socket);
            }
            await().until(() -> warnings(daemon) == 1);
            for (Socket each : connections) {
                each.close();
            }
            try (RumorClient client = RumorClient.connect(new Address("127.0.0.1", port), TestTimeout.LIMIT)) {
                assertThat(client.status().name()).isEqualTo("n1");
            }
            assertThat(warnings(daemon)).isEqualTo(1);
            assertThat(daemon.errorLines()).noneMatch(line -> line.contains("Exception"));
        }
    }

    /// A file that the node saves just after its start can cause a warning of its own.
    private static long warnings(Program daemon) {
        return daemon.errorLines().stream()
                .filter(line -> line.contains("cannot accept connections") && line.contains("Too many open files"))
                .count();
    }
}
