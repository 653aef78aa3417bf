package dev.rumor.client.internal;

import static dev.rumor.client.internal.ClientAccess.ACCESS;

import dev.rumor.client.Address;
import dev.rumor.client.Credentials;
import dev.rumor.client.security.LocalTokens;
import dev.rumor.client.security.Token;
import dev.rumor.client.text.UserText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds the daemon and the credentials in the variables of a process, for commands and for Java programs. The names
/// differ from those of the daemon, because both can run in the same environment.
///
/// @param chosen the values of a command line, by the name of their variable
@NullMarked
public record ClientEnvironment(Map<String, String> variables, Map<String, String> chosen) {

    public static final String NODE = "RUMOR_NODE";
    public static final String TOKEN = "RUMOR_TOKEN_FILE";
    public static final String CERTIFICATE = "RUMOR_CLIENT_CERT";
    public static final String KEY = "RUMOR_CLIENT_KEY";
    public static final String AUTHORITY = "RUMOR_CLIENT_CA";

    private static final Address DEFAULT = new Address("127.0.0.1", Address.DEFAULT_PORT);

    /// Returns the path that this variable or its option names, or an empty string. A token on the command line
    /// overrides a certificate in the environment, and a certificate overrides a token.
    public String file(String variable) {
        boolean isOverridden = chosen.containsKey(variable.equals(TOKEN) ? CERTIFICATE : TOKEN);
        String inherited = UserText.pathWithoutComment(variables.getOrDefault(variable, ""));
        boolean isUnset = isOverridden || UserText.value(inherited).isEmpty();
        return chosen.getOrDefault(variable, isUnset ? "" : inherited);
    }

    /// @throws IllegalArgumentException with a sentence for the user if the values contradict each other
    public Credentials credentials(DowngradeGuard guard) {
        boolean hasToken = !file(TOKEN).isEmpty();
        List<String> files = List.of(file(CERTIFICATE), file(KEY), file(AUTHORITY));
        if (!String.join("", files).isEmpty()) {
            if (hasToken || files.contains("")) {
                throw new IllegalArgumentException(
                        "use either --token-file, or all of --client-cert, --client-key and --client-ca");
            }
            return Credentials.certificate(
                    UserText.path(files.get(0)), UserText.path(files.get(1)), UserText.path(files.get(2)));
        }
        if (hasToken) {
            return Credentials.token(UserText.path(file(TOKEN)));
        }
        return ACCESS.localCredentials(() -> LocalTokens.find(variables), guard);
    }

    /// Whether the variable of the HTTP clients selects the mode for laptops and tests.
    public boolean hasNoCluster() {
        return UserText.value(UserText.withoutComment(variables.getOrDefault("RUMOR_URL", "")))
                .equals("none");
    }

    /// Contains at least one address.
    ///
    /// @throws IllegalArgumentException with a sentence for the user
    public List<Address> nodes() {
        try {
            return namedNodes().isEmpty()
                    ? localNodes()
                    : Stream.of(namedNodes().split(",", -1))
                            .map(UserText::value)
                            .map(Address::parse)
                            .toList();
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(NODE + ": " + invalid.getMessage(), invalid);
        }
    }

    /// Where the local daemon listens now, according to its data directory. Empty if the variable names a node, or
    /// if no such directory exists.
    public List<Address> localDaemon() {
        return !namedNodes().isEmpty() || LocalTokens.find(variables).isEmpty() ? List.of() : localNodes();
    }

    private String namedNodes() {
        return UserText.value(UserText.withoutComment(variables.getOrDefault(NODE, "")));
    }

    /// The nodes to use if the user names none. A secured node often listens on an address other than 127.0.0.1.
    private List<Address> localNodes() {
        List<Token> local = LocalTokens.find(variables);
        if (local.size() == 1
                && !variables.getOrDefault(LocalTokens.DATA_DIR_VARIABLE, "").isEmpty()) {
            return List.of(addressOf(local.get(0)).orElse(DEFAULT));
        }
        Set<Address> addresses = new LinkedHashSet<>(List.of(DEFAULT));
        for (Token each : local) {
            addressOf(each).filter(node -> node.port() == DEFAULT.port()).ifPresent(addresses::add);
        }
        // With several candidates, a client must not reach a node that the user did not mean.
        return addresses.size() == 2 ? List.copyOf(addresses) : List.of(DEFAULT);
    }

    private static Optional<Address> addressOf(Token token) {
        return token.node().map(node -> new Address(node.host(), node.port()));
    }
}
