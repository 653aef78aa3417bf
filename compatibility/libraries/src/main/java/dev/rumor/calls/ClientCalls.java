package dev.rumor.calls;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.Address;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.Subscription;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Uses the client, and prints what it has read back. This class must compile for Java 17.
@NullMarked
public final class ClientCalls {

    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private ClientCalls() {}

    /// @param arguments the address of a node
    public static void main(String... arguments) {
        try (RumorClient client = RumorClient.connect(Address.parse(arguments[0]), TIMEOUT)) {
            run(client);
        }
    }

    static void run(RumorClient client) {
        client.set("flag", "on".getBytes(UTF_8));
        try (KeyWatch watch = client.watch("flag", null)) {
            KeyEvent event = watch.next();
            while (!(event instanceof KeyEvent.Changed)) {
                event = watch.next();
            }
            report("key", ((KeyEvent.Changed) event).value().text().orElseThrow());
        }
        try (Subscription news = client.subscribe(ReadOptions.now().topic("news"))) {
            client.broadcast("news", "hello".getBytes(UTF_8));
            report("record", ((ReadEvent.Received) news.next()).record().text().orElseThrow());
        }
        // Maps are the only fields that protobuf writes through its descriptors.
        client.register(ServiceDefinition.of("shop", 80).withMeta(Map.of("zone", "a")));
        report("service", client.instances("shop").get(0).definition().meta());
        client.deregister("shop");
    }

    /// The prefix separates the results from the log of the application.
    public static void report(String subject, Object result) {
        System.out.println("result of " + subject + ": " + result);
    }
}
