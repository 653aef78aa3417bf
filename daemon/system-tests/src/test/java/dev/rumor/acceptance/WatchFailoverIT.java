package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.RumorClient;
import dev.rumor.node.TestTimeout;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("jobs")
class WatchFailoverIT {

    @TempDir
    private Path directory;

    /// At the first move, the next daemon has all changes. At the second one, it lacks a change that the watcher has
    /// seen, and cannot know whether it will receive it.
    @Test
    void aWatchContinuesAtAnotherDaemonAndRepeatsChangesOnlyAfterAReset() {
        List<Integer> ports = DaemonProcess.freePorts(2);
        try (DaemonProcess first = new DaemonProcess(directory, "n1", ports.get(0), List.of());
                DaemonProcess second = new DaemonProcess(directory, "n2", ports.get(1), ports)) {
            first.start().awaitReady();
            second.start().awaitReady();
            try (Program set = first.startCommand("set", "--ttl", "1h", "--wait", "2", "a", "on")) {
                assertThat(set.exitCode()).isZero();
            }
            try (Program watch = Program.startCommand(
                    directory,
                    "watch",
                    "--timeout",
                    TestTimeout.OPTION,
                    "--node",
                    first.address() + "," + second.address())) {
                await("the first value").until(() -> watch.outputLines().contains("a  on"));
                first.kill();
                set(second, "b", watch);
                assertThat(watch.outputLines()).containsExactly("a  on", "b  on");
                assertThat(watch.errorLines()).noneMatch(line -> line.contains("reset:"));

                second.kill();
                first.start().awaitReady();
                await("the reset").until(() -> watch.errorLines().toString().contains("reset:"));
                set(first, "c", watch);
                second.start().awaitReady();
                set(second, "d", watch);
                assertThat(watch.outputLines()).containsExactly("a  on", "b  on", "a  on", "c  on", "b  on", "d  on");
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
