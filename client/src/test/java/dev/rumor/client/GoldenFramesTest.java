package dev.rumor.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.rumor.proto.client.v2.BroadcastReply;
import dev.rumor.proto.client.v2.BroadcastRequest;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.EvictReply;
import dev.rumor.proto.client.v2.EvictRequest;
import dev.rumor.proto.client.v2.Failure;
import dev.rumor.proto.client.v2.LeaveReply;
import dev.rumor.proto.client.v2.LeaveRequest;
import dev.rumor.proto.client.v2.Limits;
import dev.rumor.proto.client.v2.Log;
import dev.rumor.proto.client.v2.MembersReply;
import dev.rumor.proto.client.v2.MembersRequest;
import dev.rumor.proto.client.v2.NewRecord;
import dev.rumor.proto.client.v2.ReadReply;
import dev.rumor.proto.client.v2.ReadRequest;
import dev.rumor.proto.client.v2.ReceiptsReply;
import dev.rumor.proto.client.v2.ReceiptsRequest;
import dev.rumor.proto.client.v2.StatusReply;
import dev.rumor.proto.client.v2.StatusRequest;
import dev.rumor.proto.client.v2.VersionsReply;
import dev.rumor.proto.client.v2.Wait;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Compares the encoded messages of client.proto with recorded bytes. If this test fails, the protocol has
/// changed.
class GoldenFramesTest {

    private static final long NUMBER = 1_700_000_000_000L << 20;

    @Test
    void eachFrameHasTheRecordedBytes() throws IOException {
        Map<String, String> written = new LinkedHashMap<>();
        frames().forEach((name, message) -> written.put(name, hex(message)));
        assertThat(written).isEqualTo(recorded());
    }

    private static Map<String, String> recorded() throws IOException {
        Map<String, String> frames = new LinkedHashMap<>();
        try (InputStream file = GoldenFramesTest.class.getResourceAsStream("/golden/client-frames.txt")) {
            new String(file.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" +"))
                    .forEach(line -> frames.put(line[0], line[1]));
        }
        return frames;
    }

    private static String hex(MessageLite message) {
        byte[] body = message.toByteArray();
        byte[] frame = ByteBuffer.allocate(Integer.BYTES + body.length)
                .putInt(body.length)
                .put(body)
                .array();
        return HexFormat.of().formatHex(frame);
    }

    private static Map<String, MessageLite> frames() {
        Map<String, MessageLite> frames = new LinkedHashMap<>();
        frames.put("broadcast-request", request(1).setBroadcast(broadcast()).build());
        frames.put("broadcast-reply", reply(1).setBroadcast(acknowledgement()).build());
        frames.put("failure", reply(2).setFailure(failure()).build());
        frames.put(
                "read-request-all",
                request(3).setRead(ReadRequest.getDefaultInstance()).build());
        frames.put(
                "read-request-some",
                request(300)
                        .setRead(ReadRequest.newBuilder().setTopic("").setLimit(10))
                        .build());
        frames.put("read-reply", reply(3).setRead(records()).build());
        frames.put(
                "read-reply-end",
                reply(3).setRead(ReadReply.newBuilder().setEnd(true)).build());
        frames.put(
                "read-request-follow",
                request(10)
                        .setRead(ReadRequest.newBuilder()
                                .setAfter(FakeDaemon.CURSOR)
                                .setFollow(true))
                        .build());
        frames.put(
                "read-reply-cursor",
                reply(10).setRead(records().setCursor(FakeDaemon.CURSOR)).build());
        frames.put("read-reply-gap", FakeDaemon.gap(3, 200).setId(10).build());
        frames.put(
                "members-request",
                request(4).setMembers(MembersRequest.getDefaultInstance()).build());
        frames.put("members-reply", reply(4).setMembers(members()).build());
        frames.put(
                "status-request",
                request(5).setStatus(StatusRequest.getDefaultInstance()).build());
        frames.put("status-reply", reply(5).setStatus(status()).build());
        frames.put(
                "broadcast-request-wait",
                request(6).setBroadcast(broadcast().setWait(waitForThree())).build());
        frames.put(
                "broadcast-reply-reached",
                reply(6).setBroadcast(acknowledgement().setReached(true)).build());
        frames.put(
                "broadcast-reply-late",
                reply(6).setBroadcast(acknowledgement().setReceipts(receipts())).build());
        frames.put("receipts-request", request(7).setReceipts(record()).build());
        frames.put("receipts-reply", reply(7).setReceipts(receipts()).build());
        frames.put(
                "leave-request",
                request(8)
                        .setLeave(LeaveRequest.newBuilder().setWithinMs(30_000))
                        .build());
        frames.put(
                "leave-reply",
                reply(8).setLeave(LeaveReply.newBuilder().setName("n1")).build());
        frames.put(
                "evict-request",
                request(9)
                        .setEvict(EvictRequest.newBuilder().setName("n3").setForce(true))
                        .build());
        frames.put(
                "evict-reply",
                reply(9).setEvict(EvictReply.newBuilder().setName("n3")).build());
        addVersionExchange(frames);
        return frames;
    }

    private static void addVersionExchange(Map<String, MessageLite> frames) {
        frames.put(
                "versions-request",
                VersionExchange.request().setId(VersionExchange.FIRST_REQUEST).build());
        frames.put(
                "versions-reply",
                reply(11)
                        .setVersions(VersionsReply.newBuilder()
                                .setDaemon("0.3.0")
                                .setCluster("0.2")
                                .addHeldBackBy("n2"))
                        .build());
    }

    private static Wait.Builder waitForThree() {
        return Wait.newBuilder()
                .setQuorum(Wait.Quorum.QUORUM_COUNT)
                .setMembers(3)
                .setWithinMs(5000);
    }

    private static ReceiptsRequest.Builder record() {
        return ReceiptsRequest.newBuilder().setOrigin(FakeDaemon.ORIGIN).setNumber(NUMBER + 42);
    }

    private static ReceiptsReply receipts() {
        return FakeDaemon.receipts(2, 3, "n3");
    }

    private static ClientRequest.Builder request(long id) {
        return ClientRequest.newBuilder().setId(id);
    }

    private static ClientReply.Builder reply(long id) {
        return ClientReply.newBuilder().setId(id);
    }

    private static BroadcastRequest.Builder broadcast() {
        return BroadcastRequest.newBuilder()
                .addRecords(
                        NewRecord.newBuilder().setTopic("greetings").setPayload(ByteString.copyFromUtf8("grüß dich")))
                .addRecords(NewRecord.newBuilder());
    }

    private static BroadcastReply.Builder acknowledgement() {
        return BroadcastReply.newBuilder()
                .setOrigin(FakeDaemon.ORIGIN)
                .setFirst(NUMBER + 1)
                .setCount(2);
    }

    private static Failure.Builder failure() {
        return Failure.newBuilder()
                .setCode(Failure.Code.CODE_INVALID)
                .setText("too large")
                .setRecord(7);
    }

    private static ReadReply.Builder records() {
        return ReadReply.newBuilder()
                .addRecords(FakeDaemon.record(1, "greetings", ByteString.copyFromUtf8("grüß dich")))
                .addRecords(FakeDaemon.record(2, "", ByteString.copyFrom(new byte[] {(byte) 0xff})));
    }

    private static MembersReply.Builder members() {
        return MembersReply.newBuilder()
                .addMembers(dev.rumor.proto.client.v2.Member.newBuilder()
                        .setName("n1")
                        .setState("active")
                        .setReachability("self")
                        .setEphemeral(true)
                        .setJoinedMs(FakeDaemon.TIME_MILLIS)
                        .addAddresses("127.0.0.1:7400")
                        .setVersion("0.1.0"));
    }

    private static StatusReply.Builder status() {
        return StatusReply.newBuilder()
                .setName("n1")
                .setCluster("rumor")
                .setOrigin(FakeDaemon.ORIGIN)
                .setRecords(42)
                .setBytes(4096)
                .addLogs(Log.newBuilder()
                        .setOrigin(FakeDaemon.ORIGIN)
                        .setBegin(NUMBER)
                        .setStored(NUMBER + 42)
                        .setCommitted(NUMBER + 40))
                .setMembers(3)
                .setConnected(1)
                .setLimits(Limits.newBuilder()
                        .setMaxPayload(1 << 20)
                        .setRetainBytes(256 << 20)
                        .setRetainHard(512 << 20))
                .setVersion("0.1.0")
                .setEphemeral(true);
    }
}
