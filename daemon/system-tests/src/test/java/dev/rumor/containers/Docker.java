package dev.rumor.containers;

import dev.rumor.deploy.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Runs `docker` commands. Tests that need Docker are skipped if no engine responds. If the environment contains
/// `REQUIRE_DOCKER=true`, as in `.ci/run`, they fail instead.
final class Docker implements ExecutionCondition {

    static final class CommandFailedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        CommandFailedException(List<String> command, String output) {
            super(String.join(" ", command) + " failed: " + output);
        }
    }

    static final boolean REQUIRED = "true".equals(System.getenv("REQUIRE_DOCKER"));
    private static final Optional<String> UNAVAILABLE_REASON = unavailableReason();

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (UNAVAILABLE_REASON.isEmpty()) {
            return ConditionEvaluationResult.enabled("there is a Docker engine");
        }
        if (REQUIRED) {
            throw new IllegalStateException("REQUIRE_DOCKER is true, but " + UNAVAILABLE_REASON.get());
        }
        return ConditionEvaluationResult.disabled(UNAVAILABLE_REASON.get());
    }

    private static Optional<String> unavailableReason() {
        try {
            run("version");
            return Optional.empty();
        } catch (CommandFailedException | UncheckedIOException unavailable) {
            if (!REQUIRED) {
                System.out.println("The tests in dev.rumor.containers are skipped: no Docker engine responds");
            }
            return Optional.of(unavailable.getMessage());
        }
    }

    /// Runs `docker` in the checkout and returns its standard output.
    ///
    /// @throws CommandFailedException with its standard error if the exit code is not 0
    static String run(String... arguments) {
        List<String> command = new ArrayList<>(List.of("docker"));
        command.addAll(List.of(arguments));
        return execute(command, Map.of());
    }

    /// Runs any command like [#run].
    static String execute(List<String> command, Map<String, String> environment) {
        try {
            Path errors = Files.createTempFile("docker", ".err");
            try {
                return execute(command, environment, errors);
            } finally {
                Files.delete(errors);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static String execute(List<String> command, Map<String, String> environment, Path errors)
            throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(Checkout.ROOT.toFile()).redirectError(errors.toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (process.waitFor() != 0) {
            throw new CommandFailedException(
                    command, output + Files.readString(errors).strip());
        }
        return output;
    }
}
