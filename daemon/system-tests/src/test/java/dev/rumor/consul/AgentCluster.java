package dev.rumor.consul;

import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.Address;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.node.Rumor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Three daemons in this JVM, named `n0` to `n2`, with all interfaces. A daemon keeps its data and its ports when
/// it restarts.
final class AgentCluster implements AutoCloseable {

    static final int SIZE = 3;

    private final Path directory;
    private final List<Integer> peerPorts = DaemonProcess.freePorts(SIZE);
    private final List<Integer> consulPorts = DaemonProcess.freePorts(SIZE);
    private final DaemonNode[] nodes = new DaemonNode[SIZE];

    AgentCluster(Path directory) throws IOException {
        this.directory = directory;
        for (int k = 0; k < SIZE; k++) {
            start(k);
        }
        await().until(() ->
                Stream.of(nodes).allMatch(each -> each.rumor().catalogMembers().size() == SIZE));
    }

    void start(int k) throws IOException {
        List<String> settings = new ArrayList<>(List.of(
                "name=n" + k,
                "http=127.0.0.1:0",
                "data-dir=" + directory.resolve("n" + k),
                "listen=127.0.0.1:" + peerPorts.get(k),
                "consul-http=" + address(k),
                "http=127.0.0.1:0",
                "dns=127.0.0.1:0",
                "tag=zone=z" + k));
        if (k > 0) {
            settings.add("seeds=127.0.0.1:" + peerPorts.getFirst());
        }
        nodes[k] = AgentClient.startDaemon(settings.toArray(String[]::new));
        AgentClient.whenReady(nodes[k]);
    }

    DaemonNode node(int k) {
        return nodes[k];
    }

    Rumor rumor(int k) {
        return nodes[k].rumor();
    }

    /// The address of the Consul API.
    Address address(int k) {
        return new Address("127.0.0.1", consulPorts.get(k));
    }

    AgentClient agent(int k) {
        return new AgentClient(address(k));
    }

    @Override
    public void close() {
        Stream.of(nodes).forEach(DaemonNode::close);
    }
}
