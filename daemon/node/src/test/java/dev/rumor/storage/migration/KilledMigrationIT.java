package dev.rumor.storage.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.Disk;
import dev.rumor.storage.keys.SqliteRowStore;
import dev.rumor.storage.log.SampleData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Kills a process at each step of the migration of each sample. The next migration must give the same files and rows
/// as one without a kill. The tests of the samples, such as `SampleDataTest`, show that these have all data.
@Tag("promises")
class KilledMigrationIT {

    @TempDir
    private Path temporary;

    @ParameterizedTest
    @CsvSource({
        "format-1, 90",
        "format-1-uneven, 90",
        "format-2, 30",
        "format-3, 50",
        "format-4, 6",
        "format-5, 6",
        "format-6, 6",
        "format-7, 0",
        "held-0.7, 6",
        "lone-0.7, 20"
    })
    void theNextStartCompletesTheMigration(String sample, int minSteps) throws Exception {
        List<Path> originals;
        try (Stream<Path> all = Files.walk(SampleData.unpack(sample, temporary))) {
            originals = all.filter(DataDirectory::exists).toList();
        }
        assertThat(originals).hasSizeGreaterThanOrEqualTo(3);

        killAtEachStep(originals);

        int steps = 0;
        for (Path original : originals) {
            List<Path> killed = copiesOf(original);
            Map<String, String> expected = content(KeyMigrationTest.upgrade(original));
            assertThat(original.resolve("node")).content().contains("format=7\n", "cluster-version=0.7\n");
            for (Path each : killed) {
                assertThat(content(KeyMigrationTest.upgrade(each)))
                        .as("%s", each)
                        .isEqualTo(expected);
            }
            steps += killed.size() - 2; // the last copy of each kind has no step left
        }
        assertThat(steps).isGreaterThanOrEqualTo(minSteps);
    }

    private void killAtEachStep(List<Path> directories) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "--enable-native-access=ALL-UNNAMED",
                "-Djava.io.tmpdir=" + temporary, // a killed process leaves its copy of the native library
                "-cp",
                System.getProperty("java.class.path"),
                StoppedMigrations.class.getName()));
        directories.forEach(each -> command.add(each.toString()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            List<String> output = process.inputReader()
                    .lines()
                    .takeWhile(line -> !line.equals(StoppedMigrations.STOPPED))
                    .toList();
            assertThat(process.destroyForcibly().waitFor())
                    .as("the exit code after SIGKILL, with the output %s", output)
                    .isEqualTo(128 + 9);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static List<Path> copiesOf(Path original) throws IOException {
        try (Stream<Path> all = Files.list(original.getParent())) {
            return all.filter(each -> each.toString().startsWith(original + "-"))
                    .toList();
        }
    }

    /// The rows of the store, and the hashes of all other files.
    private static Map<String, String> content(Path directory) throws IOException {
        Map<String, String> content = KeyMigrationTest.rows(directory);
        // A gap in the history has the time of the migration.
        content.computeIfPresent(
                "HISTORY ", (_, row) -> row.startsWith("0".repeat(16)) ? row : "gap " + row.substring(16));
        for (String name : Disk.of(directory).fileNames()) {
            Path file = directory.resolve(name);
            if (!name.startsWith(SqliteRowStore.NAME) && Files.isRegularFile(file)) {
                content.put(name, "hash " + Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return content;
    }
}
