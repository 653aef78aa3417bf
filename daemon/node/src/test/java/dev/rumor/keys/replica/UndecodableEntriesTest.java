package dev.rumor.keys.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.Finding;
import dev.rumor.client.Handling;
import dev.rumor.client.JobStatus;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RecordId;
import dev.rumor.client.RolloutStage;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.Wait;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.consumers.RestartRequest;
import dev.rumor.client.consumers.SidecarRequests;
import dev.rumor.host.DropReason;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestJob;
import dev.rumor.node.TestNodes;
import dev.rumor.node.TestTimeout;
import dev.rumor.proto.entries.v1.ConsumerValue;
import dev.rumor.proto.entries.v1.JobValue;
import dev.rumor.proto.entries.v1.LifespanValue;
import dev.rumor.proto.entries.v1.RegistrationEntry;
import dev.rumor.proto.entries.v1.RestartsValue;
import dev.rumor.protocol.log.Origin;
import dev.rumor.services.registry.RegistrationStore;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.Format;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.rollout.RolloutEnd;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The member `bad` writes entries that no release would write.
class UndecodableEntriesTest {

    private static final byte[] GARBAGE = {-1, -1, -1};
    private static final String JOB = "00000000000000ab";
    private static final Duration WAIT = TestTimeout.LIMIT;

    @TempDir
    private Path home;

    @AutoClose
    private final TestNodes nodes = new TestNodes();

    private Rumor good;
    private Rumor bad;

    @BeforeEach
    void start() throws IOException {
        good = nodes.startDurable("good", home);
        startWriter();
    }

    private void startWriter() throws IOException {
        bad = nodes.startDurable("bad", home, "seeds", TestNodes.address(good));
        awaitContact();
    }

    private void restartReader() throws IOException {
        good.close();
        good = nodes.startDurable("good", home, "seeds", TestNodes.address(bad));
        awaitContact();
    }

    private void awaitContact() {
        for (Rumor each : List.of(good, bad)) {
            await().until(() ->
                    TestNodes.seesCompleteCluster(each, 2) && each.doctor().answered() == 2);
        }
    }

    private static String owned(String path) {
        return SystemKeys.ownedBy("bad", path);
    }

    /// Returns when the other node has applied the entry.
    private void write(String key, byte[] value) {
        Draft draft = Draft.put(key, value).with(SystemKeys.isOwned(key) ? Lifetime.WHILE_UP : Lifetime.PERMANENT);
        AssembledNode.of(bad)
                .api()
                .keys()
                .owned()
                .write(List.of(draft), false, Wait.local())
                .join();
        RecordId later = bad.set("later", new byte[1]).join();
        await().until(() ->
                good.get("later").filter(each -> each.id().equals(later)).isPresent());
    }

    /// Otherwise the writer would repair its entry at once.
    private void stopTurnsOfWriter() {
        AssembledNode.of(bad).api().restarts().memberLeft();
    }

    private List<String> findings() {
        return good.doctor().findings().stream()
                .filter(each -> each.member().equals("good") && each.message().contains("decode"))
                .map(Finding::message)
                .toList();
    }

    private void awaitFinding(String entries) {
        await().untilAsserted(() -> assertThat(findings()).containsExactly("it cannot decode entries of " + entries));
    }

    @Test
    void nodesKeepRunningAndRestartAndTheDoctorNamesTheWriter() throws IOException {
        stopTurnsOfWriter();
        for (String path : List.of("services/web", "consumers/shop", "jobs/" + JOB, "restarts", "rollouts")) {
            write(owned(path), GARBAGE);
        }
        write(RolloutKeys.definition("r1"), GARBAGE);
        write(SystemKeys.of(SystemKeys.EXTERNAL + "db"), GARBAGE);
        String kinds = "consumers, external services, jobs, %srollout notes, rollouts, services";

        awaitFinding("bad (" + kinds.formatted("restarts, ") + ")");
        assertThat(AssembledNode.of(good).tcp().dropCount(DropReason.UNDECODABLE_KEYS))
                .isEqualTo(7);

        restartReader();
        awaitFinding("bad (" + kinds.formatted("restarts, ") + ")");
        good.register(ServiceDefinition.of("web", 80)).join();
        await().until(() -> good.instances("web").size() == 1);
        assertThat(good.rollouts()).isEmpty();

        bad.close();
        startWriter();
        awaitFinding("bad (" + kinds.formatted("") + ")");
    }

    @Test
    void theFindingEndsWithAValidEntry() {
        write(owned(RegistrationStore.path("web")), GARBAGE);
        awaitFinding("bad (services)");

        bad.register(ServiceDefinition.of("web", 80)).join();

        await().untilAsserted(() -> assertThat(findings()).isEmpty());
    }

    @Test
    void theFindingEndsWithTheEvictionOfTheWriter() {
        write(RolloutKeys.definition("r1"), GARBAGE);
        awaitFinding("bad (rollouts)");

        bad.close();
        try (RumorClient client = TestJob.connect(good)) {
            client.evict("bad", true);
        }

        await().untilAsserted(() -> assertThat(findings()).isEmpty());
    }

    @Test
    void anUndecodableConsumerIsUnknownUntilItIsRemoved() throws IOException {
        good.consume(ConsumerOptions.of("own", "news"), _ -> {}, () -> {});
        write(owned("consumers/shop"), GARBAGE);
        bad.close();
        startWriter();

        Handling handling = good.broadcastHandled("news", new byte[1], WAIT).join();

        assertThat(handling.isHandled()).isFalse();
        assertThat(handling.unhandled())
                .extracting(each -> each.host() + " " + each.name() + " " + each.description())
                .containsExactly("bad shop unknown: its entry cannot be decoded; see 'rumor doctor'");
        assertThat(good.handling(handling.id()).join().isHandled()).isFalse();
        assertThat(good.consumers("bad").join())
                .extracting(ConsumerStatus::state)
                .containsExactly(ConsumerStatus.State.UNKNOWN);

        assertThat(good.removeConsumer("shop", "bad").join()).containsExactly("bad");
        await().untilAsserted(() -> assertThat(findings()).isEmpty());
        assertThat(good.broadcastHandled("news", new byte[1], WAIT).join().isHandled())
                .isTrue();
    }

    @Test
    void aConsumerWhoseEntryBecomesUndecodableDuringAWaitHasNotEnded() {
        good.consume(ConsumerOptions.of("own", "news"), _ -> {}, () -> {});
        try (RecordConsumer slow =
                bad.consume(ConsumerOptions.of("shop", "news").temporary())) {
            CompletableFuture<Handling> handling = good.broadcastHandled("news", new byte[1], WAIT);
            slow.next();
            AssembledNode.of(bad).api().consumers().registry().entries().close(); // it would repair the entry

            write(owned("consumers/shop"), GARBAGE);

            assertThat(handling.join().unhandled())
                    .extracting(ConsumerResult::state)
                    .containsOnly(ConsumerResult.State.UNKNOWN);
        }
    }

    @Test
    void anUndecodableJobIsUnknownUntilItIsRemoved() throws IOException {
        write(owned("jobs/" + JOB), GARBAGE);
        bad.close();
        startWriter();
        try (TestJob job = new TestJob(good, "own", "web/");
                RumorClient client = TestJob.connect(good)) {
            job.succeed();
            await().until(() -> client.jobs("good").size() == 1);
            TestJob.set(good, "web/port", "80");

            assertThat(Handling.unhandled(client.awaitJobs(List.of("web/port"), WAIT)))
                    .extracting(each -> each.host() + " " + each.name() + " " + each.state())
                    .containsExactly("bad job:" + JOB + " UNKNOWN");
            assertThat(client.jobs("bad")).extracting(JobStatus::state).containsExactly(ConsumerStatus.State.UNKNOWN);

            assertThat(good.removeConsumer("job:" + JOB, "bad").join()).containsExactly("bad");
            await().untilAsserted(() -> assertThat(findings()).isEmpty());
            assertThat(Handling.areHandled(client.awaitJobs(List.of("web/port"), WAIT)))
                    .isTrue();
        }
    }

    /// The writer has no instance in the catalogue, like a program that is down for its restart.
    @Test
    void anUndecodableTurnCountsAsHeld() {
        good.register(ServiceDefinition.of("web", 80)).join();
        await().until(() -> good.instances("web").size() == 1);
        stopTurnsOfWriter();
        write(owned("restarts"), GARBAGE);
        Pacing pacing = new Pacing("web", "1", Duration.ZERO, WAIT, WAIT, false);
        var request = new RestartRequest("job", "/etc", pacing, "change", RestartRequest.Step.WAIT, Duration.ZERO);

        try (RumorClient client = TestJob.connect(good)) {
            assertThat(new SidecarRequests(client).restart(request).description())
                    .isEqualTo("waiting for its turn: held by bad");
        }
    }

    @Test
    void absurdEntriesThatDecodeStopNoNodeAndNoList() throws IOException {
        LifespanValue.Builder lifespan = LifespanValue.newBuilder().setTemporary(true);
        lifespan.addProcessesBuilder().setId(-1).setPlace("\0").setPhase("?").setSeconds(Integer.MIN_VALUE);
        ConsumerValue.Builder consumer = ConsumerValue.newBuilder()
                .addTopics("*")
                .setId(Long.MIN_VALUE)
                .setExpiryMs(Long.MIN_VALUE)
                .setBeganMs(Long.MIN_VALUE);
        JobValue.Builder job = JobValue.newBuilder().setFile("\0").addPrefixes("\u0001");
        RestartsValue.Builder turns = RestartsValue.newBuilder();
        turns.addTurnsBuilder().setTicket(Long.MIN_VALUE).setDrainMs(Long.MIN_VALUE);
        stopTurnsOfWriter();
        write(owned("consumers/"), consumer.build().toByteArray());
        consumer.setId(-1).setExpiryMs(Long.MAX_VALUE).setBeganMs(Long.MAX_VALUE);
        write(owned("consumers/lasting"), consumer.build().toByteArray());
        write(owned("consumers/../a b"), consumer.setLifespan(lifespan).build().toByteArray());
        write(owned("jobs/no id"), job.build().toByteArray());
        write(owned("jobs/" + JOB), job.setLifespan(lifespan).build().toByteArray());
        write(owned("restarts"), turns.build().toByteArray());
        write(owned("services/other"), RegistrationEntry.newBuilder().build().toByteArray());
        write(RolloutKeys.definition("r1"), planWithStage("no stage"));
        write(RolloutKeys.end("r1", RolloutEnd.Cause.FAILED), GARBAGE);

        restartReader();
        bad.close();
        startWriter();

        for (Rumor each : List.of(good, bad)) {
            try (RumorClient client = TestJob.connect(each)) {
                assertThat(client.consumers("*"))
                        .extracting(ConsumerStatus::name)
                        .contains("lasting");
                assertThat(client.jobs("*")).isNotEmpty();
                assertThat(each.rollouts().getFirst().stages()).containsExactly(RolloutStage.count(1));
            }
        }
    }

    private static byte[] planWithStage(String stage) {
        Origin origin = new Origin("bad", 1);
        KeyEntry base = new KeyEntry(
                "key",
                new WriteVersion(0, new StateRecordId(origin, 0)),
                Long.MAX_VALUE,
                null,
                Lifetime.PERMANENT,
                false,
                Writes.NONE,
                Attributes.NONE);
        Encoder plan = Encoder.begin(Format.TAGGED).text("bad");
        plan.number(1).entry(base).value(new byte[1]).attributes(Attributes.NONE);
        plan.number(1).text(stage);
        plan.number(1).origin(origin).number(0).number(0);
        return plan.number(0).number(Integer.MAX_VALUE).toBytes();
    }
}
