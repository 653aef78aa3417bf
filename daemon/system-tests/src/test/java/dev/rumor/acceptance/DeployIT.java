package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.rumor.client.Address;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.ClientIdentity;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RolloutReport.HostState;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Runs `rumor deploy` with twelve daemons. Four hosts have nginx and a watcher, four have a program that reads through
/// the Consul API, and four have only a flapping check. The cases share the daemons.
@Tag("jobs")
class DeployIT {

    private static final int GROUP = 4;
    private static final int RETRIES = 5;
    private static final String PREFIX = "limits/";
    private static final String SITE = PREFIX + "nginx/site";
    private static final String SHORT_SOAK = "--soak=1s";

    /// The unrelated hosts come first by name, so that an order by name chooses the wrong canary.
    private static final String FIRST = "db1";

    @TempDir
    private Path directory;

    private final Map<String, DaemonProcess> daemons = new TreeMap<>();
    private final Map<String, NginxHost> sites = new TreeMap<>();
    private final Map<String, RateServer> programs = new TreeMap<>();

    @RegisterExtension
    private final TestResources resources = new TestResources();

    private RumorClient client;

    @BeforeEach
    void startHosts() throws IOException {
        List<Integer> consulPorts = DaemonProcess.freePorts(GROUP);
        for (int k = 1; k <= GROUP; k++) {
            startDaemon("db" + k);
            startDaemon("web" + k);
            startDaemon("shop" + k, "--consul-http=" + consulPorts.get(k - 1));
        }
        daemons.values().forEach(DaemonProcess::awaitReady);
        client = resources.add(inspect(FIRST));
        client.set(SITE, site("zero").getBytes(UTF_8));
        client.set(RateServer.KEY, "100".getBytes(UTF_8));
        for (int k = 1; k <= GROUP; k++) {
            startPrograms(k, consulPorts.get(k - 1));
        }
        awaitEverywhere("zero", "100");
    }

    private void startDaemon(String name, String... options) {
        List<Integer> seeds =
                name.equals(FIRST) ? List.of() : List.of(address(FIRST).port());
        int port = DaemonProcess.freePorts(1).getFirst();
        daemons.put(name, resources.add(new DaemonProcess(directory, name, port, seeds, options).start()));
    }

    private void startPrograms(int number, int consulPort) throws IOException {
        register("db", number, startFlappingServer());

        RateServer program = resources.add(new RateServer(consulPort, value -> {}));
        program.setEffectOfBadValue(RateServer.Effect.CRASH);
        programs.put("shop" + number, program);
        register("shop", number, program.port());

        String host = "web" + number;
        sites.put(
                host,
                resources.add(
                        new NginxHost(directory.resolve("nginx" + number), daemons.get(host), PREFIX + "nginx/")));
        register("web", number, sites.get(host).port);
    }

    private int startFlappingServer() throws IOException {
        AtomicInteger requests = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            exchange.sendResponseHeaders(requests.incrementAndGet() % 2 == 0 ? 500 : 200, -1);
            exchange.close();
        });
        server.start();
        resources.add(() -> server.stop(0));
        return server.getAddress().getPort();
    }

    private void register(String service, int number, int port) {
        CheckDefinition check = CheckDefinition.http("http://127.0.0.1:" + port + "/?check=1")
                .withInterval(Duration.ofSeconds(1))
                .withTimeout(Duration.ofMinutes(1));
        try (RumorClient host = inspect(service + number)) {
            await("all members")
                    .until(() -> host.members().stream()
                                    .filter(each -> each.state().equals("active"))
                                    .count()
                            == daemons.size());
            host.register(ServiceDefinition.of(service, port).withCheck(check));
        }
    }

    @Test
    void onlyGoodValuesReachTheUsers() throws IOException {
        aFixStartsNginxAgain();
        aBadSiteReachesOneHost("retrun 200;", SHORT_SOAK, "exit code 1");
        // A check can still reach the old worker after a reload, so only the failure may end this soak time.
        aBadSiteReachesOneHost("return 500;", "--soak=1h", "service:web");
        aValueThatCrashesTheProgramReachesOneHost();
        aFixReachesAProgramThatIsDown();

        aGoodValueCompletesDuringOrdinaryEvents();
    }

    private void aBadSiteReachesOneHost(String site, String soak, String reason) throws IOException {
        Set<String> reached = new TreeSet<>();
        for (int attempt = 0; attempt <= RETRIES; attempt++) {
            reached.addAll(awaitFailure(deploy(site, "100", soak), reason));
            awaitEverywhere("one", "100");
        }
        assertThat(sites.keySet())
                .filteredOn(name -> sites.get(name).hasSeen(site))
                .hasSize(1)
                .hasSameElementsAs(reached);
    }

    private void aValueThatCrashesTheProgramReachesOneHost() throws IOException {
        Set<String> reached = new TreeSet<>();
        for (int attempt = 0; attempt <= RETRIES; attempt++) {
            reached.addAll(awaitFailure(deploy(site("one"), RateServer.BAD, SHORT_SOAK), "service:shop"));
            awaitValues("one", "100");
        }
        assertThat(programs.keySet())
                .filteredOn(name -> programs.get(name).values().contains(RateServer.BAD))
                .hasSize(1)
                .hasSameElementsAs(reached);
        awaitHealthy("shop", GROUP - 1);
    }

    private void aFixReachesAProgramThatIsDown() throws IOException {
        client.set(RateServer.KEY, RateServer.BAD.getBytes(UTF_8));
        awaitValues("one", RateServer.BAD);
        awaitHealthy("shop", 0);
        programs.values().forEach(each -> each.setEffectOfBadValue(RateServer.Effect.CRASH_AND_RESTART));

        assertExitCode(deploy(site("one"), "200", SHORT_SOAK), 0);
        awaitEverywhere("one", "200");
    }

    private void aFixStartsNginxAgain() throws IOException {
        sites.values().forEach(NginxHost::stopNginx);
        awaitHealthy("web", 0);

        assertExitCode(deploy(site("one"), "100", SHORT_SOAK), 0);
        awaitEverywhere("one", "100");
    }

    /// The approval keeps the deployment open until all events have happened.
    private void aGoodValueCompletesDuringOrdinaryEvents() throws IOException {
        Program command = deploy(site("two"), "300", "--soak=3s", "--approve-after=1");
        RolloutReport started =
                await().until(this::newestRollout, each -> !each.state().hasEnded() || !command.isAlive());
        assertThat(command.isAlive()).as("%s", command.errorLines()).isTrue();
        String canary = started.hosts().getFirst().name();
        awaitValues(canary, "two", "300");

        daemons.get(canary).signal("TERM");
        daemons.get(canary).exitCode();
        daemons.get(canary).start().awaitReady();
        leave(started.hosts().getLast().name());
        daemons.remove("db2").kill();

        await("the first stage").until(() -> client.rollout(started.id()).awaitsApproval() || !command.isAlive());
        assertThat(command.isAlive()).as("%s", command.errorLines()).isTrue();
        client.approveRollout(started.id());
        assertExitCode(command, 0);
        awaitEverywhere("two", "300");
    }

    private void leave(String host) {
        try (RumorClient leaving = inspect(host)) {
            leaving.leave(TestTimeout.LIMIT);
        }
        List.of(daemons, sites, programs).forEach(each -> each.remove(host));
    }

    private static String site(String page) {
        return "return 200 " + page + ";";
    }

    private Program deploy(String site, String rate, String... options) throws IOException {
        Path checkout = directory.resolve("checkout");
        Files.writeString(Files.createDirectories(checkout.resolve("nginx")).resolve("site"), site);
        Files.writeString(checkout.resolve("rate"), rate);
        List<String> arguments = new ArrayList<>(List.of(checkout.toString(), "--prefix", PREFIX));
        arguments.addAll(List.of(options));
        arguments.add("--show-values");
        return resources.add(daemons.get(FIRST).startCommand("deploy", arguments.toArray(String[]::new)));
    }

    private static void assertExitCode(Program command, int expected) {
        await().untilAsserted(() ->
                assertThat(command.isAlive()).as("%s", command.outputLines()).isFalse());
        assertThat(command.exitCode())
                .as("%s %s", command.outputLines(), command.errorLines())
                .isEqualTo(expected);
    }

    /// Returns the hosts whose stage has begun.
    private List<String> awaitFailure(Program command, String reason) {
        assertExitCode(command, 1);
        RolloutReport rollout = newestRollout();
        assertThat(rollout.state()).isEqualTo(RolloutReport.State.FAILED);
        assertThat(command.errorLines().toString()).contains(rollout.id(), reason);
        return rollout.hosts().stream()
                .filter(host -> host.state() != HostState.WAITING)
                .map(RolloutReport.Host::name)
                .toList();
    }

    private RolloutReport newestRollout() {
        return client.rollouts().stream()
                .max(Comparator.comparing(RolloutReport::started))
                .orElseThrow();
    }

    private void awaitEverywhere(String page, String rate) {
        awaitValues(page, rate);
        await().ignoreExceptions().untilAsserted(() -> {
            for (NginxHost each : sites.values()) {
                assertThat(each.site()).hasContent(site(page));
                assertThat(each.page()).isEqualTo(page);
                assertThat(each.hasPassedTwoChecks()).isTrue();
            }
            assertThat(programs.values()).map(RateServer::value).containsOnly(rate);
        });
        awaitHealthy("web", sites.size());
        awaitHealthy("shop", programs.size());
    }

    private void awaitValues(String page, String rate) {
        daemons.keySet().forEach(host -> awaitValues(host, page, rate));
    }

    private void awaitValues(String host, String page, String rate) {
        try (RumorClient reader = inspect(host)) {
            await(host).untilAsserted(() -> {
                assertThat(reader.get(SITE).flatMap(KeyValue::text)).contains(site(page));
                assertThat(reader.get(RateServer.KEY).flatMap(KeyValue::text)).contains(rate);
            });
        }
    }

    private void awaitHealthy(String service, int count) {
        await().untilAsserted(() -> assertThat(client.instances(service))
                .filteredOn(ServiceInstance::isHealthy)
                .hasSize(count));
    }

    /// The reads of the test must not make a host a user.
    private RumorClient inspect(String host) {
        return RumorClient.connect(address(host), ConnectOptions.of(TestTimeout.LIMIT), ClientIdentity.INSPECTING);
    }

    private Address address(String host) {
        return Address.parse(daemons.get(host).address());
    }
}
