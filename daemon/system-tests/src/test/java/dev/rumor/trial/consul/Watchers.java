package dev.rumor.trial.consul;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rumor.bench.KeyServer;
import dev.rumor.bench.LoadConnection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/// Connections that receive the changes of keys from a daemon as server-sent events. One thread reads all of them.
final class Watchers implements AutoCloseable {

    /// More connections at once could overflow the queue of the listener, and the system would repeat them after 1
    /// s.
    private static final int BATCH = 100;

    private static final String LIVE = "event: live";
    private static final String OK = "HTTP/1.1 200 ";

    private final Selector selector = Selector.open();
    private final List<Watcher> all = new ArrayList<>();
    private final ByteBuffer buffer = ByteBuffer.allocate(16 << 10);

    private static final class Watcher {
        SocketChannel channel;

        /// The text since the last expected text.
        String unread = "";

        boolean isAccepted;
        boolean isWaiting = true;
    }

    private Watchers() throws IOException {}

    /// Returns when all watchers have received the current values.
    ///
    /// @param prefix returns the prefix for the number of a watcher
    static Watchers open(KeyServer server, int count, IntFunction<String> prefix) throws IOException {
        Watchers watchers = new Watchers();
        try {
            while (watchers.all.size() < count) {
                int batch = Math.min(BATCH, count - watchers.all.size());
                for (int k = 0; k < batch; k++) {
                    watchers.connect(server, prefix.apply(watchers.all.size()));
                }
                watchers.read(LIVE, batch);
            }
            return watchers;
        } catch (IOException failed) {
            long open = watchers.all.stream().filter(each -> !each.isWaiting).count();
            watchers.close();
            throw new IOException("after " + open + " of " + count + " watchers: " + failed.getMessage(), failed);
        }
    }

    private void connect(KeyServer server, String prefix) throws IOException {
        Watcher watcher = new Watcher();
        watcher.channel = SocketChannel.open();
        all.add(watcher);
        // Otherwise, closed connections would occupy the ports of the system for a minute.
        watcher.channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        InetSocketAddress address =
                new InetSocketAddress(server.address().host(), server.address().port());
        watcher.channel.socket().connect(address, (int) LoadConnection.TIMEOUT.toMillis());
        String request = server.request("GET", "/v1/keys?prefix=" + prefix, "Accept: text/event-stream\r\n");
        watcher.channel.write(ByteBuffer.wrap(request.getBytes(ISO_8859_1)));
        watcher.channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, watcher);
    }

    /// Returns when each watcher has received the value.
    void await(String value) throws IOException {
        all.forEach(each -> each.isWaiting = true);
        read(value, all.size());
    }

    /// Fails if the daemon has closed a connection.
    void checkOpen() throws IOException {
        for (Watcher each : all) {
            receive(each);
        }
    }

    private void read(String expected, int count) throws IOException {
        long start = System.nanoTime();
        int waiting = count;
        while (waiting > 0) {
            if (System.nanoTime() - start > LoadConnection.TIMEOUT.toNanos()) {
                throw new IOException(waiting + " watchers did not receive their event within "
                        + LoadConnection.TIMEOUT.toSeconds() + " s");
            }
            selector.select(1_000);
            for (SelectionKey ready : selector.selectedKeys()) {
                Watcher watcher = (Watcher) ready.attachment();
                receive(watcher);
                if (watcher.isWaiting && watcher.unread.contains(expected)) {
                    watcher.unread = "";
                    watcher.isWaiting = false;
                    waiting--;
                }
            }
            selector.selectedKeys().clear();
        }
    }

    private void receive(Watcher watcher) throws IOException {
        if (watcher.channel.read(buffer.clear()) < 0) {
            throw new IOException("the daemon closed the connection of a watcher");
        }
        watcher.unread += new String(buffer.array(), 0, buffer.position(), ISO_8859_1);
        if (!watcher.isAccepted && watcher.unread.length() >= OK.length()) {
            if (!watcher.unread.startsWith(OK)) {
                List<String> lines = watcher.unread.strip().lines().toList();
                throw new IOException("the daemon answered " + lines.getFirst() + ", " + lines.getLast());
            }
            watcher.isAccepted = true;
        }
    }

    @Override
    public void close() throws IOException {
        selector.close();
        for (Watcher each : all) {
            each.channel.close();
        }
    }
}
