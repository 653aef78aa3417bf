package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Runs a short `rumor bench --load http`, and does not check the speed. It uses the packaged program, because the
/// bare server inherits the class path, and that of the tests has a configuration for the log.
@Tag("trials")
class HttpBenchIT {

    private static final String ARGUMENTS =
            "bench --load http --nodes 2 --warm-up 100ms --duration 100ms --rounds 1 --json";

    private static final List<String> METRICS =
            List.of("gets_per_second", "get_p99_ms", "puts_per_second", "puts_per_second_of_one_client");

    @Test
    void measuresKeysOverHttpBesideBareNetty(@TempDir Path directory) throws IOException {
        try (Program bench = Program.start(directory, Program.LAUNCHER.toString(), ARGUMENTS.split(" "))) {
            assertThat(bench.exitCode()).as(() -> bench.errorLines().toString()).isZero();
            JsonNode figures =
                    new ObjectMapper().readTree(bench.output().toFile()).get("http");
            for (String metric : METRICS) {
                for (String each : List.of("rumor", "netty", "ratio")) {
                    assertThat(figures.at("/" + metric + "/" + each + "/median").asDouble())
                            .as(metric + " " + each)
                            .isPositive();
                }
            }
        }
    }
}
