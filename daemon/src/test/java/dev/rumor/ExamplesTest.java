package dev.rumor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.deploy.Checkout;
import dev.rumor.docs.DocumentationPage;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Compiles the Java examples in the documentation and in the javadoc of public classes. [JavaProgramsTest]
/// compiles and runs the complete programs, and `TestcontainersGuideIT` the examples that need Testcontainers.
class ExamplesTest {

    /// The imports and variables that an example can use.
    private static final String TEMPLATE = """
        import static java.nio.charset.StandardCharsets.UTF_8;
        import dev.rumor.node.*;
        import dev.rumor.client.*;
        import dev.rumor.metrics.NodeMetrics;
        import io.micrometer.core.instrument.MeterRegistry;
        import java.time.Duration;
        import java.util.*;

        class Example {
            static RumorClient client;
            static Rumor rumor;
            static MeterRegistry registry;
            static String cursor;
            static byte[] payload;
            static java.util.Map<String, String> cache;

            static void handle(ReceivedRecord record, String cursor) {}

            static void run() throws Exception {
        %s
            }
        }
        """;

    private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();

    /// All examples share it, because opening the jars takes longer than compiling an example.
    @AutoClose
    private final JavaFileManager files = compiler.getStandardFileManager(null, null, null);

    @TempDir
    private Path classes;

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
                                () -> assertThat(errors(example.text())).isEmpty())));
    }

    private String errors(String example) throws IOException {
        List<String> options =
                List.of("-proc:none", "-d", classes.toString(), "-classpath", System.getProperty("java.class.path"));
        JavaFileObject source =
                new SimpleJavaFileObject(URI.create("string:///Example.java"), JavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return TEMPLATE.formatted(example);
                    }
                };
        try (Writer messages = new StringWriter()) {
            boolean compiled = compiler.getTask(messages, files, null, options, null, List.of(source))
                    .call();
            return compiled ? "" : messages.toString();
        }
    }
}
