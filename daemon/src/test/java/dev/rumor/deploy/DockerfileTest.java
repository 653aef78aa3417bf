package dev.rumor.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/// The rules for the Dockerfile that need no engine. `SourceBuildIT` builds it.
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
