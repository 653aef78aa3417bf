package dev.rumor.node;

import dev.rumor.host.NodeObserver;
import dev.rumor.host.ProtocolNode;
import dev.rumor.host.TestKeys;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.protocol.Event;
import dev.rumor.services.ServiceEngine;
import dev.rumor.storage.log.Store;
import dev.rumor.tcp.TcpHost;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/// Starts nodes that use a store or a protocol of the test instead of a real one.
public final class TestHost {

    private TestHost() {}

    /// @param store creates the store; the parameters are the receiver of the store's events, and the event loop
    public static TcpHost start(Map<String, String> settings, BiFunction<Consumer<Event>, Executor, Store> store)
            throws IOException {
        NodeConfig config = NodeConfig.of(settings);
        var tcp = new TcpHost.Options(
                config.name(),
                config.get(NodeSettings.CLUSTER),
                config.get(NodeSettings.LISTEN),
                null,
                config.get(NodeSettings.SEEDS),
                1_024,
                config.dataDir(),
                NodeObserver.NONE,
                store,
                bound -> new ProtocolNode(config.settings(bound), new SecureRandom()));
        return NodeAssembly.start(options(tcp, config.maxPayload(), config.keys()))
                .tcp();
    }

    /// Starts a node whose features keep nothing on disk.
    public static AssembledNode start(int maxPayload, TcpHost.Options tcp) throws IOException {
        return NodeAssembly.start(options(tcp, maxPayload, TestKeys.OPTIONS));
    }

    static NodeAssembly.Options options(TcpHost.Options tcp, int maxPayload, KeyValues.Options keys) {
        return new NodeAssembly.Options(
                tcp, maxPayload, keys, "", new ServiceEngine.Options(Optional.empty(), Map.of(), List.of(), false));
    }
}
