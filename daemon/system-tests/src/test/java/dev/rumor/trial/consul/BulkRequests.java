package dev.rumor.trial.consul;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rumor.bench.HttpAnswer;
import dev.rumor.bench.KeyServer;
import dev.rumor.bench.LoadConnection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.function.IntFunction;

/// Many HTTP connections on one thread. It checks the status and the length of each response, and skips the body:
/// copying a large body would cost the client more time than the server needs to send it.
final class BulkRequests implements AutoCloseable {

    private static final int MAX_HEAD = 1024;

    /// The last seven bytes of a chunked body: CRLF, 0, CRLF, CRLF.
    private static final long LAST_CHUNK = 0x0d0a300d0a0d0aL;

    private final KeyServer server;
    private final int minBody;
    private final Selector selector = Selector.open();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(256 << 10);
    private int waiting;

    private static final class Progress {
        String start = "";
        int headBytes;
        int contentLength;
        int received;
        long tail;
    }

    BulkRequests(KeyServer server, int minBody) throws IOException {
        this.server = server;
        this.minBody = minBody;
    }

    /// Sends a request on a new connection.
    void open(String request) throws IOException {
        SocketChannel channel = SocketChannel.open(
                new InetSocketAddress(server.address().host(), server.address().port()));
        channel.setOption(StandardSocketOptions.SO_LINGER, 0).configureBlocking(false);
        send(channel.register(selector, SelectionKey.OP_READ), request);
    }

    private void send(SelectionKey key, String request) throws IOException {
        key.attach(new Progress());
        ((SocketChannel) key.channel()).write(ByteBuffer.wrap(request.getBytes(ISO_8859_1)));
        waiting++;
    }

    boolean isSilent() throws IOException {
        return selector.selectNow() == 0;
    }

    /// Returns the number of responses.
    ///
    /// @param requests returns the request with a number, or null if there are no more
    int run(int connections, IntFunction<String> requests) throws IOException {
        int sent = 0;
        for (String next; sent < connections && (next = requests.apply(sent)) != null; sent++) {
            open(next);
        }
        int answered = 0;
        while (waiting > 0) {
            selector.selectedKeys().clear();
            if (selector.select(LoadConnection.TIMEOUT.toMillis()) == 0) {
                throw new IOException(server.name() + " did not answer " + waiting + " requests");
            }
            for (SelectionKey key : selector.selectedKeys()) {
                if (read((SocketChannel) key.channel(), (Progress) key.attachment())) {
                    waiting--;
                    answered++;
                    String next = requests.apply(sent++);
                    if (next != null) {
                        send(key, next);
                    }
                }
            }
        }
        return answered;
    }

    /// Returns whether the response is complete.
    private boolean read(SocketChannel channel, Progress progress) throws IOException {
        int count = channel.read(buffer.clear());
        if (count < 0) {
            throw new IOException(server.name() + " closed a connection");
        }
        progress.received += count;
        for (int k = Math.max(0, count - 7); k < count; k++) {
            progress.tail = (progress.tail << 16 >>> 8) | (buffer.get(k) & 0xFF);
        }
        if (progress.headBytes == 0 && !readHead(progress, count)) {
            return false;
        }
        int body = progress.received - progress.headBytes;
        boolean isComplete = progress.contentLength < 0 ? progress.tail == LAST_CHUNK : body >= progress.contentLength;
        if (isComplete && body < minBody) {
            throw new IOException(server.name() + " sent " + body + " bytes instead of at least " + minBody);
        }
        return isComplete;
    }

    private boolean readHead(Progress progress, int count) throws IOException {
        byte[] bytes = new byte[Math.min(count, MAX_HEAD)];
        buffer.get(0, bytes);
        progress.start += new String(bytes, ISO_8859_1);
        int end = progress.start.indexOf("\r\n\r\n");
        if (end < 0) {
            return false;
        }
        HttpAnswer answer = new HttpAnswer(progress.start.substring(0, end + 2), progress.start.substring(end + 4));
        if (answer.status() != 200) {
            throw new IOException(server.name() + " answered with " + answer.summary());
        }
        progress.headBytes = end + 4;
        progress.contentLength =
                Integer.parseInt(answer.header("content-length").orElse("-1"));
        return true;
    }

    @Override
    public void close() throws IOException {
        for (SelectionKey each : List.copyOf(selector.keys())) {
            each.channel().close();
        }
        selector.close();
    }
}
