package dev.rumor.client.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.jobs.template.Templates;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs a job in a JVM whose heap is smaller than the limits of a template.
@Tag("jobs")
class SmallHeapIT {

    static final class Program extends JobScenario {
        public static void main(String[] arguments) throws IOException {
            Program job = new Program();
            job.home = Path.of(arguments[0]);
            job.startWithTemplate();
            job.set("base/large", "x".repeat(10_000));
            job.failsWithAReason();
            job.changesTheLargestFile();
            job.stop();
        }

        private static String repeat(long count) {
            return "{% for i in range(" + count + ") %}{{ key('large') }}{% endfor %}";
        }

        private void failsWithAReason() throws IOException {
            set("base/f.peb", repeat(9_999));
            assertThat(update()).contains("f.peb, line 1: the output exceeds", "an eighth of the heap");
            set("base/f.peb", "{% set s = '€' %}{% for i in range(99) %}{% set s = s ~ s %}{% endfor %}");
            assertThat(update()).contains("do not fit into the heap");
            set("base/f.peb", repeat(500));
            set("base/g.peb", repeat(500));
            assertThat(update()).contains("the files exceed the limit");
            assertThat(file("f")).hasContent("1 a");
            set("base/g.peb", null);
        }

        private void changesTheLargestFile() throws IOException {
            long count = (Templates.MAX_FILE_BYTES - 1) / 10_000;
            for (int version = 1; version <= 3; version++) {
                stage("base/f.peb", repeat(count) + version);
                assertThat(update()).isEmpty();
                set("base/f.peb", repeat(count) + version);
                assertThat(update()).isEmpty();
            }
            stop();
            assertThat(update()).isEmpty();
            assertThat(file("f")).hasSize(count * 10_000 + 1);
        }
    }

    @Test
    void filesAreEitherInstalledOrRefusedWithAReason(@TempDir Path home) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "--enable-native-access=ALL-UNNAMED",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName(),
                        home.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
