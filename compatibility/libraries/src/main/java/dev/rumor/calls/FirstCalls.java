package dev.rumor.calls;

import static dev.rumor.calls.ClientCalls.TIMEOUT;
import static dev.rumor.calls.ClientCalls.report;

import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.ServiceWatch;
import dev.rumor.client.Subscription;
import dev.rumor.client.Wait;
import dev.rumor.metrics.NodeMetrics;
import dev.rumor.node.Config;
import dev.rumor.node.Rumor;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;

/// Makes the calls with which an application can begin to use Rumor, and prints the message of each refusal.
@NullMarked
public final class FirstCalls {

    private FirstCalls() {}

    /// @param arguments the names of the calls
    public static void main(String[] arguments) throws Exception {
        for (String name : arguments) {
            try (AutoCloseable _ = call(name).call()) {
                report(name, "works");
            } catch (IllegalStateException | RumorException refused) {
                report(name, String.valueOf(refused.getMessage()));
            }
        }
    }

    private static Callable<AutoCloseable> call(String name) {
        // No program can listen on this port, so a client that is not refused fails.
        List<Address> nodes = List.of(new Address("127.0.0.1", 0));
        ConnectOptions options = ConnectOptions.of(TIMEOUT);
        return switch (name) {
            case "client" -> () -> RumorClient.connect(nodes.getFirst(), options);
            case "watch" -> () -> KeyWatch.open("", null, nodes, options, message -> {});
            case "gate" -> () -> KeyWatch.openGate("", "shop", nodes, options, message -> {});
            case "subscription" -> () -> Subscription.open(ReadOptions.now(), nodes, options, message -> {});
            case "services" -> () -> ServiceWatch.open("", nodes, options, message -> {});
            case "node" -> () -> Rumor.start(config("secret-file", "secret"));
            case "ephemeral" -> () -> Rumor.start(Config.of(Map.of("listen", "127.0.0.1:0", "ephemeral", "true")));
            case "metrics" -> () -> Rumor.start(config("name", "n1"), new NodeMetrics());
            case "schema" -> FirstCalls::setSchema;
            default -> throw new IllegalArgumentException("unknown call " + name);
        };
    }

    private static AutoCloseable setSchema() throws IOException {
        try (Rumor node = Rumor.start(Config.of(Map.of("listen", "127.0.0.1:0", "ephemeral", "true")));
                RumorClient client = RumorClient.connect(node.address(), TIMEOUT)) {
            client.setSchema(SchemaRule.ofJsonSchema("db.*", "{\"type\": \"object\"}"), "", Wait.local());
            return () -> {};
        }
    }

    private static Config config(String setting, String value) {
        return Config.of(Map.of("listen", "127.0.0.1:0", "data-dir", "data", setting, value));
    }
}
