package dev.rumor.trial.peers;

import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.bench.BenchCluster;
import dev.rumor.bench.BenchPlan;
import dev.rumor.node.TestTimeout;
import dev.rumor.program.TemporaryDirectory;
import dev.rumor.security.TestAuthority;
import io.nats.client.Connection;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.Socket;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;

/// One `nats-server`, and a connection of the Java client for each member. All settings except TLS are the defaults.
final class NatsCluster implements BenchCluster {
    private static final String SUBJECT = "t";

    private final Process server;
    private final List<Connection> connections = new ArrayList<>();

    static NatsCluster start(Path program, BenchPlan plan, Receiver receiver) throws IOException, InterruptedException {
        return new NatsCluster(List.of(program.toString()), Options.builder(), plan, receiver);
    }

    /// The server refuses clients without TLS. Like nodes of Rumor, the clients use TLS 1.3 with AES-128-GCM.
    static NatsCluster startWithTls(Path program, BenchPlan plan, Receiver receiver)
            throws IOException, InterruptedException {
        try (TemporaryDirectory directory = new TemporaryDirectory()) {
            String pem = issueCertificate(directory.path().resolve("server.pem"));
            List<String> command = List.of(program.toString(), "--tls", "--tlscert", pem, "--tlskey", pem);
            // The certificate affects only the handshake, which is not measured.
            return new NatsCluster(command, Options.builder().opentls(), plan, receiver);
        } catch (NoSuchAlgorithmException e) {
            throw new IOException("cannot use TLS: " + e.getMessage(), e);
        }
    }

    private static String issueCertificate(Path file) throws IOException {
        try {
            return new TestAuthority().issueForHost(file, "localhost", 1).toString();
        } catch (Exception e) {
            throw new IOException("cannot create a certificate for NATS: " + e, e);
        }
    }

    private NatsCluster(List<String> program, Options.Builder client, BenchPlan plan, Receiver receiver)
            throws IOException, InterruptedException {
        int port = DaemonProcess.freePorts(1).getFirst();
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("--addr", "127.0.0.1", "--port", String.valueOf(port)));
        Options options = client.server("nats://127.0.0.1:" + port).build();
        server = new ProcessBuilder(command).redirectError(Redirect.DISCARD).start();
        Runtime.getRuntime().addShutdownHook(new Thread(server::destroy));
        await("nats-server").ignoreExceptions().untilAsserted(() -> new Socket("127.0.0.1", port).close());
        try {
            while (connections.size() < plan.nodes()) {
                int member = connections.size();
                Connection connection = Nats.connect(options);
                connections.add(connection);
                connection
                        .createDispatcher(message -> receiver.received(member, message.getData(), 0))
                        .subscribe(SUBJECT);
                connection.flush(TestTimeout.LIMIT);
            }
        } catch (IOException | TimeoutException failed) {
            close();
            throw new IOException("NATS did not start: " + failed, failed);
        }
    }

    @Override
    public void broadcast(int member, byte[] record) {
        connections.get(member).publish(SUBJECT, record);
    }

    @Override
    public List<Process> processes() {
        return List.of(server);
    }

    @Override
    public void close() {
        try {
            for (Connection each : connections) {
                each.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        server.destroy();
        server.onExit().join();
    }
}
