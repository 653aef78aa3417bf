package dev.rumor.commands;

import ch.qos.logback.classic.Level;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.consul.migration.AgentConnection;
import dev.rumor.consul.migration.MigrationReport;
import dev.rumor.consul.migration.MigrationReport.Kind;
import dev.rumor.consul.migration.RunningAgent;
import dev.rumor.program.LogLineFormat;
import dev.rumor.program.Logging;
import dev.rumor.program.ProgramSettings;
import dev.rumor.servicefiles.DirectoryAudit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "consul",
        synopsisSubcommandLabel = "COMMAND",
        description = "Prepare the replacement of a Consul agent.%n")
@NullMarked
final class ConsulCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    static CommandLine commandLine(Stdio stdio, Map<String, String> environment) {
        return new CommandLine(new ConsulCommand()).addSubcommand(new Check(stdio, environment));
    }

    @Override
    public void run() {
        throw SettingOptions.usageError(spec, "a command is missing: check");
    }

    @Command(
            name = "check",
            sortOptions = false,
            description = {
                "Translate the directory of a Consul agent, and list what would not work.",
                "",
                "Run it on the host of the agent. It changes nothing and runs no check. The exit code is 1 if "
                        + "something would not work, and otherwise 3 if something is unknown.",
                "",
                "With --json, prints an object with the keys command, settings, problems, unknown and notes.",
                ""
            })
    private static final class Check implements Callable<Integer> {

        private final Stdio stdio;
        private final Map<String, String> environment;
        private final MigrationReport report = new MigrationReport(ProgramSettings.DAEMON);

        @Spec
        @SuppressWarnings("NullAway.Init") // picocli sets it
        private CommandSpec spec;

        @Parameters(paramLabel = "DIR", description = "The -config-dir of the agent, such as /etc/consul.d.")
        private Path directory = Path.of("");

        @Option(
                names = "--agent",
                paramLabel = "ADDRESS",
                description = "Also ask this agent for sessions and mesh services, such as localhost:8500 or "
                        + "https://localhost:8501. CONSUL_HTTP_TOKEN, CONSUL_CACERT and Consul's other variables "
                        + "give the credentials.")
        private @Nullable String agent;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        Check(Stdio stdio, Map<String, String> environment) {
            this.stdio = stdio;
            this.environment = environment;
        }

        @Override
        public Integer call() {
            if (directory.toString().isEmpty() || !Files.isDirectory(directory)) {
                throw SettingOptions.usageError(spec, "'" + directory + "' is not a directory");
            }
            try {
                String summary = new DirectoryAudit(report)
                        .run(directory.toAbsolutePath().normalize(), askAgent());
                stdio.out().println(json ? report.json() : summary + "\n\n" + report.text());
                stdio.out().flush();
            } catch (IOException failed) {
                stdio.printError(failed.getMessage());
                return ExitCode.FAILED.number();
            }
            ExitCode withoutProblem = report.has(Kind.UNKNOWN) ? ExitCode.UNREACHABLE : ExitCode.DONE;
            return (report.has(Kind.PROBLEM) ? ExitCode.FAILED : withoutProblem).number();
        }

        private List<String> askAgent() throws IOException {
            if (agent == null) {
                report.add(Kind.NOTE, "sessions and registered mesh services were not examined; add --agent ADDRESS");
                return List.of();
            }
            Logging.start(LogLineFormat.TEXT, Level.WARN);
            try (AgentConnection connection = new AgentConnection(agent, environment)) {
                return new RunningAgent(connection, report).examine();
            } catch (IllegalArgumentException invalid) {
                throw SettingOptions.usageError(spec, invalid.getMessage());
            }
        }
    }
}
