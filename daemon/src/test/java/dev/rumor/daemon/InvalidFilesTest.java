package dev.rumor.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.api.FileProblem;
import dev.rumor.client.Finding;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.metrics.NodeMetrics;
import dev.rumor.node.Rumor;
import dev.rumor.program.ProgramSettings;
import dev.rumor.program.SettingArguments;
import dev.rumor.security.PrivateFiles;
import dev.rumor.storage.DataDirectory;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The files that a daemon ignores, or that would stop its next start.
class InvalidFilesTest {
    @TempDir
    private Path directory;

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        PrivateFiles.write(file, text.replace("DIR/", directory + "/"));
        return file;
    }

    @Test
    void theDoctorAndTheMetricReportEachFileWithoutItsContent() throws IOException {
        Map<String, String> settings = Map.of(
                "listen", "127.0.0.1:0",
                "data-dir", directory + "/data",
                "secret-file", write("secret", ClusterSecrets.generate()).toString(),
                "access-file", write("access", "").toString(),
                "services-dir", write("services/a.json", "{}").getParent().toString());
        NodeMetrics metrics = new NodeMetrics();
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        metrics.bindTo(registry);
        try (DaemonNode daemon = DaemonNode.start(ProgramSettings.config(settings), metrics)) {
            Rumor node = daemon.rumor().ready().join();
            write("data/checks.key", "0".repeat(64));
            write("data/restore-mark", "0 0\n");
            for (String name : List.of(
                    "secret",
                    "access",
                    "services/a.json",
                    "data/node",
                    "data/restore-mark",
                    "data/identity.key",
                    "data/https.key",
                    "data/checks.key")) {
                String valid = Files.readString(directory.resolve(name));
                Path file = write(name, "s3cret s3cret");
                awaitFinding(
                        node,
                        name.equals("data/node")
                                ? "the data directory"
                                : file.getFileName().toString());
                assertThat(registry.get("rumor.files.invalid").gauge().value()).isOne();
                write(name, valid);
            }
            for (String name : List.of("access", "services", "data/identity.key")) {
                Path moved = Files.move(directory.resolve(name), directory.resolve("moved"));
                awaitFinding(node, directory.resolve(name).toString());
                Files.move(moved, directory.resolve(name));
            }
            Path refused = write("services/b.hcl", "check { name = \"b\", args = [\"s3cret\"], interval = \"1h\" }");
            awaitFinding(node, "b.hcl");
            Files.delete(refused);
            await().untilAsserted(() -> assertThat(node.doctor().findings()).isEmpty());
        }
    }

    private static void awaitFinding(Rumor node, String text) {
        await().untilAsserted(() -> assertThat(node.doctor().findings())
                .singleElement()
                .returns("file", Finding::kind)
                .asString()
                .contains(text)
                .doesNotContain("s3cret"));
    }

    private SettingFiles settings() throws IOException {
        DataDirectory.open(directory.resolve("data"), "n1").close();
        Path file = write("settings", "data-dir=DIR/data");
        return new SettingFiles(
                new SettingArguments(Map.of(), Optional.of(file.toString())),
                Map.of("CONFIGURATION_DIRECTORY", directory.toString()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s3cret",
                "fanout=s3cret",
                "secret-file=s3cret",
                "access-file=DIR/settings",
                "name=n2",
                "data-dir=DIR/settings",
                "services-dir=DIR/settings"
            })
    void aSettingThatWouldStopTheNextStartIsAProblem(String line) throws IOException {
        SettingFiles settings = settings();
        write("settings", "data-dir=DIR/data\n" + line);

        assertThat(settings.problems())
                .map(FileProblem::summary)
                .singleElement()
                .asString()
                .doesNotContain("s3cret");
    }

    @Test
    void validChangesAreNoProblemAndCreateNothing() throws IOException {
        SettingFiles settings = settings();
        write("settings", "data-dir=DIR/new/data");
        write("rumor.env", "RUMOR_FANOUT=\"4\"\nRUMOR_JAVA_OPTS=-Xmx1g");
        assertThat(settings.problems()).isEmpty();
        assertThat(settings.changes()).containsExactly("data-dir", "RUMOR_FANOUT", "RUMOR_JAVA_OPTS");
        assertThat(directory.resolve("new")).doesNotExist();

        Path variables = write("rumor.env", "RUMOR_FANUOT=4");
        assertThat(settings.problems()).singleElement().asString().contains("rumor.env");
        Files.delete(variables);
        Files.delete(directory.resolve("settings"));
        assertThat(settings.problems()).singleElement().asString().contains("no such file");
    }
}
