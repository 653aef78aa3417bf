package dev.rumor.commands;

import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.security.Certificates;
import dev.rumor.client.text.UserText;
import dev.rumor.security.PrivateFiles;
import dev.rumor.security.SecretAuthority;
import dev.rumor.settings.HttpHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "authority",
        sortOptions = false,
        description = {
            "Print the certificate with which HTTPS clients verify all daemons.",
            "",
            "It is valid for the server name " + HttpHosts.ANY_DAEMON + ". It does not contain the secret.",
            "",
            "  rumor authority --secret-file cluster.secret > ca.crt",
            ""
        })
@NullMarked
final class AuthorityCommand implements Callable<Integer> {

    private final Stdio stdio;
    private final Map<String, String> environment;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "The secret of the cluster. Default: $RUMOR_SECRET_FILE.")
    private @Nullable Path secretFile;

    @Option(
            names = "--output",
            paramLabel = "FILE",
            description = "Write to this file instead, which all users can read. It replaces only a certificate.")
    private @Nullable Path output;

    AuthorityCommand(Stdio stdio, Map<String, String> environment) {
        this.stdio = stdio;
        this.environment = environment;
    }

    @Override
    public Integer call() {
        String inherited = UserText.pathWithoutComment(environment.getOrDefault("RUMOR_SECRET_FILE", ""));
        if (secretFile == null && inherited.isEmpty()) {
            throw SettingOptions.usageError(
                    spec, "--secret-file is missing; if the daemons use --tls-ca, give that file to the clients");
        }
        try {
            String text = SecretAuthority.certificates(secretFile == null ? UserText.path(inherited) : secretFile);
            if (output == null) {
                stdio.out().println(text.strip());
                stdio.out().flush();
            } else {
                // A wrong argument must not replace another file, such as the secret.
                if (Files.exists(output)) {
                    Certificates.read(output);
                }
                PrivateFiles.write(output.toAbsolutePath(), text, "rw-r--r--");
            }
            return ExitCode.DONE.number();
        } catch (IOException failed) {
            stdio.printError(failed.getMessage());
            return ExitCode.FAILED.number();
        }
    }
}
