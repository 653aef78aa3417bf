package dev.rumor.client;

import dev.rumor.client.security.UnknownNodeException;
import dev.rumor.client.wire.Library;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Reads from one node at a time, and continues at another node when the connection is lost.
final class Reconnector<R extends AutoCloseable> {

    private static final Duration MIN_PAUSE = Duration.ofMillis(100);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(2);

    /// Waits count a process with a lease, so it must return soon after its daemon.
    private static final Duration MAX_LEASED_PAUSE = Duration.ofMillis(400);

    private static final Duration LOG_DELAY = Duration.ofSeconds(6);
    private static final Duration TOKEN_PAUSE = Duration.ofSeconds(1);

    private List<Address> nodes;
    private volatile ConnectOptions options;
    private final ClientIdentity identity;
    private final Consumer<String> log;
    private final Function<Connection, R> start;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean isRenewing;
    private long process;
    private int currentNode;
    private volatile R reader;
    private volatile Connection connection;

    /// @param start starts to read at the position of the application, and waits for the first reply
    Reconnector(
            List<Address> nodes,
            ConnectOptions options,
            ClientIdentity identity,
            Consumer<String> log,
            Function<Connection, R> start) {
        Library.checkProtobuf();
        this.nodes = List.copyOf(Arguments.allRequired(nodes, "nodes"));
        this.options = Arguments.required(options, "connect");
        this.identity = identity;
        this.log = log == null ? message -> {} : log;
        this.start = start;
    }

    /// Names the process in each attempt, so that it counts while a node refuses it. Call this before [#open].
    void standFor(long id) {
        process = id;
    }

    /// Connects to the first node that can be reached.
    ///
    /// @throws RumorException if no node can be reached, or if a node refuses the request permanently
    void open() {
        RumorException failure = connect();
        if (failure != null) {
            throw failure;
        }
    }

    /// Tries each node once, starting with the current one.
    ///
    /// @return null after a success; otherwise the error of a node that the token does not know, or the first error
    private RumorException connect() {
        RumorException first = null;
        for (int attempts = 0; attempts < nodes.size(); attempts++) {
            try {
                connection = Connection.open(nodes.get(currentNode), options, identity, process);
                if (isClosed()) {
                    connection.close();
                }
                reader = start.apply(connection);
                return null;
            } catch (RumorException e) {
                throwIfPermanent(e);
                first = first == null || isUnknownNode(e) ? e : first;
                currentNode = (currentNode + 1) % nodes.size();
            }
        }
        return first;
    }

    /// Calls a function that waits for the node, and repeats it after each reconnect. Returns false when this
    /// object was closed.
    boolean call(Predicate<R> function) {
        while (!isClosed()) {
            try {
                return function.test(reader);
            } catch (RumorException e) {
                reconnect(e);
            }
        }
        return false;
    }

    private void reconnect(RumorException reason) {
        connection.close();
        if (isClosed()) {
            return;
        }
        if (isRenewing) {
            isRenewing = false;
            if (connect() == null) {
                return;
            }
        }
        throwIfPermanent(reason);
        currentNode = (currentNode + 1) % nodes.size();
        log.accept(reason.getMessage() + "; trying " + (nodes.size() == 1 ? "again" : nodes.get(currentNode)));
        awaitNode();
        if (!isClosed()) {
            log.accept("continuing at " + nodes.get(currentNode));
        }
    }

    private void awaitNode() {
        Duration waited = Duration.ZERO;
        Duration unknownFor = Duration.ZERO;
        boolean hasLogged = false;
        Duration pause = MIN_PAUSE;
        for (RumorException failure = connectAgain(); failure != null && !awaitClose(pause); failure = connectAgain()) {
            waited = waited.plus(pause);
            unknownFor = isUnknownNode(failure) ? unknownFor.plus(pause) : Duration.ZERO;
            if (unknownFor.compareTo(UnknownNodeException.retryTime(options.timeout())) > 0) {
                throw failure;
            }
            // The first line has only said that the connection was lost.
            if (!hasLogged && waited.compareTo(LOG_DELAY) >= 0 && !(failure.getCause() instanceof ConnectException)) {
                hasLogged = true;
                log.accept(failure.getMessage() + "; trying again");
            }
            pause = pause.compareTo(process == 0 ? MAX_PAUSE : MAX_LEASED_PAUSE) < 0 ? pause.multipliedBy(2) : pause;
        }
    }

    /// A daemon with a new data directory opens its port before it writes its local token.
    private RumorException connectAgain() {
        followLocalNode();
        try {
            return connect();
        } catch (RumorException failure) {
            if (failure.code() != ErrorCode.DENIED) {
                throw failure;
            }
            return awaitClose(TOKEN_PAUSE) ? failure : connect();
        }
    }

    /// Where the local daemon listens now; empty if the user has named a node.
    private List<Address> localNodes() {
        return options.credentials() == null ? List.of() : options.credentials().localNodes();
    }

    private void followLocalNode() {
        List<Address> local = localNodes();
        if (!nodes.containsAll(local)) {
            nodes = Stream.concat(local.stream(), nodes.stream()).distinct().toList();
            currentNode = 0;
        }
    }

    private static boolean isUnknownNode(RumorException failure) {
        return failure.getCause() instanceof UnknownNodeException;
    }

    private static void throwIfPermanent(RumorException failure) {
        if (!failure.isTemporary()) {
            throw failure;
        }
    }

    /// @return true if this object is closed during the pause
    private boolean awaitClose(Duration pause) {
        try {
            return closed.await(pause.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RumorException.failed("interrupted while waiting for a daemon");
        }
    }

    /// Makes [#call] connect again, first to the same node. Can be called on any thread.
    void renew(ConnectOptions newOptions) {
        options = Arguments.required(newOptions, "connect");
        isRenewing = true;
        connection.close();
    }

    /// The reader at the current node.
    R current() {
        return reader;
    }

    boolean isClosed() {
        return closed.getCount() == 0;
    }

    void close() {
        closed.countDown();
        connection.close();
    }
}
