package dev.rumor.trial.history;

import dev.rumor.protocol.message.Message;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.peers.PeerCodec;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;

/// Proxies on the loopback interface that carry all connections between the daemons, so that partitions need no
/// privileges. Each daemon advertises its proxy. The first frame of a connection names the daemon that has opened
/// it. With TLS, that name is empty.
public final class Network implements AutoCloseable {

    private static final int HEADER_BYTES = Framing.PREFACE_BYTES + Framing.LENGTH_BYTES;
    private static final byte TLS_HANDSHAKE = 22;

    /// Separates pairs of daemons. New connections between them fail.
    public static final class Partition {
        private final BiPredicate<String, String> separates;

        private Partition(BiPredicate<String, String> separates) {
            this.separates = separates;
        }

        private boolean blocks(Link link) {
            return separates.test(link.from, link.to) || separates.test(link.to, link.from);
        }
    }

    private record Link(String from, String to, Socket accepted, Socket dialled) {

        void close() {
            closeSocket(accepted);
            closeSocket(dialled);
        }
    }

    private final List<ServerSocket> servers = new ArrayList<>();
    private final Set<Link> links = new HashSet<>();
    private final Set<Partition> partitions = new HashSet<>();
    private final AtomicLong bytes = new AtomicLong();
    private boolean isClosed;

    /// Returns the port of a new proxy for the daemon that listens on `port`.
    public synchronized int addProxy(String daemon, int port) {
        try {
            ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            servers.add(server);
            Thread.ofVirtual().start(() -> accept(server, daemon, port));
            return server.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// @param isSilent whether existing connections remain open, and deliver their data when the partition ends
    public synchronized Partition partition(BiPredicate<String, String> separates, boolean isSilent) {
        Partition partition = new Partition(separates);
        partitions.add(partition);
        if (!isSilent) {
            links.stream().filter(partition::blocks).forEach(Link::close);
        }
        return partition;
    }

    public synchronized void heal(Partition partition) {
        partitions.remove(partition);
        notifyAll();
    }

    /// The traffic of all proxies in both directions, without the first bytes of each connection.
    public long bytes() {
        return bytes.get();
    }

    private void accept(ServerSocket server, String daemon, int port) {
        try {
            while (true) {
                Socket accepted = server.accept();
                Thread.ofVirtual().start(() -> connect(accepted, daemon, port));
            }
        } catch (IOException e) {
            if (!server.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void connect(Socket accepted, String daemon, int port) {
        try (accepted;
                Socket dialled = new Socket(InetAddress.getLoopbackAddress(), port)) {
            accepted.setTcpNoDelay(true);
            dialled.setTcpNoDelay(true);
            byte[] header = read(accepted.getInputStream(), HEADER_BYTES);
            boolean isTls = header[0] == TLS_HANDSHAKE;
            byte[] frame = read(
                    accepted.getInputStream(),
                    isTls ? 0 : ByteBuffer.wrap(header).getInt(Framing.PREFACE_BYTES));
            Link link = new Link(isTls ? "" : sender(frame), daemon, accepted, dialled);
            if (admit(link)) {
                Thread.ofVirtual().start(() -> forward(link, dialled, accepted));
                dialled.getOutputStream().write(header);
                dialled.getOutputStream().write(frame);
                forward(link, accepted, dialled);
            }
        } catch (IOException daemonIsDown) {
            // The other daemon sees a closed connection, and connects again.
        }
    }

    private static byte[] read(InputStream in, int count) throws IOException {
        byte[] bytes = in.readNBytes(count);
        if (bytes.length < count) {
            throw new IOException("the connection ended before its first frame");
        }
        return bytes;
    }

    private static String sender(byte[] frame) {
        try {
            return switch (PeerCodec.decode(ByteBuffer.wrap(frame))) {
                case Message.Hello hello -> hello.origin().name();
                case Message.DirectoryQuery query -> query.origin().name();
                case Message other -> throw new IllegalStateException("a connection began with " + other);
            };
        } catch (MalformedException e) {
            throw new IllegalStateException("a connection began with an invalid frame", e);
        }
    }

    private synchronized boolean admit(Link link) {
        return !isClosed && !isBlocked(link) && links.add(link);
    }

    private boolean isBlocked(Link link) {
        return partitions.stream().anyMatch(partition -> partition.blocks(link));
    }

    /// A silent partition also delays the end of the stream.
    private void forward(Link link, Socket from, Socket to) {
        byte[] buffer = new byte[16 << 10];
        try {
            for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
                awaitHealing(link);
                bytes.addAndGet(count);
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException broken) {
            // Same as the end of the stream.
        }
        awaitHealing(link);
        remove(link);
    }

    private synchronized void awaitHealing(Link link) {
        try {
            while (!isClosed && isBlocked(link)) {
                wait();
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private synchronized void remove(Link link) {
        links.remove(link);
        link.close();
    }

    private static void closeSocket(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        servers.forEach(Network::closeSocket);
        links.forEach(Link::close);
        notifyAll();
    }
}
