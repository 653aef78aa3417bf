package dev.rumor;

import dev.rumor.client.cli.ClientProgram;
import dev.rumor.commands.RumorCommand;
import org.jspecify.annotations.NullMarked;

/// The main class of the program `rumor`. The launcher and the packages start it by this name.
@NullMarked
public final class Main {

    private Main() {}

    public static void main(String[] arguments) throws InterruptedException {
        ClientProgram.prepareProcess(arguments);
        System.exit(RumorCommand.execute(arguments));
    }
}
