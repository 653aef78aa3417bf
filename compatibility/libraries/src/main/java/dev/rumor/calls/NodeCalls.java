package dev.rumor.calls;

import static dev.rumor.calls.ClientCalls.TIMEOUT;
import static dev.rumor.calls.ClientCalls.report;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.Wait;
import dev.rumor.metrics.NodeMetrics;
import dev.rumor.node.Config;
import dev.rumor.node.ListenerSubscription;
import dev.rumor.node.Rumor;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Uses each library of an embedded node, and prints the results. The nodes store their data in the working directory.
@NullMarked
public final class NodeCalls {

    private static final String SCHEMA = """
        {"properties": {"host": {"type": "string", "pattern": "^[a-z]+$"}}}""";

    private NodeCalls() {}

    public static void main(String[] arguments) throws IOException {
        run(new SimpleMeterRegistry(), List.of());
    }

    /// @param checks more health checks, which must pass
    public static void run(MeterRegistry registry, List<CheckDefinition> checks) throws IOException {
        Path secret = Files.writeString(Path.of("secret"), UUID.randomUUID() + "-" + UUID.randomUUID());
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
        NodeMetrics metrics = new NodeMetrics();
        metrics.bindTo(registry);
        try (Rumor first = Rumor.start(config("n1", Map.of()), metrics)) {
            try (RumorClient client = RumorClient.connect(
                    first.address(), new ConnectOptions(TIMEOUT, Credentials.token(Path.of("n1/local.token"))))) {
                ClientCalls.run(client);
                validate(client);
            }
            replicate(first);
            check(first, checks);
            report(
                    "metrics",
                    registry.get("rumor.records.broadcast").functionCounter().count() > 0);
        }
        try (Rumor again = Rumor.start(config("n1", Map.of()))) {
            report("restart", again.get("flag").orElseThrow().text().orElseThrow());
        }
    }

    private static Config config(String name, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.putAll(Map.of("name", name, "listen", "127.0.0.1:0", "data-dir", name, "secret-file", "secret"));
        return Config.of(settings);
    }

    private static void validate(RumorClient client) {
        client.setSchema(SchemaRule.ofJsonSchema("db.*", SCHEMA), "", Wait.local());
        validate(client, "db.json", "{\"host\": \"%s\"}");
        validate(client, "db.yaml", "host: %s");
        validate(client, "db.toml", "host = \"%s\"");
    }

    private static void validate(RumorClient client, String key, String template) {
        client.set(key, template.formatted("valid").getBytes(UTF_8));
        try {
            client.set(key, template.formatted("INVALID").getBytes(UTF_8));
        } catch (RumorException refused) {
            report(key, refused.code());
        }
    }

    private static void replicate(Rumor first) throws IOException {
        try (Rumor second =
                Rumor.start(config("n2", Map.of("seeds", first.address().toString())))) {
            CompletableFuture<String> received = new CompletableFuture<>();
            second.ready().join().subscribe(record -> {
                if (record.topic().equals("peers")) {
                    received.complete(record.text().orElseThrow());
                }
            });
            first.broadcast("peers", "hello".getBytes(UTF_8)).join();
            report("peer", await(received));
        }
    }

    private static void check(Rumor node, List<CheckDefinition> more) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
        server.start();
        List<CheckDefinition> checks = new ArrayList<>(more);
        checks.add(
                CheckDefinition.http("http://127.0.0.1:" + server.getAddress().getPort()));
        checks.replaceAll(each -> each.withInitialStatus(CheckStatus.CRITICAL).withInterval(Duration.ofSeconds(1)));
        CompletableFuture<String> healthy = new CompletableFuture<>();
        node.register(ServiceDefinition.of("web", 80).withChecks(checks)).join();
        try (ListenerSubscription _ = node.watchService("web", instances -> {
            if (instances.stream().anyMatch(ServiceInstance::isHealthy)) {
                healthy.complete("passing");
            }
        })) {
            report("checks", await(healthy));
        } finally {
            server.stop(0);
        }
    }

    private static String await(CompletableFuture<String> result) {
        return result.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }
}
