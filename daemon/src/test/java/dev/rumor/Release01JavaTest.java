package dev.rumor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Member;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import dev.rumor.client.ReservedPorts;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Selection;
import dev.rumor.client.Subscription;
import dev.rumor.client.Told;
import dev.rumor.client.Wait;
import dev.rumor.node.TestTimeout;
import dev.rumor.protocol.Settings.WhenFull;
import dev.rumor.tcp.Address;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Uses the Java API of release 0.1 with running nodes.
@SuppressWarnings("deprecation")
class Release01JavaTest {

    /// The imports of a program for 0.1.
    private static final String PROGRAM = """
        import static java.nio.charset.StandardCharsets.UTF_8;
        import dev.rumor.Config;
        import dev.rumor.Rumor;
        import dev.rumor.client.*;
        import java.time.Duration;
        import java.util.*;
        import java.util.function.Consumer;

        public class Example {
            static Consumer<ReceivedRecord> handler;

            static void handle(ReceivedRecord record, String cursor) {
                handler.accept(record);
            }

            public static void run(Consumer<ReceivedRecord> records) throws Exception {
                handler = records;
        %s
            }
        }
        """;

    @TempDir
    private Path directory;

    @Test
    void theNodeExampleOfTheOldReadmeRuns() throws Exception {
        try (Rumor seed = start("n1", Map.of())) {
            List<String> received = new CopyOnWriteArrayList<>();
            seed.subscribe(record -> received.add(record.id().node() + " " + text(record)));
            run(example("node-example.txt", seed), record -> {});
            await().untilAsserted(() -> assertThat(received).containsExactly("n6 hello", "n6 all"));
        }
    }

    @Test
    void theClientExampleOfTheOldReadmeRuns() throws Exception {
        try (Rumor node = start("n1", Map.of())) {
            List<String> received = new CopyOnWriteArrayList<>();
            // The example reads until its handler throws an exception.
            assertThatThrownBy(() -> run(example("client-example.txt", node), record -> {
                        received.add(text(record));
                        if (received.size() == 2) {
                            throw new CancellationException();
                        }
                    }))
                    .hasCauseInstanceOf(CancellationException.class);
            assertThat(received).containsExactly("hello", "most");
        }
    }

    @Test
    void theOldNamesCauseNoErrorOrWarningInAProgramForTheNewOnes() throws IOException {
        compile("""
            RumorClient client = null;
            java.util.stream.Stream<ReadEvent> events = client.read(null);
            client.subscribe(null);
            Subscription subscription = Subscription.open(null, List.of(), Duration.ZERO, message -> {});
            String kind = switch (subscription.next()) {
                case ReadEvent.Received(ReceivedRecord record, String cursor) -> "record";
                case ReadEvent.Gap gap -> "gap";
            };
            for (var event : List.of(new ReadEvent.Received(null, ""), new ReadEvent.Gap(null, ""))) {
                event.cursor();
            }
            """, "-Xlint:deprecation", "-Werror");
    }

    @Test
    void aNodeHasItsOldMethods() throws IOException {
        try (Rumor first = start("n1", Map.of("http", "127.0.0.1:0"));
                Rumor second = Rumor.start(config("n2", Map.of()).withSeeds(List.of(first.address())))) {
            assertThat(second.ready().join()).isSameAs(second);
            assertThat(second.name()).isEqualTo("n2");
            assertThat(second.dataDir()).isEmpty();
            assertThat(second.http()).isEmpty();
            try (InputStream status = URI.create("http://" + first.http().orElseThrow() + "/v1/status")
                    .toURL()
                    .openStream()) {
                assertThat(status).asString(UTF_8).contains("\"name\":\"n1\"");
            }

            List<Told> events = new CopyOnWriteArrayList<>();
            dev.rumor.host.Subscription news =
                    second.subscribe(Selection.start().topic("news"), events::add);
            first.broadcast("other", new byte[1]).join();
            RecordId id = first.broadcast("news", new byte[1]).join();
            await().until(() -> !events.isEmpty());
            assertThat(((Told.Received) events.getFirst()).record().id()).isEqualTo(id);
            assertThat(news.isClosed()).isFalse();
            news.close();
            assertThat(news.isClosed()).isTrue();

            await().until(() -> first.holders(id).orElseThrow().committed());
            assertThat(first.holders(new RecordId("n9~000000", 1))).isEmpty();
        }
    }

    @Test
    void aClosedNodeHasEnded() throws IOException {
        Rumor node = start("n1", Map.of());
        assertThat(node.ended()).isNotDone();
        node.close();
        assertThat(node.ended()).isCompleted();
    }

    @Test
    void aClientHasItsOldMethods() throws IOException {
        try (Rumor first = start("n1", Map.of("max-payload", "10B"));
                Rumor second = start("n2", Map.of("seeds", first.address().toString()));
                RumorClient client = RumorClient.connect(first.address().toClientAddress(), TestTimeout.LIMIT)) {
            await().until(() -> client.status().linked() == 1);
            assertThat(client.members()).map(Member::liveness).containsExactly("self", "linked");
            RecordId id = client.broadcast("a", new byte[1], Wait.all(TestTimeout.LIMIT))
                    .first();
            client.broadcast("b", new byte[1]);
            await().until(() -> client.holders(id).committed());

            Selection one = Selection.start().limit(1);
            String cursor;
            try (Stream<Told> events = client.read(one)) {
                cursor = events.toList().getLast().cursor();
            }
            try (Subscription rest = Subscription.open(
                    Selection.after(cursor),
                    List.of(second.address().toClientAddress()),
                    TestTimeout.LIMIT,
                    message -> {})) {
                assertThat(((Told.Received) rest.next()).record().topic()).isEqualTo("b");
            }

            Throwable refused = catchThrowableOfType(
                            RuntimeException.class, client.broadcastAsync("", List.of(new byte[1], new byte[11]))::join)
                    .getCause();
            assertThat(((RumorException) refused).record()).isEqualTo(1);
            assertThat(RumorClient.MAX_TOGETHER).isEqualTo(4096);
        }
    }

    @Test
    void aGapHasItsOldMethods() {
        Told.Gap gap = new ReadEvent.Gap(new RecordRange(new RecordId("n1~00000a", 1), 3), "cursor");
        assertThat(gap.origin()).isEqualTo("n1");
        assertThat(gap.ids()).isEqualTo("n1~00000a/000000000001..000000000003");
    }

    @Test
    void aConfigHasItsOldAccessors() {
        Map<String, String> settings = new HashMap<>();
        String pairs = """
            name=n1 cluster=c listen=127.0.0.1:1 advertise=[::1]:2 http=127.0.0.1:3 http-read-only=true http-hosts=h.org
            seeds=s:4,t:5 gossip-interval=2s fanout=6 mesh=8 delivery-budget=30ms max-payload=7B retain-bytes=1MiB
            retain-for=1h when-full=trim log-format=json nodes=3""";
        for (String pair : pairs.split("\\s")) {
            settings.put(pair.split("=")[0], pair.split("=")[1]);
        }
        settings.put("data-dir", directory.toString());
        Config config = Config.of(settings);

        assertThat(List.of(config.name(), config.cluster())).containsExactly("n1", "c");
        assertThat(List.of(config.named(), config.httpReadOnly(), config.first(), config.insecure()))
                .containsExactly(true, true, false, false);
        assertThat(config.listen()).isEqualTo(new Address("127.0.0.1", 1));
        assertThat(config.advertise().orElseThrow()).hasToString("[::1]:2");
        assertThat(config.http()).hasValue(Address.parse("127.0.0.1:3"));
        assertThat(config.httpHosts()).containsExactly("h.org");
        assertThat(config.seeds()).containsExactly(new Address("s", 4), new Address("t", 5));
        assertThat(List.of(config.gossipInterval(), config.deliveryBudget(), config.retainFor()))
                .containsExactly(Duration.ofSeconds(2), Duration.ofMillis(30), Duration.ofHours(1));
        assertThat(List.of(config.fanout(), config.maxPayload())).containsExactly(6, 7);
        assertThat(List.of(config.retainBytes(), config.retainHard())).containsExactly(1L << 20, 2L << 20);
        assertThat(config.whenFull()).isEqualTo(WhenFull.TRIM);
        assertThat(config.dataDir()).hasValue(directory);
        assertThat(config.logFormat()).isEqualTo(Config.LogFormat.JSON);
    }

    private static Config config(String name, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(Map.of(
                "name", name, "listen", ReservedPorts.address(), "ephemeral", "true", "gossip-interval", "50ms"));
        return Config.of(all);
    }

    private static Rumor start(String name, Map<String, String> settings) throws IOException {
        return Rumor.start(config(name, settings)).ready().join();
    }

    private static String text(ReceivedRecord record) {
        return record.text().orElseThrow();
    }

    /// An example of the README of 0.1. Only its addresses are replaced.
    private static String example(String name, Rumor node) throws IOException {
        try (InputStream text = Release01JavaTest.class.getResourceAsStream("release-0.1/" + name)) {
            return new String(text.readAllBytes(), UTF_8)
                    .replaceAll("127\\.0\\.0\\.1:740[01]", node.address().toString());
        }
    }

    private void run(String statements, Consumer<ReceivedRecord> handler) throws Exception {
        compile(statements);
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {directory.toUri().toURL()}, getClass().getClassLoader())) {
            loader.loadClass("Example").getMethod("run", Consumer.class).invoke(null, handler);
        }
    }

    private void compile(String statements, String... options) throws IOException {
        Path source = Files.writeString(directory.resolve("Example.java"), PROGRAM.formatted(statements));
        String[] arguments = Stream.concat(
                        Stream.of(options),
                        Stream.of("-proc:none", "-cp", System.getProperty("java.class.path"), source.toString()))
                .toArray(String[]::new);
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        int exitCode = ToolProvider.getSystemJavaCompiler().run(null, messages, messages, arguments);
        assertThat(exitCode).as(messages.toString(UTF_8)).isZero();
    }
}
