package dev.rumor.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.Message;
import dev.rumor.broadcasts.consumers.ConsumerRegistry;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.Finding;
import dev.rumor.client.JobStatus;
import dev.rumor.client.RecordId;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.client.internal.ConsumerResults;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.client.json.ConsumerJson;
import dev.rumor.client.json.DoctorJson;
import dev.rumor.client.json.UsageJson;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.host.TypedQuestion;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.proto.client.v2.ConsumersReply;
import dev.rumor.proto.client.v2.JobsReply;
import dev.rumor.proto.client.v2.UsageReply;
import dev.rumor.proto.peer.v2.AccessQuery;
import dev.rumor.proto.peer.v2.AccessSync;
import dev.rumor.proto.peer.v2.ClientsQuery;
import dev.rumor.proto.peer.v2.ConsumersQuery;
import dev.rumor.proto.peer.v2.DismissQuery;
import dev.rumor.proto.peer.v2.DoctorAnswer;
import dev.rumor.proto.peer.v2.DoctorQuery;
import dev.rumor.proto.peer.v2.ForgetQuery;
import dev.rumor.proto.peer.v2.HandlingAnswer;
import dev.rumor.proto.peer.v2.HandlingQuery;
import dev.rumor.proto.peer.v2.JobsQuery;
import dev.rumor.proto.peer.v2.LeasesAnswer;
import dev.rumor.proto.peer.v2.LeasesQuery;
import dev.rumor.proto.peer.v2.RestartsQuery;
import dev.rumor.proto.peer.v2.TurnAnswer;
import dev.rumor.proto.peer.v2.TurnQuery;
import dev.rumor.proto.peer.v2.UsesQuery;
import dev.rumor.protocol.leases.Ballot;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question.Topic;
import dev.rumor.security.SecurityFuzzTest;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.wire.mapping.ConsumerMapper;
import dev.rumor.wire.mapping.JobMapper;
import dev.rumor.wire.questions.AccessCodec;
import dev.rumor.wire.questions.BallotCodec;
import dev.rumor.wire.questions.ConsumerCodec;
import dev.rumor.wire.questions.DeployQueueCodec;
import dev.rumor.wire.questions.DoctorCodec;
import dev.rumor.wire.questions.ForgetCodec;
import dev.rumor.wire.questions.JobCodec;
import dev.rumor.wire.questions.RestartCodec;
import dev.rumor.wire.questions.UsageCodec;
import java.io.IOException;
import java.lang.reflect.Field;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.provider.MethodSource;

/// The questions and answers of members. A real node also answers the questions. See [FuzzTarget].
class QuestionFuzzTest {

    private static final Origin ORIGIN = new Origin("web-1", 7);
    private static final RecordId RECORD = new RecordId(ORIGIN.toString(), 9);

    private static final FuzzTarget QUESTIONS = new FuzzTarget(150);
    private static final FuzzTarget ANSWERS = new FuzzTarget(150);

    /// Statements need credentials, so no node gets them here.
    private static final Map<Class<?>, Topic> TOPICS = Map.of(
            HandlingQuery.class, Topic.HANDLING,
            ConsumersQuery.class, Topic.CONSUMERS,
            DismissQuery.class, Topic.DISMISS,
            JobsQuery.class, Topic.JOBS,
            RestartsQuery.class, Topic.RESTARTS,
            DoctorQuery.class, Topic.FINDINGS,
            ForgetQuery.class, Topic.FORGET,
            TurnQuery.class, Topic.TURN,
            UsesQuery.class, Topic.USES,
            ClientsQuery.class, Topic.CLIENTS);

    @AutoClose
    private static final TestNodes NODES = new TestNodes();

    private static Rumor node;
    private static MemberQueries queries;

    static {
        addQuestionsAboutPrograms();
        addOtherQuestions();
        addAnswersAboutPrograms();
        addBallots();
        addOtherAnswers();
    }

    /// The node has something to report for each topic.
    @BeforeAll
    static void startNode() throws IOException, ReflectiveOperationException {
        node = NODES.start("a").ready().join();
        node.set("web/a", new byte[1]).join();
        node.register(ServiceDefinition.of("web", 80)).join();
        node.consume(ConsumerOptions.of("shop", "news"), _ -> {}, () -> {});
        node.watchValues("web/", "flags");
        Field parts = ConsumerRegistry.class.getDeclaredField("parts");
        parts.setAccessible(true);
        queries = ((ConsumerRegistry.Parts)
                        parts.get(AssembledNode.of(node).api().consumers().registry()))
                .queries();
    }

    /// The node would stop if it threw an exception for the question of another member.
    private static void ask(Topic topic, byte[] content) throws ExecutionException, InterruptedException {
        AssembledNode.of(node)
                .tcp()
                .loop()
                .submit(() -> TypedQuestion.ask(queries, topic, Set.of("a"), content, Optional::of, _ -> {}))
                .get();
        assertThat(node.ended()).isNotDone();
    }

    static Stream<byte[]> questions() {
        return QUESTIONS.samples();
    }

    @MethodSource("questions")
    @FuzzTest
    void anyQuestionIsAnsweredOrIgnored(byte[] input) {
        QUESTIONS.run(input);
    }

    static Stream<byte[]> answers() {
        return ANSWERS.samples();
    }

    @MethodSource("answers")
    @FuzzTest
    void anyAnswerIsShownOrIgnored(byte[] input) {
        ANSWERS.run(input);
    }

    /// Each decoded value must survive another encoding.
    private static <T> void add(
            FuzzTarget target,
            Message type,
            Function<byte[], Optional<T>> decoder,
            Function<T, byte[]> encoder,
            T sample) {
        use(
                target,
                type,
                decoder,
                encoder.apply(sample),
                decoded -> assertThat(decoder.apply(encoder.apply(decoded))).contains(decoded));
    }

    private static <T> void use(
            FuzzTarget target, Message type, Function<byte[], Optional<T>> decoder, byte[] sample, Consumer<T> use) {
        FuzzTarget.Check check = content -> {
            Optional<T> decoded = decoder.apply(content);
            decoded.ifPresent(use);
            if (TOPICS.containsKey(type.getClass())) {
                ask(TOPICS.get(type.getClass()), content);
            }
            return decoded.isPresent();
        };
        target.protobuf(type.getDescriptorForType().getName(), type, check, sample);
    }

    private static void addQuestionsAboutPrograms() {
        var subject = new ConsumerCodec.Subject(ORIGIN, List.of(3L, 4L, 20L), "news", 5, true);
        use(
                QUESTIONS,
                HandlingQuery.getDefaultInstance(),
                ConsumerCodec::decodeInquiry,
                ConsumerCodec.encode(new ConsumerCodec.Inquiry(subject, List.of("a"), 500)),
                inquiry -> {
                    assertThat(inquiry.subject().numbers()).isSorted().allMatch(each -> each > 0);
                    assertThat(ConsumerCodec.decodeInquiry(ConsumerCodec.encode(inquiry)))
                            .contains(inquiry);
                });
        add(
                QUESTIONS,
                ConsumersQuery.getDefaultInstance(),
                ConsumerCodec::decodeListing,
                ConsumerCodec::encode,
                new ConsumerCodec.Listing("a", List.of(7L)));
        add(
                QUESTIONS,
                DismissQuery.getDefaultInstance(),
                ConsumerCodec::decodeDismissal,
                ConsumerCodec::encode,
                new ConsumerCodec.Dismissal("a", "shop", Optional.of("ci")));
        add(
                QUESTIONS,
                JobsQuery.getDefaultInstance(),
                JobCodec::decodeInquiry,
                JobCodec::encode,
                new JobCodec.Inquiry(Set.of("a"), Optional.of(Map.of(ORIGIN, 9L)), Set.of(8L), List.of(7L)));
        add(
                QUESTIONS,
                RestartsQuery.getDefaultInstance(),
                RestartCodec::decodeInquiry,
                RestartCodec::encode,
                new RestartCodec.Inquiry(Set.of("a"), "web", true));
    }

    private static void addOtherQuestions() {
        use(
                QUESTIONS,
                DoctorQuery.getDefaultInstance(),
                DoctorCodec::decodeQuestion,
                DoctorCodec.encodeQuestion(List.of(new DoctorCodec.Overdue(ORIGIN, 9)), "hash"),
                asked -> assertThat(DoctorCodec.decodeQuestion(DoctorCodec.encodeQuestion(asked.overdue(), "")))
                        .map(DoctorCodec.Asked::overdue)
                        .contains(asked.overdue()));
        add(
                QUESTIONS,
                ForgetQuery.getDefaultInstance(),
                ForgetCodec::decodeOrder,
                ForgetCodec::encode,
                new ForgetCodec.Order("web/", true, "shop", "a", "web/"));
        add(
                QUESTIONS,
                TurnQuery.getDefaultInstance(),
                DeployQueueCodec::decodeClaim,
                DeployQueueCodec::encode,
                new DeployQueueCodec.Claim("web/", 7));
        add(
                QUESTIONS,
                UsesQuery.getDefaultInstance(),
                UsageCodec::decodeKeys,
                keys -> UsesQuery.newBuilder().addAllKeys(keys).build().toByteArray(),
                List.of("web/a", "web/b"));
        add(
                QUESTIONS,
                ClientsQuery.getDefaultInstance(),
                UsageCodec::decodeQuestion,
                UsageCodec::encodeQuestion,
                new UsageCodec.ClientsQuestion("web/", true, List.of("web/"), true, 1_000));
        List<AccessStatement> statements = List.of(new AccessStatement(SecurityFuzzTest.statement(true)));
        add(
                QUESTIONS,
                AccessQuery.getDefaultInstance(),
                AccessCodec::decodeSubmission,
                AccessCodec::encode,
                new AccessCodec.Submission(statements, "ci"));
        for (AccessCodec.Step step : List.of(
                new AccessCodec.Announcement("hash", 1),
                new AccessCodec.Pull(3, Collections.nCopies(AccessCodec.BUCKETS, 7L)),
                new AccessCodec.Page(statements, 4))) {
            add(QUESTIONS, AccessSync.getDefaultInstance(), AccessCodec::decodeStep, AccessCodec::encode, step);
        }
    }

    private static void addBallots() {
        Origin member = new Origin("a", 1);
        var request = new Ballot.Request(member, 7, true, 5, List.of(3L));
        add(QUESTIONS, LeasesQuery.getDefaultInstance(), BallotCodec::decodeRequest, BallotCodec::encode, request);
        var vote = new Ballot.Vote(true, Map.of(member, 7L), List.of(3L), 5, List.of(member));
        add(ANSWERS, LeasesAnswer.getDefaultInstance(), BallotCodec::decodeVote, BallotCodec::encode, vote);
    }

    private static void addAnswersAboutPrograms() {
        var handled = new ConsumerCodec.Result(7, ConsumerResult.State.HANDLED, "handled", "ok", false, 2, false);
        use(
                ANSWERS,
                HandlingAnswer.getDefaultInstance(),
                ConsumerCodec::decodeResults,
                ConsumerCodec.encodeResults(List.of(handled), Map.of("purge", handled), OptionalLong.of(5)),
                QuestionFuzzTest::checkResults);
        ConsumersReply.Builder reply = ConsumersReply.newBuilder();
        reply.addConsumersBuilder()
                .setName("shop")
                .setState("failing")
                .setLag(3)
                .setExpiryMs(60_000)
                .getLastFailureBuilder()
                .setOrigin(RECORD.origin())
                .setNumber(RECORD.number())
                .setTimeMs(1_000);
        use(ANSWERS, reply.build(), ConsumerCodec::decodeStatuses, reply.build().toByteArray(), all -> {
            assertThat(ConsumerMessages.fromProtobuf(ConsumerMapper.statusesToProtobuf(all)))
                    .isEqualTo(all);
            ConsumerJson.consumers(all);
        });
        var change = ConsumerResults.change(RECORD, Instant.ofEpochMilli(1_000), "message", true);
        byte[] jobs = JobCodec.encodeAnswers(
                Map.of(7L, new JobCodec.Answer("running", "", Optional.of(change))), OptionalLong.of(5));
        use(ANSWERS, JobsReply.getDefaultInstance(), JobCodec::decodeResults, jobs, QuestionFuzzTest::checkResults);
        use(ANSWERS, JobsReply.getDefaultInstance(), JobCodec::decodeAnswers, jobs, answers -> {
            List<JobStatus> all = answers.values().stream()
                    .map(each -> {
                        var job = JobsReply.Job.newBuilder()
                                .setState(each.state())
                                .setDescription(each.description());
                        each.installed().map(Wrapping::message).ifPresent(job::setInstalled);
                        return Wrapping.wrap(JobStatus.class, job.build());
                    })
                    .toList();
            assertThat(JobMapper.toProtobuf(all).getJobsCount()).isEqualTo(answers.size());
            ConsumerJson.withJobs(ConsumerJson.consumers(List.of()), all);
        });
    }

    /// The reply to a client of release 0.7 has one result for each process.
    private static void checkResults(ConsumerCodec.Results results) {
        assertThat(results.all())
                .allMatch(each -> each.processes() >= 1 && each.processes() <= ConsumerOptions.MAX_TEMPORARY);
        assertThat(ConsumerCodec.decodeResults(
                        ConsumerCodec.encodeResults(results.all(), results.ended(), results.entriesHash())))
                .hasValueSatisfying(again -> assertThat(again.all()).hasSameSizeAs(results.all()));
    }

    private static void addOtherAnswers() {
        var finding = DiagnosisResults.finding(Finding.Severity.WARNING, "disk", "a", "it is full", "free space");
        var access = new DoctorCodec.AccessState("one", "two", Optional.of(Map.of("ci", true)));
        use(
                ANSWERS,
                DoctorAnswer.getDefaultInstance(),
                DoctorCodec::decodeAnswer,
                DoctorCodec.encodeAnswer(new DoctorCodec.Findings(1_000, 9, List.of(finding), Optional.of(access))),
                answer -> {
                    DoctorJson.format(DiagnosisResults.report(answer.findings(), 2, 2));
                    assertThat(DoctorCodec.decodeAnswer(DoctorCodec.encodeAnswer(answer)))
                            .isPresent();
                });
        add(
                ANSWERS,
                TurnAnswer.getDefaultInstance(),
                DeployQueueCodec::decodeResponse,
                DeployQueueCodec::encode,
                new DeployQueueCodec.Response(true, Optional.of(new WriteVersion(5, new StateRecordId(ORIGIN, 9)))));
        UsageReply.Builder usage = UsageReply.newBuilder();
        usage.addHostsBuilder()
                .setState("complete")
                .addClientsBuilder()
                .setName("shop")
                .setKey("web/a")
                .setKind("command")
                .setLastReadMs(1_000)
                .setWrite(RECORD.toString())
                .getCommandBuilder()
                .setProgram("reload")
                .setState("failed");
        use(
                ANSWERS,
                usage.build(),
                content -> UsageCodec.decodeHost("a", content),
                usage.build().toByteArray(),
                host -> {
                    UsageJson.format(new Contents.OfKeyUsage("web/a", false, List.of(host)).result());
                    assertThat(UsageCodec.encodeHost(host, 1_000)).hasSizeLessThanOrEqualTo(1_000);
                });
        ANSWERS.binary("codes", QuestionFuzzTest::codes, new byte[] {1});
    }

    /// These answers have one byte for each result.
    private static boolean codes(byte[] content) {
        assertThat(UsageCodec.decodeUses(content, content.length).orElseThrow()).doesNotContainNull();
        assertThat(UsageCodec.decodeUses(content, content.length + 1)).isEmpty();
        Optional<ForgetCodec.Result> result = ForgetCodec.decodeResult(content);
        result.ifPresent(each -> assertThat(ForgetCodec.encode(each)).isEqualTo(content));
        return result.isPresent();
    }
}
