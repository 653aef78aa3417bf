package dev.rumor.trial.fleet;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.Address;
import dev.rumor.client.RumorClient;
import dev.rumor.dns.DnsTestClient;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A host with a daemon of Rumor or an agent of Consul. The trial sees its catalogue through DNS.
final class Daemon extends Host {

    static final String HEAP = "256m";

    private static final int PORT = 7400;
    private static final int HTTP_PORT = 7500;
    private static final int DNS_PORT = 8600;

    /// `raft_multiplier` has the value that Consul recommends for production. The gossip has its default settings.
    private static final String CONSUL_CONFIG = """
        disable_update_check = true
        disable_anonymous_signature = true
        performance { raft_multiplier = 1 }
        """;

    private final Views views;
    private final List<String> environment = new ArrayList<>();
    private final List<String> options = new ArrayList<>();
    private List<String> seeds;
    private String heap = HEAP;
    private Process process;
    private DnsPoller poller;

    /// The first member has the name of the host.
    private volatile String member;

    private boolean hasLeft;

    Daemon(String name, Namespace namespace, Installation installation, List<String> seeds, Views views) {
        super(name, namespace, installation);
        this.member = name;
        this.seeds = seeds;
        this.views = views;
    }

    /// Applies from the next start on.
    void addOptions(String... words) {
        options.addAll(List.of(words));
    }

    /// Applies from the next start on.
    void addVariable(String variable, String value) {
        environment.add(variable + "=" + value);
    }

    @Override
    List<String> members() {
        return hasLeft ? List.of() : List.of(member);
    }

    String member() {
        return member;
    }

    @Override
    int port(String ofMember) {
        return PORT;
    }

    /// The former member must have left.
    @Override
    void join(List<String> newSeeds) throws IOException, InterruptedException {
        member += "-new";
        seeds = newSeeds;
        hasLeft = false;
        start();
    }

    @Override
    void leave(String leaving) throws IOException, InterruptedException {
        expectStop();
        try (RumorClient client = connect(leaving)) {
            client.leave(Timing.LIMIT);
        }
        awaitEnd("it has left");
        hasLeft = true;
    }

    @Override
    void start() throws IOException, InterruptedException {
        if (poller != null) {
            poller.awaitEnd();
        }
        List<String> command = new ArrayList<>(List.of("env"));
        command.addAll(environment);
        command.addAll(installation.variant() == Variant.CONSUL ? consulCommand() : rumorCommand());
        command.addAll(options);
        process = launch(command, Redirect.appendTo(log().toFile()));
        poller = poll(Installation.SERVICE, "SRV", views);
    }

    /// Records the answers of the running process.
    DnsPoller poll(String service, String type, Views answers) {
        byte[] query = DnsTestClient.query(service + ".service.consul", type, 0);
        return new DnsPoller(member, new Address(address(), DNS_PORT), query, process, answers);
    }

    Path data() {
        return installation.data(member);
    }

    /// Copies the files of the running daemon at one moment, like a snapshot of its disk. Does not start the copy.
    Daemon copyTo(Namespace host) throws IOException, InterruptedException {
        Daemon copy = new Daemon(member, host, installation.copy("clone"), seeds, new Views());
        copy.options.addAll(options);
        Files.createDirectories(copy.data().getParent());
        signal("STOP");
        try {
            Commands.run("", List.of("cp", "-a", data().toString(), copy.data().toString()));
        } finally {
            signal("CONT");
        }
        return copy;
    }

    /// A command of Rumor that runs on this host, and connects to this daemon.
    List<String> clientCommand(String... words) {
        List<String> command = new ArrayList<>(List.of(words));
        command.addFirst(installation.program().resolve("rumor").toString());
        command.add("--node=" + address() + ":" + PORT);
        if (installation.variant() == Variant.SECURED) {
            command.add("--token-file=" + data().resolve("local.token"));
        }
        return namespace.enter(command);
    }

    @Override
    void expectStop() {
        poller.expectStop();
    }

    /// Waits for the first answer after the start.
    void awaitAnswer() throws IOException, InterruptedException {
        if (!Timing.await(() -> poller.hasAnswered() || !isRunning())) {
            throw new IOException(name + " does not answer " + Timing.LIMIT.toSeconds() + " s after its start");
        }
        if (!isRunning()) {
            throw ended();
        }
    }

    void restart() throws IOException, InterruptedException {
        stop();
        start();
        awaitAnswer();
    }

    /// Does not wait for an answer, because a member that is too small gives none.
    void restartWithHeap(String size) throws IOException, InterruptedException {
        heap = size;
        stop();
        start();
    }

    void setPolling(boolean isPolling) {
        poller.setPolling(isPolling);
    }

    RumorClient connect() {
        return connect(member);
    }

    /// Applies from the next start on.
    void serveMetrics() {
        addOptions("--http=" + address() + ":" + HTTP_PORT, "--metrics-open");
    }

    /// Needs [#serveMetrics].
    ///
    /// @param series the name of a metric with its labels
    double metric(String series) throws IOException {
        URI uri = URI.create("http://" + address() + ":" + HTTP_PORT + "/metrics");
        try (InputStream in = uri.toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(series + " "))
                    .map(line -> Double.parseDouble(line.substring(series.length())))
                    .findFirst()
                    .orElseThrow(() -> new IOException(name + " has no metric " + series));
        }
    }

    private List<String> rumorCommand() {
        List<String> command = new ArrayList<>(List.of("RUMOR_JAVA_OPTS=-Xmx" + heap + " -XX:TieredStopAtLevel=1"));
        command.addAll(List.of(installation.program().resolve("rumor").toString(), "daemon"));
        command.addAll(List.of("--dns=" + address() + ":" + DNS_PORT, "--services-dir=" + installation.services()));
        installation
                .settings(member, address() + ":" + PORT, seeds)
                .forEach((setting, value) -> command.add("--" + setting + "=" + value));
        return command;
    }

    private List<String> consulCommand() {
        List<String> command = new ArrayList<>(List.of(installation.program().toString(), "agent", "-node=" + name));
        command.addAll(List.of("-bind=" + address(), "-client=" + address(), "-dns-port=" + DNS_PORT));
        command.addAll(List.of("-data-dir=" + installation.data(name), "-config-dir=" + installation.services()));
        command.addAll(List.of("-hcl=" + CONSUL_CONFIG, "-retry-interval=1s"));
        seeds.forEach(seed -> command.add("-retry-join=" + seed));
        return command;
    }
}
