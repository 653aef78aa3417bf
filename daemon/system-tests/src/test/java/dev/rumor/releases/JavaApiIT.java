package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.docs.JavaCompilation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// A Java program that follows the manual of the last release still compiles and links.
@Tag("promises")
class JavaApiIT {

    private static final String IMPORTS = "import dev.rumor.testcontainers.*; import org.testcontainers.containers.*;";

    /// The list has all public types, and the signatures of the members that the manual shows.
    @Test
    void eachRecordedNameRemainsOrIsInTheChangelog() throws Exception {
        RecordedNames.read(RecordedNames.file(Release.last()))
                .only(name -> name.kind().equals("java"))
                .assertKeptOrInChangelog(JavaNames.of(Release.CURRENT));
    }

    @TestFactory
    List<DynamicTest> theExamplesOfTheLastManualCompile(@TempDir Path classes) throws IOException {
        List<DynamicTest> tests = new Manual(Release.last())
                .pages()
                .flatMap(page -> page.blocks("java")
                        .map(example -> DynamicTest.dynamicTest(page.name() + " line " + example.line(), () -> {
                            try (JavaCompilation compilation = new JavaCompilation(classes)) {
                                assertThat(compilation.errors(IMPORTS, example.text()))
                                        .isEmpty();
                            }
                        })))
                .toList();
        assertThat(tests).isNotEmpty();
        return tests;
    }
}
