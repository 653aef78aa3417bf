package dev.rumor.client.cli.common;

import dev.rumor.client.text.HiddenValues;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// The common part of the commands that connect to a daemon.
@NullMarked
public abstract class ClientCommand implements Callable<Integer> {

    protected final Stdio stdio;
    protected final NodeOptions node = new NodeOptions();
    protected CommandSpec spec = CommandSpec.create();

    protected ClientCommand(Stdio stdio) {
        this.stdio = stdio;
    }

    /// Defines the command with its own options. Those of the connection follow them.
    protected abstract CommandBuilder define();

    public final CommandSpec spec() {
        spec = node.addTo(define());
        return spec;
    }

    /// For a command with the option of [ShowValues].
    protected final HiddenValues hidden() {
        return ShowValues.hidden(spec, stdio);
    }

    protected final ParameterException usageError(String problem) {
        return new ParameterException(spec.commandLine(), problem);
    }

    protected final void require(boolean condition, String problem) {
        if (!condition) {
            throw usageError(problem);
        }
    }
}
