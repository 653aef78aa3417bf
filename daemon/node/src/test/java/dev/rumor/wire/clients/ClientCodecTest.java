package dev.rumor.wire.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.rumor.client.ClientSide;
import dev.rumor.client.DeployPlan;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RecordId;
import dev.rumor.client.Wait;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.wire.RolloutVerb;
import dev.rumor.proto.client.v2.BroadcastRequest;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.EvictRequest;
import dev.rumor.proto.client.v2.Failure;
import dev.rumor.proto.client.v2.LeaveRequest;
import dev.rumor.proto.client.v2.MembersRequest;
import dev.rumor.proto.client.v2.NewRecord;
import dev.rumor.proto.client.v2.ReadRequest;
import dev.rumor.proto.client.v2.ReceiptsRequest;
import dev.rumor.proto.client.v2.StatusRequest;
import dev.rumor.proto.client.v2.Wait.Quorum;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.SampleMessages;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.RecordCodec;
import dev.rumor.wire.rollouts.RolloutCall;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientCodecTest {
    private static final long ID = -7;

    @Test
    void aBroadcastBecomesADraftOfRecords() throws MalformedException {
        Request.Broadcast request =
                (Request.Broadcast) decode(broadcast(record("a", "one"), record("", ""), record("b", "three")));
        assertThat(request.id()).isEqualTo(ID);
        Run run = SampleMessages.encode(Position.START, 1, request.draft().records());
        assertThat(RecordCodec.readableRecords(run))
                .extracting(each -> each.topic() + ":" + new String(each.payload(), StandardCharsets.UTF_8))
                .containsExactly("a:one", ":", "b:three");
    }

    @Test
    void aBroadcastContainsTheSizeOfItsLargestPayload() throws MalformedException {
        Request.Broadcast request =
                (Request.Broadcast) decode(broadcast(record("ttttttt", "12"), record("", "1234"), record("", "123")));
        assertThat(request.largestPayloadBytes()).isEqualTo(4);
        assertThat(request.largestIndex()).isEqualTo(1);
    }

    @Test
    void aDecodedBroadcastDoesNotReferToTheFrame() throws MalformedException {
        byte[] frame = broadcast(record("t", "kept")).build().toByteArray();
        Request.Broadcast request = (Request.Broadcast) ClientCodec.decodeRequest(ByteBuffer.wrap(frame));
        Arrays.fill(frame, (byte) 0);
        assertThat(request.draft().records().getFirst())
                .isEqualTo(RecordCodec.encode("t", "kept".getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aBroadcastWaitsOnlyIfTheRequestContainsAWait() throws MalformedException {
        Duration within = Duration.ofMillis(1500);
        assertThat(waitOf(broadcast(record("", "")))).isEqualTo(Wait.local());
        assertThat(waitOf(waits(Quorum.QUORUM_COUNT, 3, 1500))).isEqualTo(Wait.members(3, within));
        assertThat(waitOf(waits(Quorum.QUORUM_MAJORITY, 0, 1500))).isEqualTo(Wait.majority(within));
        assertThat(waitOf(waits(Quorum.QUORUM_ALL, 0, 1500))).isEqualTo(Wait.all(within));
    }

    @Test
    void aDeploymentKeepsAllItsOptions() throws MalformedException {
        DeployPlan plan = DeployPlan.of(
                        List.of(KeyChange.set("p/a", new byte[1]).flags(3)))
                .prune(new DeployPlan.Prune("p/", true, Set.of("p/b")))
                .services(List.of("web"))
                .deadline(Duration.ofMinutes(7))
                .allowUntested(true)
                .approveAfter(List.of(2))
                .skipSyntaxCheck(List.of("*.json"))
                .message("why");
        RolloutCall call = new RolloutCall(RolloutVerb.DEPLOY, "", Optional.of(plan), OptionalInt.empty(), "");
        ClientRequest.Builder request = ClientRequest.newBuilder().setId(ID).setDeployment(ClientSide.encode(call));
        assertThat(decode(request)).isEqualTo(new Request.Call<>(ID, RolloutOperations.DEPLOY, call));

        request.getDeploymentBuilder().getDeploymentBuilder().addAllKept(Collections.nCopies(1 << 18, ""));
        assertThat(((Request.Faulty) decode(request)).answer().text()).contains("at most 262,144");
    }

    private static Wait waitOf(ClientRequest.Builder request) throws MalformedException {
        return ((Request.Broadcast) decode(request)).waitFor();
    }

    private static ClientRequest.Builder waits(Quorum quorum, int members, int withinMillis) {
        ClientRequest.Builder request = broadcast(record("", ""));
        request.getBroadcastBuilder()
                .setWait(dev.rumor.proto.client.v2.Wait.newBuilder()
                        .setQuorum(quorum)
                        .setMembers(members)
                        .setWithinMs(withinMillis));
        return request;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        QUORUM_COUNT       | 0    | 1        | the number of members must be 1 to 65536, not 0
        QUORUM_COUNT       | 65537 | 1        | the number of members must be 1 to 65536, not 65537
        QUORUM_COUNT       | -1   | 1        | the number of members must be 1 to 65536, not -1
        QUORUM_ALL         | 0    | 0        | the time limit must be 1 ms to 24 h, not 0 ms
        QUORUM_ALL         | 0    | 90000000 | the time limit must be 1 ms to 24 h, not 25 h
        QUORUM_MAJORITY    | 0    | -1       | the time limit must be 1 ms to 24 h, not 50 d
        QUORUM_UNSPECIFIED | 0    | 1        | a wait must be for a number of members, a majority or all
        """)
    void aWaitOutOfRangeIsInvalid(Quorum quorum, int members, int withinMillis, String text) throws MalformedException {
        assertInvalid(waits(quorum, members, withinMillis), text, 0);
    }

    @Test
    void aRequestForReceiptsContainsTheRecord() throws MalformedException {
        assertThat(decode(receipts("web-1~000007", 42)))
                .isEqualTo(new Request.Call<>(ID, ClusterOperations.RECEIPTS, new RecordId("web-1~000007", 42)));
        assertInvalid(
                receipts("web 1", 42),
                "invalid record id: an origin is the name of a node, a tilde and six digits, not 'web 1'",
                0);
        for (long number : new long[] {0, -1, 1L << 62}) {
            assertInvalid(
                    receipts("web-1~000007", number),
                    "the number of a record must be 1 or more and below 2^62, not " + number,
                    0);
        }
    }

    private static ClientRequest.Builder receipts(String origin, long number) {
        return ClientRequest.newBuilder()
                .setId(ID)
                .setReceipts(ReceiptsRequest.newBuilder().setOrigin(origin).setNumber(number));
    }

    @Test
    void aReadCanHaveATopicAndALimit() throws MalformedException {
        assertThat(decode(ClientRequest.newBuilder().setId(ID).setRead(ReadRequest.getDefaultInstance())))
                .isEqualTo(new Request.Read(
                        ID, ReadOptions.after("").limit(Long.MAX_VALUE), false, false, TrustedOrigins.ANY));
        assertThat(decode(ClientRequest.newBuilder()
                        .setId(ID)
                        .setRead(ReadRequest.newBuilder().setTopic("").setLimit(3))))
                .isEqualTo(new Request.Read(
                        ID, ReadOptions.after("").topic("").limit(3), false, false, TrustedOrigins.ANY));
        assertThat(decode(ClientRequest.newBuilder()
                        .setId(ID)
                        .setRead(ReadRequest.newBuilder().setLimit(-1))))
                .as("larger than Long.MAX_VALUE")
                .isEqualTo(new Request.Read(
                        ID, ReadOptions.after("").limit(Long.MAX_VALUE), false, false, TrustedOrigins.ANY));
    }

    @Test
    void aReadCanStartNowAndFollow() throws MalformedException {
        assertThat(decode(ClientRequest.newBuilder()
                        .setId(ID)
                        .setRead(ReadRequest.newBuilder().setAfter("now").setFollow(true))))
                .isEqualTo(
                        new Request.Read(ID, ReadOptions.now().limit(Long.MAX_VALUE), true, false, TrustedOrigins.ANY));
    }

    @Test
    void requestsForMembersAndStatusAreDecoded() throws MalformedException {
        assertThat(decode(ClientRequest.newBuilder().setId(ID).setMembers(MembersRequest.getDefaultInstance())))
                .isEqualTo(new Request.Call<>(ID, ClusterOperations.MEMBERS, MembersRequest.getDefaultInstance()));
        assertThat(decode(ClientRequest.newBuilder().setId(ID).setStatus(StatusRequest.getDefaultInstance())))
                .isEqualTo(new Request.Call<>(ID, ClusterOperations.STATUS, StatusRequest.getDefaultInstance()));
    }

    @Test
    void leaveHasATimeLimitAndEvictHasAName() throws MalformedException {
        assertThat(decode(leave(86_400_000)))
                .isEqualTo(new Request.Call<>(ID, ClusterOperations.LEAVE, Duration.ofDays(1)));
        assertInvalid(leave(0), "the time to wait must be 1 to 86400000 ms, not 0", 0);
        assertInvalid(leave(86_400_001), "the time to wait must be 1 to 86400000 ms, not 86400001", 0);
        assertThat(decode(evict("n3", true)))
                .isEqualTo(new Request.Call<>(
                        ID, ClusterOperations.EVICT, new ClusterOperations.Eviction("n3", true, "", false)));
        assertThat(decode(evict("n3", false)))
                .isEqualTo(new Request.Call<>(
                        ID, ClusterOperations.EVICT, new ClusterOperations.Eviction("n3", false, "", false)));
        assertInvalid(evict("", true), "invalid member name: must be 1 to 64 of A-Z a-z 0-9 . _ -", 0);
        assertInvalid(evict("x".repeat(65), true), "invalid member name: must be 1 to 64 of A-Z a-z 0-9 . _ -", 0);
    }

    private static ClientRequest.Builder leave(int withinMillis) {
        return ClientRequest.newBuilder()
                .setId(ID)
                .setLeave(LeaveRequest.newBuilder().setWithinMs(withinMillis));
    }

    private static ClientRequest.Builder evict(String name, boolean force) {
        return ClientRequest.newBuilder()
                .setId(ID)
                .setEvict(EvictRequest.newBuilder().setName(name).setForce(force));
    }

    @Test
    void aBroadcastOfNoneOrOf4097RecordsIsInvalid() throws MalformedException {
        assertInvalid(broadcast(), "a broadcast must have 1 to 4096 records, not 0", 0);
        NewRecord[] most = Collections.nCopies(4096, record("", "")).toArray(NewRecord[]::new);
        assertThat(((Request.Broadcast) decode(broadcast(most))).draft().count())
                .isEqualTo(4096);
        assertInvalid(
                broadcast(Collections.nCopies(4097, record("", "")).toArray(NewRecord[]::new)),
                "a BroadcastRequest has at most 4,096 records",
                0);
    }

    @Test
    void aTopicOf256BytesIsInvalid() throws MalformedException {
        decode(broadcast(record("x".repeat(255), "")));
        assertInvalid(
                broadcast(record("", ""), record("ü".repeat(128), "")),
                "the topic has 256 bytes, and the limit is 255",
                1);
    }

    @Test
    void aPayloadAbove8MebibytesIsInvalid() throws MalformedException {
        decode(broadcast(record("x".repeat(255), zeros(8 << 20))));
        assertFails(
                ErrorCode.TOO_LARGE,
                broadcast(record("", ""), record("", zeros((8 << 20) + 1))),
                "the payload has 8388609 bytes, and the limit is 8388608",
                1);
    }

    @Test
    void aBroadcastAbove8MebibytesIsInvalid() throws MalformedException {
        decode(broadcast(record("", zeros(4 << 20)), record("", zeros(4 << 20))));
        assertFails(
                ErrorCode.TOO_LARGE,
                broadcast(record("", zeros(4 << 20)), record("t", zeros(4 << 20))),
                "the broadcast has too many bytes: the limit for all its records is 8388608",
                1);
    }

    @Test
    void anUnknownRequestIsUnsupported() throws MalformedException {
        assertThat(decode(ClientRequest.newBuilder().setId(ID)))
                .isEqualTo(new Request.Faulty(new Reply.Failed(
                        ID,
                        Failure.Code.CODE_UNSUPPORTED,
                        "unknown request: this node supports broadcast, read, members, status, receipts, leave, evict,"
                                + " write, get, watch, history, revert, purge, rollout, gate, versions, service,"
                                + " catalog, deployment, usage, forget, schema, diagnosis, doctor, watcher, backup,"
                                + " scope, access, acknowledge, handling, consumers, remove_consumer, jobs,"
                                + " await_jobs, retain_jobs, restart, skip_turns, consumer_signal,"
                                + " end_process, dismiss and attempt",
                        0,
                        ErrorCode.NEEDS_UPGRADE)));
    }

    @Test
    void aDamagedRequestKeepsItsId() throws MalformedException {
        byte[] damaged = broadcast(record("t", "text")).build().toByteArray();
        Request request = ClientCodec.decodeRequest(ByteBuffer.wrap(damaged, 0, damaged.length - 1));
        assertThat(request).isInstanceOf(Request.Faulty.class);
        assertThat(request.id()).isEqualTo(ID);
    }

    @Test
    void anInvalidRequestWithoutIdHasIdZero() throws MalformedException {
        NewRecord[] many = Collections.nCopies(4097, record("", "")).toArray(NewRecord[]::new);
        assertThat(decode(broadcast(many).clearId()).id()).isZero();
    }

    @Test
    void bytesWithoutAnIdAreMalformed() {
        assertThatThrownBy(() -> ClientCodec.decodeRequest(ByteBuffer.wrap(new byte[] {(byte) 0xff})))
                .isInstanceOf(MalformedException.class)
                .hasMessageStartingWith("the frame is not a valid ClientRequest: ");
    }

    private static void assertInvalid(ClientRequest.Builder request, String text, int record)
            throws MalformedException {
        assertFails(ErrorCode.INVALID, request, text, record);
    }

    private static void assertFails(ErrorCode error, ClientRequest.Builder request, String text, int record)
            throws MalformedException {
        assertThat(decode(request))
                .isEqualTo(new Request.Faulty(new Reply.Failed(ID, Failure.Code.CODE_INVALID, text, record, error)));
    }

    private static Request decode(ClientRequest.Builder request) throws MalformedException {
        return ClientCodec.decodeRequest(ByteBuffer.wrap(request.build().toByteArray()));
    }

    private static ClientRequest.Builder broadcast(NewRecord... records) {
        return ClientRequest.newBuilder()
                .setId(ID)
                .setBroadcast(BroadcastRequest.newBuilder().addAllRecords(List.of(records)));
    }

    private static NewRecord record(String topic, String payload) {
        return record(topic, payload.getBytes(StandardCharsets.UTF_8));
    }

    private static NewRecord record(String topic, byte[] payload) {
        return NewRecord.newBuilder()
                .setTopic(topic)
                .setPayload(ByteString.copyFrom(payload))
                .build();
    }

    private static byte[] zeros(int count) {
        return new byte[count];
    }
}
