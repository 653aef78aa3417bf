package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.OneAtATime;
import dev.rumor.docs.DocumentationPage;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A user without Linux on x86-64 builds the package of the path with Docker.
@ExtendWith(Docker.class)
@OneAtATime
@Tag("compose")
class PackageBuildIT {

    @Test
    void dockerBuildsThePackageThatThePathInstalls(@TempDir Path directory) {
        String build = DocumentationPage.read("docs/guides/production.md")
                .blocks("sh")
                .map(block -> block.text().strip())
                .filter(text -> text.startsWith("docker build "))
                .findFirst()
                .orElseThrow();
        Path clone = SourceBuildIT.archive(directory.resolve("clone"));
        // The default platform is that of a Mac with an ARM processor.
        Docker.execute(
                List.of(
                        "sh",
                        "-ec",
                        "cd \"$0\"; " + build + " --build-arg BUILD_IMAGE=$1",
                        "" + clone,
                        RumorImage.MAVEN),
                Map.of("DOCKER_DEFAULT_PLATFORM", "linux/arm64"));

        String packages = "--volume=" + clone.resolve("deploy/target/release") + ":/packages:ro";
        String install =
                "dpkg --install /packages/rumor_*_amd64.deb && RUMOR_JAVA_OPTS=-Xlog:class+load rumor daemon --help";
        assertThat(Docker.run("run", "--rm", "--network=none", packages, RumorImage.DEBIAN, "sh", "-c", install))
                .contains("dev.rumor.Main source: shared objects file");
    }
}
