package dev.rumor.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The rules for the Dockerfile and for Compose that need no engine. `SourceBuildIT` runs both.
class DockerfileTest {

    private final List<String> lines = Checkout.read("Dockerfile").lines().toList();

    @Test
    void eachCopyReadsTheSourcesOrAnEarlierStage() {
        assertThat(lines)
                .filteredOn(line -> line.startsWith("COPY "))
                .isNotEmpty()
                .allMatch(line -> line.startsWith("COPY . ") || line.contains(" --from="));
    }

    /// Otherwise, a library that the stage `dependencies` lacks would be downloaded after each change.
    @Test
    void theSourcesAreBuiltOffline() {
        assertThat(String.join("\n", lines).split("FROM dependencies AS build")[1])
                .contains("$BUILD --offline")
                .doesNotContainPattern("\\$BUILD(?! --offline)|mvn --");
    }

    /// SELinux denies a container access to a directory without this label.
    @Test
    void composeLabelsEachMountedDirectory() {
        for (String file : List.of("compose.yaml", "deploy/compose.yaml")) {
            assertThat(Pattern.compile("[.]/[^\\s\":]*:/[^\\s\"]*")
                            .matcher(Checkout.read(file))
                            .results()
                            .map(MatchResult::group))
                    .isNotEmpty()
                    .allMatch(mount -> mount.endsWith(":ro,z"));
        }
    }

    @Test
    void thePackageBuildsWithTheSameBase() {
        assertThat(Checkout.read("deploy/debian/Dockerfile").lines())
                .filteredOn(line -> line.startsWith("ARG BUILD_IMAGE="))
                .singleElement()
                .isIn(lines);
    }

    @Test
    void composeBuildsWithTheSameBase() {
        String prefix = "ARG BUILD_IMAGE=";
        assertThat(lines)
                .filteredOn(line -> line.startsWith(prefix))
                .singleElement()
                .satisfies(line -> assertThat(Checkout.read("deploy/compose.yaml"))
                        .contains("BUILD_IMAGE: ${BUILD_IMAGE:-" + line.substring(prefix.length()) + "}"));
    }
}
