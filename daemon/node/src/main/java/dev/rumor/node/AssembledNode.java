package dev.rumor.node;

import dev.rumor.api.FileProblem;
import dev.rumor.host.NodeObserver;
import dev.rumor.requests.NodeRequests;
import dev.rumor.security.NodeSecurity;
import dev.rumor.tcp.TcpHost;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// A host with its features, as the program `rumor` uses them. Any thread can call the methods; [TcpHost] and
/// [dev.rumor.doctor.Doctor] describe them.
///
/// This class is internal, and can change in any release. Requests reach the node only through [#api].
@NullMarked
public record AssembledNode(TcpHost tcp, NodeRequests api) {

    /// Starts a node whose configuration can also have the settings of front ends.
    public static Rumor start(NodeConfig config, NodeObserver observer) throws IOException {
        return new Rumor(StartedNode.start(config, observer, settings -> settings));
    }

    public static AssembledNode of(Rumor node) {
        return node.host();
    }

    /// Empty if the node does not use security.
    public Optional<NodeSecurity> security() {
        return Optional.ofNullable(api.security());
    }

    public void addFileCheck(Supplier<List<FileProblem>> check) {
        api.doctor().addFileCheck(check);
    }

    public boolean isDuplicate() {
        return tcp.isDuplicate();
    }

    public void setDetail(String name, String value) {
        tcp.setDetail(name, value);
    }

    public void setHostStopping() {
        tcp.setHostStopping();
    }
}
