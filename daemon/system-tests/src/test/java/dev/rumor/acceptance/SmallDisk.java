package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.RumorClient;
import dev.rumor.deploy.ExternalTool;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A daemon on a real file system that a test can fill. The file system exists only in a namespace of the test.
final class SmallDisk implements AutoCloseable {

    private final Path directory;
    private final Program namespace;

    /// The path of the file system outside the namespace.
    private final Path root;

    private final String address = "127.0.0.1:" + DaemonProcess.freePorts(1).getFirst();
    private Program daemon;

    /// The key of the last write, if it has failed. It may still have been stored.
    private String unacknowledged = "";

    SmallDisk(Path directory) throws IOException {
        ExternalTool.required("unshare");
        ExternalTool.required("nsenter");
        this.directory = directory.toRealPath();
        String mount = "mkdir disk; mount -t tmpfs -o size=64m none disk; echo mounted; exec cat";
        namespace = Program.start(directory, "unshare", "--map-root-user", "--mount", "sh", "-ec", mount);
        await().until(() -> !namespace.outputLines().isEmpty() || !namespace.isAlive());
        assertThat(namespace.errorLines()).isEmpty();
        root = Path.of("/proc/" + namespace.pid() + "/root" + this.directory, "disk");
    }

    Path data() {
        return root.resolve("data");
    }

    /// A command that runs its arguments in the namespace, where the file system is the subdirectory `disk`.
    List<String> enter() {
        return List.of("nsenter", "--target=" + namespace.pid(), "--user", "--mount", "--preserve-credentials");
    }

    void free() throws IOException {
        Files.deleteIfExists(root.resolve("filler"));
    }

    void leaveFree(long bytes) throws IOException {
        free();
        Path spare = Files.write(root.resolve("spare"), new byte[Math.toIntExact(bytes)]);
        try (OutputStream filler = Files.newOutputStream(root.resolve("filler"))) {
            while (true) {
                filler.write(new byte[1 << 20]);
            }
        } catch (IOException full) {
            Files.delete(spare);
        }
    }

    // --- the daemon

    SmallDisk startDaemon() {
        List<String> command = new ArrayList<>(enter());
        command.addAll(List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "RUMOR_JAVA_OPTS=-Xmx320m -XX:TieredStopAtLevel=1",
                Program.LAUNCHER.toString(),
                "daemon",
                "--listen=" + address,
                "--data-dir=" + directory.resolve("disk/data")));
        daemon = Program.start(directory, "env", command.toArray(String[]::new));
        return this;
    }

    Program daemon() {
        return daemon;
    }

    void awaitReady() {
        await("the ready line").until(() -> !daemon.outputLines().isEmpty() || !daemon.isAlive());
        assertThat(daemon.isAlive()).as(daemon.errorLines().toString()).isTrue();
    }

    void awaitLog(String text) {
        await().untilAsserted(() -> assertThat(daemon.errorLines()).anyMatch(line -> line.contains(text)));
    }

    /// Writes values of about 1 kB, and adds the acknowledged ones to the map.
    void write(Map<String, String> keys, int count, char filler) {
        try (RumorClient client = connect()) {
            for (int k = 0; k < count; k++) {
                String key = "key/" + k;
                String value = key + String.valueOf(filler).repeat(900);
                unacknowledged = key;
                keys.remove(key);
                client.set(key, value.getBytes(UTF_8));
                unacknowledged = "";
                keys.put(key, value);
            }
        }
    }

    Map<String, String> keys() {
        Map<String, String> keys = new TreeMap<>();
        try (RumorClient client = connect()) {
            client.forEachKey("", each -> keys.put(each.key(), each.text().orElseThrow()));
        }
        keys.remove(unacknowledged);
        return keys;
    }

    private RumorClient connect() {
        return RumorClient.connect(Address.parse(address), TestTimeout.LIMIT);
    }

    @Override
    public void close() {
        if (daemon != null) {
            daemon.close();
        }
        namespace.close();
    }
}
