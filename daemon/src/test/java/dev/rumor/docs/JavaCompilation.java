package dev.rumor.docs;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;

/// Compiles Java examples with the class path of the tests.
@NullMarked
public final class JavaCompilation implements AutoCloseable {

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
    private final JavaFileManager files = compiler.getStandardFileManager(null, null, null);

    private final Path classes;

    /// @param classes receives the class files
    public JavaCompilation(Path classes) {
        this.classes = classes;
    }

    /// Returns the messages of the compiler if it fails.
    ///
    /// @param imports further ones for an example that is no whole file
    /// @param example a whole file if it begins with imports, and otherwise statements
    public String errors(String imports, String example) {
        String text = example.startsWith("import ") ? example : imports + TEMPLATE.formatted(example);
        List<String> options =
                List.of("-proc:none", "-d", classes.toString(), "-classpath", System.getProperty("java.class.path"));
        JavaFileObject source =
                new SimpleJavaFileObject(URI.create("string:///Example.java"), JavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return text;
                    }

                    @Override
                    public boolean isNameCompatible(String simpleName, Kind kind) {
                        return kind == Kind.SOURCE && !simpleName.endsWith("-info");
                    }
                };
        StringWriter messages = new StringWriter();
        boolean compiled = compiler.getTask(messages, files, null, options, null, List.of(source))
                .call();
        return compiled ? "" : messages.toString();
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
