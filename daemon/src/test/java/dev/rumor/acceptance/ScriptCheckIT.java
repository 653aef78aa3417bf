package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.CheckState;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceInstance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The script of a real daemon fails once, and hangs in its second run.
@EnabledOnOs(OS.LINUX)
class ScriptCheckIT {

    private static final String SCRIPT = """
            [ -e ran ] && { echo $$ >new; mv new pid; exec sleep 300; }
            touch ran
            echo "<$RUMOR_TAG> <$OTHER>"
            exit 2
            """;

    private static final String SERVICE = """
            {"service": {"name": "web", "check": {"args": ["sh", "script"], "interval": "1s", "timeout": "5m"}}}
            """;

    private final ConditionFactory eventually = await().atMost(Duration.ofMinutes(2));

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "KILL"})
    void aScriptGetsNoSettingsSharesNoOutputAndEndsWithTheDaemon(String signal, @TempDir Path directory)
            throws IOException {
        Files.writeString(directory.resolve("script"), SCRIPT);
        Files.writeString(Files.createDirectory(directory.resolve("services")).resolve("web.json"), SERVICE);
        String address = "127.0.0.1:" + DaemonProcess.freePorts(1).getFirst();
        try (Program daemon = Program.start(
                directory,
                "env",
                "RUMOR_TAG=hidden",
                "OTHER=kept",
                Program.LAUNCHER.toString(),
                "daemon",
                "--ephemeral",
                "--listen=" + address,
                "--services-dir=services",
                "--check-scripts")) {
            Path pid = directory.resolve("pid");
            eventually.until(() -> Files.exists(pid));
            ProcessHandle script = ProcessHandle.of(
                            Long.parseLong(Files.readString(pid).strip()))
                    .orElseThrow();
            try (RumorClient client = RumorClient.connect(Address.parse(address), Duration.ofMinutes(2))) {
                eventually.untilAsserted(() -> {
                    assertThat(daemon.errorLines()).anyMatch(line -> line.endsWith("exit code 2: <> <kept>"));
                    assertThat(client.instances("web"))
                            .flatMap(ServiceInstance::checks)
                            .map(CheckState::output)
                            .contains("exit code 2");
                });
            }

            daemon.signal(signal);
            eventually.until(() -> script.info().command().isEmpty());
        }
    }
}
