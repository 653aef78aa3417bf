package dev.rumor.acceptance;

import dev.rumor.deploy.ExternalTool;
import dev.rumor.docs.DocumentationPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
        ExternalTool.required("python3");
        return DocumentationPage.all().stream()
                .filter(page -> page.blocks("console").findAny().isPresent())
                .map(page -> DynamicTest.dynamicTest(page.name(), () -> run(page)));
    }

    private void run(DocumentationPage page) throws IOException {
        Path home = Files.createDirectories(directory.resolve(page.name()));
        // A program whose first line names its file belongs to the examples.
        for (DocumentationPage.Block program : page.blocks("python").toList()) {
            Matcher name = Pattern.compile("# (\\w+\\.py)\n").matcher(program.text());
            if (name.lookingAt()) {
                Files.writeString(home.resolve(name.group(1)), program.text());
            }
        }
        try (ExampleTerminals terminals = new ExampleTerminals(home)) {
            page.blocks("console").flatMap(block -> block.examples().stream()).forEach(terminals::run);
        }
    }
}
