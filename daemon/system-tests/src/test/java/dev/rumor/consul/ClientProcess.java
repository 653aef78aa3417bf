package dev.rumor.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;
import org.awaitility.core.ThrowingRunnable;

/// A program that was written for Consul. It does not inherit the environment, which can name a proxy, or the
/// address and token of a real Consul.
record ClientProcess(Program program) implements AutoCloseable {

    static ClientProcess start(Path directory, String... command) {
        Stream<String> environment = Stream.of("-i", "PATH=" + System.getenv("PATH"), "CHECKPOINT_DISABLE=1");
        String[] arguments = Stream.concat(environment, Stream.of(command)).toArray(String[]::new);
        return new ClientProcess(Program.start(directory, "env", arguments));
    }

    /// Waits until the assertion holds. A failure shows the output of the program.
    void eventually(ThrowingRunnable assertion) {
        try {
            await().failFast("the program has ended", () -> !program.isAlive())
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(assertion);
        } catch (ConditionTimeoutException | TerminalFailureException failure) {
            throw new AssertionError(failure.getMessage() + "\n" + log(), failure);
        }
    }

    void awaitOutput(String text) {
        eventually(() -> assertThat(output()).containsIgnoringWhitespaces(text));
    }

    /// Waits for a successful end, and returns the standard output.
    String result() {
        assertThat(program.exitCode()).as(this::log).isZero();
        return output();
    }

    /// Waits for an end with an error, and returns all output.
    String failure() {
        assertThat(program.exitCode()).as(this::log).isNotZero();
        return log();
    }

    private String output() {
        return String.join("\n", program.outputLines());
    }

    String log() {
        return output() + "\n" + String.join("\n", program.errorLines());
    }

    @Override
    public void close() {
        program.close();
    }
}
