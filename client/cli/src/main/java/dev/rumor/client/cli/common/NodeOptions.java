package dev.rumor.client.cli.common;

import dev.rumor.client.Address;
import dev.rumor.client.ClientIdentity;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.internal.ClientEnvironment;
import dev.rumor.client.internal.DowngradeGuard;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.UserText;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/// The options that every client command has: the node to connect to, the credentials, and the timeout.
public final class NodeOptions {

    private static final Duration RETRY_TIME = Duration.ofSeconds(2);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

    /// A busy daemon can need this long for a first handshake.
    private static final Duration MIN_TIMEOUT_OF_WAIT = Duration.ofSeconds(2);

    /// Picocli collects the values, because the option can be repeated.
    private final OptionSpec nodes = OptionSpec.builder("--node")
            .paramLabel("HOST[:PORT]")
            .type(List.class)
            .auxiliaryTypes(Address.class)
            .splitRegex(",")
            .converters(new CommandBuilder.Converter<>(text -> Address.parse(UserText.value(text))))
            .description("The node to connect to. Of several nodes, the command uses the first that it can reach. The "
                    + "default port is 7400. Default: $RUMOR_NODE, or 127.0.0.1.")
            .build();

    private Duration timeout;
    private final CredentialOptions credentials = new CredentialOptions(System.getenv());
    private final DowngradeGuard guard = new DowngradeGuard(System.getenv(), this::addresses);
    private CommandSpec spec;

    /// Adds these options after the command's own options.
    public CommandSpec addTo(CommandBuilder command) {
        credentials.addTo(command.option(nodes));
        spec = command.option(
                        OptionSpec.builder("--timeout")
                                .paramLabel("DURATION")
                                .defaultValue("10s")
                                .description("How long to wait for a connection and for each answer: 1ms to 24h, for "
                                        + "example 500ms, 2s or 1m. Default: ${DEFAULT-VALUE}."),
                        Quantity::parseTimeout,
                        value -> timeout = value)
                .spec();
        return spec;
    }

    /// The reads of this client do not make the host a user of the keys.
    public RumorClient connect() {
        return connect(ClientIdentity.INSPECTING);
    }

    public RumorClient connect(ClientIdentity identity) {
        return whenListening(() -> connectOnce(identity));
    }

    /// A command that passes values to a program or a file uses the keys. A person at a terminal only looks at them.
    public ClientIdentity identity(boolean isForPerson) {
        return new ClientIdentity("rumor " + spec.name(), isForPerson);
    }

    /// Opens a connection, and waits briefly for a daemon that is starting. A refused connection has carried no
    /// request, so nothing is sent twice.
    ///
    /// @param open must call [#addresses] and [#options] itself, because a new daemon writes its local token
    public <T> T whenListening(Supplier<T> open) {
        try {
            return open.get();
        } catch (RumorException failed) {
            if (!isRefused(failed)) {
                throw failed;
            }
            long deadline = System.nanoTime() + Math.min(timeout.toNanos(), RETRY_TIME.toNanos());
            while (deadline - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(Math.min(RETRY_PAUSE.toNanos(), deadline - System.nanoTime()));
                if (isListening()) {
                    return open.get();
                }
            }
            throw failed;
        }
    }

    /// Waits for any answer, because a daemon opens its port before it writes its local token.
    private boolean isListening() {
        try (RumorClient client = connectOnce(ClientIdentity.INSPECTING)) {
            client.status();
            return true;
        } catch (RumorException failed) {
            return !isRefused(failed);
        }
    }

    private static boolean isRefused(RumorException failure) {
        return failure.getCause() instanceof ConnectException;
    }

    RumorClient connectOnce(ClientIdentity identity) {
        List<Address> addresses = addresses();
        ConnectOptions options = options();
        for (Address each : addresses.subList(0, addresses.size() - 1)) {
            try {
                return RumorClient.connect(each, options, identity);
            } catch (RumorException failed) {
                // A command such as `leave` must not move to the next node only because this one is too old or too
                // busy. Of the other errors, only that of the last node is reported.
                if (failed.code() == ErrorCode.NEEDS_UPGRADE || failed.code() == ErrorCode.OVERLOADED) {
                    throw failed;
                }
            }
        }
        return RumorClient.connect(addresses.get(addresses.size() - 1), options, identity);
    }

    public ConnectOptions options() {
        try {
            return new ConnectOptions(
                    timeout, credentials.values().credentials(guard).following(this::localAddresses));
        } catch (IllegalArgumentException invalid) {
            throw new ParameterException(spec.commandLine(), invalid.getMessage());
        }
    }

    /// The environment in which another client command uses the same node. The map follows the local daemon to
    /// another address.
    public Map<String, String> environment() {
        List<Address> first = addresses();
        return new AbstractMap<>() {
            @Override
            public Set<Entry<String, String>> entrySet() {
                List<Address> local = localAddresses();
                List<Address> current = first.containsAll(local) ? first : local;
                Map<String, String> all = new HashMap<>(credentials.environment());
                all.put(
                        ClientEnvironment.NODE,
                        current.stream().map(Address::toString).collect(Collectors.joining(",")));
                return all.entrySet();
            }
        };
    }

    /// Where the local daemon listens now, according to its data directory. Empty if the user has named a node, or
    /// if no such directory exists.
    public List<Address> localAddresses() {
        return nodes.getValue() != null ? List.of() : credentials.values().localDaemon();
    }

    /// Empty unless the user has chosen a token.
    public Optional<Path> tokenFile() {
        return credentials.tokenFile();
    }

    /// Shortens the timeout to the time limit of a wait, so that a daemon that hangs before the wait does not outlast
    /// it. Call this before connecting.
    ///
    /// @param within zero without a wait
    public void endWithin(Duration within) {
        if (!within.isZero()) {
            timeout = Collections.min(List.of(timeout, Collections.max(List.of(within, MIN_TIMEOUT_OF_WAIT))));
        }
    }

    public Duration timeout() {
        return timeout;
    }

    /// Whether the user has listed several nodes. The default can be several addresses of the local daemon.
    public boolean namesSeveral() {
        return addresses().size() > 1
                && (nodes.getValue() != null
                        || System.getenv()
                                .getOrDefault(ClientEnvironment.NODE, "")
                                .contains(","));
    }

    /// Contains at least one address.
    public List<Address> addresses() {
        List<Address> chosen = nodes.getValue();
        return chosen == null ? defaultAddresses() : chosen;
    }

    private List<Address> defaultAddresses() {
        try {
            return credentials.values().nodes();
        } catch (IllegalArgumentException invalid) {
            throw new ParameterException(spec.commandLine(), invalid.getMessage());
        }
    }
}
