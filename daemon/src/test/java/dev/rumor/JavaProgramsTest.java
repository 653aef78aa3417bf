package dev.rumor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.RumorClient;
import dev.rumor.docs.DocumentationPage;
import dev.rumor.docs.DocumentationPage.Block;
import dev.rumor.node.Config;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestTimeout;
import dev.rumor.node.Version;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Compiles and runs the complete programs in `docs/reference/java.md`. The block after each program is its output.
class JavaProgramsTest {

    private static final DocumentationPage PAGE = DocumentationPage.read("docs/reference/java.md");

    @TempDir
    private Path directory;

    static boolean isProgram(Block block) {
        return block.text().contains("void main(");
    }

    private static Rumor startNode() throws Exception {
        Config config = Config.of(Map.of("name", "n1", "listen", "127.0.0.1:0", "ephemeral", "true"));
        return Rumor.start(config).ready().join();
    }

    @Test
    void theDocumentationHasNoOtherProgram() {
        assertThat(DocumentationPage.all().stream().flatMap(page -> page.blocks("java")))
                .filteredOn(JavaProgramsTest::isProgram)
                .hasSize(2);
    }

    @Test
    void theDependenciesHaveTheCurrentVersion() {
        assertThat(PAGE.blocks("xml").map(Block::text))
                .hasSize(2)
                .allMatch(each -> each.contains("<version>" + Version.TEXT + "</version>"));
    }

    @ParameterizedTest
    @CsvSource({"ClientPurge, 17", "EmbeddedKeys, 25"})
    void aProgramPrintsItsOutput(String name, String javaVersion) throws Exception {
        Block program = PAGE.blocks("java")
                .filter(each -> each.text().contains("public class " + name))
                .findFirst()
                .orElseThrow();
        Block expected = PAGE.blocks().get(PAGE.blocks().indexOf(program) + 1);
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        try (Rumor node = startNode();
                URLClassLoader loader = new URLClassLoader(
                        new URL[] {directory.toUri().toURL()}, getClass().getClassLoader())) {
            // Other tests in this JVM use System.out too.
            compile(
                    name,
                    javaVersion,
                    program.text()
                            .replace("127.0.0.1:7400", node.address().toString())
                            .replace("System.out", "out")
                            .replace(name + " {", name + " { public static java.io.PrintStream out;"));
            Class<?> type = loader.loadClass(name);
            type.getField("out").set(null, new PrintStream(output, true, UTF_8));
            type.getMethod("main", String[].class).invoke(null, (Object) new String[0]);
        }
        assertThat(output.toString(UTF_8)).isEqualToNormalizingNewlines(expected.text());
    }

    @Test
    void aClientCanReadWithoutACursor() throws Exception {
        try (Rumor node = startNode();
                RumorClient client = RumorClient.connect(node.address(), TestTimeout.LIMIT)) {
            client.set("a", "on".getBytes(UTF_8));
            assertThat(client.get("a", null, TestTimeout.LIMIT).orElseThrow().text())
                    .hasValue("on");
        }
    }

    private void compile(String name, String javaVersion, String text) throws Exception {
        Path source = Files.writeString(directory.resolve(name + ".java"), text);
        String classPath = System.getProperty("java.class.path");
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        messages,
                        messages,
                        "--release",
                        javaVersion,
                        "-proc:none",
                        "-cp",
                        classPath,
                        source.toString());
        assertThat(exitCode).as(messages.toString(UTF_8)).isZero();
    }
}
