package dev.rumor.commands;

import dev.rumor.bench.BenchCluster;
import dev.rumor.bench.BenchPlan;
import dev.rumor.bench.Processes;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Subscription;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.program.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/// Daemons in separate processes. This process has one client and one subscription for each of them.
final class DaemonCluster implements BenchCluster {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final BenchPlan plan;
    private final Receiver receiver;
    private final Processes processes;
    private final TemporaryDirectory directory;
    private final Map<String, String> security = new HashMap<>();
    private final List<Processes.Daemon> daemons = new CopyOnWriteArrayList<>();
    private final List<RumorClient> clients = new CopyOnWriteArrayList<>();
    private final List<Subscription> subscriptions = new ArrayList<>();
    private ConnectOptions options = ConnectOptions.of(TIMEOUT);
    private volatile boolean isClosed;

    private DaemonCluster(BenchPlan plan, Receiver receiver, Processes processes) {
        this.plan = plan;
        this.receiver = receiver;
        this.processes = processes;
        this.directory = new TemporaryDirectory(processes.directory());
    }

    static Starter starter(Processes processes, boolean isSecured) {
        return (plan, receiver) -> {
            DaemonCluster cluster = new DaemonCluster(plan, receiver, processes);
            try {
                cluster.start(isSecured);
                return cluster;
            } catch (IOException | InterruptedException | RuntimeException failed) {
                cluster.close();
                throw failed;
            }
        };
    }

    private void start(boolean isSecured) throws IOException, InterruptedException {
        if (isSecured) {
            createCredentials(directory.path());
        }
        while (clients.size() < plan.nodes()) {
            startDaemon();
        }
        for (RumorClient client : clients) {
            while (client.status().connected() < plan.nodes() - 1
                    || !client.status().health().synchronised()) {
                Thread.sleep(POLL_INTERVAL);
            }
            int member = subscriptions.size();
            Subscription subscription = client.subscribe(ReadOptions.now());
            subscriptions.add(subscription);
            Thread.ofPlatform().daemon().start(() -> receive(member, subscription));
        }
    }

    private void createCredentials(Path files) throws IOException {
        Path secret = Files.writeString(files.resolve("secret"), ClusterSecrets.generate());
        Token token = Token.generate(
                "bench", Token.Trust.ofKeys(ClusterSecrets.read(secret).publicKeys()));
        Path access = Files.write(files.resolve("access"), List.of("bench admin", "bench token " + token.id()));
        security.putAll(Map.of("secret-file", secret.toString(), "access-file", access.toString()));
        options = new ConnectOptions(
                TIMEOUT, Credentials.token(Files.writeString(files.resolve("token"), token.encode())));
    }

    private RumorClient startDaemon() throws IOException {
        Map<String, String> settings = plan.nodeSettings("n" + (daemons.size() + 1), directory::path);
        settings.putAll(security);
        if (!daemons.isEmpty()) {
            settings.put("seeds", daemons.getFirst().address().toString());
        }
        daemons.add(processes.startDaemon(settings));
        clients.add(RumorClient.connect(daemons.getLast().address(), options));
        return clients.getLast();
    }

    private void receive(int member, Subscription subscription) {
        try {
            while (subscription.hasNext()) {
                switch (subscription.next()) {
                    case ReadEvent.Received received ->
                        receiver.received(member, received.record().payload(), 0);
                    case ReadEvent.Gap gap -> fail("a subscriber has missed the records " + gap.records());
                }
            }
        } catch (RumorException failed) {
            fail(failed.getMessage());
        }
    }

    @Override
    public void broadcast(int member, byte[] record) {
        clients.get(member).broadcastAsync("", List.of(record)).exceptionally(refused -> {
            fail("a daemon refused a record: " + refused.getCause().getMessage());
            return null;
        });
    }

    private void fail(String problem) {
        if (!isClosed) {
            receiver.failed(problem);
        }
    }

    @Override
    public void addMember(long records) throws IOException, InterruptedException {
        RumorClient joining = startDaemon();
        while (joining.status().records() < records) {
            Thread.sleep(POLL_INTERVAL);
        }
    }

    @Override
    public List<Process> processes() {
        return daemons.stream().map(Processes.Daemon::process).toList();
    }

    @Override
    public void close() {
        isClosed = true;
        subscriptions.forEach(Subscription::close);
        clients.forEach(RumorClient::close);
        processes.close();
        directory.close();
    }
}
