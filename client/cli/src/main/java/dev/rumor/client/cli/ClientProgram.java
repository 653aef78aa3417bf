package dev.rumor.client.cli;

import dev.rumor.client.cli.common.CommandLineSetup;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.HiddenArguments;
import dev.rumor.client.cli.common.OrphanReaper;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.formats.InputText;
import dev.rumor.client.security.Encoding;
import dev.rumor.client.security.Token;
import dev.rumor.client.text.HostText;
import dev.rumor.proto.client.v2.ClientRequest;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// Runs one command of a client. This program contains only the client and its dependencies, so it starts faster
/// than the complete program `rumor`.
public final class ClientProgram {

    /// With this argument, the program runs several commands. `rumor create-caches` records the classes that
    /// they load.
    private static final String WARM_UP = "client-warm-up";

    private ClientProgram() {}

    /// @param arguments the name of a command in [ClientCommands], and the arguments of the command
    public static void main(String[] arguments) {
        start(ClientCommands::of, arguments);
    }

    /// Runs one of these commands as the only task of the process.
    public static void start(Function<Stdio, Map<String, Supplier<Object>>> commands, String[] arguments) {
        // Otherwise, picocli searches for Groovy, and initialises the classes of converters that no option uses.
        System.setProperty("picocli.disable.closures", "true");
        System.setProperty("picocli.converters.excludes", "java.(sql|time).*");
        new Thread(ClientProgram::prepareConnection, "rumor-start").start();
        if (arguments[0].equals(WARM_UP)) {
            warmUp();
        } else {
            String[] revealed = HiddenArguments.reveal(arguments);
            prepareProcess(revealed);
            System.exit(run(commands, revealed));
        }
    }

    /// The first step of each program. Ends the process if its input is damaged.
    public static void prepareProcess(String[] arguments) {
        Optional<String> damage = HostText.findDamage(arguments);
        if (damage.isPresent()) {
            Stdio.system().printError(damage.get());
            System.exit(ExitCode.USAGE.number());
        }
        OrphanReaper.start();
    }

    /// Initialises the security providers and protobuf on a second core, while picocli reads the command line.
    private static void prepareConnection() {
        Encoding.random();
        ClientRequest.getDefaultInstance();
    }

    /// Ignores failures, because a handshake can time out on a busy machine.
    private static void warmUp() {
        // Only a named token uses TLS.
        run("status", "--token-file", System.getenv("RUMOR_DATA_DIR") + "/" + Token.LOCAL_FILE);
        run("set", WARM_UP, "value");
        run("get", WARM_UP);
        run("list");
        run("members");
        run("members", "--json");
        // Without a record, `tail` would wait forever.
        if (run("broadcast", "hello") == 0) {
            run("tail", "--from", "start", "--limit", "1");
        }
        run("read");
        InputText.encodingOf(new byte[0]); // for `import` and `apply`
    }

    private static int run(String... arguments) {
        return run(ClientCommands::of, arguments);
    }

    private static int run(Function<Stdio, Map<String, Supplier<Object>>> commands, String[] arguments) {
        Stdio stdio = Stdio.system();
        CommandLine rumor = new CommandLine(CommandSpec.create().name("rumor"));
        String name = arguments[0];
        rumor.addSubcommand(name, commands.apply(stdio).get(name).get());
        return CommandLineSetup.configure(rumor, stdio).execute(arguments);
    }
}
