package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.TestCommands;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.commands.RumorCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Map;

/// Runs commands of a build in this JVM, which saves up to a second of CPU time for each.
record LoadedProgram(URLClassLoader loader) implements AutoCloseable {

    /// Runs a command that must succeed, and returns its output. Paths must be absolute.
    List<String> run(String... arguments) {
        TestCommands.Output result = TestCommands.capture((output, errors) -> execute(output, errors, arguments));
        assertThat(result.exitCode())
                .as("exit code of %s: %s", List.of(arguments), result.errors())
                .isZero();
        return result.text().lines().toList();
    }

    private int execute(OutputStream output, OutputStream errors, String[] arguments) {
        try {
            Class<?> stdio = loader.loadClass(Stdio.class.getName());
            Object streams = JavaClient.call(stdio, "of", InputStream.nullInputStream(), output, errors);
            Method create = loader.loadClass(RumorCommand.class.getName())
                    .getDeclaredMethod("commandLine", stdio, Map.class, String[].class);
            create.setAccessible(true);
            Object commandLine = create.invoke(null, streams, Map.of(), arguments);
            return (Integer) JavaClient.call(commandLine, "execute", (Object) arguments);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
