package dev.rumor.consul;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;

/// A web server that answers every request with the same text.
record TextServer(HttpServer server) implements AutoCloseable {

    static TextServer start(String text) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", HttpHandlers.of(200, Headers.of("Content-Type", "text/plain"), text));
        server.start();
        return new TextServer(server);
    }

    int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
