package dev.rumor.acceptance;

import dev.rumor.client.Address;
import dev.rumor.proto.client.v2.AttemptRequest;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.wire.frame.Framing;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;

/// Stands between a runner and its daemon, which has no secret. It holds back one message about an attempt, and all
/// that
/// follows it on that connection, so that a test can kill a process exactly there.
final class AttemptProxy implements AutoCloseable {

    enum Message {
        BEGINNING,
        REPLY_TO_BEGINNING,
        RESULT,
        REPLY_TO_RESULT
    }

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Address daemon;
    private final Optional<Message> held;
    private final long attempt;
    private volatile boolean isHolding;
    private volatile boolean hasSavedSuccess;

    /// @param attempt the number of the attempt whose message it holds
    AttemptProxy(Address daemon, Optional<Message> held, long attempt) throws IOException {
        this.daemon = daemon;
        this.held = held;
        this.attempt = attempt;
        Thread.ofVirtual().start(new FutureTask<>(this::accept));
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /// Whether it has held its message.
    boolean isHolding() {
        return isHolding;
    }

    /// Whether the daemon has confirmed that a success is on its disk.
    boolean hasSavedSuccess() {
        return hasSavedSuccess;
    }

    private Void accept() throws IOException {
        while (true) {
            Socket client = server.accept();
            Socket node = new Socket();
            sockets.addAll(List.of(client, node));
            try {
                node.connect(new InetSocketAddress(daemon.host(), daemon.port()));
            } catch (IOException down) {
                client.close();
                continue;
            }
            AtomicReference<AttemptRequest> asked = new AtomicReference<>();
            Thread.ofVirtual().start(() -> forward(client, node, true, asked));
            Thread.ofVirtual().start(() -> forward(node, client, false, asked));
        }
    }

    private void forward(Socket from, Socket to, boolean isRequest, AtomicReference<AttemptRequest> asked) {
        try (from;
                to) {
            DataInputStream in = new DataInputStream(from.getInputStream());
            OutputStream out = to.getOutputStream();
            out.write(in.readNBytes(isRequest ? Framing.PREFACE_BYTES : 0));
            while (true) {
                byte[] frame = in.readNBytes(in.readInt());
                if (holds(isRequest ? ofRequest(frame, asked) : ofReply(frame, asked), asked.get())) {
                    in.transferTo(OutputStream.nullOutputStream());
                    return;
                }
                out.write(ByteBuffer.allocate(Framing.LENGTH_BYTES + frame.length)
                        .putInt(frame.length)
                        .put(frame)
                        .array());
            }
        } catch (IOException ended) {
            // One side has died, and the other one sees the end of its connection.
        }
    }

    private synchronized boolean holds(Optional<Message> message, AttemptRequest request) {
        boolean holds = !isHolding && message.isPresent() && message.equals(held) && request.getNumber() == attempt;
        isHolding |= holds;
        return holds;
    }

    private static Optional<Message> ofRequest(byte[] frame, AtomicReference<AttemptRequest> asked) throws IOException {
        ClientRequest request = ClientRequest.parseFrom(frame);
        if (!request.hasAttempt()) {
            return Optional.empty();
        }
        asked.set(request.getAttempt());
        return kind(request.getAttempt(), Message.BEGINNING, Message.RESULT);
    }

    private Optional<Message> ofReply(byte[] frame, AtomicReference<AttemptRequest> asked) throws IOException {
        ClientReply reply = ClientReply.parseFrom(frame);
        if (!reply.hasAttempt()) {
            return Optional.empty();
        }
        hasSavedSuccess |= reply.getAttempt().getState().equals("saved")
                && asked.get().getEntry().getOutcome().equals("handled");
        return kind(asked.get(), Message.REPLY_TO_BEGINNING, Message.REPLY_TO_RESULT);
    }

    /// Empty for the report that a command still runs.
    private static Optional<Message> kind(AttemptRequest request, Message beginning, Message result) {
        return request.getConnection() != 0
                ? Optional.of(beginning)
                : Optional.of(result)
                        .filter(_ -> !request.getEntry().getOutcome().isEmpty());
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket each : sockets) {
            each.close();
        }
    }
}
