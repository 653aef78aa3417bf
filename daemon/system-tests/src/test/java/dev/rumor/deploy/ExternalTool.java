package dev.rumor.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// An external program that a test needs. If it is missing, the test fails in CI and is skipped elsewhere.
public record ExternalTool(String name) {

    /// @param name of the program on the PATH
    public static ExternalTool required(String name) {
        ExternalTool tool = new ExternalTool(name);
        if (!Boolean.parseBoolean(System.getenv("CI"))) {
            assumeThat(tool.isInstalled()).as("%s is not on the PATH", name).isTrue();
        }
        return tool;
    }

    public boolean isInstalled() {
        return Stream.of(System.getenv("PATH").split(":")).anyMatch(each -> Files.isExecutable(Path.of(each, name)));
    }

    /// Runs the program in the checkout and returns its output, including standard error.
    ///
    /// @param input the standard input of the program
    public String run(String input, String... arguments) {
        try {
            List<String> command = new ArrayList<>(List.of(name));
            command.addAll(List.of(arguments));
            Process process = new ProcessBuilder(command)
                    .directory(Checkout.ROOT.toFile())
                    .redirectErrorStream(true)
                    .start();
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(UTF_8));
            }
            String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
            assertThat(process.waitFor())
                    .as("exit code of %s: %s", command, output)
                    .isZero();
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
