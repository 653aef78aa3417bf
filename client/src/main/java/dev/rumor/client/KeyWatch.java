package dev.rumor.client;

import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.StreamLease;
import dev.rumor.client.wire.CursorTracker;
import dev.rumor.proto.client.v2.GateReport;
import dev.rumor.proto.client.v2.WatchRequest;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Consumer;

/// Returns keys with their values, and then their changes, see [RumorClient#watch]. If the connection to a node is
/// lost, the watch continues at another node. It misses no change, and does not repeat the changes of the
/// 100,000 keys that have changed last, except after a [KeyEvent.Reset].
///
/// A slow application does not receive every value, but always the newest value of each key.
///
/// Use a watch on one thread. Only [#close], [#reconnect] and the reports of a gate may be called on another thread.
public final class KeyWatch implements Iterator<KeyEvent>, AutoCloseable {

    /// A node keeps no more of an output.
    private static final int MAX_OUTPUT_CHARACTERS = 2_000;

    private final String prefix;
    private final Reconnector<KeyReader> reconnector;
    private CursorTracker position;
    private boolean hasStarted;
    private boolean needsReset;

    /// Whether the application has received a change or a reset that the cursor does not describe.
    private boolean isPastCursor;

    private final DeliveredChanges delivered = new DeliveredChanges();

    /// The event that [#next] returns; null if it was not received yet.
    private KeyEvent received;

    /// The name of the gate; empty if this watch is none.
    private String gate = "";

    private boolean sharesOutput;

    private Consumer<Connection> prepare = connection -> {};

    /// The parts of the prefix that the client may get, as a node has last named them; empty for the whole prefix.
    private List<String> readable = List.of();

    private List<String> returnedReadable = List.of();

    /// Null unless this is the watch of a job.
    private WatchRequest.Job job;

    private boolean isLeased;

    private final ScopeSender scopes = new ScopeSender();
    private LocalHost host;
    private volatile LocalHost returnedHost;

    KeyWatch(
            String prefix,
            String cursor,
            List<Address> nodes,
            ConnectOptions connect,
            ClientIdentity identity,
            Consumer<String> log) {
        this.prefix = Arguments.required(prefix, "prefix");
        this.position = new CursorTracker(cursor == null ? "" : cursor);
        this.reconnector =
                new Reconnector<>(nodes, connect, Arguments.required(identity, "identity"), log, this::start);
    }

    /// Connects to the first node that can be reached.
    ///
    /// @param cursor see [RumorClient#watch]
    /// @param nodes one or more nodes of the same cluster
    /// @param timeout as in [RumorClient#connect]
    /// @param log called with a message when a connection is lost, and when the watch continues; may be null
    /// @throws RumorException if no node can be reached, or if the cursor is invalid
    public static KeyWatch open(
            String prefix, String cursor, List<Address> nodes, Duration timeout, Consumer<String> log) {
        return open(prefix, cursor, nodes, ConnectOptions.of(timeout), log);
    }

    /// Like [#open(String, String, List, Duration, Consumer)], but the nodes can use encryption.
    public static KeyWatch open(
            String prefix, String cursor, List<Address> nodes, ConnectOptions connect, Consumer<String> log) {
        return open(prefix, cursor, nodes, connect, ClientIdentity.UNNAMED, log);
    }

    /// Like [#open(String, String, List, ConnectOptions, Consumer)], and states who watches.
    public static KeyWatch open(
            String prefix,
            String cursor,
            List<Address> nodes,
            ConnectOptions connect,
            ClientIdentity identity,
            Consumer<String> log) {
        KeyWatch watch = new KeyWatch(prefix, cursor, nodes, connect, identity, log);
        watch.reconnector.open();
        return watch;
    }

    /// Opens a watch that is a gate of rollouts. Its member becomes healthy only after the application has applied
    /// the staged values. Call [#reportSuccess] or [#reportFailure] after each [KeyEvent.Live].
    ///
    /// @param name describes the application in the reason of a failure, and among the users of the keys
    public static KeyWatch openGate(
            String prefix, String name, List<Address> nodes, ConnectOptions connect, Consumer<String> log) {
        return openGate(prefix, name, nodes, connect, log, false);
    }

    /// @param sharesOutput whether each client that may get the whole prefix sees the output of a failure, and not
    ///     only admins
    public static KeyWatch openGate(
            String prefix,
            String name,
            List<Address> nodes,
            ConnectOptions connect,
            Consumer<String> log,
            boolean sharesOutput) {
        if (Arguments.required(name, "name").isEmpty()) {
            throw new IllegalArgumentException("a gate needs a name");
        }
        return new KeyWatch(prefix, "", nodes, connect, ClientIdentity.UNNAMED, log)
                .connect(name, sharesOutput, connection -> {});
    }

    /// @param preparation gets each connection before the watch uses it
    KeyWatch connect(String gateName, boolean isShared, Consumer<Connection> preparation) {
        gate = Arguments.required(gateName, "gate");
        sharesOutput = isShared;
        prepare = preparation;
        reconnector.open();
        return this;
    }

    KeyWatch connect(WatchRequest.Job watched, ClientProcess process, Consumer<Connection> preparation) {
        job = watched;
        isLeased = process.lease() != ClientProcess.Lease.NONE;
        reconnector.standFor(isLeased ? process.id() : 0);
        connect("", false, preparation);
        returnedHost = host;
        return this;
    }

    /// Names the keys that had a part in the output of this job, see [WatchReporter#openJob]. Call it before each
    /// report of a result: a success tests only these keys. A very large scope counts as all names. It has no
    /// effect on a job that is no gate.
    public void reportScope(KeyScope scope) {
        Arguments.required(scope, "scope");
        if (job == null) {
            throw new IllegalStateException("this watch is not a job; use WatchReporter.openJob");
        }
        if (job.getGate()) {
            scopes.report(scope);
        }
    }

    /// The daemon that has sent the last event of [#next], or the first daemon before any event. Empty unless this
    /// is the watch of a job.
    public Optional<LocalHost> host() {
        return Optional.ofNullable(returnedHost);
    }

    /// The application has applied all changes up to this cursor, see [#openGate].
    public void reportSuccess(String cursor) {
        report(cursor, GateReport.newBuilder());
    }

    /// The application cannot use the values at this cursor, so their rollouts fail.
    ///
    /// @param reason is stored on all members
    public void reportFailure(String cursor, String reason) {
        reportFailure(cursor, reason, "");
    }

    /// Like [#reportFailure(String, String)], with details that only this node keeps. It shows them to admins.
    ///
    /// @param output the last lines of a command; of a long text, the node keeps the end
    public void reportFailure(String cursor, String reason, String output) {
        Arguments.required(reason, "reason");
        String end =
                Arguments.required(output, "output").substring(Math.max(0, output.length() - MAX_OUTPUT_CHARACTERS));
        report(cursor, GateReport.newBuilder().setFailure(reason).setOutput(end));
    }

    /// Fails only the rollouts of these keys, unless there are none.
    void reportRefusal(String cursor, String reason, List<String> keys) {
        report(cursor, GateReport.newBuilder().setFailure(reason).addAllRefused(keys));
    }

    private void report(String cursor, GateReport.Builder report) {
        if (job == null ? gate.isEmpty() : !job.getGate()) {
            throw new IllegalStateException("this watch is not a gate; use openGate");
        }
        reconnector.current().report(report.setCursor(Arguments.required(cursor, "cursor")));
    }

    private KeyReader start(Connection connection) {
        prepare.accept(connection);
        // The next node may lack the changes after the cursor, and would then never replace them.
        position = isPastCursor ? new CursorTracker("") : position;
        String cursor = position.cursor();
        // Without a cursor, the node sends all values again, but not the keys that were deleted in the meantime.
        needsReset = hasStarted && cursor.isEmpty();
        WatchRequest.Builder request =
                WatchRequest.newBuilder().setPrefix(prefix).setAfter(cursor).setCursorSuffixes(true);
        if (job != null) {
            host = connection.host();
            scopes.connected(connection);
            request.setJob(job);
            if (job.getPrefixesCount() == 0) {
                request.clearAfter(); // an old cursor could cause a wait and a reset
            }
        }
        KeyReader reader = KeyReader.start(
                connection, request.setFollow(true).setGate(gate).setShareOutput(sharesOutput));
        reader.receive();
        if (isLeased) {
            connection.keepRenewingLease();
        }
        return reader;
    }

    /// Waits for the next event. Returns false when the watch was closed.
    ///
    /// @throws RumorException if a node refuses the request permanently
    @Override
    public boolean hasNext() {
        while (received == null && reconnector.call(KeyReader::hasNext)) {
            receive();
        }
        return received != null;
    }

    private void receive() {
        KeyEvent event =
                needsReset ? new KeyEvent.Reset() : reconnector.current().next();
        hasStarted = true;
        needsReset = false;
        if (event instanceof KeyEvent.Live live) {
            position.update(live.cursor());
            readable = reconnector.current().readable();
        }
        isPastCursor = event instanceof KeyEvent.Conflict ? isPastCursor : !(event instanceof KeyEvent.Live);
        received = delivered.add(event) ? event : null;
    }

    @Override
    public KeyEvent next() {
        KeyEvent next = take();
        return next instanceof KeyEvent.Live ? new KeyEvent.Live(position.cursor()) : next;
    }

    /// Like [#next], but with the cursors of [Subscription#nextWithSuffix].
    public KeyEvent nextWithSuffix() {
        KeyEvent next = take();
        return next instanceof KeyEvent.Live ? new KeyEvent.Live(position.cursorOrSuffix()) : next;
    }

    private KeyEvent take() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        KeyEvent next = received;
        received = null;
        returnedReadable = readable;
        returnedHost = host;
        return next;
    }

    /// The parts of the prefix that the client may get, at the last [KeyEvent.Live] that [#next] has returned. Keys
    /// outside of them can exist, also after a [KeyEvent.Reset]. A job may get all keys of a prefix that starts
    /// with one of the parts.
    public List<String> readablePrefixes() {
        if (!returnedReadable.isEmpty()) {
            return returnedReadable;
        }
        return job == null ? List.of(prefix) : List.copyOf(job.getPrefixesList());
    }

    /// Whether [#next] returns without waiting.
    public boolean isReady() {
        while (received == null && reconnector.current().isReady()) {
            receive();
        }
        return received != null;
    }

    /// Any thread can call this method.
    StreamLease lease() {
        return reconnector.current().lease();
    }

    /// Replaces the connection, for example to use a renewed certificate. The watch continues as after a lost
    /// connection, so [#hasNext] fails if the node refuses the new credentials.
    public void reconnect(ConnectOptions connect) {
        reconnector.renew(connect);
    }

    /// Ends the watch. If [#hasNext] is waiting on another thread, it returns false.
    @Override
    public void close() {
        reconnector.close();
    }
}
