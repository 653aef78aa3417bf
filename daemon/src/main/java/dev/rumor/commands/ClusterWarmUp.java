package dev.rumor.commands;

import dev.rumor.bench.KeyServer;
import dev.rumor.bench.LoadConnection;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.daemon.DaemonRun;
import dev.rumor.daemon.IdleHeap;
import dev.rumor.daemon.NodeLifecycle;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Does what daemons do in their first seconds, for the start-up cache: they form a cluster with a secret, and serve
/// keys over HTTP.
///
/// The JVM keeps the whole cache in memory, so it contains no classes that few daemons need.
@NullMarked
final class ClusterWarmUp {

    private static final String ANY_PORT = "127.0.0.1:0";
    private static final int DAEMONS = 3;

    /// The daemons agree on the cluster version, and exchange the first heartbeats and reports.
    private static final Duration DETECTOR_START = Duration.ofSeconds(2);

    private ClusterWarmUp() {}

    static void run(Path directory) throws IOException, InterruptedException {
        List<DaemonNode> nodes = new ArrayList<>();
        Path secret = Files.writeString(directory.resolve("secret"), ClusterSecrets.generate());
        try {
            List<KeyServer> servers = new ArrayList<>();
            while (nodes.size() < DAEMONS) {
                servers.add(keyServer(start(directory, secret, nodes)));
                exchangeKeys(servers);
            }
            Thread.sleep(DETECTOR_START);
            new IdleHeap(new IdleHeap.JvmHeap()).intervalEnded();
        } finally {
            nodes.forEach(DaemonNode::close);
        }
    }

    private static DaemonNode start(Path directory, Path secret, List<DaemonNode> nodes)
            throws IOException, InterruptedException {
        String name = "warm" + nodes.size();
        String[] arguments = Stream.concat(
                        Stream.of(
                                DaemonCommand.NAME,
                                "--name=" + name,
                                "--listen=" + ANY_PORT,
                                "--http=" + ANY_PORT,
                                "--secret-file=" + secret,
                                "--data-dir=" + directory.resolve(name)),
                        nodes.stream()
                                .limit(1)
                                .map(first -> "--seeds=" + first.rumor().address()))
                .toArray(String[]::new);
        Stdio silent = Stdio.of(InputStream.nullInputStream(), OutputStream.nullOutputStream(), System.err);
        DaemonRun daemon = new DaemonRun(DaemonCommand.parse(arguments).orElseThrow(), silent, Map.of());
        DaemonNode node = daemon.start();
        nodes.add(node);
        daemon.awaitReady(node, new NodeLifecycle(List.of(node)));
        return node;
    }

    private static KeyServer keyServer(DaemonNode node) throws IOException {
        Token token = Token.read(node.rumor().dataDir().orElseThrow().resolve(Token.LOCAL_FILE));
        return KeyServer.withRoutesOfRumor(
                        node.rumor().name(),
                        ProcessHandle.current(),
                        node.httpAddress().orElseThrow())
                .withBearer(token.bearer());
    }

    /// The newest daemon copies the earlier keys, and each daemon receives a record.
    private static void exchangeKeys(List<KeyServer> servers) throws IOException, InterruptedException {
        KeyServer newest = servers.getLast();
        for (KeyServer writer : servers) {
            String value = writer.name() + " to " + newest.name();
            writer.put("key", value);
            for (KeyServer reader : servers) {
                reader.awaitValue("key", value);
            }
        }
        LoadConnection.exchange(newest.address(), newest.request("GET", "/ready", ""));
    }
}
