package dev.rumor.client.cli;

import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.security.ClusterSecrets;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;

final class SecretCommand implements Callable<Integer> {

    private static final String[] DESCRIPTION = {
        "Print a new secret for a cluster.",
        "",
        "Save it in a file that only the daemon can read, copy the file to all hosts, and start the daemons with "
                + "--secret-file FILE. They then encrypt all connections, and accept only nodes that have the secret. "
                + "Clients need a token, see 'rumor access'.",
        "",
        "  rumor secret > cluster.secret",
        ""
    };

    private final Stdio stdio;

    SecretCommand(Stdio stdio) {
        this.stdio = stdio;
    }

    CommandSpec spec() {
        return new CommandBuilder("secret", this, DESCRIPTION).spec();
    }

    @Override
    public Integer call() {
        stdio.makeOutputPrivate();
        stdio.out().println(ClusterSecrets.generate());
        stdio.out().flush();
        return ExitCode.DONE.number();
    }
}
