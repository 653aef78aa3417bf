package dev.rumor.client;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// Reads from one node at a time, and continues at another node when the connection is lost.
final class Reconnector<R extends AutoCloseable> {

    private static final Duration MIN_PAUSE = Duration.ofMillis(100);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(2);

    private final List<Address> nodes;
    private volatile ConnectOptions options;
    private final Consumer<String> log;
    private final Function<Connection, R> start;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean isRenewing;
    private int currentNode;
    private volatile R reader;
    private volatile Connection connection;

    /// @param start starts to read at the position of the application, and waits for the first reply
    Reconnector(List<Address> nodes, ConnectOptions options, Consumer<String> log, Function<Connection, R> start) {
        this.nodes = List.copyOf(Arguments.allRequired(nodes, "nodes"));
        this.options = Arguments.required(options, "connect");
        this.log = log == null ? message -> {} : log;
        this.start = start;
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
    /// @return the first error if all attempts failed, otherwise null
    private RumorException connect() {
        RumorException first = null;
        for (int attempts = 0; attempts < nodes.size(); attempts++) {
            try {
                connection = Connection.open(nodes.get(currentNode), options);
                if (isClosed()) {
                    connection.close();
                }
                reader = start.apply(connection);
                return null;
            } catch (RumorException e) {
                throwIfPermanent(e);
                first = first == null ? e : first;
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
        Duration pause = MIN_PAUSE;
        while (connect() != null && !awaitClose(pause)) {
            pause = pause.compareTo(MAX_PAUSE) < 0 ? pause.multipliedBy(2) : pause;
        }
        if (!isClosed()) {
            log.accept("continuing at " + nodes.get(currentNode));
        }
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
