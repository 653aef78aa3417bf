package dev.rumor.client.jobs;

import dev.rumor.client.cli.ClientCommands;
import dev.rumor.client.cli.ClientProgram;
import dev.rumor.client.cli.common.Stdio;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// The [ClientProgram] with the command `apply`. The other commands start without the jars of the jobs.
@NullMarked
public final class JobProgram {

    private JobProgram() {}

    public static void main(String[] arguments) {
        ClientProgram.start(JobProgram::commands, arguments);
    }

    /// The [ClientCommands] and `apply`, in the order of `rumor help`.
    public static Map<String, Supplier<Object>> commands(Stdio stdio) {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        ClientCommands.of(stdio).forEach((name, command) -> {
            commands.put(name, command);
            if (name.equals("watch")) {
                commands.put("apply", () -> new ApplyCommand(stdio).spec());
            }
        });
        return commands;
    }
}
