package dev.rumor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.cli.common.CommandLineSetup;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.jobs.JobProgram;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestTimeout;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// Runs client commands in this process.
public final class TestCommands {

    private TestCommands() {}

    /// Returns the output of a command that must succeed.
    public static String cli(Rumor node, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Stdio stdio = Stdio.of(new ByteArrayInputStream(new byte[0]), out, err);
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(1, List.of("--node", node.address().toString(), "--timeout", TestTimeout.OPTION));
        int code = execute(stdio, all.toArray(String[]::new));
        assertThat(code).as(err.toString(StandardCharsets.UTF_8)).isZero();
        return out.toString(StandardCharsets.UTF_8);
    }

    /// Returns the exit code.
    public static int execute(Stdio stdio, String... arguments) {
        CommandLine rumor = new CommandLine(CommandSpec.create().name("rumor"));
        JobProgram.commands(stdio).forEach((name, command) -> rumor.addSubcommand(name, command.get()));
        return CommandLineSetup.configure(rumor, stdio).execute(arguments);
    }
}
