package dev.rumor.acceptance;

import dev.rumor.deploy.ExternalTool;
import dev.rumor.docs.DocumentationPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Runs the `console` examples of each page from top to bottom, and compares their output with the page.
@Tag("slow")
class DocumentationIT {

    @TempDir
    Path directory;

    @TestFactory
    Stream<DynamicTest> theOutputOfTheExamplesMatchesThePage() {
        ExternalTool.required("curl");
        return DocumentationPage.all().stream()
                .filter(page -> page.blocks("console").findAny().isPresent())
                .map(page -> DynamicTest.dynamicTest(page.name(), () -> run(page)));
    }

    private void run(DocumentationPage page) throws IOException {
        Path home = Files.createDirectories(directory.resolve(page.name()));
        try (ExampleTerminals terminals = new ExampleTerminals(home)) {
            page.blocks("console").flatMap(block -> block.examples().stream()).forEach(terminals::run);
        }
    }
}
