package dev.rumor.client;

import dev.rumor.client.security.LocalSocket;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.NullMarked;

/// A connection to a [LocalSocket], with the methods of a socket that [Connection] needs. Java offers Unix sockets only
/// as channels, and a blocking channel has no timeout.
@NullMarked
final class UnixSocket extends Socket {

    /// A channel copies all offered bytes at each attempt, even if it can transfer only a few.
    private static final int MAX_TRANSFER_BYTES = 128 << 10;

    private final SocketChannel channel;
    private final Selector readable;
    private final Selector writable;
    private volatile int timeoutMillis;

    private UnixSocket(SocketChannel channel, int timeoutMillis) throws IOException {
        super((SocketImpl) null);
        this.timeoutMillis = timeoutMillis;
        this.channel = channel;
        Selector first = null;
        try {
            first = Selector.open();
            this.writable = Selector.open();
        } catch (IOException e) {
            channel.close();
            if (first != null) {
                first.close();
            }
            throw e;
        }
        this.readable = first;
    }

    /// Connects, and sends the preface.
    ///
    /// @param token the file of a local token
    /// @return empty unless the owner of this file listens next to it, in the network namespace of this process
    /// @throws SocketTimeoutException if the node hangs; its port would not answer either
    static Optional<Socket> open(Path token, int timeoutMillis) throws IOException {
        UnixSocket socket;
        try {
            socket = new UnixSocket(SocketChannel.open(StandardProtocolFamily.UNIX), timeoutMillis);
        } catch (IOException | UnsupportedOperationException forbidden) {
            return Optional.empty(); // for example by RestrictAddressFamilies of systemd
        }
        try {
            if (socket.connectToOwnerOf(token)) {
                socket.getOutputStream().write(Connection.PREFACE);
                return Optional.of(socket);
            }
        } catch (SocketTimeoutException e) {
            socket.close();
            throw e;
        } catch (IOException unavailable) {
            // The node has stopped, or offers only its port.
        }
        socket.close();
        return Optional.empty();
    }

    private boolean connectToOwnerOf(Path token) throws IOException {
        byte[] greeting = LocalSocket.greeting();
        channel.configureBlocking(false);
        channel.register(readable, SelectionKey.OP_READ);
        channel.register(writable, SelectionKey.OP_WRITE);
        return channel.connect(UnixDomainSocketAddress.of(token.resolveSibling(LocalSocket.FILE)))
                && channel.getOption(ExtendedSocketOptions.SO_PEERCRED).user().equals(Files.getOwner(token))
                && Arrays.equals(greeting, getInputStream().readNBytes(greeting.length));
    }

    @Override
    public void setSoTimeout(int millis) {
        timeoutMillis = millis;
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] bytes, int start, int length) throws IOException {
                return receive(ByteBuffer.wrap(bytes, start, Math.min(length, MAX_TRANSFER_BYTES)));
            }
        };
    }

    private int receive(ByteBuffer buffer) throws IOException {
        long start = System.nanoTime();
        int count = channel.read(buffer);
        while (count == 0 && buffer.hasRemaining()) {
            long left = timeoutMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
            if (timeoutMillis > 0 && left <= 0) {
                throw new SocketTimeoutException();
            }
            await(readable, Math.max(left, 0));
            count = channel.read(buffer);
        }
        return count;
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one});
            }

            @Override
            public void write(byte[] bytes, int start, int length) throws IOException {
                int sent = 0;
                while (sent < length) {
                    int size = Math.min(length - sent, MAX_TRANSFER_BYTES);
                    int count = channel.write(ByteBuffer.wrap(bytes, start + sent, size));
                    if (count == 0) {
                        await(writable, 0);
                    }
                    sent += count;
                }
            }
        };
    }

    /// Also waits if the thread is interrupted, as a TCP socket does.
    ///
    /// @param millis 0 for no limit
    private static void await(Selector selector, long millis) throws IOException {
        boolean wasInterrupted = Thread.interrupted();
        try {
            selector.select(millis);
        } catch (ClosedSelectorException e) {
            throw new SocketException("Socket closed");
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Also ends the calls of other threads.
    @Override
    public void close() throws IOException {
        for (Closeable each : new Closeable[] {readable, writable, channel}) {
            each.close();
        }
    }
}
