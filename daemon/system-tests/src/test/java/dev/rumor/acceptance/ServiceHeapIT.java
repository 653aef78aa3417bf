package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import java.io.IOException;
import java.io.OutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// No allowed registration exhausts a heap of 128 MiB, on its own host or on another one.
///
/// The quick twins are `ServiceHeapTest` and `ServiceFileLimitsTest`. `CheckRunnerTest` shows the limit of the outputs,
/// and `HttpConnectionLimitsTest` that of unread responses.
@Tag("limits")
class ServiceHeapIT {

    private static final int CLIENTS = 32;
    private static final int MAX_REQUESTS = 20_000;
    private static final CheckDefinition TTL =
            CheckDefinition.ttl(Duration.ofHours(1)).withInitialStatus(CheckStatus.PASSING);

    /// The definitions that need the most heap for their size, in different ways.
    enum Shape {
        SHORT_TAGS,
        LONG_TEXTS,
        MANY_SERVICES,
        MANY_CHECKS,
        HEADERS;

        ServiceDefinition instance(int number) {
            ServiceDefinition base = ServiceDefinition.of("web", 80).withId("i" + number);
            return switch (this) {
                case SHORT_TAGS ->
                    base.withTags(texts(128, k -> Integer.toString(128 * number + k, 36)))
                            .withMeta(pairs(64, "v"));
                case LONG_TEXTS ->
                    base.withTags(texts(8, k -> "€" + number + "x".repeat(2_000 + k)))
                            .withMeta(pairs(31, "x".repeat(512)))
                            .withCheck(TTL.withNotes("€" + "x".repeat(511)));
                case MANY_SERVICES -> ServiceDefinition.of("S".repeat(50) + number, 80);
                case MANY_CHECKS -> base.withChecks(Collections.nCopies(16, TTL));
                case HEADERS ->
                    base.withChecks(
                            Collections.nCopies(16, TTL.withHeaders(Map.of("h", Collections.nCopies(1_024, "v")))));
            };
        }
    }

    @TempDir
    private Path directory;

    private final List<DaemonProcess> daemons = new ArrayList<>();
    private final List<Socket> stalledReaders = new ArrayList<>();

    /// For two daemons, and for HTTP, the Consul API and DNS of the small one.
    private final List<Integer> ports = DaemonProcess.freePorts(5);

    @AfterEach
    void stop() throws IOException {
        daemons.forEach(DaemonProcess::close);
        for (Socket each : stalledReaders) {
            each.close();
        }
        assertEnoughMemory();
    }

    @ParameterizedTest
    @EnumSource
    void registrationsAreRefusedBeforeTheyFillAHeap(Shape shape) throws IOException {
        DaemonProcess small = startSmall();
        DaemonProcess large = startLarge();
        await().until(() -> ask(large, client -> client.status().health().keys().limitedBy())
                .equals("small"));

        int own = send(small, MAX_REQUESTS, (client, k) -> client.register(shape.instance(k)));
        int others = send(large, MAX_REQUESTS, (client, k) -> client.register(shape.instance(MAX_REQUESTS + k)));

        assertThat(List.of(own, own + others)).allMatch(count -> count > 10 && count < MAX_REQUESTS);
        awaitInstances(small, own + others);
        readEverything();
        restart(small, 128);
        awaitInstances(small, own + others);
    }

    @Test
    void aMemberThatTheWriterIgnoresBecomesTooSmallAndStartsAgain() {
        DaemonProcess small = startSmall();
        DaemonProcess large = startLarge("--ignore-capacity-of", "small");

        send(large, 8_500, (client, k) -> client.register(Shape.MANY_CHECKS.instance(k)));

        awaitTooSmall(small);
        restart(small, 128);
        awaitTooSmall(small);
        restart(large, 128);
        awaitTooSmall(large);
    }

    @Test
    void stalledReadersAndLongOutputsDoNotFillTheHeap() throws IOException {
        DaemonProcess small = startSmall();
        for (int round = 0; round < 12; round++) {
            int weight = round + 1;
            assertThat(send(
                            small,
                            350,
                            (client, k) ->
                                    client.register(Shape.LONG_TEXTS.instance(k).withWeight(weight))))
                    .isEqualTo(350);
            for (String type : List.of("application/json", "text/event-stream")) {
                stalledReaders.add(request(ports.get(2), "/v1/services", type));
                assertThat(status(stalledReaders.getLast())).isEqualTo("200");
            }
        }
        send(small, 350, (client, k) -> client.deregister("i" + k));
        send(small, 320, (client, k) -> client.register(Shape.MANY_CHECKS.instance(k)));

        send(
                small,
                320 * 16,
                (client, k) -> client.updateCheck(
                        "service:i" + k / 16 + ":" + (k % 16 + 1), CheckStatus.WARNING, "😀".repeat(512)));

        awaitInstances(small, 320);
    }

    @Test
    void storedChecksThatExceedTheHeapAreCriticalAndReturnWithALargerHeap() {
        DaemonProcess daemon = startLarge();
        send(daemon, 1_800, (client, k) -> client.register(Shape.MANY_CHECKS.instance(k)));

        restart(daemon, 128);
        awaitInstances(daemon, 1_800);
        awaitLog(daemon, "some checks do not run");
        try (RumorClient client = daemon.client()) {
            Set<String> running = new HashSet<>();
            List<String> suspended = new ArrayList<>();
            for (int k = 0; k < 1_800; k += 25) {
                (tryPass(client, "i" + k) ? running : suspended).add("i" + k);
            }
            List<String> healthy = client.instances("web").stream()
                    .filter(ServiceInstance::isHealthy)
                    .map(ServiceInstance::id)
                    .toList();
            assertThat(running).isNotEmpty();
            assertThat(healthy).containsAll(running).doesNotContainAnyElementsOf(suspended);
            assertThat(client.deregister(suspended.getFirst())).isTrue();
            client.maintenance(suspended.getLast(), true, "must keep the checks");
        }

        restart(daemon, 1024);
        awaitInstances(daemon, 1_799);
        try (RumorClient client = daemon.client()) {
            assertThat(client.instances("web")).allMatch(each -> each.checks().size() >= 16);
        }
    }

    private static boolean tryPass(RumorClient client, String id) {
        try {
            IntStream.rangeClosed(1, 16)
                    .forEach(k -> client.updateCheck("service:" + id + ":" + k, CheckStatus.PASSING, ""));
            return true;
        } catch (RumorException refused) {
            assertThat(refused.code()).isEqualTo(ErrorCode.NOT_KNOWN);
            return false;
        }
    }

    @Test
    void serviceFilesThatDoNotFitLeaveTheDaemonRunning() throws IOException {
        Path files = Files.createDirectory(directory.resolve("services"));
        writeServices(files, 200_000, k -> "{'name':'s" + k + "'}");
        DaemonProcess small = startSmall("--services-dir", files.toString());
        awaitLog(small, "the limit of 16384 instances");

        writeServices(files, 1, _ -> "{'name':'s','checks':[" + "{},".repeat(1_300_000) + "]}");
        awaitLog(small, "more than 80000 values");
        IntFunction<String> checked = k -> "{'name':'s" + k + "','checks':[" + "{'ttl':'1h'},".repeat(16) + "]}";
        writeServices(files, 16_000, checked);
        awaitLog(small, "the limit for its heap");

        writeServices(files, 7_000, k -> "{'name':'s" + k + "','tags':[" + "'t',".repeat(128) + "]}");
        awaitInstances(small, 7_000);
        writeServices(files, 1_250, checked);
        awaitInstances(small, 1_250);
        restart(small, 128);
        awaitLog(small, "instances: 1250");
    }

    private static void writeServices(Path files, int count, IntFunction<String> service) throws IOException {
        String json = "{'services':[" + String.join(",", texts(count, service)) + "]}";
        Files.writeString(files.resolve("all.json"), json.replace('\'', '"'));
    }

    private static List<String> texts(int count, IntFunction<String> text) {
        return IntStream.range(0, count).mapToObj(text).toList();
    }

    private static Map<String, String> pairs(int count, String value) {
        return IntStream.range(0, count).boxed().collect(Collectors.toMap(k -> "k" + k, _ -> value));
    }

    // --- daemons

    private DaemonProcess startSmall(String... options) {
        Stream<String> listeners =
                Stream.of("--http=127.0.0.1:" + ports.get(2), "--consul-http=" + ports.get(3), "--dns=" + ports.get(4));
        return start("small", 128, Stream.concat(listeners, Stream.of(options)).toArray(String[]::new));
    }

    /// The limit of its own checks follows the size of the heap, of which it uses little.
    private DaemonProcess startLarge(String... options) {
        return start("large", 4096, options);
    }

    private DaemonProcess start(String name, int heapMib, String... options) {
        daemons.add(
                new DaemonProcess(directory, name, ports.get(daemons.size()), ports.subList(0, daemons.size()), options)
                        .withHeap(heapMib)
                        .withOptimizingCompiler() // these daemons compute for long enough to repay it
                        .start());
        daemons.getLast().awaitReady();
        return daemons.getLast();
    }

    private void restart(DaemonProcess daemon, int heapMib) {
        daemon.kill();
        assertEnoughMemory();
        daemon.withHeap(heapMib).start();
    }

    private void assertEnoughMemory() {
        daemons.forEach(
                each -> assertThat(each.log()).as(each.name()).noneMatch(line -> line.contains("OutOfMemoryError")));
    }

    private void until(Callable<Boolean> condition) {
        await().ignoreExceptions().failFast(this::assertEnoughMemory).until(condition);
    }

    private void awaitInstances(DaemonProcess daemon, int count) {
        until(() -> ask(daemon, client -> client.instances("")).size() == count);
    }

    private void awaitTooSmall(DaemonProcess daemon) {
        until(() ->
                ask(daemon, client -> client.status().health().keys().problem()).contains("too small"));
    }

    private void awaitLog(DaemonProcess daemon, String text) {
        until(() -> daemon.log().stream().anyMatch(line -> line.contains(text)));
    }

    // --- clients

    private static <T> T ask(DaemonProcess daemon, Function<RumorClient, T> question) {
        try (RumorClient client = daemon.client()) {
            return question.apply(client);
        }
    }

    /// Each client stops when it reaches a limit. Returns the number of accepted requests.
    private static int send(DaemonProcess daemon, int count, ObjIntConsumer<RumorClient> request) {
        AtomicInteger next = new AtomicInteger();
        AtomicInteger accepted = new AtomicInteger();
        Runnable sender = () -> {
            try (RumorClient client = daemon.client()) {
                for (int k = next.getAndIncrement(); k < count; k = next.getAndIncrement()) {
                    request.accept(client, k);
                    accepted.incrementAndGet();
                }
            } catch (RumorException refused) {
                assertThat(refused.code()).as("%s", refused).isEqualTo(ErrorCode.QUOTA);
            }
        };
        IntStream.range(0, CLIENTS)
                .mapToObj(_ -> CompletableFuture.runAsync(sender, Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
        return accepted.get();
    }

    private void readEverything() throws IOException {
        try (DatagramSocket dns = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            // The SRV records of 0.web.service.rumor
            byte[] query = "\0\1\0\0\0\1\0\0\0\0\0\0\0010\3web\7service\5rumor\0\0\41\0\1".getBytes(US_ASCII);
            dns.setSoTimeout(120_000);
            dns.send(new DatagramPacket(query, query.length, InetAddress.getLoopbackAddress(), ports.get(4)));
            dns.receive(new DatagramPacket(new byte[512], 512));
        }
        for (String path : List.of("services", "checks")) {
            assertThat(get(ports.get(2), path)).as(path).isEqualTo("200");
        }
        for (String path : List.of(
                "catalog/services",
                "catalog/node/small",
                "health/service/web",
                "health/state/any",
                "agent/services",
                "agent/checks")) {
            assertThat(get(ports.get(3), path)).as(path).isIn("200", "413");
        }
    }

    private static String get(int port, String path) throws IOException {
        try (Socket socket = request(port, "/v1/" + path, "application/json")) {
            String status = status(socket);
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            return status;
        }
    }

    private static Socket request(int port, String path, String type) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(120_000);
        String request =
                "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nAccept: " + type + "\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(US_ASCII));
        return socket;
    }

    private static String status(Socket socket) throws IOException {
        return new String(socket.getInputStream().readNBytes(12), US_ASCII).substring(9);
    }
}
