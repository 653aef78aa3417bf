package dev.rumor.containers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.OneAtATime;
import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Runs the start-up caches and the library of SQLite in the packages on an emulated processor without AVX.
@ExtendWith({Docker.class, RumorImage.Builder.class})
@OneAtATime
@Tag("packages")
class OldProcessorIT {

    private static final Path BUILT = Checkout.ROOT.resolve("deploy/target");

    /// The JVM fails if it cannot use the cache, and the output shows that it had one.
    private static final String REQUIRE_CACHE = "-XX:AOTMode=on -XX:+PrintCommandLineFlags";

    @TempDir
    private Path directory;

    /// Creates a Java home whose `java` runs in the emulator.
    @BeforeEach
    void emulate(RumorImage built) throws IOException {
        String qemu = ExternalTool.required("qemu-x86_64").name();
        Files.copy(BUILT.resolve("runtime/release"), directory.resolve("release"));
        Path java = Files.createDirectory(directory.resolve("bin")).resolve("java");
        Files.writeString(java, """
            #!/bin/sh
            cd '%s' && exec %s -cpu Westmere '%s/runtime/bin/java' %s "$@" 2>&1
            """.formatted(directory, qemu, BUILT, REQUIRE_CACHE));
        assertThat(java.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void theLauncherRuns() {
        List<String> init = List.of(BUILT + "/program/rumor", "init", directory.toString());
        assertThat(Docker.execute(init, Map.of("JAVA_HOME", directory.toString())))
                .contains("client.aot");
        assertThat(directory.resolve("cluster.secret")).isNotEmptyFile();
    }

    /// Starts Java with the options of the native launcher, which would leave the emulator when it restarts itself.
    @Test
    void theProgramOfTheImageRuns() throws IOException {
        List<String> command = new ArrayList<>(List.of(directory + "/bin/java"));
        command.addAll(imageSetting("java-options="));
        command.addAll(List.of("-cp", String.join(":", imageSetting("app.classpath=")), "dev.rumor.Main", "version"));
        assertThat(Docker.execute(command, Map.of())).contains("rumor.aot").containsPattern("(?m)^rumor \\d");
    }

    /// The command creates a store, and writes and reads its rows. It needs less time in the emulator than a node.
    @Test
    void theStoreRuns() throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        Files.writeString(data.resolve("node"), "format=4\nname=n1\ncluster-version=0.4\n");
        Files.writeString(data.resolve("keys.db"), "damaged".repeat(1_000));
        List<String> command = new ArrayList<>(List.of(directory + "/bin/java"));
        command.addAll(imageSetting("java-options="));
        command.addAll(List.of("-cp", String.join(":", imageSetting("app.classpath=")), "dev.rumor.Main"));
        command.addAll(List.of("data", "accept-loss", "--yes", "--data-dir", data.toString()));
        assertThat(Docker.execute(command, Map.of())).contains("0 keys remain");
        assertThat(data.resolve("keys.db")).content(ISO_8859_1).startsWith("SQLite format 3");
    }

    private static List<String> imageSetting(String prefix) throws IOException {
        Path application = BUILT.resolve("image/rumor/lib/app");
        return Files.readAllLines(application.resolve("rumor.cfg")).stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()).replace("$APPDIR", application.toString()))
                .toList();
    }
}
