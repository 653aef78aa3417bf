package dev.rumor.wire.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rumor.api.BackupPart;
import dev.rumor.api.CatalogBatch;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.RecordBatch;
import dev.rumor.api.Renewal;
import dev.rumor.api.Session;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.Author;
import dev.rumor.client.BackupSummary;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ClientSide;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.DoctorReport;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Finding;
import dev.rumor.client.Handling;
import dev.rumor.client.HistoryEntry;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.JobStatus;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.KeyValue;
import dev.rumor.client.LocalHost;
import dev.rumor.client.Member;
import dev.rumor.client.MemberDiagnosis;
import dev.rumor.client.Receipts;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import dev.rumor.client.RevertPlan;
import dev.rumor.client.RevertReport;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RolloutStage;
import dev.rumor.client.SchemaReport;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.Status;
import dev.rumor.client.Versions;
import dev.rumor.client.Wait;
import dev.rumor.client.consumers.Attempt;
import dev.rumor.client.consumers.RestartRequest;
import dev.rumor.client.internal.ClusterResults;
import dev.rumor.client.internal.ConsumerResults;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.client.internal.KeyResults;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.client.wire.RolloutVerb;
import dev.rumor.proto.client.v2.BroadcastReply;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ConsumersReply;
import dev.rumor.proto.client.v2.Failure;
import dev.rumor.proto.client.v2.HandlingReply;
import dev.rumor.proto.client.v2.JobsReply;
import dev.rumor.proto.client.v2.ReadReply;
import dev.rumor.proto.client.v2.RolloutInfo;
import dev.rumor.proto.client.v2.RolloutSpec;
import dev.rumor.wire.Golden;
import dev.rumor.wire.SampleMessages;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.rollouts.RolloutCall;
import dev.rumor.wire.rollouts.RolloutMapper;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplyTest {
    private static final String ORIGIN = SampleMessages.ORIGIN.toString();
    private static final RecordId ID = new RecordId(ORIGIN, SampleMessages.FIRST);
    private static final Instant TIME = Instant.ofEpochMilli(SampleMessages.MILLIS);
    private static final Wait WAIT = Wait.all(Duration.ofSeconds(1));
    private static final Receipts RECEIPTS = new Contents.OfReceipts(1, 2, List.of("db")).result();
    private static final RolloutCall STATUS =
            new RolloutCall(RolloutVerb.STATUS, "r1", Optional.empty(), OptionalInt.empty(), "");
    private static final ClusterOperations.Eviction EVICTION = new ClusterOperations.Eviction("db", false, "", false);

    @Test
    void eachReplyHasTheRecordedBytes() throws IOException {
        RecordBatch batch = new RecordBatch(
                "rumor/0000000",
                List.of(record("t", "text".getBytes(StandardCharsets.UTF_8))),
                Optional.of(new RecordRange(ID, ID.number() + 3)),
                true);
        Member member = ClusterResults.member("web-1", "active", "self", true, TIME, List.of("10.0.0.1:7400"), "0.1.0");
        Status status = sampleStatus();
        KeyValue value = new Contents.OfKeyValue(
                        "k", new byte[] {'v'}, ID, TIME, Optional.of(TIME), true, KeyAttributes.NONE)
                .result();
        KeyValue deleted =
                new Contents.OfKeyValue("k", null, ID, TIME, Optional.empty(), false, KeyAttributes.NONE).result();
        List<KeyEvent> events = List.of(
                new KeyEvent.Reset(),
                new KeyEvent.Changed(value),
                new KeyEvent.Conflict(deleted, value),
                new KeyEvent.Live("rumor/0000000"));
        List<Reply> replies = List.of(
                Reply.Failed.of(1, ErrorCode.INVALID, "a topic is too long", 3),
                accepted(true, Wait.local()),
                new Reply.Written(
                        9, new Contents.OfAcknowledgement(ID, 1, false, Optional.of(RECEIPTS)).result(), WAIT),
                result(
                        15,
                        RolloutOperations.CONTROL,
                        STATUS,
                        Wrapping.wrap(RolloutReport.class, rollout().build())),
                result(
                        16,
                        RolloutOperations.LIST,
                        List.of(Wrapping.wrap(RolloutReport.class, rollout().build()))),
                new Reply.Value(10, Optional.of(value)),
                new Reply.History(11, List.of(value, deleted)),
                result(40, KeyOperations.HISTORY, historyPage(value)),
                new Reply.Reverted(41, reverted(), WAIT),
                new Reply.RevertProgress(42, KeyResults.progress(true, 3, 7)),
                new Reply.Keys(12, new KeyBatch(events, true), Optional.empty()),
                result(6, ClusterOperations.RECEIPTS, RECEIPTS),
                new Reply.Records(3, batch, Optional.empty(), List.of()),
                result(4, ClusterOperations.MEMBERS, overview(status, member)),
                new Reply.Versions(
                        11,
                        ClusterResults.versions("0.3.0", "0.2", List.of("n2")),
                        new LocalHost("n1", Map.of("zone", "a")),
                        true),
                result(5, ClusterOperations.STATUS, overview(status, member)),
                result(7, ClusterOperations.LEAVE, "web-1"),
                result(8, ClusterOperations.EVICT, EVICTION, new Session.Evicted("", false)),
                result(
                        90,
                        AccessOperations.SUBMIT,
                        new Contents.OfAccessResult(2, Map.of("db", "is absent"), true).result()),
                new Reply.Service(13, true),
                new Reply.Catalog(14, catalog()),
                result(17, ClusterOperations.DIAGNOSIS, new Session.Diagnosed(diagnosis(member), Optional.empty())),
                result(70, ClusterOperations.DOCTOR, doctorReport()),
                new Reply.Backup(60, backupPart()),
                new Reply.Purged(
                        61,
                        new Contents.OfPurged(
                                        new Contents.OfAcknowledgement(ID, 1, false, Optional.of(RECEIPTS)).result(),
                                        List.of("record log"))
                                .result(),
                        WAIT));
        checkGolden(Stream.of(replies.stream(), repliesAboutDeployments(value), repliesAboutConsumers())
                .flatMap(each -> each)
                .toList());
    }

    private static Stream<Reply> repliesAboutConsumers() {
        Handling handling = new Contents.OfHandling(
                        ID,
                        List.of(Wrapping.wrap(
                                ConsumerResult.class,
                                HandlingReply.Result.newBuilder()
                                        .setHost("db")
                                        .setName("purge")
                                        .setState("handled")
                                        .setDescription("handled")
                                        .setReply("ok")
                                        .build())))
                .result();
        ConsumerStatus status = Wrapping.wrap(
                ConsumerStatus.class,
                ConsumersReply.Status.newBuilder()
                        .setHost("db")
                        .setName("purge")
                        .setClient("web")
                        .addTopics("cache.*")
                        .setState("failing")
                        .setDescription("failing: exit code 1")
                        .setLag(3)
                        .setLastFailure(Wrapping.message(ConsumerResults.failure(ID, "exit code 1", TIME)))
                        .setExpiryMs(3_600_000)
                        .build());
        return Stream.of(
                new Reply.Handled(100, handling),
                result(101, ConsumerOperations.ACKNOWLEDGE, true),
                result(102, ConsumerOperations.HANDLING, handling),
                result(103, ConsumerOperations.LIST, List.of(status)),
                result(104, ConsumerOperations.REMOVE, List.of("db")),
                result(
                        105,
                        JobOperations.LIST,
                        List.of(Wrapping.wrap(
                                JobStatus.class,
                                JobsReply.Job.newBuilder()
                                        .setHost("db")
                                        .setName("nginx")
                                        .setDirectory("/etc/nginx")
                                        .setState("running")
                                        .setDescription("running")
                                        .setInstalled(
                                                Wrapping.message(ConsumerResults.change(ID, TIME, "4f2a9c1", true)))
                                        .build()))),
                result(106, JobOperations.AWAIT, handling.consumers()),
                result(107, JobOperations.RETAIN, true),
                result(108, JobOperations.RESTART, new RestartRequest.Reply(false, true, "draining")),
                result(109, JobOperations.SKIP_TURNS, List.of("n1", "n2")),
                result(110, ConsumerOperations.END_PROCESS, true),
                result(111, ConsumerOperations.DISMISS, List.of("db")),
                result(
                        112,
                        ConsumerOperations.ATTEMPT,
                        new Attempt.Answer(Attempt.State.OUTDATED, 2, "exit", Duration.ofMillis(5))),
                new Reply.Lease(113, Renewal.until(6_000)));
    }

    private static Stream<Reply> repliesAboutDeployments(KeyValue value) {
        Acknowledgement written = new Contents.OfAcknowledgement(ID, 1, false, Optional.of(RECEIPTS)).result();
        List<SchemaReport.Violation> violations = List.of(KeyResults.violation("k", "no number"));
        return Stream.of(
                result(
                        52,
                        RolloutOperations.DEPLOY,
                        RolloutMapper.result(
                                Optional.of(report(Duration.ofSeconds(9))), List.of(value), 5, false, List.of())),
                result(80, KeyOperations.USAGE, usage()),
                result(84, KeyOperations.FORGET, List.of("db")),
                result(81, KeyOperations.SCHEMAS, List.of(SchemaRule.ofJsonSchema("k", "{}"))),
                result(
                        82,
                        KeyOperations.SET_SCHEMA,
                        new KeyOperations.SchemaChange<>(SchemaRule.ofJsonSchema("k", "{}"), "", WAIT),
                        new Contents.OfSchemaReport(written, 3, 2, 1, violations).result()),
                result(
                        83,
                        KeyOperations.DELETE_SCHEMA,
                        new KeyOperations.SchemaChange<>("k", "", WAIT),
                        Optional.of(written)));
    }

    private static RolloutReport report(Duration remaining) {
        RolloutInfo.Builder info = rollout()
                .putCoverage("a", "tested")
                .putCoverage("b", "untested")
                .setUntestedKeys(2)
                .addServices("web")
                .setWaitingFor("an approval")
                .setAwaitsApproval(true)
                .setRemainingMs(remaining.toMillis());
        info.getHostsBuilder(0).setRole("user");
        info.getDeploymentBuilder()
                .setAllowUntested(true)
                .setDeadlineMs(TIME.toEpochMilli())
                .addApproveAfter(1);
        return Wrapping.wrap(RolloutReport.class, info.build());
    }

    private static KeyUsage usage() {
        KeyUsage.Command command = KeyResults.command("nginx", KeyUsage.CommandState.FAILED, "code 1", "line", true);
        KeyUsage.Client client = KeyResults.client(
                "web",
                "k",
                true,
                KeyUsage.Kind.COMMAND,
                TIME,
                ID.toString(),
                KeyUsage.Received.STAGED,
                Optional.of(command));
        return new Contents.OfKeyUsage(
                        "k", false, List.of(KeyResults.host("db", KeyUsage.HostState.SILENT, List.of(client), true)))
                .result();
    }

    @Test
    void reportsAndUsersKeepAllTheirFields() throws IOException {
        RolloutReport report = report(Duration.ofSeconds(9));
        ClientReply reply = encodeAndParse(result(1, RolloutOperations.CONTROL, STATUS, report));

        assertThat(Wrapping.wrap(RolloutReport.class, reply.getRollout().getStatus()))
                .isEqualTo(report);
        assertThat(ClientSide.decode(
                        encodeAndParse(result(1, KeyOperations.USAGE, usage())).getUsage()))
                .isEqualTo(usage().hosts());
    }

    @Test
    void lessRemainingTimeIsNoChangeOfAReport() {
        assertThat(report(Duration.ZERO).hasChangedSince(report(Duration.ofSeconds(9))))
                .isFalse();
        assertThat(report(Duration.ZERO)
                        .hasChangedSince(
                                Wrapping.wrap(RolloutReport.class, rollout().build())))
                .isTrue();
    }

    private static void checkGolden(List<Reply> replies) throws IOException {
        assertThat(replies.stream().map(FrameLabels::of)).containsExactlyInAnyOrderElementsOf(FrameLabels.ofReplies());
        Map<String, byte[]> frames = new LinkedHashMap<>();
        replies.forEach(reply -> frames.put(FrameLabels.of(reply), ClientCodec.encode(reply)));
        Golden.check("client-replies.txt", frames);
    }

    private static BackupPart backupPart() {
        BackupSummary summary = KeyResults.backup("n1", TIME, 1, 2, 3, 4, "ab", Optional.of(Duration.ZERO));
        return new BackupPart(new byte[] {1, 2}, 5, Optional.of(summary));
    }

    private static MemberDiagnosis diagnosis(Member member) {
        return DiagnosisResults.diagnosis(
                member,
                true,
                2,
                Duration.ofSeconds(3),
                List.of(
                        DiagnosisResults.observer("n3", "lost", TIME.toEpochMilli(), 250),
                        DiagnosisResults.observer("n4", "broken", 0, 0)),
                List.of(DiagnosisResults.change(TIME, "unreachable")),
                List.of(DiagnosisResults.brokenLink("n3", "n4")),
                List.of(member.name()));
    }

    private static HistoryPage historyPage(KeyValue value) {
        Optional<Author> author = Optional.of(new Author("ops", true));
        HistoryEntry entry = new Contents.OfHistoryEntry(
                        new Contents.OfKeyValue(
                                        value.key(),
                                        value.value(),
                                        ID,
                                        TIME,
                                        value.expires(),
                                        true,
                                        KeyAttributes.NONE.withFlags(7))
                                .result(),
                        author,
                        "why",
                        true,
                        false)
                .result();
        return new Contents.OfHistoryPage(List.of(entry), "next", Optional.of(TIME)).result();
    }

    private static Status sampleStatus() {
        return ClusterResults.status(
                "web-1",
                "rumor",
                ORIGIN,
                48,
                4800,
                List.of(ClusterResults.log(ORIGIN, ID.number(), ID.number() + 48, ID.number() + 40)),
                2,
                1,
                ClusterResults.limits(1 << 20, 256 << 20, 512 << 20),
                "0.1.0",
                true,
                ClusterResults.health(
                        true, Optional.empty(), Map.of(), Map.of(), ClusterResults.keys(1, 2, 3, 4, 5, 6, "db", "")),
                List.of(),
                List.of("seed"));
    }

    private static DoctorReport doctorReport() {
        return DiagnosisResults.report(
                List.of(DiagnosisResults.finding(Finding.Severity.CRITICAL, "disk", "db", "full", "free space")), 3, 2);
    }

    private static RevertReport reverted() {
        RevertPlan.Step step = KeyResults.step("k", Optional.of(ID), Optional.of(ID));
        Acknowledgement written = new Contents.OfAcknowledgement(ID, 1, true, Optional.empty()).result();
        return new Contents.OfRevertReport(
                        KeyResults.plan("plan", List.of(step), 3, 0, 2),
                        new Contents.OfSkipped(List.of(), 0, false).result(),
                        Optional.of(written))
                .result();
    }

    private static RolloutInfo.Builder rollout() {
        RolloutInfo.Builder info = RolloutInfo.newBuilder()
                .setId("r1")
                .setState("failed")
                .setReason("why")
                .setAuthor("ops")
                .setAuthorVerified(true)
                .setAdvancingMember("db")
                .setStartedMs(TIME.toEpochMilli())
                .setEndedMs(TIME.toEpochMilli() + 1000)
                .setHiddenKeys(3)
                .setStage(2)
                .setHasGates(true);
        RolloutSpec.Builder plan = info.getPlanBuilder()
                .addAllStages(List.of("1", "10%", "tag:a=b", "all"))
                .setSoakMs(120_000)
                .setTolerated(4)
                .setMessage("note");
        plan.addChangesBuilder().setKey("k").setValue(ByteString.copyFromUtf8("v"));
        plan.addChangesBuilder().setKey("d");
        info.addHostsBuilder().setName("web-1").setStage(1).setState("failed").setReason("check");
        return info;
    }

    @Test
    void aRolloutKeepsAllItsFields() {
        RolloutReport report = report(Duration.ofSeconds(9));

        assertThat(List.of(report.id(), report.reason(), report.author(), report.message(), report.advancingMember()))
                .containsExactly("r1", "why", "ops", "note", "db");
        assertThat(List.of(report.hiddenKeys(), report.stage(), report.tolerated(), report.untestedKeys()))
                .containsExactly(3, 2, 4, 2);
        assertThat(List.of(report.isAuthorVerified(), report.hasGates(), report.awaitsApproval()))
                .containsOnly(true);
        assertThat(report.state()).isEqualTo(RolloutReport.State.FAILED);
        assertThat(report.started()).isEqualTo(TIME);
        assertThat(report.ended()).contains(TIME.plusSeconds(1));
        assertThat(report.changes()).containsExactly(KeyChange.set("k", new byte[] {'v'}), KeyChange.delete("d"));
        assertThat(report.stages()).isEqualTo(RolloutStage.parseList("1,10%,tag:a=b,all"));
        assertThat(report.soak()).hasMinutes(2);
        assertThat(report.remaining()).hasSeconds(9);
        assertThat(report.waitingFor()).isEqualTo("an approval");
        assertThat(report.services()).containsExactly("web");
        assertThat(report.keys(RolloutReport.Coverage.UNTESTED)).containsExactly("b");
        assertThat(report.deployment().orElseThrow())
                .extracting(each -> each.allowsUntested(), each -> each.deadline(), each -> each.approvals())
                .containsExactly(true, TIME, List.of(1));
        assertThat(report.hostsOf(1).getFirst())
                .extracting(each -> each.name(), each -> each.state(), each -> each.reason(), each -> each.role())
                .containsExactly("web-1", RolloutReport.HostState.FAILED, "check", RolloutReport.Role.USER);
    }

    private static CatalogBatch catalog() {
        List<CheckState> checks =
                List.of(new Contents.OfCheckState("c", "n", "ttl", CheckStatus.WARNING, "a", "b", "web").result());
        CatalogMember member = new Contents.OfCatalogMember(
                        "web-1", ORIGIN, "10.0.0.1", 7400, "0.3.0", Map.of("z", "a"), true, checks, TIME)
                .result();
        ServiceInstance instance = new Contents.OfServiceInstance(
                        member, ServiceDefinition.of("web", 80), checks, CheckStatus.CRITICAL, TIME)
                .result();
        return new CatalogBatch(List.of(instance), List.of(member), true, true);
    }

    @ParameterizedTest
    @CsvSource({
        "INVALID, CODE_INVALID",
        "DENIED, CODE_INVALID",
        "OVERLOADED, CODE_REFUSED",
        "NOT_KNOWN, CODE_UNKNOWN",
        "CONDITION_FAILED, CODE_CONDITION_FAILED"
    })
    void aFailureHasTheCodeOfItsCause(ErrorCode cause, Failure.Code code) throws IOException {
        Failure failure = encodeAndParse(Reply.Failed.of(1, cause, "why", 2)).getFailure();
        assertThat(failure.getCode()).isEqualTo(code);
        assertThat(failure.getText()).isEqualTo("why");
        assertThat(failure.getRecord()).isEqualTo(2);
    }

    @Test
    void aWaitThatTimedOutListsTheMembersThatLackTheRecords() throws IOException {
        BroadcastReply reply = encodeAndParse(accepted(false, WAIT)).getBroadcast();
        assertThat(reply.getReached()).isFalse();
        assertThat(reply.getReceipts().getMissingList()).containsExactly("db");
    }

    @Test
    void aSuccessfulWaitListsNoMembers() throws IOException {
        BroadcastReply reply = encodeAndParse(accepted(true, WAIT)).getBroadcast();
        assertThat(reply.getReached()).isTrue();
        assertThat(reply.hasReceipts()).isFalse();
    }

    private static Reply accepted(boolean isReached, Wait waitFor) {
        Optional<Receipts> receipts = isReached ? Optional.empty() : Optional.of(RECEIPTS);
        return new Reply.Accepted(2, new Contents.OfAcknowledgement(ID, 2, isReached, receipts).result(), waitFor);
    }

    @Test
    void aReadReplyContainsLongTopicsAndTheEnd() throws IOException {
        ReadReply reply = encodeAndParse(records(List.of(record("t".repeat(255), new byte[99]))))
                .getRead();
        assertThat(reply.getEnd()).isTrue();
        assertThat(reply.getRecords(0).getTopic()).hasSize(255);
    }

    @Test
    void aReplyThatIsTooLargeForAFrameBecomesAFailure() throws IOException {
        ClientReply reply = encodeAndParse(records(Collections.nCopies(9, record("", new byte[1 << 20]))));
        assertThat(reply.getId()).isEqualTo(9);
        assertThat(reply.getFailure().getText()).isEqualTo("the response is too large: the limit is 9437184 bytes");
    }

    private static ReceivedRecord record(String topic, byte[] payload) {
        return new Contents.OfReceivedRecord(ID, topic, payload, TIME, "").result();
    }

    private static Reply records(List<ReceivedRecord> records) {
        return new Reply.Records(9, new RecordBatch("", records, Optional.empty(), true), Optional.empty(), List.of());
    }

    private static ClientReply encodeAndParse(Reply reply) throws IOException {
        byte[] frame = ClientCodec.encode(reply);
        assertThat(ByteBuffer.wrap(frame).getInt()).isEqualTo(frame.length - Framing.LENGTH_BYTES);
        return ClientReply.parseFrom(ByteBuffer.wrap(frame, Framing.LENGTH_BYTES, frame.length - Framing.LENGTH_BYTES));
    }

    /// For a reply that does not depend on the arguments.
    private static <R> Reply result(long id, ClientOperation<?, R> operation, R value) {
        return result(id, operation, null, value);
    }

    private static <A, R> Reply result(long id, ClientOperation<A, R> operation, A arguments, R value) {
        return new Reply.Result<>(new Request.Call<>(id, operation, arguments), value);
    }

    private static Session.Overview overview(Status status, Member member) {
        Versions versions = ClusterResults.versions("0.3.0", "0.2", List.of());
        return new Session.Overview(status, List.of(member), versions, true, List.of(), Duration.ZERO, Map.of());
    }
}
