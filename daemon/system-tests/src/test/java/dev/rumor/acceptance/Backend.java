package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.jspecify.annotations.NullMarked;

/// A web server that answers each request with the same text.
@NullMarked
final class Backend implements AutoCloseable {

    private final HttpServer server;

    Backend(String text) throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(text.getBytes(UTF_8));
            exchange.close();
        });
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
