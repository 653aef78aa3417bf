package dev.rumor.trial;

import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.bench.Processes;
import io.nats.client.Connection;
import io.nats.client.Nats;
import io.nats.client.api.ClusterInfo;
import io.nats.client.api.Replica;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.NullMarked;

/// Three servers of NATS JetStream, with one stream that has three replicas in files.
///
/// @param urls by the name of the server; the leader of the stream comes first
@NullMarked
public record JetStreamCluster(SequencedMap<String, String> urls, String version) {

    public static final String STREAM = "bench";
    public static final String SUBJECT = "t";
    public static final int REPLICAS = 3;

    /// The default size of the log of Rumor.
    private static final long MAX_BYTES = 256 << 20;

    /// @param usesTls for the clients and between the servers; needs `openssl`
    public static JetStreamCluster start(Processes processes, Path program, boolean usesTls)
            throws IOException, InterruptedException {
        String tls = usesTls ? tlsSettings(processes) : "";
        List<Integer> ports = DaemonProcess.freePorts(2 * REPLICAS);
        List<String> routes = ports.stream()
                .skip(REPLICAS)
                .map("\"nats://127.0.0.1:%d\""::formatted)
                .toList();
        SequencedMap<String, String> urls = new LinkedHashMap<>();
        for (int k = 0; k < REPLICAS; k++) {
            String name = "nats" + (k + 1);
            // With this scheme, the client accepts the self-signed certificate.
            urls.put(name, (usesTls ? "opentls" : "nats") + "://127.0.0.1:" + ports.get(k));
            Path store = processes.directory().resolve(name);
            Path config = Files.writeString(store.resolveSibling(name + ".conf"), """
                server_name: %s
                listen: 127.0.0.1:%d
                jetstream { store_dir: "%s" }
                cluster { name: bench, listen: 127.0.0.1:%d, routes: %s
                  %6$s
                }
                %6$s
                """.formatted(
                            name, ports.get(k), store, ports.get(REPLICAS + k), routes, tls));
            processes.start(List.of(program.toString()), Redirect.DISCARD, "--config=" + config);
        }
        return addStream(urls);
    }

    private static String tlsSettings(Processes processes) throws IOException, InterruptedException {
        Path key = processes.directory().resolve("nats.key");
        Path certificate = processes.directory().resolve("nats.pem");
        String command = "openssl req -x509 -newkey ec -pkeyopt group:P-256 -nodes -subj /CN=localhost"
                + " -addext subjectAltName=IP:127.0.0.1";
        processes.run(List.of(command.split(" ")), "-keyout", key.toString(), "-out", certificate.toString());
        return "tls { key_file: \"%s\", cert_file: \"%2$s\", ca_file: \"%2$s\", timeout: 10 }"
                .formatted(key, certificate);
    }

    private static JetStreamCluster addStream(SequencedMap<String, String> urls) throws InterruptedException {
        StreamConfiguration stream = StreamConfiguration.builder()
                .name(STREAM)
                .subjects(SUBJECT)
                .storageType(StorageType.File)
                .replicas(REPLICAS)
                .maxBytes(MAX_BYTES)
                .build();
        String url = urls.firstEntry().getValue();
        Connection admin = await(url).ignoreExceptions().until(() -> Nats.connect(url), _ -> true);
        try {
            String leader = await("the stream")
                    .ignoreExceptions()
                    .until(
                            () -> admin.jetStreamManagement().addStream(stream).getClusterInfo(),
                            JetStreamCluster::isReplicated)
                    .getLeader();
            urls.putFirst(leader, urls.get(leader));
            return new JetStreamCluster(urls, admin.getServerInfo().getVersion());
        } finally {
            admin.close();
        }
    }

    public static boolean isReplicated(ClusterInfo cluster) {
        return cluster.getLeader() != null
                && !cluster.getLeader().isEmpty()
                && cluster.getReplicas().stream().filter(Replica::isCurrent).count() == REPLICAS - 1;
    }
}
