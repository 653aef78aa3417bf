package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.node.TestTimeout;
import dev.rumor.trial.history.Network;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Rolls out values to ten daemons, each with a web server and its health check. The cases share the daemons.
@Tag("jobs")
class RolloutIT {

    private static final int HOSTS = 10;

    /// The value disconnects its host from the others, like a wrong firewall rule.
    private static final String CUT = "drop-all";

    @TempDir
    private Path directory;

    private final Network network = new Network();
    private final List<Network.Partition> cuts = new CopyOnWriteArrayList<>();
    private final List<DaemonProcess> daemons = new ArrayList<>();
    private final Map<String, RateServer> servers = new TreeMap<>();
    private final List<Program> commands = new ArrayList<>();

    @BeforeEach
    void startHosts() throws IOException {
        List<Integer> ports = DaemonProcess.freePorts(HOSTS);
        List<Integer> consulPorts = DaemonProcess.freePorts(HOSTS);
        List<Integer> seeds = List.of();
        for (int k = 0; k < HOSTS; k++) {
            int proxy = network.addProxy("n" + k, ports.get(k));
            String[] options = {"--advertise=127.0.0.1:" + proxy, "--consul-http=" + consulPorts.get(k)};
            daemons.add(new DaemonProcess(directory, "n" + k, ports.get(k), seeds, options).start());
            seeds = k == 0 ? List.of(proxy) : seeds;
        }
        daemons.forEach(DaemonProcess::awaitReady);
        for (int k = 0; k < HOSTS; k++) {
            startServer(daemons.get(k), consulPorts.get(k));
        }
        try (RumorClient client = daemons.getFirst().client()) {
            client.set(RateServer.KEY, "100".getBytes(UTF_8));
        }
        awaitEverywhere("100");
    }

    private void startServer(DaemonProcess daemon, int consulPort) throws IOException {
        RateServer server = new RateServer(consulPort, value -> {
            if (value.equals(CUT)) {
                cuts.add(network.partition((from, to) -> from.equals(daemon.name()), true));
            }
        });
        servers.put(daemon.name(), server);
        CheckDefinition check = CheckDefinition.http("http://127.0.0.1:" + server.port() + "/")
                .withInterval(Duration.ofSeconds(1))
                .withTimeout(Duration.ofMinutes(1));
        try (RumorClient client = daemon.client()) {
            await("all members")
                    .untilAsserted(() -> assertThat(client.members())
                            .filteredOn(each -> each.state().equals("active"))
                            .hasSize(HOSTS));
            client.register(ServiceDefinition.of("web", server.port()).withCheck(check));
        }
    }

    @AfterEach
    void stop() {
        commands.forEach(Program::close);
        servers.values().forEach(RateServer::close);
        daemons.forEach(DaemonProcess::close);
        network.close();
    }

    @Test
    void onlyGoodValuesReachAllHosts() {
        aGoodValueReachesAllHostsInStages();
        aValueThatBreaksTheWebServerReachesOneHost();
        aHostThatIsCutOffReturnsByItself();
        theRolloutSurvivesItsCommandAndARestart();
    }

    private void aGoodValueReachesAllHostsInStages() {
        Program command = start("200", "2s");
        assertThat(command.exitCode()).as("%s", command.errorLines()).isZero();
        awaitEverywhere("200");

        assertThat(command.errorLines()).isEmpty();
        assertThat(command.outputLines())
                .containsSubsequence("stage 1 of 3 (1): n1", "  n1 healthy", "stage 2 of 3 (30%): n2, n3")
                .filteredOn(line -> line.endsWith(" healthy"))
                .hasSize(HOSTS);
        assertThat(servers.values())
                .allSatisfy(each -> assertThat(each.values()).containsExactly("100", "200"));
        assertThat(servers.keySet().stream()
                        .sorted(Comparator.comparingLong(
                                name -> servers.get(name).arrival("200")))
                        .map(name -> Map.of("n1", 1, "n2", 2, "n3", 2).getOrDefault(name, 3)))
                .as("the stages of the hosts, in the order of arrival")
                .isSorted();
    }

    private void aValueThatBreaksTheWebServerReachesOneHost() {
        Program command = start(RateServer.BAD, "1h");
        assertThat(command.exitCode()).isOne();
        awaitEverywhere("200");

        assertThat(hostsThatSaw(RateServer.BAD)).containsExactly("n1");
        assertThat(command.errorLines()).singleElement().asString().contains("failed: n1", "service:web");
        System.out.println("a failing host returned after " + servers.get("n1").millisWith(RateServer.BAD) + " ms");
    }

    private void aHostThatIsCutOffReturnsByItself() {
        Program command = start(CUT, "1h");
        RateServer server = servers.get("n1");
        await("the return").untilAsserted(() -> assertThat(server.values()).endsWith(CUT, "200"));
        await("the pause").until(() -> command.outputLines().contains("  n1 silent"));
        System.out.println("a host without contact returned after " + server.millisWith(CUT) + " ms");

        cuts.forEach(network::heal);
        assertThat(command.exitCode()).isOne();
        awaitEverywhere("200");
        assertThat(command.errorLines()).singleElement().asString().contains("failed: n1", "lost contact");
        assertThat(hostsThatSaw(CUT)).containsExactly("n1");
    }

    private void theRolloutSurvivesItsCommandAndARestart() {
        Program command = start("300", "1h");
        String id = await().until(command::outputLines, lines -> !lines.isEmpty())
                .getFirst()
                .split(" ")[1];
        command.signal("INT");
        assertThat(command.exitCode()).isEqualTo(130);
        assertThat(command.errorLines()).singleElement().asString().contains("the rollout continues", id);

        Program follower = rollout("status --follow " + id);
        await().until(() ->
                !follower.outputLines().isEmpty() && !hostsThatSaw("300").isEmpty());
        daemons.getFirst().kill();
        daemons.getFirst().start();
        await().until(() -> follower.errorLines().contains("rumor: connected again"));
        try (RumorClient client = daemons.getLast().client()) {
            await().until(() ->
                    client.rollouts().stream().anyMatch(each -> each.id().equals(id)));
            client.promoteRollout(id);
        }
        assertThat(follower.exitCode()).as("%s", follower.errorLines()).isZero();
        awaitEverywhere("300");
    }

    private Program start(String value, String soak) {
        return rollout("start " + RateServer.KEY + " " + value + " --stages 1,30%,all --soak " + soak);
    }

    private Program rollout(String arguments) {
        String node = " --node " + daemons.getFirst().address() + " --timeout " + TestTimeout.OPTION;
        commands.add(Program.startCommand(directory, ("rollout " + arguments + node).split(" ")));
        return commands.getLast();
    }

    private List<String> hostsThatSaw(String value) {
        return servers.keySet().stream()
                .filter(name -> servers.get(name).values().contains(value))
                .toList();
    }

    private void awaitEverywhere(String value) {
        await(value)
                .until(() ->
                        servers.values().stream().allMatch(each -> each.value().equals(value)));
        // The canary comes first, because another member can still show its status from before the failure.
        awaitPassingChecks(daemons.get(1));
        awaitPassingChecks(daemons.getFirst());
    }

    private static void awaitPassingChecks(DaemonProcess daemon) {
        try (RumorClient client = daemon.client()) {
            await("passing checks")
                    .untilAsserted(() -> assertThat(client.instances("web"))
                            .filteredOn(ServiceInstance::isHealthy)
                            .hasSize(HOSTS));
        }
    }
}
