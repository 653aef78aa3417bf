package dev.rumor.client.cli.common;

import static dev.rumor.client.internal.ClientEnvironment.AUTHORITY;
import static dev.rumor.client.internal.ClientEnvironment.CERTIFICATE;
import static dev.rumor.client.internal.ClientEnvironment.KEY;
import static dev.rumor.client.internal.ClientEnvironment.TOKEN;

import dev.rumor.client.internal.ClientEnvironment;
import dev.rumor.client.text.UserText;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;

/// The options that identify a client.
public final class CredentialOptions {

    /// The values of the command line, by the name of their variable.
    private final Map<String, String> chosen = new HashMap<>();

    private final ClientEnvironment values;

    public CredentialOptions(Map<String, String> environment) {
        this.values = new ClientEnvironment(environment, chosen);
    }

    void addTo(CommandBuilder command) {
        add(
                command,
                "--token-file",
                TOKEN,
                "The token of this client, see 'rumor access'. Most commands need none if you can read the node's"
                        + " data directory.");
        add(command, "--client-cert", CERTIFICATE, "The certificate of this client, instead of a token.");
        add(command, "--client-key", KEY, "The private key for --client-cert.");
        add(command, "--client-ca", AUTHORITY, "The authorities of the nodes, for --client-cert.");
    }

    private void add(CommandBuilder command, String name, String variable, String description) {
        command.option(
                OptionSpec.builder(name).paramLabel("FILE").description(description + " Default: $" + variable + "."),
                value -> chosen.put(variable, value));
    }

    /// The variables, overridden by these options.
    public ClientEnvironment values() {
        return values;
    }

    Optional<Path> tokenFile() {
        return Optional.of(values.file(TOKEN)).filter(text -> !text.isEmpty()).map(UserText::path);
    }

    /// The environment in which another client command uses the same credentials.
    Map<String, String> environment() {
        return Stream.of(TOKEN, CERTIFICATE, KEY, AUTHORITY).collect(Collectors.toMap(name -> name, values::file));
    }
}
