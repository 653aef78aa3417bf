package dev.rumor.client.cli.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs a job in a JVM whose heap is smaller than the limits of a template.
@Tag("jobs")
class SmallHeapIT {

    /// Prints the failure and the file after each template.
    static final class Program extends JobScenario {
        public static void main(String[] arguments) throws IOException {
            Program job = new Program();
            job.home = Path.of(arguments[0]);
            job.startWithTemplate();
            job.set("base/large", "x".repeat(100_000));
            for (String template : List.of(arguments).subList(1, arguments.length)) {
                job.set("base/f.peb", template);
                System.out.println(job.update() + " | " + Files.readString(job.file("f")));
            }
            job.stop();
        }
    }

    @Test
    void aTemplateThatNeedsTooMuchMemoryFailsWithAReason(@TempDir Path home) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx32m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName(),
                        home.toString(),
                        "{% for i in range(999) %}{{ key('large') }}{% endfor %}",
                        "{% set s = key('large') %}{% for i in range(99) %}{% set s = s ~ s %}{% endfor %}",
                        "fixed")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8).lines())
                .satisfiesExactly(
                        line -> assertThat(line).matches("f.peb, line 1: the output .* half of the heap \\| 1 a"),
                        line -> assertThat(line).matches(".* do not fit into the heap .* \\| 1 a"),
                        line -> assertThat(line).isEqualTo(" | fixed"));
        assertThat(process.waitFor()).isZero();
    }
}
