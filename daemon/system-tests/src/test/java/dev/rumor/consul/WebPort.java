package dev.rumor.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;

/// A free port on loopback, on which a test lets another program serve HTTP.
record WebPort(int number) {

    WebPort() {
        this(DaemonProcess.freePorts(1).getFirst());
    }

    String address() {
        return "127.0.0.1:" + number;
    }

    /// @throws IOException also if the status is an error
    String get(String path) throws IOException {
        URLConnection connection =
                URI.create("http://" + address() + path).toURL().openConnection(Proxy.NO_PROXY);
        connection.setReadTimeout((int) TestTimeout.LIMIT.toMillis());
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
