package dev.rumor.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpServer;
import dev.rumor.client.Address;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The load counts only correct responses.
class HttpLoadTest {

    private HttpServer http;

    @AfterEach
    void stop() {
        http.stop(0);
    }

    private KeyServer answering(int status, String body) throws IOException {
        http = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(status, body.length());
                exchange.getResponseBody().write(body.getBytes(ISO_8859_1));
            }
        });
        http.start();
        Address address = Address.parse("127.0.0.1:" + http.getAddress().getPort());
        return KeyServer.withRoutesOfRumor("n1", ProcessHandle.current(), address);
    }

    @Test
    void aLargeValueCanBeWrittenAndRead() throws Exception {
        String value = HttpLoad.newValue(8 << 20);
        KeyServer server = answering(200, value);
        assertThat(server.put("key", value).body().equals(value)).isTrue();
        assertThat(HttpLoad.get(server, "key", value, 2, Duration.ZERO).perSecond())
                .isPositive();
    }

    @Test
    void aWrongValueIsAnError() throws IOException {
        KeyServer server = answering(200, "old");
        assertThatIOException()
                .isThrownBy(() -> HttpLoad.get(server, "key", "new", 2, Duration.ZERO))
                .withMessage("n1 answered a GET with status 200 and 'old' instead of the last value");
    }

    @Test
    void aRefusedWriteIsAnError() throws IOException {
        KeyServer server = answering(503, "too busy\n");
        assertThatIOException()
                .isThrownBy(() -> HttpLoad.put(server, List.of(), 16, 2, Duration.ZERO))
                .withMessage("n1 answered a PUT with status 503 and 'too busy'");
    }
}
