package dev.rumor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.cli.common.CommandLineSetup;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.jobs.JobProgram;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestTimeout;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntBiFunction;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// Runs client commands in this process.
public final class TestCommands {

    public record Output(int exitCode, String text, String errors) {}

    private TestCommands() {}

    /// Returns the output of a command that must succeed.
    public static String cli(Rumor node, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(1, List.of("--node", node.address().toString(), "--timeout", TestTimeout.OPTION));
        Output output = capture(all.toArray(String[]::new));
        assertThat(output.exitCode()).as(output.errors()).isZero();
        return output.text();
    }

    public static Output capture(String... arguments) {
        return capture((out, err) -> execute(Stdio.of(InputStream.nullInputStream(), out, err), arguments));
    }

    /// @param program gets the standard output and the standard error, and returns the exit code
    public static Output capture(ToIntBiFunction<OutputStream, OutputStream> program) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = program.applyAsInt(out, err);
        return new Output(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /// Returns the exit code.
    public static int execute(Stdio stdio, String... arguments) {
        CommandLine rumor = new CommandLine(CommandSpec.create().name("rumor"));
        JobProgram.commands(stdio).forEach((name, command) -> rumor.addSubcommand(name, command.get()));
        return CommandLineSetup.configure(rumor, stdio).execute(arguments);
    }
}
