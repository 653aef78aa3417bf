package dev.rumor.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.Main;
import dev.rumor.bench.BenchCluster;
import dev.rumor.bench.NettyCluster;
import dev.rumor.client.cli.common.CommandLineSetup;
import dev.rumor.client.cli.common.Stdio;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Runs small benchmarks. The tests do not check the speed.
@Tag("trials")
class BenchCommandTest {

    private static final List<String> METRICS = List.of(
            "/paced/records_per_second",
            "/paced/delivery_p50_ms",
            "/paced/delivery_p99_ms",
            "/paced/delivery_max_ms",
            "/paced/cpu_percent_of_core",
            "/quiet/cpu_percent_of_core",
            "/catch_up/seconds",
            "/catch_up/p99_during_ms",
            "/flood/deliveries_per_second",
            "/flood/cpu_us_per_delivery",
            "/flood/allocated_bytes_per_delivery",
            "/flood/sent_bytes_per_payload_byte");

    private static final List<String> FIGURES_OF_PROCESSES =
            List.of("/idle/resident_memory_bytes", "/idle/status_ms", "/idle/broadcast_ms");

    /// Starts the classes under test, without the launcher.
    private static final List<String> RUMOR = List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName());

    private static final String SMALL = "--nodes 2 --warm-up 100ms --duration 100ms --rounds 1 --backlog 99KiB";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @AfterEach
    void restoreLogging() throws Exception {
        CliTest.resetLogging();
    }

    private int run(BenchCluster.Starter netty, String arguments) {
        return run(netty, RUMOR, arguments);
    }

    private int run(BenchCluster.Starter netty, List<String> rumor, String arguments) {
        Stdio stdio = Stdio.of(new ByteArrayInputStream(new byte[0]), out, err);
        return CommandLineSetup.configure(BenchCommand.commandLine(new BenchCommand(stdio, netty, rumor)), stdio)
                .execute(arguments.split(" "));
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --nodes 1     | --nodes: must be 2 to 64, not '1'
        --payload 15  | --payload: must be 16B to 1MiB, in B, KiB, MiB, GiB or TiB, not '15'
        --rate 0      | --rate: must be 1 to 100000, not '0'
        --load x | --load: must be paced, quiet, flood, catch-up, keys, idle, http, security, idle-security or all, \
        not 'x'
        --duration 2m | --duration: must be 100ms to 1m, in ms, s, m, h or d, not '2m'
        --rounds 0    | --rounds: must be 1 to 100, not '0'
        """)
    void anInvalidValueIsAnErrorWithExitCode2(String option, String message) {
        assertThat(run(NettyCluster::start, option)).isEqualTo(2);
        assertThat(err()).startsWith("rumor: " + message + "\n");
    }

    @Test
    void jsonContainsTheSettingsAndAllMetrics() throws IOException {
        assertThat(run(NettyCluster::start, SMALL + " --json")).as(err()).isZero();
        assertThat(err()).isEmpty();
        JsonNode json = new ObjectMapper().readTree(out.toByteArray());
        assertThat(json.at("/environment/cores").asInt()).isPositive();
        assertThat(json.at("/settings/nodes").asInt()).isEqualTo(2);
        assertThat(json.has("http")).isFalse();
        for (String metric : METRICS) {
            for (String each : List.of("/rumor", "/netty", "/ratio")) {
                assertThat(json.at(metric + each + "/rounds")).as(metric + each).hasSize(1);
            }
        }
        for (String figure : FIGURES_OF_PROCESSES) {
            for (String each : List.of("/rumor", "/empty_jvm", "/ratio")) {
                assertThat(json.at(figure + each + "/rounds")).as(figure + each).hasSize(1);
            }
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void measuresADaemonAndCommandsInProcessesOfTheirOwn() throws IOException {
        assertThat(run(NettyCluster::start, SMALL + " --load idle --json"))
                .as(err())
                .isZero();
        JsonNode json = new ObjectMapper().readTree(out.toByteArray());
        assertThat(json.has("flood")).isFalse();
        for (String figure : FIGURES_OF_PROCESSES) {
            assertThat(json.at(figure + "/rumor/median").asDouble()).as(figure).isPositive();
            assertThat(json.at(figure + "/empty_jvm/median").asDouble())
                    .as(figure)
                    .isPositive();
        }
    }

    @Test
    void aDaemonThatDoesNotStartIsAnErrorAndExitCode1() {
        List<String> broken = List.of("sh", "-c", "echo no space left >&2; exit 3");
        assertThat(run(NettyCluster::start, broken, SMALL + " --load idle")).isEqualTo(1);
        assertThat(err()).isEqualTo("rumor: the daemon did not start: no space left\n");
    }

    @Test
    void theTableFollowsTheSettings() {
        assertThat(run(NettyCluster::start, SMALL + " --load paced --disk"))
                .as(err())
                .isZero();
        assertThat(out.toString(StandardCharsets.UTF_8))
                .containsSubsequence("machine", "2 nodes", "PACED", "delivery p50, ms", "exactly once")
                .doesNotContain("FLOOD", "in memory");
    }

    @Test
    void aLostRecordIsAnErrorWithExitCode1() {
        assertThat(run((plan, receiver) -> NettyCluster.start(plan, fault(receiver, 0)), SMALL))
                .isEqualTo(1);
        assertThat(err()).matches("rumor: n[12] received record [0-9]+ of n[12] but not record [0-9]+\n");
    }

    @Test
    void aDuplicateRecordIsAnErrorWithExitCode1() {
        assertThat(run((plan, receiver) -> NettyCluster.start(plan, fault(receiver, 2)), SMALL))
                .isEqualTo(1);
        assertThat(err()).matches("rumor: n[12] received record [0-9]+ of n[12] twice\n");
    }

    @Test
    void keysNeedNodesInThisProcess() {
        assertThat(run(NettyCluster::start, "--load keys --processes")).isEqualTo(2);
        assertThat(err()).startsWith("rumor: --load keys cannot be combined with --processes");
    }

    @Test
    void daemonsInSeparateProcessesDeliverAllRecords() {
        assertThat(run(NettyCluster::start, SMALL + " --load flood --processes"))
                .as(err())
                .isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).containsSubsequence("2 daemons", "FLOOD", "exactly once");
    }

    /// Delivers the tenth record `times` times, and all others once.
    private static BenchCluster.Receiver fault(BenchCluster.Receiver receiver, int times) {
        AtomicInteger count = new AtomicInteger();
        return new BenchCluster.Receiver() {
            @Override
            public void received(int member, long id, long sentNanos) {
                int deliveries = count.incrementAndGet() == 10 ? times : 1;
                for (int k = 0; k < deliveries; k++) {
                    receiver.received(member, id, sentNanos);
                }
            }

            @Override
            public void failed(String problem) {
                receiver.failed(problem);
            }
        };
    }
}
