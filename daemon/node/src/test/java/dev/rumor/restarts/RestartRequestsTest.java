package dev.rumor.restarts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.api.Jobs;
import dev.rumor.api.Principal;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.Finding;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.consumers.RestartRequest;
import dev.rumor.client.consumers.RestartRequest.Reply;
import dev.rumor.client.consumers.RestartRequest.Step;
import dev.rumor.client.consumers.SidecarRequests;
import dev.rumor.client.security.Rights;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestJob;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two real nodes with one instance each. The test takes the steps of their jobs.
class RestartRequestsTest {
    private static final ServiceDefinition SHOP =
            ServiceDefinition.of("Shop", 80).withId("one").withCheck(CheckDefinition.ttl(Duration.ofHours(1)));

    private record Client(Rights rights, boolean isOnThisHost, String address) implements Principal {}

    @TempDir
    private Path home;

    @AutoClose
    private final TestNodes nodes = new TestNodes();

    private Rumor n1;
    private Rumor n2;
    private String restarts = "shop";

    @BeforeEach
    void start() throws IOException {
        n1 = nodes.start("n1").ready().join();
        startSecondNode();
        register(n1, SHOP);
        register(n2, SHOP);
        await().until(() -> healthy(n1) == 2 && healthy(n2) == 2);
    }

    private void startSecondNode() throws IOException {
        n2 = nodes.startDurable("n2", home, "seeds", n1.address().toString())
                .ready()
                .join();
        await().until(() -> TestNodes.seesCompleteCluster(n1, 2) && TestNodes.seesCompleteCluster(n2, 2));
    }

    private static void register(Rumor node, ServiceDefinition service) {
        try (RumorClient client = TestJob.connect(node)) {
            client.register(service);
            client.updateCheck("service:" + service.id(), CheckStatus.PASSING, "");
        }
    }

    private static long healthy(Rumor node) {
        return node.instances("shop").stream()
                .filter(ServiceInstance::isHealthy)
                .count();
    }

    private Pacing pacing() {
        return new Pacing(restarts, "25%", Duration.ZERO, Duration.ofMinutes(5), Duration.ofMinutes(1), false);
    }

    private RestartRequest request(Step step, Duration since) {
        return new RestartRequest("job", "/etc/shop", pacing(), "change", step, since);
    }

    private Reply send(Rumor node, Step step) {
        try (RumorClient client = TestJob.connect(node)) {
            return new SidecarRequests(client).restart(request(step, Duration.ZERO));
        }
    }

    private static Jobs jobsWith(Rumor node, String rules) {
        Client client = new Client(new Rights("test", Rights.parseRules(List.of(rules.split(" ")))), true, "test");
        return AssembledNode.of(node).api().open(client, Duration.ofMinutes(1)).jobs();
    }

    private void takeTurn(Rumor node) {
        await().until(() -> send(node, Step.WAIT).isReady());
    }

    @Test
    void aProgramThatRegistersAgainIsDrainedUntilItsJobIsDone() {
        takeTurn(n1);
        send(n1, Step.RELOAD);
        long reloadNanos = System.nanoTime();
        assertThat(send(n1, Step.VERIFY))
                .isEqualTo(new Reply(false, true, "a check has had no result since the restart"));
        try (RumorClient client = TestJob.connect(n1)) {
            client.deregister("one");
            assertThat(send(n1, Step.VERIFY).description()).isEqualTo("it is not registered");
            register(n1, SHOP.withId("two"));
            await().until(() -> new SidecarRequests(client)
                    .restart(request(Step.VERIFY, Duration.ofNanos(System.nanoTime() - reloadNanos)))
                    .isReady());
        }
        await().untilAsserted(() -> {
            send(n1, Step.RELOAD);
            assertThat(n2.instances("shop").getFirst().checks())
                    .map(CheckState::id)
                    .contains("_service_restart:two");
            assertThat(send(n2, Step.WAIT)).isEqualTo(new Reply(false, false, "waiting for its turn: held by n1"));
        });

        send(n1, Step.DONE);
        register(n1, SHOP.withId("two"));
        takeTurn(n2);
        await().until(() -> n2.instances("shop").getFirst().isHealthy());
    }

    @Test
    void aNewDaemonKeepsTheTurnButNotTheDraining() throws IOException {
        restarts = "one";
        takeTurn(n2);
        await().until(() -> send(n2, Step.RELOAD).hasTurn()
                && healthy(n1) == 1
                && send(n1, Step.WAIT).description().endsWith("held by n2"));
        n2.close();
        startSecondNode();
        register(n2, SHOP);

        await().until(() -> healthy(n1) == 2 && healthy(n2) == 2);
        assertThat(send(n2, Step.FAILED).hasTurn()).isTrue();
        assertThat(send(n1, Step.WAIT).isReady()).isFalse();
    }

    @Test
    void anEvictionFreesATurn() {
        takeTurn(n2);
        await().until(() -> send(n2, Step.RELOAD).hasTurn()
                && send(n1, Step.WAIT).description().endsWith("held by n2"));
        n2.close();
        await().until(() -> !send(n1, Step.WAIT).isReady()
                && n1.instances("shop").getLast().member().isAbsent());
        await().during(Duration.ofSeconds(1)).until(() -> !send(n1, Step.WAIT).isReady());

        try (RumorClient client = TestJob.connect(n1)) {
            client.evict("n2", true);
        }

        takeTurn(n1);
    }

    private String result(Rumor node) {
        try (RumorClient client = TestJob.connect(node)) {
            ConsumerResult result = client.awaitJobs(List.of("shop/password"), Duration.ofSeconds(1))
                    .getFirst();
            return result.state() + " " + result.description();
        }
    }

    @Test
    void aJobHasNotHandledAChangeUntilItsInstanceIsUp() {
        try (TestJob job = new TestJob(n1, "job", "shop/").with(pacing());
                RumorClient client = TestJob.connect(n1)) {
            client.updateCheck("service:one", CheckStatus.CRITICAL, "");
            TestJob.set(n1, "shop/password", "wrong");
            job.succeed();
            await().until(() -> result(n1), "FAILING failing: 'shop' is down"::equals);

            client.deregister("one");
            await().until(() -> result(n1), "FAILING failing: 'shop' is not registered"::equals);

            assertThat(send(n1, Step.WAIT).isReady()).isTrue();
            register(n1, SHOP);
            new SidecarRequests(client).restart(request(Step.VERIFY, Duration.ZERO));
            send(n1, Step.DONE);
            await("a result from before the restart does not count")
                    .during(Duration.ofSeconds(3))
                    .until(() -> result(n1), "RESTARTING waiting for 'shop' to start"::equals);

            client.updateCheck("service:one", CheckStatus.PASSING, "");
            await().until(() -> result(n1).startsWith("HANDLED"));
        }
    }

    @Test
    void otherHostsKnowTheInstancesOfATurn() {
        takeTurn(n2);

        await().until(() -> send(n2, Step.RELOAD).hasTurn()
                && jobsWith(n1, "discover shop")
                        .restarting("SHOP", pacing())
                        .join()
                        .equals(List.of("n2/one")));
        assertThatThrownBy(() -> jobsWith(n1, "register shop")
                        .restarting("stock", pacing())
                        .join())
                .hasMessageContaining("lacks the right 'discover'");
    }

    @Test
    void doctorReportsAJobThatRestartsWithoutARest() {
        for (int k = 0; k < 10; k++) {
            send(n1, Step.RELOAD);
            send(n1, Step.DONE);
        }

        assertThat(findings()).contains("the job 'job': it has restarted its program 10 times without a rest");
    }

    @Test
    void aJobNeedsTheRightForItsServiceAndOnlyAnAdminSkips() {
        restarts = "one";
        RestartRequest step = request(Step.WAIT, Duration.ZERO);

        assertThatThrownBy(() -> jobsWith(n1, "register one").restart(step).join())
                .hasMessageContaining("lacks the right 'register' for 'shop'");
        assertThat(jobsWith(n1, "register shop").restart(step).join().isReady()).isFalse();
        assertThatThrownBy(() -> jobsWith(n1, "register shop").skipTurns("shop").join())
                .hasMessageContaining("'admin'");
        assertThatThrownBy(() -> jobsWith(n1, "admin").skipTurns("shpo").join())
                .hasMessageContaining("runs the service 'shpo'");
        assertThat(jobsWith(n1, "admin").skipTurns("SHOP").join()).containsExactly("n1", "n2");
        assertThat(send(n2, Step.WAIT).isReady()).isTrue();
    }

    @Test
    void aSkipNamesTheHostsThatItHasNotReached() {
        n2.close();

        assertThatThrownBy(() -> jobsWith(n1, "admin").skipTurns("shop").join())
                .hasMessageContaining("the jobs on n1 skip their turns, but n2 did not answer");
    }

    @Test
    void doctorReportsAnInstanceWithoutACheck() {
        restarts = "plain";
        n1.register(ServiceDefinition.of("plain", 80)).join();

        assertThat(findings())
                .contains("the job 'job': it cannot know when 'plain' has started,"
                        + " because there is no health check and no 'confirm'");
    }

    private List<String> findings() {
        JobReport report = new JobReport(
                false,
                "/job.toml",
                "",
                List.of("a/"),
                List.of(),
                JobReport.Result.NONE,
                Optional.of(pacing()),
                JobReport.Activity.IDLE,
                JobReport.Flags.NONE);
        jobsWith(n1, "admin").connect("job").orElseThrow().report(report, ClientProcess.create("", false), "");
        try (RumorClient client = TestJob.connect(n1)) {
            return client.doctor().findings().stream().map(Finding::message).toList();
        }
    }

    @Test
    void doctorReportsAJobThatNamesNoInstance() {
        restarts = "shpo";

        assertThat(send(n1, Step.WAIT).description()).contains("no instance of 'shpo'");
        assertThat(findings())
                .contains("the job 'job': it takes no turns, because this host has no instance of 'shpo'");
    }
}
