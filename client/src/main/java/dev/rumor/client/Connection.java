package dev.rumor.client;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.StreamLease;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.wire.Labels;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.Failure;
import dev.rumor.proto.client.v2.LeaseReply;
import dev.rumor.proto.client.v2.VersionsReply;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/// A connection to a daemon. It sends requests and receives replies, as defined in client.proto. Several threads
/// can send while one thread receives.
final class Connection implements AutoCloseable {

    /// The protocol does not permit larger frames.
    static final int MAX_FRAME_BYTES = 9 << 20;

    /// If a read waits for new data, the daemon sends an empty reply after this time.
    static final Duration MAX_PAUSE = Duration.ofSeconds(2);

    static final byte[] PREFACE = "RUMC".getBytes(StandardCharsets.US_ASCII);

    /// An HTTP response starts with these four bytes, which the client reads as the length of a frame.
    static final int HTTP_LENGTH = 'H' << 24 | 'T' << 16 | 'T' << 8 | 'P';

    static final String HTTP_ADVICE = "answered with HTTP: use the port of --listen, 7400 by default";

    private static final int BUFFER_BYTES = 64 << 10;

    /// A node ends a handshake after five seconds. On a busy host, the first handshake of a process can take longer,
    /// because it loads the classes for TLS. The client then tries once more.
    private static final long SLOW_HANDSHAKE_NANOS = 4_000_000_000L;

    /// No other request of a connection has this id.
    private static final long LEASE_REQUEST = -2;

    /// Ends with this connection.
    final StreamLease lease = new StreamLease();

    private final Address address;
    private final Duration timeout;
    private final Socket socket;
    private final DataInputStream in;
    private final OutputStream out;
    private final ReentrantLock sendLock = new ReentrantLock();

    /// Whether the daemon ends a temporary consumer or job soon after this connection.
    private volatile boolean standsForProcess;

    /// Null until the daemon has answered the first request.
    private volatile VersionsReply versions;

    /// @param socket the TCP or Unix socket; [#close] uses it, because a TLS socket waits for blocked writers
    /// @param data the same socket, or the TLS socket on top of it
    private Connection(Address address, Duration timeout, Socket socket, Socket data) throws IOException {
        this.address = address;
        this.timeout = timeout;
        this.socket = socket;
        this.in = new DataInputStream(new BufferedInputStream(data.getInputStream(), BUFFER_BYTES));
        this.out = data.getOutputStream();
    }

    static Connection open(Address address, ConnectOptions options, ClientIdentity identity) {
        return open(address, options, identity, 0);
    }

    /// Tries all IP addresses of the host in turn, each for at most `timeout`.
    ///
    /// @param process the id of a process that runs on if the daemon refuses its credentials; otherwise 0
    static Connection open(Address address, ConnectOptions options, ClientIdentity identity, long process) {
        Duration timeout = options.timeout();
        IOException first = null;
        for (InetAddress each : resolve(address)) {
            try {
                Connection connection = open(address, each, options, process);
                connection.sendVersion(identity);
                return connection;
            } catch (IOException e) {
                first = first == null ? e : first;
            }
        }
        if (first instanceof SocketTimeoutException) {
            throw RumorException.timedOut(ErrorCode.UNREACHABLE, address, timeout);
        }
        String hint = first instanceof ConnectException ? "; is a daemon running there?" : "";
        throw RumorException.unreachable(
                ErrorCode.UNREACHABLE, "cannot reach " + address + ": " + reason(first) + hint, first);
    }

    private static InetAddress[] resolve(Address address) {
        try {
            return InetAddress.getAllByName(address.host());
        } catch (UnknownHostException e) {
            throw RumorException.unreachable(ErrorCode.UNREACHABLE, "cannot reach " + address + ": unknown host", e);
        }
    }

    private static Connection open(Address address, InetAddress host, ConnectOptions options, long process)
            throws IOException {
        Optional<Path> token = options.credentials() == null
                ? Optional.empty()
                : options.credentials().localTokenOf(address, host);
        Optional<Socket> local = token.isEmpty()
                ? Optional.empty()
                : UnixSocket.open(token.get(), Math.toIntExact(options.timeout().toMillis()));
        if (local.isEmpty()) {
            return open(address, new InetSocketAddress(host, address.port()), options, process, true);
        }
        options.credentials().connectedSecurely(address);
        return new Connection(address, options.timeout(), local.get(), local.get());
    }

    private static Connection open(
            Address address, InetSocketAddress target, ConnectOptions options, long process, boolean mayRetry)
            throws IOException {
        int timeoutMillis = Math.toIntExact(options.timeout().toMillis());
        long start = System.nanoTime();
        Socket socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            socket.connect(target, timeoutMillis);
            Socket data = socket;
            if (options.credentials() != null && options.credentials().appliesTo(address)) {
                socket.setSoTimeout(timeoutMillis);
                data = TlsSocket.open(socket, options.credentials(), process);
                options.credentials().connectedSecurely(address);
            }
            data.getOutputStream().write(PREFACE);
            return new Connection(address, options.timeout(), socket, data);
        } catch (IOException e) {
            socket.close();
            boolean wasSlow = socket.isConnected() && System.nanoTime() - start > SLOW_HANDSHAKE_NANOS;
            if (mayRetry && wasSlow && !(e instanceof SocketTimeoutException)) {
                return open(address, target, options, process, false);
            }
            if (e instanceof TlsSocket.NotEncryptedException
                    && options.credentials().isLocal()) {
                Optional<String> objection = options.credentials().objectionToPlain(address);
                if (objection.isPresent()) {
                    throw new IOException(e.getMessage() + "; " + objection.get(), e);
                }
                // The token belongs to another host, or its user has since started a daemon without security.
                return open(address, target, ConnectOptions.of(options.timeout()), process, false);
            }
            throw e;
        } catch (RumorException e) {
            socket.close();
            throw e;
        }
    }

    Address address() {
        return address;
    }

    private void sendVersion(ClientIdentity identity) {
        try {
            send(List.of(VersionExchange.firstRequest(identity)));
        } catch (IOException ignored) {
            // A daemon that refuses a connection first sends the reason, which the next read finds.
        }
    }

    /// Blocks if the daemon has stopped reading.
    void send(List<ClientRequest> requests) throws IOException {
        int size = 0;
        for (ClientRequest request : requests) {
            size += Integer.BYTES + request.getSerializedSize();
        }
        byte[] frames = new byte[size];
        CodedOutputStream encoder = CodedOutputStream.newInstance(frames);
        for (ClientRequest request : requests) {
            encoder.writeFixed32NoTag(Integer.reverseBytes(request.getSerializedSize())); // big endian
            request.writeTo(encoder);
        }
        sendLock.lock();
        try {
            out.write(frames);
        } finally {
            sendLock.unlock();
        }
    }

    /// Starts a read, whose replies [#next] returns. The connection is used for nothing else.
    void start(ClientRequest.Builder read) {
        try {
            send(List.of(read.setId(1).build()));
        } catch (IOException e) {
            close();
            throw connectionLost(e);
        }
    }

    /// Waits for the next reply to a read, and closes the connection if this fails.
    ///
    /// @param follows whether the read continues with new data. The daemon then also replies if there is none
    /// @param decode converts the reply
    <T> T next(ClientReply.AnsweredCase expected, boolean follows, Function<ClientReply, T> decode) {
        try {
            return decode.apply(checkReply(receive(follows ? MAX_PAUSE : Duration.ZERO), expected));
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /// Returns whether a reply, or the end of the connection, has arrived within this time.
    boolean awaitData(int millis) {
        try {
            socket.setSoTimeout(millis);
            in.mark(1);
            in.read();
            in.reset();
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (IOException e) {
            throw connectionLost(e);
        }
    }

    /// Waits for the next reply. Fails if the daemon sends nothing for longer than the timeout.
    ///
    /// @param extraTime added to the timeout, for requests that take longer
    ClientReply receive(Duration extraTime) {
        awaitVersions();
        ClientReply reply = receiveFrame(extraTime);
        while (reply.hasLease()) {
            LeaseReply answer = reply.getLease();
            lease.answered(answer.hasUntilMs() ? OptionalLong.of(answer.getUntilMs()) : OptionalLong.empty());
            reply = receiveFrame(extraTime);
        }
        return reply;
    }

    /// Call this after the first reply to a read. [#receive] passes the answers to the [#lease].
    void keepRenewingLease() {
        lease.keepRenewing(millis -> {
            ClientRequest.Builder signal = ClientRequest.newBuilder().setId(LEASE_REQUEST);
            signal.getConsumerSignalBuilder().setTimeMs(millis);
            try {
                send(List.of(signal.build()));
            } catch (IOException lost) {
                lease.end(); // the reading thread can be busy in the application
            }
        });
    }

    /// Waits for the answer to the first request, unless it has arrived. Closes the connection if this fails.
    VersionsReply awaitVersions() {
        try {
            if (versions == null) {
                versions = VersionExchange.check(address, receiveFrame(Duration.ZERO));
            }
            return versions;
        } catch (RumorException e) {
            close();
            throw e;
        }
    }

    /// Call this before a read. Closes the connection if the daemon cannot state the keys that the reader trusts.
    void requireSupport(TrustedOrigins origins) {
        if (!origins.keys().isEmpty() && !awaitVersions().getSignsRecords()) {
            close();
            throw RumorException.failed("cannot trust the key of an origin: " + address
                    + " runs without security, so no record has a signature; give the cluster a secret, or trust a"
                    + " name");
        }
    }

    /// Call this before the process starts a consumer or a job. An older daemon then gets no such request.
    void standFor(ClientProcess process) {
        awaitVersions();
        standsForProcess = process.isTemporary() && process.place().isEmpty();
    }

    LocalHost host() {
        VersionsReply.Host host = awaitVersions().getHost();
        return new LocalHost(host.getName(), host.getTagsMap());
    }

    private ClientReply receiveFrame(Duration extraTime) {
        Duration limit = timeout.plus(extraTime);
        try {
            socket.setSoTimeout(Math.toIntExact(limit.toMillis()));
            int size = in.readInt();
            if (size == HTTP_LENGTH) {
                throw RumorException.failed(address + " " + HTTP_ADVICE);
            }
            if (size < 0 || size > MAX_FRAME_BYTES) {
                throw protocolError("its frame has " + Integer.toUnsignedLong(size) + " bytes, and the limit is "
                        + MAX_FRAME_BYTES);
            }
            byte[] frame = new byte[size];
            in.readFully(frame);
            return ClientReply.parseFrom(frame);
        } catch (InvalidProtocolBufferException e) {
            throw protocolError("its frame is not a valid reply");
        } catch (SocketTimeoutException e) {
            announceReconnect();
            throw RumorException.timedOut(ErrorCode.OUTCOME_UNKNOWN, address, limit);
        } catch (EOFException e) {
            throw RumorException.unreachable(ErrorCode.OUTCOME_UNKNOWN, address + " closed the connection", e);
        } catch (IOException e) {
            throw connectionLost(e);
        }
    }

    /// A daemon that has only paused would otherwise take the end of the connection for the end of the process.
    /// This does not wait behind a blocked write.
    private void announceReconnect() {
        if (standsForProcess && sendLock.tryLock()) {
            try {
                ClientRequest.Builder signal = ClientRequest.newBuilder();
                signal.getConsumerSignalBuilder().setReconnects(true);
                send(List.of(signal.build()));
            } catch (IOException lost) {
                // The daemon has ended the connection itself.
            } finally {
                sendLock.unlock();
            }
        }
    }

    RumorException connectionLost(IOException e) {
        return RumorException.unreachable(
                ErrorCode.OUTCOME_UNKNOWN, "the connection to " + address + " was lost: " + reason(e), e);
    }

    private RumorException protocolError(String reason) {
        return RumorException.failed(address + " does not use rumor's client protocol: " + reason);
    }

    private static String reason(IOException e) {
        return e == null || e.getMessage() == null ? "no reason given" : e.getMessage();
    }

    /// Returns the reply if it has the expected type.
    ///
    /// @throws RumorException if the daemon refused the request
    static ClientReply checkReply(ClientReply reply, ClientReply.AnsweredCase expected) {
        if (reply.hasFailure()) {
            throw toException(reply.getFailure());
        }
        if (reply.getAnsweredCase() != expected) {
            throw RumorException.failed("the node sent an answer of the wrong type");
        }
        return reply;
    }

    static RumorException toException(Failure failure) {
        String message =
                failure.getText().isEmpty() ? "the node refused the request without a reason" : failure.getText();
        boolean temporary = failure.getCode() == Failure.Code.CODE_REFUSED;
        RumorException refused = RumorException.refused(errorCode(failure), message, failure.getRecord(), temporary);
        var value = failure.getValueRefusal();
        return failure.hasValueRefusal() ? refused.quoting(value.getKey(), value.getTextWithoutValue()) : refused;
    }

    @Override
    public void close() {
        lease.end();
        try {
            socket.close();
        } catch (IOException ignored) {
            // The connection is unusable in any case.
        }
    }

    /// A later daemon can send an error code that this client does not know.
    private static ErrorCode errorCode(Failure failure) {
        return Labels.find(ErrorCode.values(), failure.getError()).orElseGet(() -> switch (failure.getCode()) {
            case CODE_INVALID -> ErrorCode.INVALID;
            case CODE_UNSUPPORTED -> ErrorCode.NEEDS_UPGRADE;
            case CODE_UNKNOWN -> ErrorCode.NOT_KNOWN;
            case CODE_CONDITION_FAILED -> ErrorCode.CONDITION_FAILED;
            case CODE_REFUSED, CODE_UNSPECIFIED, UNRECOGNIZED -> ErrorCode.OUTCOME_UNKNOWN;
        });
    }
}
