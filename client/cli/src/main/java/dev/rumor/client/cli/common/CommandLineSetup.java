package dev.rumor.client.cli.common;

import dev.rumor.client.RumorException;
import dev.rumor.client.text.HiddenValues;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// Common behaviour of all `rumor` commands: output is UTF-8 in every locale, `--help` lists the exit codes, and
/// an error is a short message on standard error without a stack trace.
public final class CommandLineSetup {

    /// Configures `rumor` and its subcommands. Add all subcommands first.
    public static CommandLine configure(CommandLine rumor, Stdio stdio) {
        // By default, picocli replaces an argument that starts with @ by the content of a file.
        rumor.setExpandAtFiles(false);
        rumor.setOut(writer(stdio.rawOut()));
        rumor.setErr(writer(stdio.err()));
        rumor.setParameterExceptionHandler(new UsageErrorHandler(stdio));
        rumor.setExecutionExceptionHandler(new FailureHandler(stdio));
        addHelp(rumor);
        return rumor;
    }

    private static PrintWriter writer(OutputStream stream) {
        return new PrintWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8), true);
    }

    private static void addHelp(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        spec.usageMessage().abbreviateSynopsis(true).exitCodeListHeading("%nExit codes:%n");
        if (spec.usageMessage().exitCodeList().isEmpty()) {
            spec.usageMessage().exitCodeList(ExitCode.meanings());
        }
        // The `help` command of picocli already has this option.
        if (spec.findOption("--help") == null) {
            spec.addOption(OptionSpec.builder("-h", "--help")
                    .usageHelp(true)
                    .description("Show this help and exit.")
                    .build());
        }
        for (CommandLine each : command.getSubcommands().values()) {
            addHelp(each);
        }
    }

    // The following classes are not lambdas, for the reason given in CommandBuilder.

    private record UsageErrorHandler(Stdio stdio) implements IParameterExceptionHandler {
        @Override
        public int handleParseException(ParameterException error, String[] arguments) {
            return stdio.printUsageError(
                    error.getCommandLine().getCommandSpec().qualifiedName(), UsageError.message(error));
        }
    }

    private record FailureHandler(Stdio stdio) implements IExecutionExceptionHandler {
        @Override
        public int handleExecutionException(Exception failure, CommandLine command, ParseResult parsed)
                throws Exception {
            return printFailure(failure, stdio, ShowValues.hidden(command.getCommandSpec(), stdio));
        }
    }

    private static int printFailure(Exception failure, Stdio stdio, HiddenValues hidden) throws Exception {
        if (failure instanceof RumorException known) {
            stdio.printError(hidden.message(known.getMessage(), known.messageHiding(hidden::hides)));
            return ExitCode.of(known).number();
        }
        if (failure instanceof Output.PipeClosedException) {
            return ExitCode.DONE.number();
        }
        throw failure;
    }

    private CommandLineSetup() {}
}
