package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.OneAtATime;
import dev.rumor.acceptance.JavaOptions;
import dev.rumor.deploy.Checkout;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests size, user, start-up and volumes of the container image.
@ExtendWith({Docker.class, RumorImage.Builder.class})
@OneAtATime
@Tag("containers")
class RumorImageIT {

    static final long MAX_BYTES = 200_000_000;

    @Test
    void isSmallerThan200Megabytes(RumorImage image) {
        long size = Long.parseLong(image.inspect("{{.Size}}"));
        System.out.printf("the image has %d MB%n", size / 1_000_000);
        assertThat(size).isBetween(1L, MAX_BYTES);
    }

    @Test
    void containsNoShell(RumorImage image) {
        for (String shell : List.of("sh", "bash", "/bin/sh", "/bin/busybox")) {
            assertThatThrownBy(() -> run("--entrypoint", shell, image.name()))
                    .isInstanceOf(Docker.CommandFailedException.class)
                    .hasMessageContaining(shell);
        }
    }

    @Test
    void runsAsAnUnprivilegedUserWithAVolume(RumorImage image) {
        assertThat(image.inspect("{{.Config.User}}")).isEqualTo("65532:65532");
        assertThat(image.inspect("{{json .Config.Volumes}}")).isEqualTo("{\"/data\":{}}");
    }

    /// The JVM ignores a cache that was created with another class path or other options.
    @Test
    void aDaemonStartsFromTheCache(RumorImage image) {
        assertThat(run("--env", "JAVA_TOOL_OPTIONS=-Xlog:class+load", image.name(), "daemon", "--help"))
                .contains(
                        "dev.rumor.Main source: shared objects file",
                        "org.sqlite.core.NativeDB source: shared objects file");
    }

    @Test
    void hasTheJavaOptionsOfTheLauncher(RumorImage image) throws IOException {
        String home = Checkout.ROOT.toRealPath().resolve("daemon/target").toString();
        List<String> expected = JavaOptions.of("daemon").stream()
                .filter(option -> !option.startsWith("-Drumor.launcher="))
                .filter(option -> !option.startsWith("-XX:InitialHeapSize="))
                .map(option -> "java-options=" + option.replace(home, "$APPDIR"))
                .toList();
        assertThat(expected).contains("java-options=-XX:TrimNativeHeapInterval=5000");
        assertThat(Checkout.read("deploy/target/image/rumor/lib/app/rumor.cfg").lines())
                .containsAll(expected);
        String trim = Checkout.read("rumor").replaceFirst("(?s).*MALLOC_TRIM_THRESHOLD_:-(\\d+).*", "$1");
        assertThat(image.inspect("{{.Config.Env}}")).contains("MALLOC_TRIM_THRESHOLD_=" + trim);
    }

    @Test
    void theHeapFollowsTheContainerUnlessTheUserSetsIt(RumorImage image) {
        String print = "JAVA_TOOL_OPTIONS=-Xlog:gc+init ";
        assertThat(run("--memory=1000m", "--env", print, image.name(), "version"))
                .contains("Heap Initial Capacity: 8M", "Heap Max Capacity: 600M");
        assertThat(run("--env", print + "-Xms64m -Xmx128m", image.name(), "version"))
                .contains("Heap Initial Capacity: 64M", "Heap Max Capacity: 128M");
    }

    @Test
    void aSmallContainerUsesG1UnlessTheUserChooses(RumorImage image) {
        String print = "JAVA_TOOL_OPTIONS=-Xlog:gc ";
        assertThat(run("--memory=1g", "--env", print, image.name(), "version")).contains("Using G1");
        assertThat(run("--env", print + "-XX:+UseParallelGC", image.name(), "version"))
                .contains("Using Parallel");
    }

    /// The container has no daemon, so the refusal precedes the first connection.
    @Test
    void refusesCommandsBeforeItCreatesAConsumer(RumorImage image) {
        for (String words : List.of("tail --consumer purge --exec true", "watch app/ --exec true")) {
            assertThatThrownBy(() -> run((image.name() + " " + words).split(" ")))
                    .isInstanceOf(Docker.CommandFailedException.class)
                    .hasMessageContainingAll("there is no shell", "your own image");
        }
    }

    @Test
    void refusesToListenOnAllAddressesWithoutASecret(RumorImage image) {
        assertThatThrownBy(() -> run(image.name(), "daemon"))
                .isInstanceOf(Docker.CommandFailedException.class)
                .hasMessageContaining("use --insecure to allow this");
    }

    @Test
    void becomesHealthyAndStopsGracefully(RumorImage image) {
        String volume = Docker.run("volume", "create");
        run("--volume", volume + ":/credentials", image.name(), "init", "/credentials");
        String container = Docker.run(
                "run",
                "--detach",
                "--health-interval=1s",
                "--health-timeout=5m",
                "--volume",
                volume + ":/credentials:ro",
                image.name());
        try {
            await("the health of the container")
                    .untilAsserted(
                            () -> assertThat(state(container, "Health.Status")).isEqualTo("healthy"));
            Docker.run("stop", "--time", "8", container);
            assertThat(state(container, "ExitCode")).isEqualTo("0");
        } finally {
            Docker.run("rm", "--force", "--volumes", container);
            Docker.run("volume", "rm", volume);
        }
    }

    @Test
    void keepsRecordsKeysAndNameInTheVolumeOfAReadOnlyContainer(RumorImage image) {
        String volume = Docker.run("volume", "create");
        try {
            String name = runWithVolume(volume, image, container -> {
                Docker.run("exec", container, "rumor", "broadcast", "hello");
                Docker.run("exec", container, "rumor", "set", "key", "value");
                return name(container);
            });
            assertThat(run("--read-only", "--volume", volume + ":/data", image.name(), "data", "accept-loss"))
                    .contains("nothing was changed");
            runWithVolume(volume, image, another -> {
                assertThat(Docker.run("exec", another, "rumor", "get", "key")).isEqualTo("value");
                assertThat(Docker.run("exec", another, "rumor", "history", "key"))
                        .contains("value");
                assertThat(Docker.run("exec", another, "rumor", "read")).isEqualTo("hello");
                assertThat(name(another)).isEqualTo(name);
                return name;
            });
        } finally {
            Docker.run("volume", "rm", volume);
        }
    }

    /// Starts a new container with this volume, calls `action` with its id, and stops it. Each container has
    /// another host name, and no writable temporary directory.
    private static String runWithVolume(String volume, RumorImage image, UnaryOperator<String> action) {
        String container = Docker.run(
                "run", "--detach", "--read-only", "--volume", volume + ":/data", image.name(), "daemon", "--insecure");
        try {
            await("the ready line of the daemon")
                    .until(() -> Docker.run("logs", container).contains("data in /data"));
            String result = action.apply(container);
            Docker.run("stop", "--time", "8", container);
            assertThat(Docker.execute(List.of("sh", "-c", "docker logs $0 2>&1", container), Map.of()))
                    .doesNotContain("WARNING", " ERROR ", "could not be saved");
            return result;
        } finally {
            Docker.run("rm", "--force", container);
        }
    }

    private static String name(String container) {
        return Docker.run("logs", container)
                .lines()
                .filter(line -> line.contains(" ready on "))
                .map(line -> line.split(" ")[1])
                .findFirst()
                .orElseThrow();
    }

    private static String state(String container, String field) {
        return Docker.run("inspect", "--format", "{{.State." + field + "}}", container);
    }

    private static String run(String... arguments) {
        return Docker.run(
                Stream.concat(Stream.of("run", "--rm"), Stream.of(arguments)).toArray(String[]::new));
    }
}
