package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceInstance;
import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Follows `docs/guides/restarts.md` with one daemon, one job and one server for each host.
@NullMarked
@Tag("jobs")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class RestartsIT {
    @RegisterExtension
    private final TestResources resources = new TestResources();

    private final List<DaemonProcess> daemons = new ArrayList<>();
    private final List<RestartingShop> shops = new ArrayList<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger fewestHealthy = new AtomicInteger(Integer.MAX_VALUE);

    @TempDir
    private Path root;

    private JobHost admin;
    private RumorClient client;

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofMillis(500));
    }

    private JobHost startDaemon(String name) throws IOException {
        List<String> options = new ArrayList<>(List.of("--tag=zone=a"));
        daemons.stream().findFirst().ifPresent(first -> options.add("--seeds=" + first.address()));
        Path home = Files.createDirectory(root.resolve(name));
        DaemonProcess daemon = new DaemonProcess(
                home, name, DaemonProcess.freePorts(1).getFirst(), List.of(), options.toArray(String[]::new));
        daemons.add(resources.add(daemon.start()));
        return new JobHost(home, daemon);
    }

    private void startShops(int count, UnaryOperator<String> edit) throws IOException {
        admin = startDaemon("proxy");
        for (int k = 1; k <= count; k++) {
            shops.add(resources.add(new RestartingShop(startDaemon("n" + k), edit)));
        }
        daemons.forEach(DaemonProcess::awaitReady);
        client = resources.add(daemons.getFirst().client());
        eventually()
                .until(() -> client.members().stream()
                                .filter(each -> each.state().equals("active"))
                                .count()
                        > count);
        admin.rumor("set", "shop/workers", "1");
        shops.forEach(RestartingShop::register);
        shops.forEach(each -> each.host.start());
        awaitAllServe("1");
    }

    private int healthy() {
        return (int) client.instances("shop").stream()
                .filter(ServiceInstance::isHealthy)
                .count();
    }

    private long shopsWith(String workers) {
        return shops.stream().filter(each -> each.starts().contains(workers)).count();
    }

    private void awaitAllServe(String workers) {
        eventually().untilAsserted(() -> {
            assertThat(shops)
                    .allSatisfy(
                            each -> assertThat(each.starts()).as(each.host::log).endsWith(workers));
            assertThat(healthy()).isEqualTo(shops.size());
            assertThat(admin.rumor("consumers"))
                    .doesNotContain("turn", "draining", "restarting", "applying", "failing");
        });
    }

    private void startRequests() throws IOException {
        GuideProxy proxy = resources.add(new GuideProxy(admin, "nginx", DaemonProcess.freePorts(2)));
        String template = GuideProxy.block("site.conf.peb", proxy.port, proxy.revisionPort);
        admin.rumor(
                "set", "web/base/site.conf.peb", template.replace("proxy_pass", "proxy_next_upstream off; proxy_pass"));
        admin.start();
        proxy.awaitPage("/", "1");
        ScheduledExecutorService load = resources.add(Executors.newScheduledThreadPool(2));
        load.scheduleWithFixedDelay(() -> request(proxy), 0, 20, TimeUnit.MILLISECONDS);
        load.scheduleWithFixedDelay(
                () -> fewestHealthy.accumulateAndGet(healthy(), Math::min), 0, 200, TimeUnit.MILLISECONDS);
    }

    private void request(GuideProxy proxy) {
        try {
            proxy.get("/");
            requests.incrementAndGet();
        } catch (IOException e) {
            failures.add(e.toString());
        }
    }

    private void assertNoFailedRequest() {
        assertThat(failures).isEmpty();
        assertThat(requests.getAndSet(0)).isPositive();
        assertThat(fewestHealthy.getAndSet(Integer.MAX_VALUE)).isEqualTo(6);
    }

    private JobHost.Result deploy(String workers, String... options) {
        try {
            admin.write("config/workers", workers);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        List<String> words = new ArrayList<>(
                List.of("deploy", admin.path("config"), "--prefix=shop/", "--soak=3s", "--show-values"));
        words.addAll(List.of(options));
        return admin.run(words.toArray(String[]::new));
    }

    private String newestRollout() {
        return client.rollouts().getFirst().id();
    }

    /// Runs the command of the guide that has this word.
    private JobHost.Result runDocumented(String word) {
        String line = RestartingShop.PAGE
                .blocks("sh")
                .map(block -> block.text().strip())
                .filter(text -> text.contains(word))
                .findFirst()
                .orElseThrow();
        return admin.run(line.substring("rumor ".length()).split(" "));
    }

    @Test
    void noRequestFailsWhileEightBackendsRestart() throws IOException {
        startShops(8, job -> job + "confirm_timeout = '30s'\n");
        startRequests();

        assertThat(deploy("2").expect(0))
                .containsPattern("waiting for the restart of n\\d.*, and the turn of n\\d")
                .doesNotContain("silent", "paused", "maintenance");
        String completed = newestRollout();
        awaitAllServe("2");
        assertNoFailedRequest();

        var aborted = CompletableFuture.supplyAsync(() -> deploy("3"), Thread::startVirtualThread);
        eventually().until(() -> shopsWith("3") >= 4);
        assertThat(runDocumented("consumers").expect(0)).contains("waiting for its turn");
        admin.rumor("rollout", "abort", newestRollout());
        assertThat(aborted.join().expect(1)).contains("stage 2", "aborted");
        awaitAllServe("2");
        assertNoFailedRequest();

        admin.rumor("rollout", "undo", completed, "--wait=handled");
        awaitAllServe("1");
        assertNoFailedRequest();

        admin.rumor("set", "shop/workers", "many");
        eventually()
                .untilAsserted(() -> assertThat(runDocumented("doctor").text())
                        .containsPattern("no turn has ended .* held by n\\d, n\\d"));
        assertThat(shopsWith("many")).isEqualTo(2);
        assertThat(runDocumented("revert").expect(0)).contains("handled on 8 of 8 hosts");
        awaitAllServe("1");
        assertThat(shopsWith("many")).isEqualTo(2);
        assertNoFailedRequest();
        admin.awaitNoFinding();
    }

    @Test
    void aDeadJobEndsItsDrainingButNoMaintenanceAndAnAdminSkipsTheTurns() throws IOException {
        startShops(3, job -> job + "drain = '1h'\n");
        admin.rumor("set", "shop/workers", "2");
        eventually().until(() -> healthy() == 2);
        String member = client.instances("shop").stream()
                .filter(each -> !each.isHealthy())
                .findAny()
                .orElseThrow()
                .member()
                .name();
        JobHost first = shops.get(Integer.parseInt(member.substring(1)) - 1).host;
        assertThat(admin.rumor("service", "list")).contains("draining: the job 'shop' restarts it");

        first.rumor("service", "maintenance", "shop", "--reason=new kernel");
        first.process().close();
        eventually()
                .untilAsserted(() -> assertThat(first.rumor("service", "list"))
                        .containsPattern("(?m)" + member + " .*critical +maintenance: new kernel$")
                        .contains("draining"));
        assertThat(shopsWith("2")).isZero();

        assertThat(runDocumented("skip-turns").expect(0)).contains("n1, n2, n3");
        eventually().until(() -> shopsWith("2") == 2 && healthy() == 2);
        assertThat(admin.rumor("service", "list")).contains("maintenance: new kernel");
    }

    @Test
    void aSingleRunThatWaitsForItsTurnSeesARevert() throws IOException {
        startShops(2, job -> job + "drain = '1h'\n");
        RestartingShop single = shops.getLast();
        single.host.process().stop();
        admin.rumor("set", "shop/workers", "many");
        eventually().until(() -> healthy() == 1);
        single.host.start(List.of(), "--once");
        single.host.awaitLog("waiting for its turn");
        admin.rumor("revert", "shop/workers");

        assertThat(single.host.process().exitCode()).as(single.host::log).isZero();
        eventually().until(() -> healthy() == 2);
        assertThat(shopsWith("many")).isZero();
    }

    @Test
    void aJobWithoutTurnsDeploysAGoodValueAndRefusesABadOne() throws IOException {
        ExternalTool.required("curl");
        startShops(1, job -> job.replace("restarts = \"shop\"", ""));
        RestartingShop shop = shops.getFirst();
        String confirm = "confirm = \"curl -sf --noproxy '*' " + shop.url() + "\"\nconfirm_timeout = '30s'\n";
        shop.host.write("jobs/shop.toml", shop.host.read("jobs/shop.toml") + confirm);
        shop.host.awaitLog("has changed");

        deploy("2", "--stages=all").expect(0);
        assertThat(shop.host.home.resolve("starts")).content().endsWith("2\n");
        assertThat(deploy("many", "--stages=all").expect(1)).contains("has not taken the files");
        awaitAllServe("2");
    }
}
