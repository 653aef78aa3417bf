package dev.rumor.node;

import static org.awaitility.Awaitility.await;

import dev.rumor.client.ReservedPorts;
import dev.rumor.host.NodeObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Starts and closes the nodes of a test. The nodes run in the process of the test, keep their records in
/// memory, and listen on [ReservedPorts].
public final class TestNodes implements AutoCloseable {

    private static final String ANY_PORT = "127.0.0.1:0";

    private static final Map<String, String> DEFAULTS =
            Map.of("listen", ANY_PORT, "gossip-interval", "50ms", "ephemeral", "true");

    /// Starts a node. Tests can replace [Rumor#start] by another method.
    @FunctionalInterface
    public interface Starter {
        Rumor start(Map<String, String> settings, NodeObserver observer) throws IOException;
    }

    private final Starter starter;
    private final List<Rumor> all = new ArrayList<>();

    public TestNodes() {
        this((settings, observer) -> Rumor.start(Config.of(settings), observer));
    }

    public TestNodes(Starter starter) {
        this.starter = starter;
    }

    public Rumor start(String name) throws IOException {
        return start(name, Map.of());
    }

    /// Starts a node that connects to another one.
    public Rumor start(String name, Rumor seed) throws IOException {
        return start(name, Map.of("seeds", address(seed)));
    }

    /// @param settings replace the defaults of this class
    public Rumor start(String name, Map<String, String> settings) throws IOException {
        return start(name, settings, NodeObserver.NONE);
    }

    public Rumor start(String name, Map<String, String> settings, NodeObserver observer) throws IOException {
        Map<String, String> merged = new HashMap<>(DEFAULTS);
        merged.putAll(settings);
        merged.put("name", name);
        if (merged.get("listen").equals(ANY_PORT)) {
            merged.put("listen", ReservedPorts.address());
        }
        Rumor node = starter.start(merged, observer);
        all.add(node);
        return node;
    }

    /// Starts a node with a subdirectory of its name.
    ///
    /// @param settings alternating names and values
    public Rumor startDurable(String name, Path directory, String... settings) throws IOException {
        Map<String, String> all = new HashMap<>(
                Map.of("ephemeral", "false", "data-dir", directory.resolve(name).toString()));
        for (int k = 0; k < settings.length; k += 2) {
            all.put(settings[k], settings[k + 1]);
        }
        return start(name, all).ready().join();
    }

    /// Starts n1, n2 and n3, and waits until all of them are active members and connected to each other.
    public List<Rumor> startThree() throws IOException {
        Rumor first = start("n1");
        start("n2", first);
        // Two nodes that join at the same time often need two seconds more.
        await().until(() -> all.stream().allMatch(each -> seesCompleteCluster(each, 2)));
        start("n3", first);
        await().until(() -> all.stream().allMatch(each -> seesCompleteCluster(each, 3)));
        return all;
    }

    /// Whether the node is connected to all other members of a cluster of this size, and all members are active.
    public static boolean seesCompleteCluster(Rumor node, int size) {
        return node.status().connected() == size - 1
                && node.members().stream().allMatch(each -> each.state().equals("active"));
    }

    /// The address for nodes and clients.
    public static String address(Rumor node) {
        return node.address().toString();
    }

    public List<Rumor> all() {
        return all;
    }

    @Override
    public void close() {
        all.forEach(Rumor::close);
    }
}
