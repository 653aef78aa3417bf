package dev.rumor.commands;

import ch.qos.logback.classic.Level;
import dev.rumor.client.cli.ClientCommands;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.host.NodeObserver;
import dev.rumor.program.LogLineFormat;
import dev.rumor.program.Logging;
import dev.rumor.program.ProgramSettings;
import dev.rumor.program.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Runs nodes for a short time. `rumor create-caches` runs this command and caches the classes that it loads, so that
/// later starts are faster.
@Command(name = "warm-up", hidden = true, description = "Run a node, and then a program that uses it.")
final class WarmUpCommand implements Callable<Integer> {

    @Parameters(
            arity = "0..*",
            paramLabel = "PROGRAM",
            description = "The program and its arguments. RUMOR_DATA_DIR contains the data directory"
                    + " of the node. Without --secured, RUMOR_NODE contains its address.")
    private List<String> program = List.of();

    @Option(
            names = "--secured",
            description = "Use a secret. Without a program, run 'rumor status', as a container does.")
    private boolean isSecured;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Logging.start(LogLineFormat.TEXT, Level.INFO);
        try (TemporaryDirectory data = new TemporaryDirectory()) {
            if (program.isEmpty()) {
                ClusterWarmUp.run(data.path());
            }
            return program.isEmpty() && !isSecured ? 0 : runClient(data);
        }
    }

    private int runClient(TemporaryDirectory data) throws IOException, InterruptedException {
        try (DaemonNode node = start(data)) {
            node.rumor().ready().join();
            Path token = data.path().resolve("n1").resolve(Token.LOCAL_FILE);
            if (!program.isEmpty()) {
                return runProgram(node);
            }
            runStatus(node, token);
            return 0;
        }
    }

    /// Ignores the result, because the first handshake can time out on a busy machine.
    private static void runStatus(DaemonNode node, Path token) {
        new CommandLine(ClientCommands.of(Stdio.system()).get("status").get())
                .execute("--node", node.rumor().address().toString(), "--token-file", token.toString());
    }

    private DaemonNode start(TemporaryDirectory data) throws IOException {
        Map<String, String> settings = new HashMap<>(Map.of(
                "name",
                "n1",
                "listen",
                "127.0.0.1:0",
                "data-dir",
                data.path().resolve("n1").toString()));
        if (isSecured) {
            Path secret = Files.writeString(data.path().resolve("secret"), ClusterSecrets.generate());
            settings.put("secret-file", secret.toString());
        }
        return DaemonNode.start(ProgramSettings.config(settings), NodeObserver.NONE);
    }

    private int runProgram(DaemonNode node) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(program).inheritIO();
        // The node and the credentials of the user would replace those of the data directory.
        builder.environment().keySet().removeIf(name -> name.matches("RUMOR_(CLIENT_.*|TOKEN_FILE|NODE)"));
        builder.environment()
                .put("RUMOR_DATA_DIR", node.rumor().dataDir().orElseThrow().toString());
        if (!isSecured) {
            builder.environment().put("RUMOR_NODE", node.rumor().address().toString());
        }
        return builder.start().waitFor();
    }
}
