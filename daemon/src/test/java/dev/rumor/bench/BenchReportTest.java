package dev.rumor.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.bench.Benchmark.Round;
import dev.rumor.client.cli.common.Stdio;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BenchReportTest {

    private static final BenchPlan PLAN = new BenchPlan(
            5,
            64,
            100,
            Duration.ofSeconds(1),
            Duration.ofSeconds(4),
            3,
            List.of(LoadType.FLOOD),
            false,
            false,
            false,
            1,
            BenchPlan.SMALL_LOG_BYTES);
    private static final List<Round> ROUNDS =
            List.of(round(400_000, 1_000_000, 0), round(500_000, 1_000_000, 0), round(600_000, 2_000_000, 0));

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final Stdio stdio = Stdio.of(new ByteArrayInputStream(new byte[0]), bytes, bytes);
    private final BenchReport report = new BenchReport("1.2.3", PLAN);

    private static Round round(double rumor, double netty, double cpu) {
        return new Round(figures(rumor, 2.5), figures(netty, cpu));
    }

    private static Map<Metric, Double> figures(double deliveries, double cpu) {
        return Map.of(
                Metric.DELIVERIES,
                deliveries,
                Metric.CPU_PER_DELIVERY,
                cpu,
                Metric.ALLOCATED,
                1_720.0,
                Metric.SENT,
                1.07);
    }

    @Test
    void theTableContainsTheMedianAndTheRange() {
        report.printResults(ROUNDS, stdio.out());
        stdio.out().flush();
        assertThat(bytes.toString(StandardCharsets.UTF_8))
                .containsPattern("FLOOD +RUMOR +BARE NETTY +RATIO\n")
                .containsPattern(
                        "deliveries/s, thousands +500 \\(400-600\\) +1,000 \\(1,000-2,000\\) +0.40 \\(0.30-0.50\\)\n")
                .containsPattern("CPU per delivery, µs +2.50 \\(2.50-2.50\\) +0.00 \\(0.00-0.00\\) +-\n")
                .containsPattern("heap per delivery, B +1,720 ")
                .doesNotContain("PACED");
    }

    @Test
    void comparesAnIdleDaemonWithAnEmptyJvm() {
        BenchPlan plan = new BenchPlan(
                5,
                64,
                100,
                Duration.ofSeconds(1),
                Duration.ofSeconds(4),
                1,
                List.of(LoadType.IDLE),
                false,
                false,
                false,
                1,
                BenchPlan.SMALL_LOG_BYTES);
        Map<Metric, Double> ofRumor = Map.of(
                Metric.IDLE_CPU, 0.1, Metric.MEMORY, 80.0 * (1 << 20), Metric.STATUS, 120.0, Metric.BROADCAST, 160.0);
        Map<Metric, Double> ofEmptyJvm =
                Map.of(Metric.IDLE_CPU, 0.1, Metric.MEMORY, Double.NaN, Metric.STATUS, 40.0, Metric.BROADCAST, 40.0);
        BenchReport idle = new BenchReport("1.2.3", plan);
        idle.printSettings(stdio.out());
        idle.printResults(List.of(new Round(ofRumor, ofEmptyJvm)), stdio.out());
        stdio.out().flush();
        assertThat(bytes.toString(StandardCharsets.UTF_8))
                .containsPattern("IDLE +RUMOR +EMPTY JVM +RATIO\n")
                .containsPattern("resident memory, MiB +80.0 \\(80.0-80.0\\) +- +-\n")
                .containsPattern("rumor status, ms +120 \\(120-120\\) +40.0 \\(40.0-40.0\\) +3.00 ")
                .doesNotContain("5 nodes", "exactly once");
    }

    @Test
    void theSettingsIncludeTheWarmUp() {
        report.printSettings(stdio.out());
        assertThat(bytes.toString(StandardCharsets.UTF_8))
                .contains("1.2.3", "5 nodes", "64 B each", "in memory", "warm-up: one round before")
                .contains(Environment.current().jvm());
    }

    @Test
    void jsonContainsNullForAnInfiniteRatio() {
        assertThat(report.json(ROUNDS).toString())
                .contains("\"deliveries_per_second\":{\"rumor\":{\"median\":500000.0,\"min\":400000.0,")
                .contains("\"cpu_us_per_delivery\":{\"rumor\":{\"median\":2.5,")
                .contains("\"ratio\":{\"median\":null,\"min\":null,\"max\":null,\"rounds\":[null,null,null]}")
                .doesNotContain("Infinity", "NaN");
    }
}
