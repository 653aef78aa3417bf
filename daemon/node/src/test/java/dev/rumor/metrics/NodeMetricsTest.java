package dev.rumor.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.internal.ClusterResults;
import dev.rumor.host.FeatureFigures;
import dev.rumor.host.NodeState;
import dev.rumor.host.QueueLevel;
import dev.rumor.host.QueueLevel.Unit;
import dev.rumor.host.RunningNode;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.StatusRequest;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Refusal.Reason;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.wire.clients.ClientCodec;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.RecordCodec;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks the metrics of the node n1, whose only peer is n2.
@Tag("http")
class NodeMetricsTest {

    private static final long LINK = 7;
    private static final Origin OWN = new Origin("n1", 1);
    private static final Origin OTHER = new Origin("n2", 2);
    private static final Duration LATER = Duration.ofSeconds(9);

    private final AtomicLong now = new AtomicLong();
    private final AtomicInteger queries = new AtomicInteger();
    private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final NodeMetrics metrics = new NodeMetrics(now::get, () -> 5_000);
    private final PrometheusMeterRegistry registry = Scrape.registry(metrics);

    @AfterEach
    void stopPolling() {
        ended.complete(null);
        loop.shutdown();
    }

    @Test
    void aBroadcastIsCountedWhenItIsAcknowledged() {
        observe(new Event.AlarmExpired(), new Effect.AppendOwn(OWN, Position.START, 1, 0, List.of(draft(3))));
        assertThat(value("rumor_records_broadcast_total")).isZero();
        observe(new Event.AlarmExpired(), new Effect.Acknowledge(1, OWN, 1, 3));
        assertThat(value("rumor_records_broadcast_total")).isEqualTo(3);
        assertThat(value("rumor_broadcasts_total")).isEqualTo(3);
    }

    @Test
    void aChangeOfKeysIsARecordButNotABroadcast() {
        Run.Draft change = RecordCodec.draft(new StateRecord(1, List.of()), "");
        Run.Draft empty = new Run.Draft(List.of(RecordCodec.encode("", new byte[0])));
        observe(new Event.BroadcastRequested(1, change, Quorum.ONE, 0));
        observe(new Event.BroadcastRequested(2, empty, Quorum.ONE, 0));
        observe(new Event.BroadcastRequested(3, draft(5), Quorum.ONE, 0), new Effect.Reject(3, "full"));
        observe(new Event.AlarmExpired(), new Effect.Acknowledge(1, OWN, 1, 1), new Effect.Acknowledge(2, OWN, 2, 1));
        assertThat(value("rumor_records_broadcast_total")).isEqualTo(2);
        assertThat(value("rumor_broadcasts_total")).isEqualTo(1);
    }

    @Test
    void aRepeatedRecordIsADuplicate() {
        Run run = run(Position.START, 4);
        receive(runs(run), new Effect.Append(run));
        receive(runs(run));
        assertThat(value("rumor_records_received_total")).isEqualTo(4);
        assertThat(value("rumor_records_duplicate_total")).isEqualTo(4);
        assertThat(drops("record_discarded")).isZero();
    }

    @Test
    void aRecordThatIsNotStoredIsDiscardedUnlessItArrivesTooEarly() {
        Run run = run(Position.START, 4);
        receive(runs(run(run.end(), 1)));
        assertThat(drops("record_discarded")).isZero();
        receive(runs(run));
        assertThat(drops("record_discarded")).isEqualTo(4);
        assertThat(value("rumor_records_duplicate_total")).isZero();
        assertThat(value("rumor_records_received_total")).isZero();
    }

    @Test
    void recordsThatTheNodeHasRequestedAreCounted() {
        Run first = run(Position.START, 4);
        Run second = run(first.end(), 2);
        receive(runs(first), new Effect.Append(first));
        assertThat(value("rumor_records_requested_total")).isZero();
        observe(
                new Event.AlarmExpired(),
                send(new Message.Fetch(List.of(
                        new Message.Missing(OTHER, first.end(), second.end().number())))));
        receive(runs(second), new Effect.Append(second));
        assertThat(value("rumor_records_requested_total")).isEqualTo(2);
    }

    @Test
    void theDeliveryTimeIsTheDifferenceOfTheClocks() {
        Run run = run(Position.START, 1);
        receive(runs(run), new Effect.Append(run));
        assertThat(value("rumor_delivery_seconds_count")).isEqualTo(1);
        assertThat(value("rumor_delivery_seconds_sum")).isEqualTo(2);
    }

    @Test
    void sentRecordsAreCountedOncePerReceiver() {
        metrics.messageSent(runs(run(Position.START, 4)), 100, 3);
        assertThat(value("rumor_records_sent_total")).isEqualTo(12);
    }

    @Test
    void lostAndTrimmedRecordsAreCounted() {
        observe(new Event.AlarmExpired(), new Effect.Skip(OTHER, new Gap(Position.START, new Position(4, 4))));
        observe(new Event.Trimmed(List.of(), 100));
        assertThat(value("rumor_log_gaps_total")).isEqualTo(1);
        assertThat(value("rumor_log_trimmed_bytes_total")).isEqualTo(100);
    }

    @Test
    void diskActivityIsCounted() {
        metrics.synced(20, 2_000_000);
        metrics.synced(12, 4_000_000);
        metrics.readingPaused();
        metrics.readFailed();
        metrics.diskFull(true);
        assertThat(value("rumor_log_sync_seconds_count")).isEqualTo(2);
        assertThat(value("rumor_log_sync_seconds_sum")).isEqualTo(0.006);
        assertThat(value("rumor_log_sync_seconds_bucket{le=\"0.002\"}")).isEqualTo(1);
        assertThat(value("rumor_log_synced_records_total")).isEqualTo(32);
        assertThat(value("rumor_log_backlogs_total")).isEqualTo(1);
        assertThat(value("rumor_log_read_errors_total")).isEqualTo(1);
        assertThat(value("rumor_disk_full")).isEqualTo(1);
    }

    @Test
    void damagedAndRepairedRecordsAreCounted() {
        Run run = run(Position.START, 4);
        Gap damaged = new Gap(Position.START, run.end());
        observe(new Event.Started(
                Optional.of(OWN),
                0,
                List.of(new Event.StoredLog(OTHER, Position.START, List.of(run.end()), List.of(damaged), List.of())),
                0,
                List.of(),
                0));
        observe(new Event.Damaged(OWN, damaged));
        receive(runs(run), new Effect.Append(run));
        assertThat(value("rumor_log_damaged_total")).isEqualTo(2);
        assertThat(value("rumor_records_repaired_total")).isEqualTo(4);
        assertThat(value("rumor_records_received_total")).isZero();
    }

    @Test
    void refusedMembershipRequestsAreNotRefusedBroadcasts() {
        observe(new Event.EvictRequested(1, "n2", false), new Effect.Reject(1, "no"));
        observe(new Event.LeaveRequested(2, Duration.ofSeconds(1)));
        observe(new Event.AlarmExpired(), new Effect.Reject(2, "no"), new Effect.Reject(3, "full"));
        assertThat(drops("broadcast_refused")).isEqualTo(1);
    }

    @Test
    void comparisonsAreCountedByResult() {
        Message digest = new Message.Digest(0, 1, 2, 3);
        receive(digest);
        receive(digest, send(new Message.Entries(List.of(), true)));
        receive(digest, send(new Message.Vector(List.of(), true, true, true)));
        assertThat(rounds("equal")).isEqualTo(2);
        assertThat(rounds("different")).isEqualTo(1);
    }

    @Test
    void framesAreCountedByKindAndDirection() throws MalformedException {
        metrics.messageSent(new Message.DirectoryStatus(Position.START, false), 100, 3);
        metrics.messageReceived(new Message.Ping(1), 6);
        ClientRequest status = ClientRequest.newBuilder()
                .setStatus(StatusRequest.getDefaultInstance())
                .build();
        metrics.requestReceived(ClientCodec.decodeRequest(ByteBuffer.wrap(status.toByteArray())), 10);
        String reply = "{direction=\"out\",kind=\"directory_status\",party=\"peer\"}";
        assertThat(value("rumor_frames_total" + reply)).isEqualTo(3);
        assertThat(value("rumor_frame_bytes_total" + reply)).isEqualTo(300);
        assertThat(value("rumor_frame_bytes_total{direction=\"in\",kind=\"ping\",party=\"peer\"}"))
                .isEqualTo(6);
        assertThat(value("rumor_frames_total{direction=\"in\",kind=\"status\",party=\"client\"}"))
                .isEqualTo(1);
    }

    @Test
    void dropsAreCountedByReason() {
        observe(new Event.AlarmExpired(), new Effect.Reject(1, "full"));
        observe(new Event.SendBufferFull(LINK));
        receive(new Message.Ping(1), send(new Message.Refusal(Reason.WRONG_CLUSTER, "no", "n1")));
        new FrontEndMeters(metrics).addDropCounter("http", () -> 5);
        assertThat(drops("broadcast_refused")).isEqualTo(1);
        assertThat(drops("slow_peer")).isEqualTo(1);
        assertThat(drops("refused_wrong_cluster")).isEqualTo(1);
        assertThat(drops("http")).isEqualTo(5);
    }

    @Test
    void gaugesShowTheStateOfTheNode() {
        assertThat(value("rumor_records")).isNaN();
        start(CompletableFuture.completedFuture(state()));
        await().until(() -> value("rumor_records") == 12);
        now.set(LATER.toNanos());
        await().until(() -> value("rumor_committed_lag_seconds") == LATER.toSeconds());
        await().until(() -> value("rumor_committed_blocker{member=\"n2\"}") == 1);
        assertThat(value("rumor_links{state=\"absent\"}")).isEqualTo(1);
        assertThat(value("rumor_links{state=\"connected\"}")).isZero();
        assertThat(value("rumor_members{state=\"active\"}")).isEqualTo(2);
        assertThat(value("rumor_members{state=\"joining\"}")).isZero();
        assertThat(value("rumor_queue_bytes{queue=\"log\"}")).isEqualTo(70);
        assertThat(value("rumor_queue_limit_bytes{queue=\"log\"}"))
                .isEqualTo(state().settings().retention().maxBytes());
        assertThat(value("rumor_queue_entries{queue=\"pending\"}")).isEqualTo(3);
        assertThat(value("rumor_queue_limit_entries{queue=\"pending\"}")).isEqualTo(256);
        assertThat(value("rumor_node_info{cluster=\"default\",node=\"n1\"}")).isEqualTo(1);
        assertThat(drops("slow_frame")).isEqualTo(7);
    }

    @Test
    void aFaultHasItsMemberItsCauseAndItsLag() {
        start(CompletableFuture.completedFuture(state()));
        await().until(() -> value("rumor_member_behind_seconds{cause=\"disk hanging\",member=\"n1\"}") == 42);
        assertThat(value("rumor_members_faulty")).isEqualTo(1);
    }

    @Test
    void aNodeThatRespondsIsNotSilent() {
        start(CompletableFuture.completedFuture(state()));
        now.set(LATER.toNanos());
        await().until(() -> metrics.loopSilence().isZero());
    }

    @Test
    void aNodeThatDoesNotRespondIsSilentAndReceivesOneQuery() {
        start(new CompletableFuture<>());
        await().until(() -> queries.get() == 1);
        now.set(LATER.toNanos());
        assertThat(metrics.loopSilence()).isEqualTo(LATER);
        assertThat(value("rumor_loop_silence_seconds")).isEqualTo(LATER.toSeconds());
        assertThat(queries).hasValue(1);
    }

    @Test
    void everyMetricHasADescriptionAndAKnownPrefix() {
        Map<String, String> descriptions = descriptions();
        assertThat(descriptions).hasSizeGreaterThan(30);
        assertThat(descriptions.keySet()).allMatch(name -> name.matches("(rumor|jvm|process)_[a-z_]+"));
        assertThat(descriptions)
                .allSatisfy((name, text) -> assertThat(text).as(name).isNotBlank());
    }

    @Test
    void everyMetricInTheDocumentationExists() throws IOException {
        List<String> documented = Pattern.compile("`(rumor_[a-z_]+)")
                .matcher(Files.readString(Path.of("../../docs/reference/metrics.md")))
                .results()
                .map(found -> found.group(1))
                .toList();
        assertThat(descriptions().keySet()).containsAll(documented);
        assertThat(documented).isNotEmpty();
    }

    private Map<String, String> descriptions() {
        start(CompletableFuture.completedFuture(state()));
        await().until(() -> value("rumor_records") == 12);
        now.set(LATER.toNanos());
        await().until(() -> value("rumor_committed_blocker{member=\"n2\"}") == 1);
        return new Scrape(registry.scrape()).descriptions();
    }

    private void start(CompletableFuture<NodeState> state) {
        QueueLevel queue = new QueueLevel("pending", Unit.ENTRIES, 3, 256);
        metrics.started(new RunningNode(
                "n1",
                "default",
                "1.2.3",
                Optional.of(Path.of(".")),
                () -> {
                    queries.incrementAndGet();
                    return state;
                },
                () -> CompletableFuture.completedFuture(List.of(queue)),
                loop,
                reason -> 7,
                Optional::empty,
                FeatureFigures.NONE,
                ended));
    }

    private void observe(Event event, Effect... effects) {
        metrics.observe(event, List.of(effects));
    }

    private void receive(Message message, Effect... effects) {
        observe(new Event.Received(LINK, message), effects);
    }

    private static Effect send(Message message) {
        return new Effect.Send(List.of(LINK), message);
    }

    private double value(String series) {
        return new Scrape(registry.scrape()).value(series);
    }

    private double drops(String reason) {
        return value("rumor_drops_total{reason=\"" + reason + "\"}");
    }

    private double rounds(String outcome) {
        return value("rumor_gossip_rounds_total{outcome=\"" + outcome + "\"}");
    }

    /// A run of n2 with the time 3 s.
    private static Run run(Position previous, int count) {
        return new Run(OTHER, previous, previous.number() + 1, 3_000 << 16, new int[count], new byte[0], 9);
    }

    private static Message runs(Run run) {
        return new Message.Runs(new Message.Delivery(false, false), List.of(run));
    }

    private static Run.Draft draft(int count) {
        return new Run.Draft(Collections.nCopies(count, new byte[1]));
    }

    /// The node has the records up to 10, and those up to 6 are committed. The member n2 lacks the others and is
    /// absent.
    private static NodeState state() {
        Status.LogStatus log = new Status.LogStatus(OWN, Position.START, new Position(10, 10), 6);
        Status status = new Status(
                OWN,
                true,
                List.of(member("n1", Reachability.SELF), member("n2", Reachability.ABSENT)),
                List.of(log),
                70,
                0,
                ClusterVersion.V0_7,
                List.of("n2"));
        return new NodeState(
                Settings.of("n1", "default", List.of(), false, "test"),
                status,
                12,
                List.of("n2"),
                Optional.empty(),
                Optional.empty(),
                List.of(ClusterResults.fault("n1", "hanging", false, Optional.of(Duration.ofSeconds(42)))));
    }

    private static Status.MemberStatus member(String name, Reachability reachability) {
        Member member = new Member(new Origin(name, 1), 1, true, 0, false, List.of(), "test");
        return new Status.MemberStatus(member, reachability);
    }
}
