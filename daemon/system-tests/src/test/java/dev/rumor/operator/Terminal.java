package dev.rumor.operator;

import dev.rumor.TestCommands;
import dev.rumor.acceptance.Program;
import dev.rumor.deploy.Checkout;
import dev.rumor.node.TestTimeout;
import dev.rumor.releases.Release;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs the commands of the operator, and notes each with its result. Spaces outside of single quotes separate
/// the arguments, and the name of a file begins with `./`.
record Terminal(Release release, Path directory, Consumer<String> journal) {

    private static final Pattern ARGUMENT = Pattern.compile("(?:[^ ']|'[^']*')+");

    record Result(int exitCode, List<String> output, List<String> errors) {

        boolean succeeded() {
            return exitCode == 0;
        }

        JsonNode lastJson() {
            return JsonMapper.shared().readTree(output.getLast());
        }
    }

    void note(String text) {
        journal.accept("    " + text);
    }

    boolean testsThisBuild() {
        return release.launcher().equals(Checkout.ROOT.resolve("rumor"));
    }

    /// Runs a command that needs no daemon and must succeed, and returns its output.
    String runLocally(String command) {
        note("rumor " + command);
        return String.join("\n", release.run(directory, command.split(" "))) + "\n";
    }

    Result run(Machine machine, String command) {
        return start(machine, command).get();
    }

    /// Returns a function that waits for the result.
    Supplier<Result> start(Machine machine, String command) {
        List<String> arguments = new ArrayList<>();
        ARGUMENT.matcher(command)
                .results()
                .forEach(each -> arguments.add(each.group().replace("'", "")));
        arguments.addAll(List.of("--node", machine.address(), "--timeout", TestTimeout.OPTION));
        if (!command.contains("--token-file")) {
            arguments.add("--token-file=./ops.token");
        }
        // `restore` is not a command of the client.
        boolean inThisJvm = testsThisBuild() && !command.startsWith("restore");
        Supplier<Result> running = inThisJvm ? startThread(arguments) : startProcess(arguments);
        return () -> {
            note(machine + ": rumor " + command);
            Result result = running.get();
            note("  exit code " + result.exitCode() + " " + String.join(" | ", result.errors()));
            return result;
        };
    }

    /// A process would need a second of CPU time for each command.
    private Supplier<Result> startThread(List<String> arguments) {
        String[] resolved = arguments.stream()
                .map(each -> each.replace("./", directory.toAbsolutePath() + "/"))
                .toArray(String[]::new);
        return CompletableFuture.supplyAsync(
                        () -> execute(resolved), Thread.ofPlatform().daemon()::start)
                .orTimeout(TestTimeout.LIMIT.toSeconds(), TimeUnit.SECONDS)::join;
    }

    private static Result execute(String... arguments) {
        TestCommands.Output output = TestCommands.capture(arguments);
        return new Result(
                output.exitCode(),
                output.text().lines().toList(),
                output.errors().lines().toList());
    }

    private Supplier<Result> startProcess(List<String> arguments) {
        Program program = release.start(directory, Map.of(), arguments);
        return () -> {
            try (program) {
                return new Result(program.exitCode(), program.outputLines(), program.errorLines());
            }
        };
    }
}
