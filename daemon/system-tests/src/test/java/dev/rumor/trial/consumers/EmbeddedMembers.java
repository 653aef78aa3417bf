package dev.rumor.trial.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConnectOptions;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.Handling;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Status;
import dev.rumor.client.Wait;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.Config;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestTimeout;
import dev.rumor.trial.AdminFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Secured members on disk with the default settings. They share this process, because a small machine cannot run 100
/// JVMs. A client with a token broadcasts at the member that has joined last.
final class EmbeddedMembers implements AutoCloseable {

    static final String CONSUMED_TOPIC = "cache.pages";

    private static final ConsumerOptions OPTIONS = ConsumerOptions.of("purge", "cache.*");
    private static final byte[] PAYLOAD = new byte[64];

    private final List<Rumor> nodes = new ArrayList<>();
    private final List<RecordConsumer> consumers = new ArrayList<>();
    private final ConnectOptions connectOptions;
    private final RumorClient sender;

    /// @param observer observes all members
    EmbeddedMembers(Path directory, int count, NodeObserver observer) throws IOException {
        AdminFiles files = AdminFiles.create(directory);
        connectOptions = new ConnectOptions(TestTimeout.LIMIT, Credentials.token(files.token()));
        Map<String, String> settings = new HashMap<>(files.settings());
        settings.put("listen", "127.0.0.1:0");
        try {
            while (nodes.size() < count) {
                String name = "n" + (nodes.size() + 1);
                settings.putAll(
                        Map.of("name", name, "data-dir", directory.resolve(name).toString()));
                nodes.add(Rumor.start(Config.of(settings), observer));
                settings.putIfAbsent(
                        "seeds", nodes.getLast().ready().join().address().toString());
            }
            nodes.forEach(node -> await("the members of " + node.name()).until(() -> countActive(node) == count));
            sender = RumorClient.connect(nodes.getLast().address(), connectOptions);
        } catch (IOException | RuntimeException failure) {
            closeNodes();
            throw failure;
        }
    }

    private static long countActive(Rumor node) {
        return node.members().stream()
                .filter(each -> each.state().equals("active"))
                .count();
    }

    /// Gives each member a consumer with an empty handler on its own thread.
    ///
    /// @param usesClients whether the handlers connect with TLS and a token, instead of calling their node
    void addConsumers(boolean usesClients) {
        for (Rumor node : nodes) {
            RecordConsumer consumer = usesClients ? connectConsumer(node) : node.consume(OPTIONS);
            consumers.add(consumer);
            Thread.ofPlatform().name("handler-" + node.name()).daemon().start(() -> {
                while (consumer.hasNext()) {
                    consumer.acknowledge(consumer.next());
                }
            });
        }
        await("the consumers").until(() -> sender.consumers("*").size() == nodes.size());
    }

    private RecordConsumer connectConsumer(Rumor node) {
        try (RumorClient client = RumorClient.connect(node.address(), connectOptions)) {
            return client.consume(OPTIONS);
        }
    }

    void removeConsumers() {
        closeConsumers();
        assertThat(sender.removeConsumer(OPTIONS.name(), "*")).hasSameSizeAs(nodes);
    }

    private void closeConsumers() {
        consumers.forEach(RecordConsumer::close);
        consumers.clear();
    }

    /// Fails unless each member has handled the record.
    void broadcastHandled() {
        Handling result = sender.broadcastHandled(CONSUMED_TOPIC, PAYLOAD, TestTimeout.LIMIT);
        assertThat(result.unhandled()).isEmpty();
        assertThat(result.consumers()).hasSameSizeAs(nodes);
        assertThat(result.handledHosts()).isEqualTo(nodes.size());
    }

    /// Fails unless each active member has stored the record.
    void broadcastToAll(String topic) {
        assertThat(sender.broadcast(topic, PAYLOAD, Wait.all(TestTimeout.LIMIT)).reached())
                .as("all members have stored the record")
                .isTrue();
    }

    /// The number of records that the members have ever written.
    long writtenRecords() {
        return nodes.stream()
                .map(Rumor::status)
                .flatMap(status ->
                        status.logs().stream().filter(log -> log.origin().equals(status.origin())))
                .mapToLong(Status.Log::stored)
                .sum();
    }

    @Override
    public void close() {
        closeConsumers();
        sender.close();
        closeNodes();
    }

    private void closeNodes() {
        nodes.forEach(Rumor::close);
    }
}
