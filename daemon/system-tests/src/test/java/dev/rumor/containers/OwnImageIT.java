package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.OneAtATime;
import dev.rumor.deploy.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Builds the recipe of docs/guides/docker.md, and runs Rumor as the first process of its containers.
@ExtendWith({Docker.class, RumorImage.Builder.class})
@OneAtATime
@Tag("containers")
class OwnImageIT {

    /// Fails with its own exit code, and leaves processes whose parent has ended.
    private static final String ORPHANS =
            "for k in 1 2 3; do sleep 0.1 >/dev/null 2>&1 & echo $! >>/tmp/orphans; done; exit 7";

    private static String own;

    private final List<String> containers = new ArrayList<>();
    private String daemon;

    @BeforeAll
    static void build(RumorImage image, @TempDir Path directory) throws IOException {
        String recipe = Checkout.read("docs/guides/docker.md")
                .split("```dockerfile\n")[1]
                .split("```")[0];
        Files.writeString(
                directory.resolve("Dockerfile"),
                recipe.replace("debian:stable-slim", RumorImage.DEBIAN)
                        .replace("--from=rumor ", "--from=" + image.name() + " "));
        own = image.name() + "-own";
        Docker.run("build", "--tag", own, directory.toString());
    }

    @AfterAll
    static void removeTheImage() {
        Docker.run("rmi", own);
    }

    @BeforeEach
    void startADaemon(RumorImage image) {
        daemon = start("none", image.name(), "daemon", "--listen=127.0.0.1:7400", "--http=127.0.0.1:7500");
        await().until(() -> Docker.run("logs", daemon).contains(" ready on "));
    }

    @AfterEach
    void removeTheContainers() {
        containers.reversed().forEach(each -> Docker.run("rm", "--force", "--volumes", each));
    }

    private String start(String network, String... arguments) {
        Stream<String> run = Stream.of("run", "--detach", "--network", network);
        containers.add(Docker.run(Stream.concat(run, Stream.of(arguments)).toArray(String[]::new)));
        return containers.getLast();
    }

    private String rumor(String words) {
        return Docker.run(("exec " + daemon + " rumor " + words).split(" "));
    }

    @Test
    void theRecipeHandlesARecordAndItsCommandCanCallRumor() {
        String tail = start("container:" + daemon, own);
        await().until(() -> rumor("consumers").contains("running"));
        assertThat(rumor("broadcast --topic cache.pages /köln --wait handled --within 2m"))
                .contains("handled on 1 of 1 hosts");
        assertThat(Docker.run("logs", tail)).contains("purged /köln");

        String nested =
                start("container:" + daemon, own, "rumor", "tail", "--from=start", "--limit=1", "--exec=rumor read");
        assertThat(Docker.run("wait", nested)).isEqualTo("0");
        assertThat(Docker.run("logs", nested)).isEqualTo("/köln");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rumor", "/opt/rumor/bin/rumor"})
    void theFirstProcessCollectsOrphansAndKeepsTheExitCodesOfItsCommands(String launcher) {
        rumor("broadcast one");
        String tail =
                start("container:" + daemon, own, launcher, "tail", "--from=start", "--attempts=3", "--exec", ORPHANS);
        await().untilAsserted(() -> assertThat(errors(tail)).contains("exit code 7; failed after 3 attempts"));
        awaitNoOrphans(tail);
        Docker.run("stop", "--time", "120", tail);
        assertThat(Docker.run("wait", tail)).isIn("0", "143");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rumor", "/opt/rumor/bin/rumor"})
    void aDaemonCollectsOrphans(String launcher) {
        String script = "(" + ORPHANS + "); exec " + launcher + " daemon --ephemeral";
        String first = start("none", own, "sh", "-c", script);
        await().until(() -> Docker.run("logs", first).contains(" ready on "));
        awaitNoOrphans(first);
        Docker.run("stop", "--time", "120", first);
        assertThat(Docker.run("wait", first)).isEqualTo("0");
    }

    private static void awaitNoOrphans(String container) {
        String remaining =
                "test -s /tmp/orphans && for each in $(cat /tmp/orphans); do cat /proc/$each/stat || true; done";
        await().untilAsserted(() ->
                assertThat(Docker.run("exec", container, "sh", "-c", remaining)).isEmpty());
    }

    private static String errors(String container) {
        return Docker.execute(List.of("sh", "-c", "docker logs $0 2>&1", container), Map.of());
    }
}
