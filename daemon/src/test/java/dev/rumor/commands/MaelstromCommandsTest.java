package dev.rumor.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.rumor.client.cli.common.Stdio;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/// Maelstrom accepts the commands in the documentation, and Rumor accepts the arguments that Maelstrom passes
/// on.
class MaelstromCommandsTest {

    private static final Pattern COMMAND = Pattern.compile("(?m)^\\S*maelstrom test (.+)$");

    /// Maelstrom refuses an option that it does not know, unless `--` comes before it.
    private static final List<String> OPTIONS = List.of(
            "-w",
            "--workload",
            "--bin",
            "--availability",
            "--concurrency",
            "--consistency-models",
            "--latency",
            "--latency-dist",
            "--nemesis",
            "--nemesis-interval",
            "--node-count",
            "--rate",
            "--time-limit",
            "--topology");

    @Test
    void maelstromAndRumorAcceptTheDocumentedCommands() throws IOException {
        List<String> commands = documentedCommands();
        assertThat(commands).hasSizeGreaterThan(3);
        for (String command : commands) {
            List<String> ofNode = new ArrayList<>();
            assertThatCode(() -> ofNode.addAll(nodeArguments(command)))
                    .as(command)
                    .doesNotThrowAnyException();
            assertThat(ofNode).as(command).startsWith("maelstrom");
            assertThatCode(() ->
                            RumorCommand.commandLine(Stdio.system(), Map.of()).parseArgs(ofNode.toArray(String[]::new)))
                    .as(command)
                    .doesNotThrowAnyException();
        }
    }

    private static List<String> documentedCommands() throws IOException {
        Path root = Path.of("..");
        List<String> commands = new ArrayList<>();
        for (Path folder : List.of(root, root.resolve("docs/internals"), root.resolve("docs/reference"))) {
            if (Files.exists(folder)) {
                try (Stream<Path> files = Files.list(folder)) {
                    for (Path page : files.filter(each -> each.toString().endsWith(".md"))
                            .toList()) {
                        COMMAND.matcher(Files.readString(page))
                                .results()
                                .forEach(found -> commands.add(found.group(1)));
                    }
                }
            }
        }
        return commands;
    }

    /// The arguments that Maelstrom passes to each node: those that are not options, and all arguments after
    /// `--`.
    private static List<String> nodeArguments(String command) {
        CommandSpec maelstrom = CommandSpec.create();
        OPTIONS.forEach(name ->
                maelstrom.addOption(OptionSpec.builder(name).type(String.class).build()));
        maelstrom.addPositional(
                PositionalParamSpec.builder().arity("0..*").type(List.class).build());
        return new CommandLine(maelstrom)
                .parseArgs(command.split(" +")).matchedPositionals().stream()
                        .flatMap(each -> each.stringValues().stream())
                        .toList();
    }
}
