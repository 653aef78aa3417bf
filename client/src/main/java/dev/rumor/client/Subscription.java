package dev.rumor.client;

import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.wire.ContactChanges;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Consumer;

/// Reads records and then waits for new ones. A subscription returns each record once, and the records of one
/// origin in their order. If the connection to a node is lost, the subscription continues at another node, or at
/// the same node when it is available again, without missing or repeating records.
///
/// ```java
/// List<Address> nodes = List.of(Address.parse("127.0.0.1:7400"), Address.parse("127.0.0.1:7401"));
/// ReadOptions options = ReadOptions.after(cursor).topic("orders");
/// try (Subscription orders = Subscription.open(options, nodes, Duration.ofSeconds(10), System.err::println)) {
///     while (orders.hasNext()) {
///         ReadEvent event = orders.next();
///         if (event instanceof ReadEvent.Received received) {
///             handle(received.record(), received.cursor());
///         } else if (event instanceof ReadEvent.Gap gap) {
///             System.err.println("deleted before they were read: " + gap.records());
///         }
///     }
/// }
/// ```
///
/// To process every record exactly once, save the cursor and the result in the same database transaction.
///
/// The subscription keeps at most one batch (about 256 KiB) in memory. If the application is slow, the other
/// records remain in the log of the node. If the node deletes records before they are read, the subscription
/// returns a gap.
///
/// Use a subscription on one thread. Only [#close] may be called on another thread.
public final class Subscription implements Iterator<ReadEvent>, AutoCloseable {

    private final Reconnector<RecordReader> reconnector;
    private final TrustedOrigins origins;
    private final ContactChanges contact = new ContactChanges();
    private ReadOptions options;
    private long receivedRecords;

    private Subscription(
            ReadOptions options,
            TrustedOrigins origins,
            List<Address> nodes,
            ConnectOptions connect,
            Consumer<String> log) {
        this.origins = origins;
        this.options = Arguments.required(options, "options");
        this.reconnector = new Reconnector<>(nodes, connect, ClientIdentity.UNNAMED, log, this::start);
    }

    /// Connects to the first node that can be reached. With [ReadOptions#now], the subscription returns all
    /// records that are broadcast after this method has returned.
    ///
    /// @param nodes one or more nodes of the same cluster
    /// @param timeout as in [RumorClient#connect]
    /// @param log called with a message when a connection is lost, and when the subscription continues; may be null
    /// @throws RumorException if no node can be reached, or if the cursor is invalid
    public static Subscription open(ReadOptions options, List<Address> nodes, Duration timeout, Consumer<String> log) {
        return open(options, nodes, ConnectOptions.of(timeout), log);
    }

    /// Like [#open(ReadOptions, List, Duration, Consumer)], but the nodes can use encryption.
    public static Subscription open(
            ReadOptions options, List<Address> nodes, ConnectOptions connect, Consumer<String> log) {
        return open(options, TrustedOrigins.ANY, nodes, connect, log);
    }

    static Subscription open(
            ReadOptions options,
            TrustedOrigins origins,
            List<Address> nodes,
            ConnectOptions connect,
            Consumer<String> log) {
        Subscription subscription = new Subscription(options, origins, nodes, connect, log);
        subscription.reconnector.open();
        return subscription;
    }

    /// Continues after the last event.
    private RecordReader start(Connection connection) {
        if (reconnector.current() != null) {
            long limit = options.limit() == 0 ? 0 : options.limit() - receivedRecords;
            options = new ReadOptions(reconnector.current().cursor(), options.topic(), options.topics(), limit);
            receivedRecords = 0;
        }
        RecordReader reader = RecordReader.start(connection, options, true, contact, origins);
        reader.receive();
        return reader;
    }

    /// Waits for the next event. Returns false when the limit is reached or the subscription was closed.
    ///
    /// @throws RumorException if a node refuses the request permanently
    @Override
    public boolean hasNext() {
        return reconnector.call(RecordReader::hasNext);
    }

    @Override
    public ReadEvent next() {
        return next(false);
    }

    /// Like [#next], but its cost does not grow with the number of origins. If the cursor of the event begins with a
    /// comma, it is only a suffix: append it to the cursor that you have.
    public ReadEvent nextWithSuffix() {
        return next(true);
    }

    private ReadEvent next(boolean allowsSuffix) {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        ReadEvent next = reconnector.current().next(allowsSuffix);
        receivedRecords += next instanceof ReadEvent.Received ? 1 : 0;
        return next;
    }

    /// Whether [#next] returns without waiting.
    public boolean isReady() {
        return !reconnector.isClosed() && reconnector.current().isReady();
    }

    /// The position after the last event that [#next] returned. If the node has since skipped records of other
    /// topics, this position is later than the cursor of the event.
    public String cursor() {
        return reconnector.current().cursor();
    }

    /// Calls the listener when the node has no connection to another member, with the time since its last one, and
    /// with an empty value when it has one again. The calls occur during [#hasNext], within about two seconds.
    public void onContactChange(Consumer<Optional<Duration>> listener) {
        Arguments.required(listener, "listener");
        contact.setListener(listener);
    }

    /// Ends the subscription. If [#hasNext] is waiting on another thread, it returns false.
    @Override
    public void close() {
        reconnector.close();
    }
}
