package dev.rumor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.acceptance.JavaOptions;
import dev.rumor.node.Version;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `rumor daemon` and `rumor cluster` in separate processes and checks their output and exit codes.
class DaemonIT {

    private static final Pattern READY = Pattern.compile(
            "rumor (\\S+) ready on (127\\.0\\.0\\.1:[0-9]+) " + "\\(cluster default, (ephemeral|data in \\S+)\\)");

    @TempDir
    private Path state;

    @TempDir
    private Path temporary;

    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void stopAll() {
        processes.forEach(each -> each.destroyForcibly().onExit().join());
    }

    @Test
    void aDaemonPrintsOneLineWhenReadyAndExitsWithCode0OnSigterm() throws Exception {
        Process daemon = start("daemon", "--name", "n1", "--listen", "127.0.0.1:0");
        try (BufferedReader out = daemon.inputReader()) {
            assertThat(out.readLine()).matches(READY).endsWith("data in " + state + "/rumor/default/n1)");
            daemon.toHandle().destroy();
            assertThat(out.readLine()).isNull();
        }
        assertThat(exitCode(daemon)).isZero();
    }

    @Test
    void theLogBeginsWithTheVersionTheAddressesAndTheDataDirectory() throws Exception {
        Process daemon = start("daemon", "--name", "n1", "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0");
        try (BufferedReader err = daemon.errorReader()) {
            assertThat(err.readLine())
                    .contains(" INFO  rumor.n1: starting Rumor " + Version.TEXT + " on Java " + Runtime.version())
                    .endsWith(": cluster default, listen address 127.0.0.1:0, HTTP address 127.0.0.1:0, data directory "
                            + state + "/rumor/default/n1");
        }
    }

    @Test
    void anEphemeralDaemonLeavesNoFiles() throws Exception {
        Process daemon = start("daemon", "--ephemeral", "--listen", "127.0.0.1:0");
        try (BufferedReader out = daemon.inputReader()) {
            assertThat(out.readLine()).matches(READY).endsWith("ephemeral)");
            daemon.toHandle().destroy();
        }
        assertThat(exitCode(daemon)).isZero();
        assertThat(state).isEmptyDirectory();
    }

    @Test
    void aDaemonWithoutANameUsesTheOneInItsDataDirectory() throws Exception {
        String data = state.resolve("data").toString();
        Process first = start("daemon", "--name", "n1", "--listen", "127.0.0.1:0", "--data-dir", data);
        addressOf(first);
        first.toHandle().destroy();
        assertThat(exitCode(first)).isZero();
        Process second = start("daemon", "--listen", "127.0.0.1:0", "--data-dir", data);
        assertThat(second.inputReader().readLine())
                .startsWith("rumor n1 ready on ")
                .endsWith("data in " + data + ")");
    }

    @Test
    void aDaemonCanLogInJson() throws Exception {
        Process daemon = start("daemon", "--name", "n1", "--listen", "127.0.0.1:0", "--log-format", "json");
        daemon.inputReader().readLine();
        daemon.toHandle().destroy();
        try (BufferedReader err = daemon.errorReader()) {
            assertThat(err.lines())
                    .isNotEmpty()
                    .allMatch(line -> line.matches("\\{\"time\":\"[0-9TZ:.-]+\",\"level\":\"[A-Z]+\","
                            + "\"logger\":\"[a-zA-Z0-9.]+\",\"message\":\".+\"}"));
        }
        assertThat(exitCode(daemon)).isZero();
    }

    @Test
    void aDaemonWhoseNameIsTakenExitsWithAnError() throws Exception {
        Process first = start("daemon", "--name", "n1", "--listen", "127.0.0.1:0");
        String seed = addressOf(first);
        Process second = start("daemon", "--name", "n1", "--ephemeral", "--listen", "127.0.0.1:0", "--seeds", seed);
        try (BufferedReader err = second.errorReader()) {
            assertThat(err.lines())
                    .filteredOn(line -> line.startsWith("rumor: "))
                    .singleElement()
                    .asString()
                    .contains("n1");
        }
        assertThat(exitCode(second)).isEqualTo(1);
        assertThat(first.isAlive()).isTrue();
    }

    @Test
    void aClusterPrintsOneLineWhenAllNodesAreConnectedAndExitsWithCode0OnSigterm() throws Exception {
        Process cluster = start("cluster", "--nodes", "3", "--base-port", "0");
        try (BufferedReader out = cluster.inputReader()) {
            assertThat(out.readLine())
                    .matches("rumor cluster of 3 ready on( 127\\.0\\.0\\.1:[0-9]+){3} \\(temporary data in " + temporary
                            + "/rumor-[0-9]+, HTTP on ports( [0-9]+){3}\\)");
            assertThat(temporary).isDirectoryContaining("glob:**/rumor-*");
            cluster.toHandle().destroy();
            assertThat(out.readLine()).isNull();
        }
        assertThat(exitCode(cluster)).isZero();
        assertThat(temporary).isDirectoryNotContaining("glob:**/rumor-*");
    }

    @Test
    void aClusterStoresItsRecordsInTheDataDirectory() throws Exception {
        Path data = state.resolve("data");
        Process cluster = start("cluster", "--nodes", "2", "--base-port", "0", "--data-dir", data.toString());
        assertThat(cluster.inputReader().readLine()).contains("(data in " + data + ", HTTP on ports");
        cluster.toHandle().destroy();
        assertThat(exitCode(cluster)).isZero();
        assertThat(data).isDirectoryContaining("glob:**/n1").isDirectoryContaining("glob:**/n2");
    }

    @Test
    void anEphemeralClusterCreatesNoDirectory() throws Exception {
        Process cluster =
                start("cluster", "--nodes", "2", "--base-port", "0", "--ephemeral", "--dns=0", "--consul-http=0");
        assertThat(cluster.inputReader().readLine())
                .containsPattern("\\(ephemeral, DNS on ports \\d+ \\d+, Consul API on ports \\d+ \\d+, HTTP on ports");
        assertThat(temporary).isDirectoryNotContaining("glob:**/rumor-*");
    }

    @Test
    void aClusterPrintsALineForEachCommittedVersion() throws Exception {
        Process cluster = start("cluster", "--nodes", "3", "--base-port", "0", "--send-interval", "5ms");
        try (BufferedReader out = cluster.inputReader();
                BufferedReader err = cluster.errorReader()) {
            assertThat(out.readLine()).startsWith("rumor cluster of 3 ready on ");
            assertThat(out.readLine()).matches("committed version [0-9]+ on 3/3 nodes in [0-9.]+ m?s");
            cluster.toHandle().destroy();
            assertThat(out.lines()).allMatch(line -> line.startsWith("committed version "));
            assertThat(err.lines()).isEmpty();
        }
        assertThat(exitCode(cluster)).isZero();
    }

    private Process start(String... arguments) throws IOException {
        List<String> command = JavaOptions.command(
                List.of("-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + temporary), List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("XDG_STATE_HOME", state.toString());
        Process process = builder.start();
        processes.add(process);
        return process;
    }

    private static String addressOf(Process daemon) throws IOException {
        Matcher ready = READY.matcher(daemon.inputReader(StandardCharsets.UTF_8).readLine());
        assertThat(ready.matches()).isTrue();
        return ready.group(2);
    }

    private static int exitCode(Process process) throws InterruptedException {
        return process.waitFor();
    }
}
