package dev.rumor.client;

import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.internal.CallDeadline;
import dev.rumor.client.internal.ClientEnvironment;
import dev.rumor.client.internal.DaemonThreads;
import dev.rumor.client.internal.DowngradeGuard;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Chooses the daemon of a [RumorClient], and replaces the connection of its requests after a loss. It stays with the
/// first daemon that answers, because services, consumers and the order of records belong to one daemon.
@NullMarked
final class Connector {

    private static final Supplier<List<Address>> NO_CLUSTER = () -> {
        throw RumorException.of(ErrorCode.INVALID, "this request needs a daemon, but RUMOR_URL is none");
    };

    final ConnectOptions options;
    final ClientIdentity identity;
    private final Supplier<List<Address>> candidates;

    /// Null before the first connection.
    private volatile @Nullable PendingRequests requests;

    /// Null unless a new connection is on its way.
    private @Nullable CompletableFuture<PendingRequests> connecting;

    private boolean isClosed;
    private boolean isPinned;

    /// @param candidates is asked until a daemon has answered, because a local one can appear at another address
    Connector(Supplier<List<Address>> candidates, ConnectOptions options, ClientIdentity identity) {
        this.candidates = candidates;
        this.options = options;
        this.identity = identity;
    }

    /// @throws IllegalArgumentException if a variable is invalid
    static Connector of(Map<String, String> variables) {
        var environment = new ClientEnvironment(variables, Map.of());
        Duration timeout = Duration.ofSeconds(10);
        if (environment.hasNoCluster()) {
            return new Connector(NO_CLUSTER, ConnectOptions.of(timeout), ClientIdentity.UNNAMED);
        }
        environment.nodes(); // an invalid address must not fail only the first request
        Credentials credentials = environment.credentials(new DowngradeGuard(variables, environment::nodes));
        var options = new ConnectOptions(timeout, credentials.following(environment::localDaemon));
        return new Connector(environment::nodes, options, ClientIdentity.UNNAMED);
    }

    boolean hasCluster() {
        return candidates != NO_CLUSTER;
    }

    /// Connects only if no daemon is chosen yet.
    Address address() {
        PendingRequests last = requests;
        return options.follow((last == null ? requests(null) : last).address());
    }

    /// Opens a connection that is not shared.
    Connection open() {
        return Connection.open(address(), options, identity);
    }

    /// Gives up the lease of a process. The shared connection could be closed or busy.
    void end(ClientProcess process) {
        ClientRequest.Builder request = ClientRequest.newBuilder();
        request.getEndProcessBuilder().setProcess(process.id());
        try (Connection own = open()) {
            own.start(request);
            own.next(ClientReply.AnsweredCase.END_PROCESS, false, reply -> reply);
        }
    }

    /// @param deadline null for a call without one
    PendingRequests requests(@Nullable CallDeadline deadline) {
        return RumorClient.await(
                deadline == null
                        ? connection()
                        : deadline.limit(
                                connection(),
                                () -> RumorException.timedOut(
                                        ErrorCode.UNREACHABLE, nodes().get(0), deadline.within())));
    }

    /// Another thread connects, so that each caller can give up at its own deadline.
    private synchronized CompletableFuture<PendingRequests> connection() {
        PendingRequests last = requests;
        if (isClosed) {
            throw RumorException.failed("the client was closed");
        } else if (connecting == null && last != null && (isPinned || !last.isLost())) {
            return CompletableFuture.completedFuture(last);
        }
        connecting = connecting == null ? CompletableFuture.supplyAsync(this::connect, DaemonThreads.POOL) : connecting;
        return connecting;
    }

    private List<Address> nodes() {
        return requests == null ? candidates.get() : List.of(address());
    }

    PendingRequests connect() {
        try {
            closeRequests();
            List<Address> nodes = nodes();
            for (int k = 0; ; k++) {
                try {
                    Connection connection = Connection.open(nodes.get(k), options, identity);
                    connection.awaitVersions();
                    requests = new PendingRequests(connection).start();
                    return requests;
                } catch (RumorException failure) {
                    if (k == nodes.size() - 1) {
                        throw failure.withoutEffect();
                    }
                }
            }
        } finally {
            synchronized (this) {
                connecting = null;
                if (isClosed) {
                    closeRequests();
                }
            }
        }
    }

    private void closeRequests() {
        Optional.ofNullable(requests).ifPresent(PendingRequests::close);
    }

    /// See [dev.rumor.client.internal.ClientAccess#pinConnection].
    synchronized void pin() {
        isPinned = true;
    }

    synchronized boolean isClosed() {
        return isClosed;
    }

    void close() {
        synchronized (this) {
            isClosed = true;
        }
        closeRequests();
    }
}
