package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.RumorClient;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchFailoverIT {

    @TempDir
    private Path directory;

    /// The second daemon lacks a change that the watcher has seen, and receives it later.
    @Test
    void aWatchContinuesAtAnotherDaemonWithoutMissingOrRepeatingAChange() {
        List<Integer> ports = DaemonProcess.freePorts(2);
        try (DaemonProcess first = new DaemonProcess(directory, "n1", ports.get(0), List.of());
                DaemonProcess second = new DaemonProcess(directory, "n2", ports.get(1), ports)) {
            first.start().awaitReady();
            second.start().awaitReady();
            try (Program set = first.startCommand("set", "--ttl", "1h", "--wait", "2", "a", "on")) {
                assertThat(set.exitCode()).isZero();
            }
            try (Program watch =
                    Program.startCommand(directory, "watch", "--node", first.address() + "," + second.address())) {
                second.kill();
                set(first, "b", watch);
                first.kill();
                second.start().awaitReady();
                set(second, "c", watch);
                first.start().awaitReady();
                set(first, "d", watch);
                assertThat(watch.outputLines()).containsExactly("a  on", "b  on", "c  on", "d  on");
            }
        }
    }

    private static void set(DaemonProcess daemon, String key, Program watch) {
        try (RumorClient client = daemon.client()) {
            client.set(key, "on".getBytes(UTF_8));
        }
        await("the change of " + key).until(() -> watch.outputLines().contains(key + "  on"));
    }
}
