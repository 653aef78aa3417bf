package dev.rumor.trial.fleet;

import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.RumorClient;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;

/// A host with a daemon of Rumor or an agent of Consul. The trial sees its catalogue through DNS.
final class Daemon extends Host {

    private static final int PORT = 7400;
    private static final int DNS_PORT = 8600;

    /// `raft_multiplier` has the value that Consul recommends for production. The gossip has its default settings.
    private static final String CONSUL_CONFIG = """
        disable_update_check = true
        disable_anonymous_signature = true
        performance { raft_multiplier = 1 }
        """;

    private final List<String> seeds;
    private final Views views;
    private final List<String> environment = new ArrayList<>();
    private final List<String> options = new ArrayList<>();
    private DnsPoller poller;

    Daemon(String name, Namespace namespace, Installation installation, List<String> seeds, Views views) {
        super(name, namespace, installation);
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
        return List.of(name);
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
        Process process = launch(command, Redirect.appendTo(log().toFile()));
        poller = new DnsPoller(name, new Address(address(), DNS_PORT), process, views);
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

    void setPolling(boolean isPolling) {
        poller.setPolling(isPolling);
    }

    RumorClient connect() {
        Credentials credentials = installation.variant() == Variant.SECURED
                ? Credentials.token(installation.data(name).resolve("local.token"))
                : null;
        return RumorClient.connect(new Address(address(), PORT), new ConnectOptions(Timing.LIMIT, credentials));
    }

    private List<String> rumorCommand() {
        List<String> command = new ArrayList<>(List.of("RUMOR_JAVA_OPTS=-Xmx256m -XX:TieredStopAtLevel=1"));
        command.addAll(List.of(installation.program().resolve("rumor").toString(), "daemon"));
        command.addAll(List.of("--dns=" + address() + ":" + DNS_PORT, "--services-dir=" + installation.services()));
        installation
                .settings(name, address() + ":" + PORT, seeds)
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
