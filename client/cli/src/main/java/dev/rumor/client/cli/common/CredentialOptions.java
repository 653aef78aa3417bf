package dev.rumor.client.cli.common;

import dev.rumor.client.Address;
import dev.rumor.client.Credentials;
import dev.rumor.client.security.Token;
import dev.rumor.client.text.UserText;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.OptionSpec;

/// The options that identify a client. Their names differ from those of the daemon, because both can run in the same
/// environment and the certificate of a node is not valid for a client.
public final class CredentialOptions {

    private static final String TOKEN = "RUMOR_TOKEN_FILE";
    private static final String CERTIFICATE = "RUMOR_CLIENT_CERT";
    private static final String KEY = "RUMOR_CLIENT_KEY";
    private static final String AUTHORITY = "RUMOR_CLIENT_CA";

    private final Map<String, String> environment;

    /// The values of the command line, by the name of their variable.
    private final Map<String, String> chosen = new HashMap<>();

    public CredentialOptions(Map<String, String> environment) {
        this.environment = environment;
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
                text -> text,
                value -> chosen.put(variable, value));
    }

    /// One kind of credentials on the command line overrides the other kind in the environment.
    private String value(String variable) {
        boolean isOverridden = chosen.containsKey(variable.equals(TOKEN) ? CERTIFICATE : TOKEN);
        String inherited = UserText.pathWithoutComment(environment.getOrDefault(variable, ""));
        boolean isUnset = isOverridden || UserText.value(inherited).isEmpty();
        return chosen.getOrDefault(variable, isUnset ? "" : inherited);
    }

    /// @throws IllegalArgumentException with a sentence for the user if the options contradict each other
    Credentials credentials() {
        boolean hasToken = !value(TOKEN).isEmpty();
        List<String> files = List.of(value(CERTIFICATE), value(KEY), value(AUTHORITY));
        if (!String.join("", files).isEmpty()) {
            if (hasToken || files.contains("")) {
                throw new IllegalArgumentException(
                        "use either --token-file, or all of --client-cert, --client-key and --client-ca");
            }
            return Credentials.certificate(
                    UserText.path(files.get(0)), UserText.path(files.get(1)), UserText.path(files.get(2)));
        }
        if (hasToken) {
            return Credentials.token(UserText.path(value(TOKEN)));
        }
        return Credentials.local(() -> LocalTokens.find(environment));
    }

    Optional<Path> tokenFile() {
        return Optional.of(value(TOKEN)).filter(text -> !text.isEmpty()).map(UserText::path);
    }

    /// The nodes to use if the user names none. A secured node often listens on an address other than 127.0.0.1.
    public List<Address> localNodes(Address standard) {
        List<Token> local = LocalTokens.find(environment);
        if (local.size() == 1
                && !environment.getOrDefault(LocalTokens.DATA_DIR_VARIABLE, "").isEmpty()) {
            return List.of(addressOf(local.get(0)).orElse(standard));
        }
        Set<Address> addresses = new LinkedHashSet<>(List.of(standard));
        for (Token each : local) {
            addressOf(each).filter(node -> node.port() == standard.port()).ifPresent(addresses::add);
        }
        // With several candidates, a command must not reach a node that the user did not mean.
        return addresses.size() == 2 ? List.copyOf(addresses) : List.of(standard);
    }

    /// The environment in which another client command uses the same credentials.
    Map<String, String> environment() {
        return Map.of(
                TOKEN, value(TOKEN), CERTIFICATE, value(CERTIFICATE), KEY, value(KEY), AUTHORITY, value(AUTHORITY));
    }

    private static Optional<Address> addressOf(Token token) {
        return token.node().map(node -> new Address(node.host(), node.port()));
    }
}
