package dev.rumor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.deploy.Checkout;
import dev.rumor.docs.DocumentationPage;
import dev.rumor.docs.JavaCompilation;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Compiles the Java examples in the documentation and in the javadoc of public classes. [JavaProgramsTest]
/// compiles and runs the complete programs, and `TestcontainersGuideIT` the examples that need Testcontainers.
class ExamplesTest {

    @AutoClose
    private final JavaCompilation compilation;

    ExamplesTest(@TempDir Path classes) {
        compilation = new JavaCompilation(classes);
    }

    @TestFactory
    Stream<DynamicTest> everyExampleCompiles() {
        Stream<DocumentationPage> javadoc = Stream.of(
                        "daemon/node/src/main/java/dev/rumor/node/Rumor.java",
                        "client/src/main/java/dev/rumor/client/RumorClient.java",
                        "client/src/main/java/dev/rumor/client/Subscription.java",
                        "client/src/main/java/dev/rumor/client/ReadOptions.java")
                .map(source ->
                        DocumentationPage.parse(source, Checkout.read(source).replaceAll("(?m)^ */// ?|^.*", "")));
        return Stream.concat(DocumentationPage.all().stream(), javadoc)
                .filter(page -> !page.name().equals("docs/guides/testcontainers.md"))
                .flatMap(page -> page.blocks("java")
                        .filter(example -> !JavaProgramsTest.isProgram(example))
                        .map(example -> DynamicTest.dynamicTest(
                                page.name() + " line " + example.line(),
                                () -> assertThat(compilation.errors("", example.text()))
                                        .isEmpty())));
    }
}
