package dev.rumor.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rumor.client.Address;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An HTTP connection with one request at a time, which never blocks.
///
/// The client shares the cores with the server. A complete HTTP client needs more CPU time than a fast server, and
/// would hide the difference between two servers. This one reads only responses with `Content-Length`.
@NullMarked
public final class LoadConnection implements AutoCloseable {

    /// How long a server may stay silent.
    public static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Address server;
    private final SocketChannel channel;
    private final SelectionKey key;
    private ByteBuffer request = ByteBuffer.allocate(0);
    private ByteBuffer received = ByteBuffer.allocate(1024);
    private @Nullable String head;
    private int bodyLength;

    /// @param attachment of the key in the selector
    public LoadConnection(Address server, Selector selector, Object attachment) throws IOException {
        this.server = server;
        this.channel = SocketChannel.open();
        try {
            channel.socket().connect(new InetSocketAddress(server.host(), server.port()), (int) TIMEOUT.toMillis());
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
            this.key = channel.register(selector, SelectionKey.OP_READ, attachment);
        } catch (IOException failed) {
            channel.close();
            throw new IOException("cannot connect to " + server + ": " + failed.getMessage(), failed);
        }
    }

    /// Sends one request on a new connection, and waits for the response.
    public static HttpAnswer exchange(Address server, String request) throws IOException {
        try (Selector selector = Selector.open();
                LoadConnection connection = new LoadConnection(server, selector, server)) {
            connection.send(request);
            return connection.await();
        }
    }

    public void send(String text) throws IOException {
        request = ByteBuffer.wrap(text.getBytes(ISO_8859_1));
        write();
    }

    /// Waits for the response. The selector must contain only this connection.
    public HttpAnswer await() throws IOException {
        HttpAnswer answer = null;
        while (answer == null) {
            select(key.selector(), server);
            key.selector().selectedKeys().clear();
            answer = proceed();
        }
        return answer;
    }

    static void select(Selector selector, Address server) throws IOException {
        if (selector.select(TIMEOUT.toMillis()) == 0) {
            throw new IOException(server + " did not answer within " + TIMEOUT.toSeconds() + " s");
        }
    }

    /// Writes or reads as much as possible. Returns the response when it is complete.
    @Nullable
    HttpAnswer proceed() throws IOException {
        if (request.hasRemaining()) {
            write();
        }
        if (!received.hasRemaining()) {
            received = ByteBuffer.wrap(Arrays.copyOf(received.array(), 2 * received.capacity()))
                    .position(received.position());
        }
        if (channel.read(received) < 0) {
            throw new IOException(server + " closed the connection without a complete response");
        }
        String complete = head == null ? parseHead() : head;
        if (complete == null || received.position() < complete.length() + 2 + bodyLength) {
            return null;
        }
        int start = complete.length() + 2;
        String body = new String(received.array(), start, received.position() - start, ISO_8859_1);
        received.clear();
        head = null;
        return new HttpAnswer(complete, body);
    }

    private void write() throws IOException {
        channel.write(request);
        key.interestOps(SelectionKey.OP_READ | (request.hasRemaining() ? SelectionKey.OP_WRITE : 0));
    }

    private @Nullable String parseHead() throws IOException {
        String text = new String(received.array(), 0, received.position(), ISO_8859_1);
        int end = text.indexOf("\r\n\r\n");
        if (end >= 0) {
            head = text.substring(0, end + 2);
            HttpAnswer start = new HttpAnswer(head, "");
            bodyLength = Integer.parseInt(start.header("content-length")
                    .orElseThrow(() ->
                            new IOException(server + " sent status " + start.status() + " without Content-Length")));
        }
        return head;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
