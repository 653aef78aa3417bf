package dev.rumor.client.cli.common;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// A command that consists of subcommands, such as `rumor rollout`.
@NullMarked
public final class CommandGroup implements Callable<Integer> {

    private final CommandSpec spec;

    private CommandGroup(String name, String... description) {
        spec = new CommandBuilder(name, this, description).spec();
    }

    public static CommandSpec of(String name, List<CommandSpec> commands, String... description) {
        CommandSpec group = new CommandGroup(name, description).spec;
        commands.forEach(each -> group.addSubcommand(each.name(), each));
        return group;
    }

    @Override
    public Integer call() {
        List<String> names = new ArrayList<>(spec.subcommands().keySet());
        String last = names.remove(names.size() - 1);
        throw new ParameterException(
                spec.commandLine(), spec.name() + " needs a command: " + String.join(", ", names) + " or " + last);
    }
}
