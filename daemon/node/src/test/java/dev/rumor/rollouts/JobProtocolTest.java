package dev.rumor.rollouts;

import static dev.rumor.rollouts.RolloutSteps.set;
import static dev.rumor.rollouts.RolloutSteps.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.Address;
import dev.rumor.client.ClientIdentity;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.DeployPlan;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyScope;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.LocalHost;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RolloutReport.Coverage;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.client.WatchReporter;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Jobs as users and gates, through the client protocol.
class JobProtocolTest {

    private static final ConnectOptions OPTIONS = ConnectOptions.of(Duration.ofMinutes(1));
    private static final String MANIFEST = "base/.rumor-manifest";

    private final TestNodes nodes = new TestNodes();
    private final List<Job> jobs = new ArrayList<>();

    @TempDir
    private Path directory;

    private Rumor node;
    private RumorClient client;

    private final class Job {
        final List<String> sources;
        final WatchReporter reporter;
        final KeyWatch watch;
        volatile String problem = "";
        String cursor = "";

        Job(Rumor at, String name, boolean isGate, String... prefixes) {
            sources = List.of(prefixes);
            reporter = new WatchReporter(name, () -> problem);
            watch = reporter.openJob(
                    name,
                    sources,
                    isGate,
                    List.of(Address.parse(TestNodes.address(at))),
                    OPTIONS,
                    ClientIdentity.named("ada"),
                    line -> {});
            jobs.add(this);
        }

        /// The changed keys up to the next cursor.
        List<String> read() {
            List<String> keys = new ArrayList<>();
            while (true) {
                KeyEvent event = watch.next();
                if (event instanceof KeyEvent.Live live) {
                    cursor = live.cursor();
                    return keys;
                } else if (event instanceof KeyEvent.Changed changed) {
                    keys.add(changed.value().key());
                }
            }
        }

        void scope(String name, String... ignored) {
            watch.reportScope(new KeyScope(sources, Set.of(name), List.of(), List.of(), Set.of(ignored), Set.of()));
        }

        void succeed() {
            watch.reportSuccess(cursor);
        }

        /// Waits until the node has all earlier reports.
        void flush() {
            problem = UUID.randomUUID().toString();
            reporter.reportNow();
            until(() -> client.doctor().findings().stream()
                    .anyMatch(each -> each.message().endsWith(problem)));
        }

        void close() {
            watch.close();
            reporter.close();
        }
    }

    @BeforeEach
    void start() throws IOException {
        start("127.0.0.1:0", "zone=a");
    }

    private void start(String listen, String tag) throws IOException {
        node = nodes.start(
                "n1", Map.of("ephemeral", "false", "data-dir", directory.toString(), "listen", listen, "tag", tag));
        node.ready().join();
        client = RumorClient.connect(Address.parse(TestNodes.address(node)), OPTIONS, ClientIdentity.INSPECTING);
    }

    private void restart() throws IOException {
        String address = TestNodes.address(node);
        client.close();
        node.close();
        start(address, "zone=b");
    }

    @AfterEach
    void stop() {
        jobs.forEach(Job::close);
        client.close();
        nodes.close();
    }

    private Rumor join(String name) throws IOException {
        Rumor joined = nodes.start(name, node);
        until(() -> nodes.all().stream()
                .allMatch(
                        each -> TestNodes.seesCompleteCluster(each, nodes.all().size())));
        return joined;
    }

    /// The job reads the key that has its own name.
    private Job run(Rumor at, String name, String zone, String... ignored) {
        Job job = new Job(at, name, true, "base/", zone);
        job.read();
        job.scope(name, ignored);
        job.succeed();
        job.flush();
        return job;
    }

    private static DeployPlan plan(String... keys) {
        return DeployPlan.of(Stream.of(keys).map(key -> set(key, "new")).toList())
                .stages("1,all")
                .soak(Duration.ZERO);
    }

    private String deploy(String... keys) {
        return client.deploy(plan(keys)).rollout().orElseThrow().id();
    }

    private RolloutReport end(String id) {
        return client.awaitRolloutReport(id, report -> {});
    }

    private List<String> users(String key) {
        return client.usage(key, false).hosts().stream()
                .flatMap(host -> host.clients().stream())
                .map(each -> each.name() + " " + each.kind().label())
                .toList();
    }

    private void assertUnused(String... keys) {
        assertThat(keys).allSatisfy(key -> assertThat(users(key)).isEmpty());
        assertThat(client.planDeployment(plan(keys)).rollout().orElseThrow().hosts())
                .isEmpty();
    }

    @Test
    void oneWatchHasEachKeyOfItsPrefixesOnce() {
        List<KeyChange> changes = List.of(set("a/b/1", ""), set("m/1", ""), set("z/1", ""));
        client.write(changes, Wait.local());
        Job job = new Job(node, "web", false, "z/", "a/b/", "a/");
        assertThat(job.read()).containsExactly("a/b/1", "z/1");
        client.write(changes, Wait.local());
        assertThat(job.read()).containsExactly("a/b/1", "z/1");
    }

    @Test
    void anInvalidJobGetsTheLimit() {
        assertThatThrownBy(() -> new Job(node, "", true)).hasMessageContaining("1 to 120");
        assertThatThrownBy(() -> new Job(node, "web", true, "a".repeat(513))).hasMessageContaining("512");
        assertThatThrownBy(() -> new Job(node, "web", true, "a".repeat(257).split("")))
                .hasMessageContaining("256");
    }

    @Test
    void aJobWithoutPrefixesSeesNewTagsAndReportsProblems() throws IOException {
        Job job = new Job(node, "web", true);
        assertThat(job.read()).isEmpty();
        job.problem = "x".repeat(300);
        restart();
        assertThat(job.watch.hasNext()).isTrue();
        assertThat(job.watch.host()).contains(new LocalHost("n1", Map.of("zone", "a")));
        assertThat(job.watch.next()).isInstanceOf(KeyEvent.Live.class);
        assertThat(job.watch.host())
                .contains(new LocalHost("n1", Map.of("zone", "b")))
                .contains(client.localHost());
        assertThat(client.doctor().findings())
                .anyMatch(each -> each.message().equals("the job web: " + job.problem)
                        && each.remedy().contains("rumor apply"));
    }

    @Test
    void aRunningJobUsesItsSourcesInsteadOfTheReadsOfAllItsRuns() throws IOException {
        new Job(node, "port", false, "base/", "old/").close();
        Job job = run(node, "port", "a/", "base/port");
        restart();
        assertThat(users("base/port")).containsExactly("ada/job:port read");
        assertThatThrownBy(() -> deploy("base/port")).hasMessageContaining("ada/job:port");
        assertUnused(MANIFEST);
        job.read();
        assertUnused("old/port");
        assertThat(List.of("a/port", "base/port", "base/unread", MANIFEST))
                .allSatisfy(key -> assertThat(users(key)).containsExactly("ada/job:port command"));
    }

    @Test
    void aJobThatRefusesANewManifestFailsItsDeployment() {
        Job job = run(node, "port", "a/");
        String id = deploy(MANIFEST);
        job.read();
        job.watch.reportFailure(job.cursor, "unknown signer");
        assertThat(end(id).reason()).contains("the job 'port' failed: unknown signer");
    }

    @Test
    void aManifestIsTestedWhereItReleasesKeys() {
        Job job = new Job(node, "web", true, "base/a/", MANIFEST);
        job.read();
        job.watch.reportScope(new KeyScope(List.of(), Set.of(), List.of(), List.of(), Set.of(), Set.of(MANIFEST)));
        job.flush();
        assertThat(users(MANIFEST)).containsExactly("ada/job:web command");
        String id = deploy(MANIFEST);
        job.read();
        job.scope("port");
        job.succeed();
        assertThat(end(id).keys(Coverage.TESTED)).containsExactly(MANIFEST);
    }

    @Test
    void aBadValueOfAZoneStopsAtOneOfItsHosts() throws IOException {
        run(join("n2"), "port", "a/");
        Job canary = run(join("n3"), "port", "b/");
        run(node, "port", "b/");
        String id = deploy("b/port", MANIFEST);
        canary.read();
        canary.watch.reportFailure(canary.cursor, "x".repeat(250));
        RolloutReport end = end(id);
        assertThat(end.hosts())
                .map(each -> each.name() + " " + each.state())
                .containsExactly("n3 FAILED", "n2 WAITING", "n1 WAITING");
        assertThat(end.reason()).contains("the job 'port' failed: " + "x".repeat(250));
    }

    @Test
    void aHostTestsTheKeysThatAnyOfItsJobsHasNeeded() {
        Job port = run(node, "port", "a/");
        Job other = run(node, "other", "a/");
        String id = deploy("base/port", "base/size", "base/unread", MANIFEST);
        port.read();
        port.succeed();
        other.read();
        other.scope("size");
        other.succeed();
        assertThat(end(id).hasSucceeded()).isTrue();
        assertThat(end(id).keys(Coverage.TESTED)).containsExactly("base/port", "base/size");
        assertThat(end(id).keys(Coverage.UNUSED)).containsExactly(MANIFEST, "base/unread");
    }

    @Test
    void aKeyThatNoJobHasReadBeforeReachesTheHostThatNowNeedsIt() throws IOException {
        Job first = run(join("n2"), "port", "a/");
        Job second = run(node, "port", "a/");
        String id = deploy("base/size");
        first.read();
        first.succeed();
        second.read();
        second.scope("size");
        second.succeed();
        assertThat(end(id).keys(Coverage.TESTED)).containsExactly("base/size");
        assertThat(end(id).hosts().getFirst().reason()).isEqualTo("no job needs the values");
    }

    @Test
    void aJobDoesNotHideAnotherReaderOfItsHost() {
        run(node, "port", "a/");
        try (RumorClient reader =
                RumorClient.connect(Address.parse(TestNodes.address(node)), OPTIONS, ClientIdentity.named("shop"))) {
            reader.get("base/rate");
        }
        assertThatThrownBy(() -> deploy("base/rate")).hasMessageContainingAll("no member can test", "'shop' on n1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "job", "daemon"})
    void aKeyThatItsOwnRolloutOverridesIsNotTestedThere(String restarted) throws IOException {
        Job job = run(node, "port", "a/");
        String id = deploy("base/port", "a/port");
        job.read();
        job.scope("port", "base/port");
        if (restarted.equals("job")) {
            run(node, "port", "a/", "base/port");
            job.close();
        } else if (restarted.equals("daemon")) {
            restart();
            job.read();
        }
        job.succeed();
        assertThat(end(id).hasSucceeded()).isTrue();
        assertThat(end(id).keys(Coverage.TESTED)).containsExactly("a/port");
    }
}
