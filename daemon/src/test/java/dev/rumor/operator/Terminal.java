package dev.rumor.operator;

import dev.rumor.acceptance.Program;
import dev.rumor.node.TestTimeout;
import dev.rumor.releases.Release;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs the commands of the operator, and notes each with its result. Spaces separate the arguments.
record Terminal(Release release, Path directory, Consumer<String> journal) {

    record Result(int exitCode, List<String> output) {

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
        List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
        arguments.addAll(
                List.of("--node", machine.address(), "--token-file=ops.token", "--timeout", TestTimeout.OPTION));
        Program program = release.start(directory, Map.of(), arguments);
        return () -> {
            note(machine + ": rumor " + command);
            try (program) {
                int code = program.exitCode();
                note("  exit code " + code + " " + String.join(" | ", program.errorLines()));
                return new Result(code, program.outputLines());
            }
        };
    }
}
