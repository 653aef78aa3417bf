package dev.rumor.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.cli.common.Stdio;
import dev.rumor.commands.RumorCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Map;

/// Runs commands of a build in this JVM, which saves up to a second of CPU time for each.
record LoadedProgram(URLClassLoader loader) implements AutoCloseable {

    /// Runs a command that must succeed, and returns its output. Paths must be absolute.
    List<String> run(String... arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        try {
            Class<?> stdio = loader.loadClass(Stdio.class.getName());
            Object streams = JavaClient.call(stdio, "of", InputStream.nullInputStream(), output, errors);
            Method create = loader.loadClass(RumorCommand.class.getName())
                    .getDeclaredMethod("commandLine", stdio, Map.class, String[].class);
            create.setAccessible(true);
            Object commandLine = create.invoke(null, streams, Map.of(), arguments);
            assertThat(JavaClient.call(commandLine, "execute", (Object) arguments))
                    .as("exit code of %s: %s", List.of(arguments), errors)
                    .isEqualTo(0);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
        return output.toString(UTF_8).lines().toList();
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
