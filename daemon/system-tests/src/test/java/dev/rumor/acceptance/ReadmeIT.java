package dev.rumor.acceptance;

import dev.rumor.deploy.ExternalTool;
import dev.rumor.docs.DocumentationPage;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A new user types every command of the README, so this test also runs the `sh` blocks, except the build.
/// `SourceBuildIT` runs the commands of Compose, on free ports.
@Tag("processes")
class ReadmeIT {

    static final String PAGE = "README.md";

    @TempDir
    Path directory;

    @Test
    void allExamplesOfTheReadmeWorkInOrder() throws IOException {
        ExternalTool.required("dig");
        ExternalTool.required("consul");
        try (ExampleTerminals terminals = new ExampleTerminals(directory)) {
            for (DocumentationPage.Block block :
                    DocumentationPage.read(PAGE).blocks("console", "sh").toList()) {
                if (block.text().startsWith("$ ./rumor cluster")) {
                    terminals.interruptAll();
                }
                if (block.language().equals("console")) {
                    block.examples().forEach(terminals::run);
                } else {
                    block.text()
                            .lines()
                            .filter(line -> !line.matches("(mvn|docker compose) .*"))
                            .forEach(terminals::runOnce);
                }
            }
        }
    }
}
