package dev.rumor.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.http.StreamedBody.Part;
import dev.rumor.http.StreamedBody.Piece;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

@Tag("http")
class HttpServerIT {

    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(5);
    private static final int MAX_BODY_BYTES = 1000;
    private static final int MAX_CONNECTIONS = 32;
    private static final int MAX_REQUESTS = 30;
    private static final int MAX_STREAMS = 24;
    private static final int MAX_LISTS = 4;
    private static final HttpLimits LIMITS = new HttpLimits(MAX_CONNECTIONS, MAX_STREAMS);
    private static final String CHUNK = "x".repeat(16 << 10);

    private final List<HttpDropReason> drops = new CopyOnWriteArrayList<>();
    private final List<CompletableFuture<String>> slowResponses = new CopyOnWriteArrayList<>();
    private final AtomicLong streamedBytes = new AtomicLong();
    private final AtomicLong closedBodies = new AtomicLong();
    private final BlockingQueue<Consumer<Supplier<Part>>> receivers = new LinkedBlockingQueue<>();
    private HttpLimits limits = LIMITS;
    private Duration quietTime = LONG_TIMEOUT;
    private volatile boolean isSourceAlive = true;
    private HttpServer server;

    @AfterEach
    void close() {
        server.close();
    }

    private void start(Duration timeout) throws IOException {
        server = HttpServer.listen(anyPort(), limits, timeout, drops::add, NOPLogger.NOP_LOGGER);
        server.serve(
                List.of(
                        Route.probe("/live", request -> ApiResponse.text("live")),
                        Route.probe("/slow-probe", this::respondSlowly),
                        Route.get("/slow", this::respondSlowly),
                        Route.probe("/broken", HttpServerIT::fail),
                        Route.get(
                                "/items/*", request -> ApiResponse.text("item " + request.pathParameters()), "colour"),
                        Route.get("/files/**", request -> ApiResponse.text("file " + request.pathParameters())),
                        Route.get("/endless", this::writeEndlessly, "list", "patient"),
                        Route.get("/events", this::events, "list"),
                        Route.write(
                                "POST",
                                "/write",
                                MAX_BODY_BYTES,
                                request -> ApiResponse.text("received " + request.body().length))),
                Set.of("rumor.example.org"),
                quietTime);
    }

    private static InetSocketAddress anyPort() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    private static String type(ApiRequest request) {
        return request.parameter("list").isPresent() ? ApiResponse.JSON_LINES : ApiResponse.EVENT_STREAM;
    }

    private ApiResponse writeEndlessly(ApiRequest request) {
        return new ApiResponse.Streamed(type(request), new StreamedBody() {
            @Override
            public void next(Consumer<Supplier<Part>> receiver) {
                streamedBytes.addAndGet(CHUNK.length());
                receiver.accept(() -> part(CHUNK, false));
            }

            @Override
            public boolean waitsForClient() {
                return request.parameter("patient").isPresent();
            }
        });
    }

    private static Part part(String text, boolean isLast) {
        return new Part(List.of(new Piece(text.length(), () -> text)), text.length(), isLast);
    }

    /// The test sends the parts through [#receivers].
    private ApiResponse events(ApiRequest request) {
        return new ApiResponse.Streamed(type(request), new StreamedBody() {
            @Override
            public void next(Consumer<Supplier<Part>> receiver) {
                receivers.add(receiver);
            }

            @Override
            public boolean isAlive() {
                return isSourceAlive;
            }

            @Override
            public void close() {
                closedBodies.incrementAndGet();
            }
        });
    }

    private ApiResponse respondSlowly(ApiRequest request) {
        CompletableFuture<String> response = new CompletableFuture<>();
        slowResponses.add(response);
        return ApiResponse.after(response, ApiResponse::text);
    }

    private void completeSlowResponses(int count) {
        await().until(() -> slowResponses.size() == count);
        slowResponses.forEach(each -> each.complete("slow response"));
    }

    private static ApiResponse fail(ApiRequest request) {
        throw new IllegalStateException("a failure of this test");
    }

    private RawHttpClient client() throws IOException {
        return new RawHttpClient(server.address());
    }

    private String request(String request) throws IOException {
        try (RawHttpClient client = client()) {
            return client.send(request).readResponse();
        }
    }

    /// Expects an error response, after which the server closes the connection and continues to serve others.
    private void assertRejected(String text, String status, String message) throws IOException {
        int before = drops.size();
        try (RawHttpClient client = client()) {
            assertThat(client.send(text).readAll())
                    .startsWith("HTTP/1.1 " + status + " ")
                    .contains("connection: close\r\n")
                    .contains(message);
        }
        assertThat(drops).hasSize(before + 1).endsWith(HttpDropReason.MALFORMED);
        assertThat(request("GET /live HTTP/1.1\r\nHost: x\r\n\r\n")).endsWith("live\n");
    }

    // --- responses

    @Test
    void aRequestReachesTheHandlerOfItsRoute() throws IOException {
        start(LONG_TIMEOUT);
        assertThat(request("GET /live HTTP/1.1\r\nHost: x\r\n\r\n"))
                .startsWith("HTTP/1.1 200 OK\r\n")
                .contains("content-type: text/plain; charset=utf-8\r\n")
                .endsWith("\r\n\r\nlive\n");
        assertThat(request("GET /live?now=1 HTTP/1.1\r\nHost: x\r\n\r\n")).startsWith("HTTP/1.1 200 OK\r\n");
    }

    @Test
    void aRouteCanMatchSeveralSegments() throws IOException {
        start(LONG_TIMEOUT);
        assertThat(request("GET /files/a%20b//c HTTP/1.1\r\nHost: x\r\n\r\n")).endsWith("file [a b//c]\n");
        assertThat(request("GET /files HTTP/1.1\r\nHost: x\r\n\r\n")).startsWith("HTTP/1.1 404 ");
    }

    @Test
    void aHeadRequestGetsNoBody() throws IOException {
        start(LONG_TIMEOUT);
        try (RawHttpClient client = client()) {
            String response = client.send("HEAD /live HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n")
                    .readAll();
            assertThat(response)
                    .startsWith("HTTP/1.1 200 OK\r\n")
                    .contains("content-length: 5\r\n")
                    .endsWith("\r\n\r\n");
        }
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrder() throws IOException {
        start(LONG_TIMEOUT);
        try (RawHttpClient client = client()) {
            client.send("GET /live HTTP/1.1\r\nHost: x\r\n\r\n" + "GET /none HTTP/1.1\r\nHost: x\r\n\r\n"
                    + "GET /live HTTP/1.0\r\n\r\n");
            assertThat(client.readResponse()).startsWith("HTTP/1.1 200 OK");
            assertThat(client.readResponse()).startsWith("HTTP/1.1 404 Not Found");
            assertThat(client.readAll()).startsWith("HTTP/1.1 200 OK").endsWith("live\n");
        }
    }

    @Test
    void anUnknownPathIsAnsweredWithTheKnownPaths() throws IOException {
        start(LONG_TIMEOUT);
        assertThat(request("GET /metric HTTP/1.1\r\nHost: x\r\n\r\n"))
                .startsWith("HTTP/1.1 404 Not Found\r\n")
                .contains("content-type: application/problem+json\r\n")
                .contains("unknown path /metric; "
                        + "known paths: /broken, /endless, /events, /files/…, /items/…, "
                        + "/live, /slow, /slow-probe, /write\"");
    }

    @Test
    void anUnsupportedMethodIsAnsweredWithTheSupportedMethods() throws IOException {
        start(LONG_TIMEOUT);
        assertThat(request("POST /live HTTP/1.1\r\nHost: x\r\n\r\n"))
                .startsWith("HTTP/1.1 405 Method Not Allowed\r\n")
                .contains("allow: GET, HEAD\r\n")
                .contains("/live supports only GET, HEAD");
    }

    @Test
    void anInternalErrorRevealsNoDetails() throws IOException {
        start(LONG_TIMEOUT);
        assertThat(request("GET /broken HTTP/1.1\r\nHost: x\r\n\r\n"))
                .startsWith("HTTP/1.1 500 Internal Server Error\r\n")
                .doesNotContain("of this test");
    }

    @Test
    void aSlowResponseDoesNotDelayOthers() throws IOException {
        start(LONG_TIMEOUT);
        try (RawHttpClient waiting = client()) {
            waiting.send("GET /slow-probe HTTP/1.1\r\nHost: x\r\n\r\n");
            assertThat(request("GET /live HTTP/1.1\r\nHost: x\r\n\r\n")).endsWith("live\n");
            completeSlowResponses(1);
            assertThat(waiting.readResponse()).endsWith("slow response\n");
        }
    }

    @Test
    void anOccupiedPortIsAnError() throws IOException {
        start(LONG_TIMEOUT);
        assertThatThrownBy(() -> HttpServer.listen(server.address(), LIMITS, drops::add, NOPLogger.NOP_LOGGER))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("in use");
    }

    @Test
    void aClosedPortCanBeReusedImmediately() throws IOException {
        start(LONG_TIMEOUT);
        for (int k = 0; k < 50; k++) {
            HttpServer first = HttpServer.listen(anyPort(), LIMITS, drops::add, NOPLogger.NOP_LOGGER);
            first.serve(List.of(), Set.of());
            first.close();
            HttpServer.listen(first.address(), LIMITS, drops::add, NOPLogger.NOP_LOGGER)
                    .close();
        }
    }

    // --- invalid requests and limits

    @Test
    void aTooLongRequestLineIsRejected() throws IOException {
        start(LONG_TIMEOUT);
        assertRejected(
                "GET /" + "a".repeat(100_000) + " HTTP/1.1\r\nHost: x\r\n\r\n", "414", "the limit is 32768 bytes");
    }

    @Test
    void tooLargeHeadersAreRejected() throws IOException {
        start(LONG_TIMEOUT);
        assertRejected(
                "GET /live HTTP/1.1\r\nHost: x\r\nCookie: " + "a".repeat(100_000) + "\r\n\r\n",
                "431",
                "the limit is 32768 bytes");
        assertRejected(
                "GET /live HTTP/1.1\r\nHost: x\r\n" + "A: b\r\n".repeat(20_000) + "\r\n",
                "431",
                "the limit is 32768 bytes");
    }

    @Test
    void anUnexpectedBodyIsRejected() throws IOException {
        start(LONG_TIMEOUT);
        assertRejected("GET /live HTTP/1.1\r\nHost: x\r\nContent-Length: 3\r\n\r\nabc", "413", "must not have a body");
        assertRejected(
                "GET /live HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n", "413", "must not have a body");
        assertRejected(
                "GET /live HTTP/1.1\r\nHost: x\r\nContent-Length: 9223372036854775807\r\n\r\n",
                "413",
                "must not have a body");
    }

    @Test
    void malformedRequestsAreRejected() throws IOException {
        start(LONG_TIMEOUT);
        assertRejected("not an HTTP request\r\n\r\n", "400", "invalid HTTP request");
        assertRejected("GET /live HTTP/1.1\r\nHost: x\r\nContent-Length: many\r\n\r\n", "400", "invalid HTTP request");
        assertRejected(
                "POST /write HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
                "400",
                "invalid HTTP request");
        assertRejected("RUMP\0\0\0\1\n\n", "400", "invalid HTTP request");
    }

    @Test
    void aClientThatSendsTooSlowlyIsDisconnected() throws Exception {
        start(Duration.ofSeconds(1));
        try (RawHttpClient client = client()) {
            Thread sendSlowly = Thread.ofVirtual().start(() -> sendSlowly(client));
            assertThat(client.readAll()).isEmpty();
            sendSlowly.interrupt();
            sendSlowly.join();
        }
        await().untilAsserted(() -> assertThat(drops).containsExactly(HttpDropReason.TIMEOUT));
    }

    @Test
    void newConnectionsReplaceIdleOnes() throws IOException {
        start(LONG_TIMEOUT);
        List<RawHttpClient> silent = new ArrayList<>();
        try {
            for (int k = 0; k < 50; k++) {
                silent.add(client());
            }
            assertThat(request("GET /live HTTP/1.1\r\nHost: x\r\n\r\n")).endsWith("live\n");
            assertThat(server.connections()).isLessThanOrEqualTo(MAX_CONNECTIONS);
            assertThat(silent.getFirst().readAll()).isEmpty();
            assertThat(drops).hasSizeGreaterThanOrEqualTo(50 + 1 - MAX_CONNECTIONS);
            assertThat(silent.getLast()
                            .send("GET /live HTTP/1.1\r\nHost: x\r\n\r\n")
                            .readResponse())
                    .endsWith("live\n");
        } finally {
            for (RawHttpClient each : silent) {
                each.close();
            }
        }
        await().until(() -> server.connections() == 0);
    }

    @Test
    void newConnectionsDoNotReplaceBusyOnes() throws IOException {
        start(LONG_TIMEOUT);
        List<RawHttpClient> waiting = new ArrayList<>();
        try {
            for (int k = 0; k < MAX_CONNECTIONS; k++) {
                waiting.add(client().send("GET /slow-probe HTTP/1.1\r\nHost: x\r\n\r\n"));
            }
            await().until(() -> slowResponses.size() == MAX_CONNECTIONS);
            try (RawHttpClient rejected = client()) {
                assertThat(rejected.readAll()).isEmpty();
            }
            completeSlowResponses(MAX_CONNECTIONS);
            for (RawHttpClient each : waiting) {
                assertThat(each.readResponse()).endsWith("slow response\n");
            }
        } finally {
            for (RawHttpClient each : waiting) {
                each.close();
            }
        }
    }

    @Test
    void probesAreAnsweredWhenTheRequestLimitIsReached() throws IOException {
        start(LONG_TIMEOUT);
        List<RawHttpClient> waiting = new ArrayList<>();
        try {
            for (int k = 0; k < MAX_REQUESTS; k++) {
                waiting.add(client().send("GET /slow HTTP/1.1\r\nHost: x\r\n\r\n"));
            }
            await().until(() -> slowResponses.size() == MAX_REQUESTS);
            assertThat(request("GET /slow HTTP/1.1\r\nHost: x\r\n\r\n"))
                    .startsWith("HTTP/1.1 503 Service Unavailable\r\n")
                    .contains("\"code\":\"overloaded\"")
                    .contains("overloaded: the limit is 30 concurrent requests");
            assertThat(drops).containsExactly(HttpDropReason.OVERLOAD);
            assertThat(request("GET /live HTTP/1.1\r\nHost: x\r\n\r\n")).endsWith("live\n");
            completeSlowResponses(MAX_REQUESTS);
            for (RawHttpClient each : waiting) {
                assertThat(each.readResponse()).endsWith("slow response\n");
            }
            assertThat(request("GET /items/1 HTTP/1.1\r\nHost: x\r\n\r\n")).endsWith("item [1]\n");
        } finally {
            for (RawHttpClient each : waiting) {
                each.close();
            }
        }
    }

    @Test
    void closingAnIdleKeptAliveConnectionIsNotCountedAsADrop() throws IOException {
        start(Duration.ofSeconds(3));
        try (RawHttpClient client = client()) {
            assertThat(client.send("GET /live HTTP/1.1\r\nHost: x\r\n\r\n").readResponse())
                    .endsWith("live\n");
            assertThat(client.readAll()).isEmpty();
        }
        assertThat(drops).isEmpty();
    }

    @Test
    void aRequestEndsWhenItsClientDisconnects() throws IOException {
        start(LONG_TIMEOUT);
        try (RawHttpClient client = client()) {
            client.send("GET /slow HTTP/1.1\r\nHost: x\r\n\r\n");
            await().until(() -> slowResponses.size() == 1);
        }
        await().until(() -> slowResponses.getFirst().isCancelled() && server.connections() == 0);
        assertThat(drops).isEmpty();
    }

    @Test
    void pipelinedRequestsWaitForASlowResponse() throws IOException {
        start(LONG_TIMEOUT);
        try (RawHttpClient client = client()) {
            String live = "GET /live HTTP/1.1\r\nHost: x\r\n\r\n";
            client.send("GET /slow HTTP/1.1\r\nHost: x\r\n\r\n" + live.repeat(1_000));
            completeSlowResponses(1);
            assertThat(client.readResponse()).endsWith("slow response\n");
            client.send("GET /items/1 HTTP/1.1\r\nHost: x\r\n\r\n");
            for (int k = 0; k < 1_000; k++) {
                assertThat(client.readResponse()).endsWith("live\n");
            }
            assertThat(client.readResponse()).endsWith("item [1]\n");
        }
    }

    @Test
    void aFailureOfTheNodeHasAStatusAndACode() throws IOException {
        start(LONG_TIMEOUT);
        Map<ErrorCode, Integer> statuses = Map.of(
                ErrorCode.INVALID, 400,
                ErrorCode.DENIED, 403,
                ErrorCode.NOT_KNOWN, 404,
                ErrorCode.CONDITION_FAILED, 412,
                ErrorCode.TOO_LARGE, 413);
        try (RawHttpClient client = client()) {
            for (ErrorCode code : ErrorCode.values()) {
                client.send("GET /slow HTTP/1.1\r\nHost: x\r\n\r\n");
                await().pollInterval(Duration.ofMillis(5)).until(() -> !slowResponses.isEmpty());
                slowResponses.removeFirst().completeExceptionally(new NodeException(code, "the reason"));
                assertThat(client.readResponse())
                        .startsWith("HTTP/1.1 " + statuses.getOrDefault(code, 503))
                        .endsWith("\"code\":\"" + code.label() + "\",\"detail\":\"the reason\"}\n");
            }
        }
        assertThat(drops).containsExactly(HttpDropReason.PERMISSION_DENIED);
    }

    @Test
    void largeIncompleteHeadsShareAMemoryLimit() throws IOException {
        limits = new HttpLimits(MAX_CONNECTIONS, MAX_STREAMS, 50_000);
        start(LONG_TIMEOUT);
        String head = "GET /live HTTP/1.1\r\nHost: x\r\nCookie: " + "a".repeat(30_000);
        try (RawHttpClient first = client();
                RawHttpClient second = client()) {
            assertThat(first.send(head + "\r\n\r\n").readResponse()).endsWith("live\n");
            second.send(head);
            assertThat(first.readAll()).isEmpty();
            assertThat(second.send("\r\n\r\n").readResponse()).endsWith("live\n");
        }
        assertThat(drops).containsExactly(HttpDropReason.MEMORY_LIMIT);
    }

    private static void sendSlowly(RawHttpClient client) {
        try {
            for (char each : ("GET /" + "a".repeat(4_000)).toCharArray()) {
                client.send(String.valueOf(each));
                Thread.sleep(20);
            }
        } catch (IOException | InterruptedException over) {
            return;
        }
    }

    // --- bodies

    @Test
    void allWaysToSendABodyAreSupported() throws IOException {
        start(LONG_TIMEOUT);
        assertThat(request("POST /write HTTP/1.1\r\nHost: x\r\nContent-Length: 3\r\n\r\nabc"))
                .endsWith("received 3\n");
        assertThat(request("POST /write HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n"))
                .endsWith("received 0\n");
        String chunks = "3\r\nabc\r\n2\r\nde\r\n0\r\n\r\n";
        assertThat(request("POST /write HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n" + chunks))
                .endsWith("received 5\n");
        try (RawHttpClient client = client()) {
            client.send("POST /write HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\nContent-Length: 4\r\n\r\n");
            assertThat(client.readHead()).startsWith("HTTP/1.1 100 Continue");
            assertThat(client.send("abcdGET /live HTTP/1.1\r\nHost: x\r\n\r\n").readResponse())
                    .endsWith("received 4\n");
            assertThat(client.readResponse()).endsWith("live\n");
        }
    }

    @Test
    void aTooLargeBodyIsRejected() throws IOException {
        start(LONG_TIMEOUT);
        assertRejected(
                "POST /write HTTP/1.1\r\nHost: x\r\nContent-Length: 1001\r\n\r\n", "413", "the limit is 1000 bytes");
        assertRejected(
                "POST /write HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n7d0\r\n" + "a".repeat(2_000)
                        + "\r\n",
                "413",
                "the limit is 1000 bytes");
        assertRejected(
                "POST /write HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\nmany\r\n",
                "400",
                "invalid HTTP request");
    }

    // --- host and origin

    @Test
    void aRequestNeedsExactlyOneHostHeader() throws IOException {
        start(LONG_TIMEOUT);
        String get = "GET /live HTTP/1.1\r\n";
        assertRejected(get + "\r\n", "400", "exactly one Host header, not 0");
        assertRejected(get + "Host: x\r\nHost: x\r\n\r\n", "400", "exactly one Host header, not 2");
        assertRejected("GET /live HTTP/1.0\r\nHost: x\r\nHost: y\r\n\r\n", "400", "exactly one Host header, not 2");
        assertRejected(get + "Host: x/y\r\n\r\n", "400", "invalid Host header");
        assertRejected(get + "Host: x:http\r\n\r\n", "400", "invalid Host header");
        assertThat(request("GET /live HTTP/1.0\r\n\r\n")).endsWith("live\n");
    }

    @Test
    void webPagesOfOtherOriginsMustNotWrite() throws IOException {
        start(LONG_TIMEOUT);
        String post = "POST /write HTTP/1.1\r\nContent-Length: 1\r\nHost: 127.0.0.1:80\r\n";
        assertOriginRejected(post + "Origin: http://evil.example\r\n\r\na", "403");
        assertOriginRejected(post + "Origin: null\r\n\r\na", "403");
        assertOriginRejected(post + "Origin: http://127.0.0.1:81\r\n\r\na", "403");
        assertOriginRejected(post + "Sec-Fetch-Site: cross-site\r\n\r\na", "403");
        assertOriginRejected(post + "Sec-Fetch-Site: same-site\r\n\r\na", "403");
        String proxied = post + "Sec-Fetch-Site: same-origin\r\nOrigin: ";
        assertOriginRejected(proxied + "https://evil.example\r\n\r\na", "403");
        assertOriginRejected(proxied + "null\r\n\r\na", "403");
        assertThat(request(proxied + "https://rumor.example.org\r\n\r\na")).endsWith("received 1\n");
        assertThat(request(post + "Origin: http://127.0.0.1:80\r\nSec-Fetch-Site: same-origin\r\n\r\na"))
                .endsWith("received 1\n");
        assertThat(request(post + "\r\na")).endsWith("received 1\n");
    }

    @Test
    void anUnknownHostNameIsRejectedToPreventDnsRebinding() throws IOException {
        start(LONG_TIMEOUT);
        assertOriginRejected("GET /items/1 HTTP/1.1\r\nHost: evil.example\r\n\r\n", "421");
        assertOriginRejected("GET /items/1 HTTP/1.1\r\nHost: 127.0.0.1.evil.example:7500\r\n\r\n", "421");
        for (String host : List.of(
                "127.0.0.1:7500",
                "[::1]:7500",
                "[::1]",
                "localhost",
                "n1:7500",
                "RUMOR.example.org.:80",
                "daemon.rumor.internal:7500",
                "a.localhost")) {
            assertThat(request("GET /items/1 HTTP/1.1\r\nHost: " + host + "\r\n\r\n"))
                    .endsWith("item [1]\n");
        }
        assertThat(request("GET /live HTTP/1.1\r\nHost: rumor.default.svc.cluster.local\r\n\r\n"))
                .endsWith("live\n");
    }

    private void assertOriginRejected(String text, String status) throws IOException {
        int before = drops.size();
        try (RawHttpClient client = client()) {
            assertThat(client.send(text).readAll())
                    .startsWith("HTTP/1.1 " + status + " ")
                    .doesNotContain("received");
        }
        assertThat(drops).hasSize(before + 1).endsWith(HttpDropReason.UNTRUSTED_ORIGIN);
    }

    // --- paths and parameters

    @Test
    void pathAndQueryParametersAreParsedAndChecked() throws IOException {
        start(LONG_TIMEOUT);
        assertThat(request("GET /items/a%20b?colour=red HTTP/1.1\r\nHost: x\r\n\r\n"))
                .endsWith("item [a b]\n");
        assertThat(request("GET /items/1?color=red HTTP/1.1\r\nHost: x\r\n\r\n"))
                .startsWith("HTTP/1.1 400 ")
                .contains("unknown parameter 'color'; known parameters: colour");
        assertThat(request("GET /items/1?colour=red&colour=blue HTTP/1.1\r\nHost: x\r\n\r\n"))
                .startsWith("HTTP/1.1 400 ")
                .contains("more than once");
        assertThat(request("GET /items/%zz HTTP/1.1\r\nHost: x\r\n\r\n")).startsWith("HTTP/1.1 400 ");
    }

    // --- streams

    @Test
    void aQuietStreamSendsCommentsAndEndsWhenItsClientDisconnects() throws Exception {
        quietTime = Duration.ofMillis(20);
        start(LONG_TIMEOUT);
        try (RawHttpClient client = client()) {
            client.send("GET /events HTTP/1.1\r\nHost: x\r\n\r\n").readHead();
            client.readUntil(":\n");
            client.readUntil(":\n");
            receivers.take().accept(() -> part("data: 1\n\n", false));
            client.readUntil("data: 1\n\n");
            client.readUntil(":\n");
        }
        await().until(() -> closedBodies.get() == 1 && server.streams() == 0);
    }

    @Test
    void aStreamWhoseSourceHangsIsAborted() throws Exception {
        quietTime = Duration.ofMillis(20);
        start(LONG_TIMEOUT);
        try (RawHttpClient client = client()) {
            client.send("GET /events HTTP/1.1\r\nHost: x\r\n\r\n").readUntil(":\n");
            isSourceAlive = false;
            assertThat(client.readAll()).doesNotEndWith("0\r\n\r\n");
            await().until(() -> closedBodies.get() == 1 && server.streams() == 0);
        }
    }

    @Test
    void aLargePartArrivesCompletely() throws Exception {
        start(LONG_TIMEOUT);
        try (RawHttpClient client = client()) {
            client.send("GET /events HTTP/1.0\r\n\r\n").readHead();
            String text = "0123456789".repeat(100_000);
            receivers.take().accept(() -> part(text, true));
            assertThat(client.readAll()).isEqualTo(text);
        }
        assertThat(closedBodies).hasValue(1);
    }

    /// A list does not know its size, so the server must count the line that it is writing.
    @Test
    void unreadLargePiecesShareAMemoryLimit() throws Exception {
        limits = new HttpLimits(MAX_CONNECTIONS, MAX_STREAMS, 1 << 20);
        start(LONG_TIMEOUT);
        // The odd size ends no line with a chunk. If a socket blocked there, the server would hold no line to count.
        Piece line = Piece.of("x".repeat((2 << 20) + 1));
        try (RawHttpClient first = client();
                RawHttpClient second = client()) {
            for (RawHttpClient each : List.of(first, second)) {
                each.send("GET /events HTTP/1.1\r\nHost: x\r\n\r\n");
                receivers.take().accept(() -> new Part(Collections.nCopies(100, line), 0, true));
            }
            await().until(() -> drops.contains(HttpDropReason.MEMORY_LIMIT) && closedBodies.get() == 1);
        }
    }

    @Test
    void anIncompleteListEndsWithAResetInHttp10() throws IOException {
        start(LONG_TIMEOUT);
        try (RawHttpClient client = client()) {
            client.send("GET /events?list HTTP/1.0\r\n\r\n").readHead();
            await().until(() -> !receivers.isEmpty());
            receivers.remove().accept(() -> {
                throw new IllegalStateException("a failure of this test");
            });
            assertThatThrownBy(() -> client.readUntil("\n")).isInstanceOf(SocketException.class);
        }
    }

    @Test
    void aFailedStreamLacksItsLastChunk() throws Exception {
        start(LONG_TIMEOUT);
        try (RawHttpClient client = client()) {
            client.send("GET /events HTTP/1.1\r\nHost: x\r\n\r\n").readHead();
            receivers.take().accept(() -> {
                throw new IllegalStateException("a failure of this test");
            });
            assertThat(client.readAll()).isEmpty();
        }
        assertThat(closedBodies).hasValue(1);
    }

    @Test
    void aStreamThatTheClientDoesNotReadUsesLittleMemoryAndTimesOut() throws IOException {
        start(Duration.ofSeconds(3));
        try (RawHttpClient idle = client()) {
            idle.send("GET /endless HTTP/1.1\r\nHost: x\r\n\r\n");
            assertThat(idle.readHead()).startsWith("HTTP/1.1 200 OK").contains("transfer-encoding: chunked");
            await().until(() -> streamedBytes.get() > 0);
            await().untilAsserted(() -> assertThat(drops).contains(HttpDropReason.TIMEOUT));
            assertThat(streamedBytes.get()).isLessThan(32 << 20);
        }
        await().until(() -> server.streams() == 0 && server.connections() == 0);
    }

    @Test
    void aStreamThatWaitsForItsClientOutlastsALaterOneThatTimesOut() throws IOException {
        start(Duration.ofSeconds(1));
        try (RawHttpClient frozen = client()) {
            frozen.send("GET /endless?patient HTTP/1.1\r\nHost: x\r\n\r\n").readHead();
            try (RawHttpClient later = client()) {
                later.send("GET /endless HTTP/1.1\r\nHost: x\r\n\r\n").readHead();
                await().until(() -> drops.contains(HttpDropReason.TIMEOUT));
                await().during(Duration.ofSeconds(2)).until(() -> server.streams() == 1);
            }
            assertThat(drops).containsExactly(HttpDropReason.TIMEOUT);
        }
    }

    @Test
    void tooManyStreamsAreRejectedAndOtherRequestsAreAnswered() throws IOException {
        start(LONG_TIMEOUT);
        List<RawHttpClient> readers = new ArrayList<>();
        try {
            for (int k = 0; k < MAX_STREAMS; k++) {
                readers.add(client().send("GET /endless HTTP/1.1\r\nHost: x\r\n\r\n"));
                assertThat(readers.getLast().readHead()).startsWith("HTTP/1.1 200 ");
            }
            assertThat(request("GET /endless HTTP/1.1\r\nHost: x\r\n\r\n"))
                    .startsWith("HTTP/1.1 503 ")
                    .contains("the limit is 24 concurrent streams");
            for (int k = 0; k < MAX_LISTS; k++) {
                readers.add(client().send("GET /endless?list HTTP/1.1\r\nHost: x\r\n\r\n"));
                assertThat(readers.getLast().readHead()).startsWith("HTTP/1.1 200 ");
            }
            assertThat(request("GET /endless?list HTTP/1.1\r\nHost: x\r\n\r\n"))
                    .contains("the limit is 4 concurrent lists");
            assertThat(request("GET /items/1 HTTP/1.1\r\nHost: x\r\n\r\n")).endsWith("item [1]\n");
            assertThat(request("GET /live HTTP/1.1\r\nHost: x\r\n\r\n")).endsWith("live\n");
        } finally {
            for (RawHttpClient each : readers) {
                each.close();
            }
        }
        await().until(() -> server.streams() == 0 && server.connections() == 0);
    }
}
