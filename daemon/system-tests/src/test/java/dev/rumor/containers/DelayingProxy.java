package dev.rumor.containers;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/// A TCP proxy that delays all data, because the kernel of the test machine may not support `netem`.
final class DelayingProxy implements AutoCloseable {

    private static final int MAX_CHUNK_BYTES = 16 << 10;
    private static final int MAX_QUEUED_CHUNKS = 1024;

    /// @param time the time to send the chunk, by [System#nanoTime]
    /// @param bytes empty at the end of the stream
    private record Chunk(long time, byte[] bytes) {}

    private final ServerSocket server;
    private final String host;
    private final int port;
    private final Duration delay;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

    /// @param to the destination, for example `127.0.0.1:7400`
    /// @param delay in each direction
    DelayingProxy(String to, Duration delay) {
        int colon = to.lastIndexOf(':');
        host = to.substring(0, colon);
        port = Integer.parseInt(to.substring(colon + 1));
        this.delay = delay;
        try {
            server = new ServerSocket(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofVirtual().start(this::accept);
    }

    /// The proxy listens on all addresses of this host.
    int port() {
        return server.getLocalPort();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket client = track(server.accept());
                Thread.ofVirtual().start(() -> connect(client));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void connect(Socket client) {
        try {
            Socket destination = track(new Socket());
            destination.connect(new InetSocketAddress(host, port));
            forward(client, destination);
            forward(destination, client);
        } catch (IOException unreachable) {
            close(client);
        }
    }

    private Socket track(Socket socket) throws IOException {
        sockets.add(socket);
        socket.setTcpNoDelay(true);
        return socket;
    }

    private void forward(Socket from, Socket to) {
        BlockingQueue<Chunk> queue = new ArrayBlockingQueue<>(MAX_QUEUED_CHUNKS);
        Thread.ofVirtual().start(new FutureTask<>(() -> read(from, queue)));
        Thread.ofVirtual().start(() -> write(queue, to));
    }

    private Void read(Socket from, BlockingQueue<Chunk> queue) throws InterruptedException {
        byte[] buffer = new byte[MAX_CHUNK_BYTES];
        int count;
        do {
            count = read(from, buffer);
            Chunk chunk = new Chunk(System.nanoTime() + delay.toNanos(), Arrays.copyOf(buffer, count));
            queue.put(chunk);
        } while (count > 0);
        return null;
    }

    /// Returns 0 at the end of the stream.
    private static int read(Socket from, byte[] buffer) {
        try {
            return Math.max(0, from.getInputStream().read(buffer));
        } catch (IOException broken) {
            return 0;
        }
    }

    private void write(BlockingQueue<Chunk> queue, Socket to) {
        try {
            OutputStream out = to.getOutputStream();
            for (Chunk next = queue.take(); next.bytes.length > 0; next = queue.take()) {
                TimeUnit.NANOSECONDS.sleep(next.time - System.nanoTime());
                out.write(next.bytes);
            }
        } catch (IOException | InterruptedException broken) {
        }
        close(to);
    }

    private void close(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        sockets.forEach(this::close);
    }
}
