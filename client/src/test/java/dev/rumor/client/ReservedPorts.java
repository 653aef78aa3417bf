package dev.rumor.client;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Queue;

/// Ports for servers that stop during a test. Members and clients keep calling the address of a stopped node. If the
/// system gave its port to a node of another test, the two clusters would merge.
///
/// A socket that is bound but does not listen reserves each port. Linux then refuses connections, never chooses the
/// port, and lets a server with `SO_REUSEADDR` listen on it. Other systems refuse that server, so their ports are only
/// free.
public final class ReservedPorts {

    /// No test restarts a server after it has started this many others.
    private static final int MAX_RESERVED = System.getProperty("os.name").equals("Linux") ? 500 : 0;

    private static final Queue<Socket> RESERVED = new ArrayDeque<>();

    private ReservedPorts() {}

    public static synchronized int port() {
        try {
            Socket socket = new Socket();
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            RESERVED.add(socket);
            if (RESERVED.size() > MAX_RESERVED) {
                RESERVED.remove().close();
            }
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A value for the setting `listen`.
    public static String address() {
        return "127.0.0.1:" + port();
    }
}
