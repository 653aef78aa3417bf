package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.OneAtATime;
import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.docs.DocumentationPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A user with only Docker types the commands of the README in a fresh copy of the sources.
@ExtendWith(Docker.class)
@OneAtATime
@Tag("compose")
class SourceBuildIT {

    private static final RumorImage IMAGE =
            new RumorImage("rumor-it-source-" + ProcessHandle.current().pid());

    @TempDir
    private static Path directory;

    private static Compose compose;
    private static String lastOutput;

    @BeforeAll
    static void typeTheCommandsOfTheReadme() {
        compose = new Compose(
                Compose.VERSION_2, archive(directory.resolve("first clone")).resolve("compose.yaml"), IMAGE.name());
        DocumentationPage.read("README.md")
                .blocks("sh")
                .flatMap(block -> ComposeShopIT.patient(block.text()).lines())
                .filter(line -> line.startsWith("docker compose "))
                .forEach(line -> lastOutput = compose.type("unset JAVA_HOME; " + line));
    }

    /// Includes the changes of tracked files that are not committed yet.
    static Path archive(Path clone) {
        String script = "mkdir \"$0\"; changed=$(git stash create); git archive ${changed:-HEAD} | tar -xC \"$0\"";
        Docker.execute(List.of("sh", "-ec", script, clone.toString()), Map.of());
        return clone;
    }

    @AfterAll
    static void remove() {
        if (compose != null) {
            compose.close();
            Docker.run("rmi", "--force", IMAGE.name());
        }
    }

    @Test
    void allWorkersHaveHandledThePurgeAndPrometheusHasCountedIt() {
        assertThat(lastOutput).contains(ComposeShopIT.HANDLED);
        ComposeShopIT.assertFourWorkersEach(compose.type("docker compose exec n4 rumor consumers"));
        Prometheus prometheus = new Prometheus(compose.address("prometheus", 1, 9090));
        await("the broadcast").ignoreExceptions().until(() -> prometheus.hasData("sum(rumor_broadcasts_total) == 1"));
        await("the record on all daemons").until(() -> prometheus.hasData("count(rumor_records >= 1) == 5"));
    }

    /// Without `--build`, Compose first tries to pull the image. Its registry is a closed port here.
    @Test
    void theScalableFileBuildsAMissingImage() {
        String image = "127.0.0.1:" + DaemonProcess.freePorts(1).getFirst() + "/" + IMAGE.name();
        Path file = archive(directory.resolve("scalable clone")).resolve("deploy/compose.yaml");
        try (Compose scalable =
                new Compose(Compose.VERSION_2, file, image).with("COMPOSE_PROJECT_NAME", IMAGE.name() + "-scalable")) {
            scalable.run("up", "--detach", "--scale", "rumor=2");
            Members.awaitConnected(2, command -> scalable.rumor(1, command.split(" ")));
            scalable.rumor(1, "broadcast", "--wait=all", "--within=5m", "scaled");
            assertThat(scalable.rumor(2, "read")).isEqualTo("scaled");
        } finally {
            Docker.run("rmi", "--force", image);
        }
    }

    @Test
    void theImageHasTheContentOfARelease() {
        assertThat(Long.parseLong(IMAGE.inspect("{{.Size}}"))).isLessThan(RumorImageIT.MAX_BYTES);
        assertThat(compose.type("docker export $(docker compose ps --quiet n1) | tar --list"))
                .contains("rumor.aot", "licenses/pebble/LICENSE", "usr/lib/locale/C.utf8")
                .doesNotContain("opt/java", "bin/sh");
    }

    /// `DockerfileTest` checks that the next stage is offline.
    @Test
    void aChangeOfTheSourcesKeepsTheDependencies() throws IOException {
        Path clone = archive(directory.resolve("second clone"));
        String before = dependencies(clone);
        Path main = clone.resolve("daemon/src/main/java/dev/rumor");
        Files.writeString(main.resolve("Main.java"), "// changed\n", StandardOpenOption.APPEND);
        Files.writeString(Files.createDirectory(main.resolve("added")).resolve("Added.java"), "class Added {}\n");
        assertThat(dependencies(clone)).isEqualTo(before);
    }

    /// Returns the layers of this stage.
    private static String dependencies(Path clone) {
        RumorImage stage = new RumorImage(IMAGE.name() + "-dependencies");
        String base = "--build-arg=BUILD_IMAGE=" + RumorImage.MAVEN;
        Docker.run("build", base, "--target=dependencies", "--tag", stage.name(), clone.toString());
        try {
            return stage.inspect("{{.RootFS.Layers}}");
        } finally {
            Docker.run("rmi", "--no-prune", stage.name());
        }
    }
}
