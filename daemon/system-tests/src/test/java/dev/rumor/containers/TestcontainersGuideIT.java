package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.OneAtATime;
import dev.rumor.OutsideProject;
import dev.rumor.docs.DocumentationPage;
import dev.rumor.docs.DocumentationPage.Block;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs the dependencies and the examples of `docs/guides/testcontainers.md` in a project outside the checkout.
@ExtendWith({Docker.class, RumorImage.Builder.class})
@OneAtATime
@Tag("applications")
class TestcontainersGuideIT {

    private static final DocumentationPage GUIDE = DocumentationPage.read("docs/guides/testcontainers.md");

    @Test
    void aProjectUsesTheModuleThroughTheBom(RumorImage image) throws Exception {
        String defaultImage = "rumor:" + OutsideProject.version("project");
        assertThat(blocks("sh")).singleElement().asString().contains("docker build -t " + defaultImage + " .");
        assertThat(blocks("xml")).hasSize(1);
        assertThat(blocks("java")).hasSize(2);

        try (OutsideProject project = new OutsideProject("daemon/system-tests/src/test/projects/testcontainers")) {
            // A pom has only one list of dependencies, so that of the guide continues with those of the project.
            replace(
                    project,
                    "pom.xml",
                    "<dependencies>",
                    blocks("xml").getFirst().replaceFirst("</dependencies>\\s*$", ""));
            project.write("tests/NewsTest.java", blocks("java").get(0));
            replace(
                    project,
                    "tests/NetworkTest.java",
                    "// GUIDE",
                    blocks("java").get(1));

            assertThat(project.onJava17()
                            .maven("test", "-Ddefault.image=" + defaultImage, "-Dbuilt.image=" + image.name()))
                    .contains("in NewsTest", "Tests run: 3, Failures: 0, Errors: 0, Skipped: 0");
        }
    }

    private static List<String> blocks(String language) {
        return GUIDE.blocks(language).map(Block::text).toList();
    }

    private static void replace(OutsideProject project, String file, String marker, String text) throws IOException {
        String template = Files.readString(project.directory().resolve(file));
        assertThat(template).containsOnlyOnce(marker);
        project.write(file, template.replace(marker, text));
    }
}
