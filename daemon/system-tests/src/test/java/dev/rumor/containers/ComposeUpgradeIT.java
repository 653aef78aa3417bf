package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.OneAtATime;
import dev.rumor.releases.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A project that runs the program and `deploy/compose.yaml` of the last release keeps its data and its commands.
@ExtendWith({Docker.class, RumorImage.Builder.class})
@OneAtATime
@Tag("compose")
class ComposeUpgradeIT {

    private static final String OLD_IMAGE =
            "rumor-it-old-" + ProcessHandle.current().pid();

    @TempDir
    private Path directory;

    @Test
    void aRunningProjectKeepsItsDataWithBothVersionsOfCompose(RumorImage image) throws IOException {
        Compose first = new Compose(Compose.VERSION_1, Compose.SCALABLE, image.name());
        prepareLastRelease();
        try (Compose second = new Compose(Compose.VERSION_2, Compose.SCALABLE, image.name())) {
            Compose old = new Compose(Compose.VERSION_1, directory.resolve("deploy/compose.yaml"), OLD_IMAGE);
            List<String> members = scale(old, 2);
            old.rumor(1, "broadcast", "--wait=all", "--within=5m", "hello");
            old.rumor(1, "set", "--wait=all", "--within=5m", "flag", "on");

            assertThat(scale(first, 2)).isEqualTo(members);
            assertThat(first.rumor(2, "version")).isNotEqualTo(Docker.run("run", "--rm", OLD_IMAGE, "version"));
            assertThat(scale(second, 3)).containsAll(members);
            await("the data on the new daemon")
                    .ignoreExceptions()
                    .until(() -> second.rumor(3, "get", "flag").equals("on"));
            assertThat(second.rumor(2, "read")).isEqualTo("hello");

            leave(second);
            assertThat(awaitMembers(second, 2)).isEqualTo(members);
        } finally {
            Docker.run("rmi", OLD_IMAGE);
        }
    }

    /// A daemon that has left must stay stopped.
    private static void leave(Compose compose) {
        assertThat(compose.rumor(3, "leave")).endsWith("has left the cluster");
        await("the end of the daemon")
                .until(() -> !compose.run("ps", "--quiet", "--status=exited", "rumor")
                        .isEmpty());
    }

    private static List<String> scale(Compose compose, int count) {
        compose.run("up", "--detach", "--scale", "rumor=" + count, "rumor");
        return awaitMembers(compose, count);
    }

    private static List<String> awaitMembers(Compose compose, int count) {
        return Members.awaitConnected(count, command -> compose.rumor(1, command.split(" ")));
    }

    /// The image has the user, the volume and the variables of that release. Its release build would take minutes.
    private void prepareLastRelease() throws IOException {
        Path home = Release.last().home();
        Files.writeString(directory.resolve("Dockerfile"), """
                FROM %s
                COPY program /opt/rumor
                RUN ln -s /opt/rumor/rumor /usr/bin/rumor && install -d -o 65532 -g 65532 /data /credentials
                """.formatted(RumorImage.MAVEN));
        String script = """
                commit=$(cat "$1/commit")
                git archive $commit deploy | tar -xC "$0"
                git show $commit:Dockerfile | sed -n 's|PATH=[^ ]* ||; /^USER/,$ p' >>"$0/Dockerfile"
                cp -R "$1/." "$0/program"
                docker build --tag "$2" "$0"
                """;
        Docker.execute(List.of("sh", "-ec", script, directory.toString(), home.toString(), OLD_IMAGE), Map.of());
    }
}
