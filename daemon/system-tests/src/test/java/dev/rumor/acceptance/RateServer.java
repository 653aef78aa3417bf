package dev.rumor.acceptance;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/// A web server that follows a key with blocking queries of the Consul API. The value [#BAD] breaks it.
final class RateServer implements AutoCloseable {

    static final String KEY = "limits/rate";
    static final String BAD = "oops";

    enum Effect {
        /// The server answers with errors until it reads another value.
        ERRORS,
        /// The server reads and answers nothing from then on.
        CRASH,
        /// Each connection starts the crashed server again, as with the socket activation of systemd.
        CRASH_AND_RESTART
    }

    record Seen(String value, long nanos) {}

    private final List<Seen> seen = new CopyOnWriteArrayList<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private volatile Thread reader;
    private volatile Effect ofBadValue = Effect.ERRORS;

    /// @param effect receives each new value
    RateServer(int consulPort, Consumer<String> effect) throws IOException {
        server.createContext("/", exchange -> {
            if (ofBadValue == Effect.CRASH_AND_RESTART && !reader.isAlive()) {
                reader = Thread.ofVirtual().start(() -> follow(consulPort, effect));
            }
            if (reader.isAlive()) {
                awaitReader(consulPort);
                exchange.sendResponseHeaders(value().equals(BAD) ? 500 : 200, -1);
            }
            exchange.close();
        });
        server.start();
        reader = Thread.ofVirtual().start(() -> follow(consulPort, effect));
    }

    /// A check passes only after the server has the value of its daemon, so no soak time is too short for it.
    private void awaitReader(int consulPort) throws IOException {
        try {
            for (HttpResponse<String> shown = query(consulPort, "0");
                    reader.isAlive()
                            && shown.statusCode() == 200
                            && !shown.body().equals(value());
                    shown = query(consulPort, "0")) {
                LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
            }
        } catch (IOException daemonIsDown) {
            // The server continues with its last value.
        } catch (InterruptedException closed) {
            throw new IOException(closed);
        }
    }

    private HttpResponse<String> query(int consulPort, String index) throws IOException, InterruptedException {
        URI query = URI.create("http://127.0.0.1:" + consulPort + "/v1/kv/" + KEY + "?raw&index=" + index);
        return client.send(HttpRequest.newBuilder(query).build(), HttpResponse.BodyHandlers.ofString());
    }

    private void follow(int consulPort, Consumer<String> effect) {
        String index = "0";
        while (!Thread.currentThread().isInterrupted()) {
            try {
                HttpResponse<String> response = query(consulPort, index);
                index = response.headers().firstValue("X-Consul-Index").orElse("0");
                if (response.statusCode() == 200 && !response.body().equals(value())) {
                    effect.accept(response.body());
                    seen.add(new Seen(response.body(), System.nanoTime()));
                }
                if (ofBadValue != Effect.ERRORS && value().equals(BAD)) {
                    return;
                }
            } catch (IOException daemonIsDown) {
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            } catch (InterruptedException closed) {
                return;
            }
        }
    }

    void setEffectOfBadValue(Effect effect) {
        ofBadValue = effect;
    }

    int port() {
        return server.getAddress().getPort();
    }

    String value() {
        return seen.isEmpty() ? "" : seen.getLast().value();
    }

    List<String> values() {
        return seen.stream().map(Seen::value).toList();
    }

    long arrival(String value) {
        return seen.get(values().indexOf(value)).nanos();
    }

    long millisWith(String value) {
        return (seen.get(values().indexOf(value) + 1).nanos() - arrival(value)) / 1_000_000;
    }

    @Override
    public void close() {
        reader.interrupt();
        client.shutdownNow();
        server.stop(0);
    }
}
