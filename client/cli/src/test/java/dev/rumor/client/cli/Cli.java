package dev.rumor.client.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.FakeDaemon;
import dev.rumor.client.cli.common.CommandLineSetup;
import dev.rumor.client.cli.common.Stdio;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// Runs the commands of the client in the process of the test.
public final class Cli {

    @Command(name = "rumor")
    static final class Root {}

    public record Result(int code, String out, String err) {}

    public static Result run(FakeDaemon daemon, String input, String... arguments) {
        return run(daemon, new ByteArrayInputStream(input.getBytes(UTF_8)), arguments);
    }

    public static Result run(FakeDaemon daemon, InputStream input, String... arguments) {
        return run(input, false, withNode(daemon, arguments));
    }

    /// Runs a command with a terminal as standard input, output and error.
    static Result runOnTerminal(FakeDaemon daemon, String input, String... arguments) {
        return run(new ByteArrayInputStream(input.getBytes(UTF_8)), true, withNode(daemon, arguments));
    }

    public static Result run(String... arguments) {
        return run(InputStream.nullInputStream(), false, arguments);
    }

    private static String[] withNode(FakeDaemon daemon, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(1, List.of("--node", daemon.address().toString()));
        return all.toArray(String[]::new);
    }

    private static Result run(InputStream input, boolean isTerminal, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = execute(new Stdio(input, out, err, stream -> isTerminal), arguments);
        return new Result(code, out.toString(UTF_8), err.toString(UTF_8));
    }

    /// Creates only the named command, as [ClientProgram] does.
    private static int execute(Stdio stdio, String... arguments) {
        Supplier<Object> named =
                arguments.length == 0 ? null : ClientCommands.of(stdio).get(arguments[0]);
        return (named == null ? command(stdio) : command(stdio, List.of(named))).execute(arguments);
    }

    public static CommandLine command(Stdio stdio) {
        return command(stdio, ClientCommands.of(stdio).values());
    }

    private static CommandLine command(Stdio stdio, Collection<Supplier<Object>> commands) {
        CommandLine rumor = new CommandLine(new Root());
        commands.forEach(each -> rumor.addSubcommand(each.get()));
        return CommandLineSetup.configure(rumor, stdio);
    }

    /// Used by tests that run a command in a separate process.
    public static void main(String[] arguments) {
        System.exit(execute(Stdio.system(), arguments));
    }

    private Cli() {}
}
