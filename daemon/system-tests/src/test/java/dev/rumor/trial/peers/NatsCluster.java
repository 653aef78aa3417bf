package dev.rumor.trial.peers;

import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.bench.BenchCluster;
import dev.rumor.bench.BenchPlan;
import dev.rumor.node.TestTimeout;
import io.nats.client.Connection;
import io.nats.client.Nats;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;

/// One `nats-server`, and a connection of the Java client for each member. All settings are the defaults.
final class NatsCluster implements BenchCluster {
    private static final String SUBJECT = "t";

    private final Process server;
    private final List<Connection> connections = new ArrayList<>();

    NatsCluster(Path program, BenchPlan plan, Receiver receiver) throws IOException, InterruptedException {
        int port = DaemonProcess.freePorts(1).getFirst();
        server = new ProcessBuilder(program.toString(), "--addr", "127.0.0.1", "--port", String.valueOf(port))
                .redirectError(Redirect.DISCARD)
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(server::destroy));
        await("nats-server").ignoreExceptions().untilAsserted(() -> new Socket("127.0.0.1", port).close());
        try {
            while (connections.size() < plan.nodes()) {
                int member = connections.size();
                Connection connection = Nats.connect("nats://127.0.0.1:" + port);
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
