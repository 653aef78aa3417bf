package dev.rumor.client.cli;

import static dev.rumor.client.FakeDaemon.CURSOR;
import static dev.rumor.client.FakeDaemon.batch;
import static dev.rumor.client.FakeDaemon.emptyBatch;
import static dev.rumor.client.FakeDaemon.failure;
import static dev.rumor.client.FakeDaemon.gap;
import static dev.rumor.client.FakeDaemon.id;
import static dev.rumor.client.FakeDaemon.receipts;
import static dev.rumor.client.FakeDaemon.record;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.CATALOG;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.HANDLING;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.MEMBERS;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.READ;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.RECEIPTS;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.STATUS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rumor.client.FakeDaemon;
import dev.rumor.client.cli.Cli.Result;
import dev.rumor.proto.client.v2.CatalogReply;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.HandlingReply;
import dev.rumor.proto.client.v2.HealthReport;
import dev.rumor.proto.client.v2.KeyUsage;
import dev.rumor.proto.client.v2.Limits;
import dev.rumor.proto.client.v2.Log;
import dev.rumor.proto.client.v2.Member;
import dev.rumor.proto.client.v2.MembersReply;
import dev.rumor.proto.client.v2.ReadReply;
import dev.rumor.proto.client.v2.StatusReply;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class QueryCommandsTest {

    private final FakeDaemon daemon = FakeDaemon.start();

    @AfterEach
    void stop() {
        daemon.close();
    }

    @Test
    void readPrintsOnePayloadPerLine() {
        Cli.run(daemon, "grüße\n\na\tb\u001b[0m\n", "broadcast");
        assertThat(Cli.run(daemon, "", "read")).isEqualTo(new Result(0, "grüße\n\na\\tb\\u001b[0m\n", ""));
    }

    @Test
    void readPrintsOneJsonObjectPerLine() {
        Cli.run(daemon, "", "broadcast", "--topic", "a\"b", "grüße\t\"\\\u007f");
        assertThat(Cli.run(daemon, "", "read", "--json"))
                .isEqualTo(new Result(
                        0,
                        "{\"id\":\"n1~00000a/000000000001\",\"node\":\"n1\",\"topic\":\"a\\\"b\","
                                + "\"time\":\"2023-11-14T22:13:20.007Z\",\"origin\":\"n1\","
                                + "\"payload\":\"grüße\\t\\\"\\\\\u007f\","
                                + "\"cursor\":\"rumor/n1~00000a/000000000001/03moqti\"}\n",
                        ""));
    }

    @Test
    void jsonContainsAPayloadThatIsNotUtf8InBase64() {
        daemon.on(READ, (request, connection) -> {
            connection.reply(request, batch(record(1, "", ByteString.copyFrom(new byte[] {(byte) 0xff, 0}))));
            connection.reply(
                    request,
                    ClientReply.newBuilder()
                            .setRead(batch(record(2, "", ByteString.EMPTY)).getRead().toBuilder()
                                    .setEnd(true)));
        });
        Result result = Cli.run(daemon, "", "read", "--json");
        assertThat(result.out().lines().map(line -> line.substring(line.indexOf("\"payload"))))
                .allMatch(line -> line.matches("\"payload_base64\":\"/wA=\",.*|\"payload\":\"\",.*"));
    }

    @Test
    void readAcceptsATopicAndALimit() {
        Cli.run(daemon, "1\n2\n3\n", "broadcast", "--topic", "a");
        Cli.run(daemon, "4\n5\n", "broadcast");
        assertThat(Cli.run(daemon, "", "read", "--topic", "a", "--limit", "2").out())
                .isEqualTo("1\n2\n");
        assertThat(Cli.run(daemon, "", "read", "--topic", "").out()).isEqualTo("4\n5\n");
        assertThat(Cli.run(daemon, "", "read", "--limit", "4").out()).isEqualTo("1\n2\n3\n4\n");
    }

    @Test
    void readContinuesAfterACursorAndReportsGaps() {
        daemon.on(READ, (request, connection) -> {
            assertThat(request.getRead().getAfter()).isEqualTo("rumor/1234567");
            connection.reply(request, gap(1, 3));
            connection.reply(request, batch(record(4, "", ByteString.copyFromUtf8("four"))));
            connection.reply(
                    request,
                    ClientReply.newBuilder().setRead(ReadReply.newBuilder().setEnd(true)));
        });
        assertThat(Cli.run(daemon, "", "read", "--after", "rumor/1234567"))
                .isEqualTo(new Result(0, "four\n", "rumor: gap: no longer available: " + id(1) + "..000000000003\n"));
        assertThat(Cli.run(daemon, "", "read", "--after", "rumor/1234567", "--json")
                        .out())
                .startsWith("{\"gap\":{\"from\":\"n1~00000a/000000000001\",\"to\":\"n1~00000a/000000000003\","
                        + "\"origin\":\"n1\"},\"cursor\":\"rumor/n1~00000a/000000000003/");
    }

    @Test
    void tailContinuesAtTheNextNodeAndReportsIt() {
        try (FakeDaemon other = FakeDaemon.start()) {
            daemon.on(READ, (request, connection) -> {
                connection.reply(request, emptyBatch(CURSOR));
                connection.reply(request, batch(record(1, "", ByteString.copyFromUtf8("one"))));
                connection.close();
            });
            other.on(READ, (request, connection) -> {
                connection.reply(request, emptyBatch(request.getRead().getAfter()));
                connection.reply(request, batch(record(2, "", ByteString.copyFromUtf8("two"))));
                connection.reply(
                        request,
                        ClientReply.newBuilder().setRead(ReadReply.newBuilder().setEnd(true)));
            });
            Result result = Cli.run("tail", "--from", "start", "--node", daemon.address() + "," + other.address());
            assertThat(result)
                    .isEqualTo(new Result(
                            0,
                            "one\ntwo\n",
                            "rumor: " + daemon.address() + " closed the connection; trying " + other.address()
                                    + "\nrumor: continuing at " + other.address() + "\n"));
        }
    }

    @Test
    void recordsThatArriveBeforeAFailureArePrinted() {
        daemon.on(READ, (request, connection) -> {
            connection.reply(request, batch(record(1, "", ByteString.copyFromUtf8("a"))));
            connection.close();
        });
        assertThat(Cli.run(daemon, "", "read"))
                .isEqualTo(new Result(3, "a\n", "rumor: " + daemon.address() + " closed the connection\n"));
    }

    @Test
    void membersArePrintedAsJson() {
        ClientReply.Builder empty =
                ClientReply.newBuilder().setCatalog(CatalogReply.newBuilder().setComplete(true));
        daemon.on(CATALOG, (request, connection) -> connection.reply(request, empty));
        daemon.withVersions("0.2", "node-2").on(MEMBERS, (request, connection) -> connection.reply(request, members()));
        assertThat(Cli.run(daemon, "", "members", "--json"))
                .isEqualTo(new Result(
                        0,
                        "[{\"name\":\"n1\",\"state\":\"active\",\"reachability\":\"self\",\"ephemeral\":false,"
                                + "\"joined\":\"2023-11-14T22:13:20.007Z\","
                                + "\"addresses\":[\"127.0.0.1:7400\",\"[::1]:7400\"],\"version\":\"0.1.0\","
                                + "\"cluster_version\":\"0.2\",\"holds_back\":false},"
                                + "{\"name\":\"node-2\",\"state\":\"joining\",\"reachability\":\"absent\","
                                + "\"ephemeral\":true,\"joined\":\"2023-11-14T21:46:28.007Z\","
                                + "\"addresses\":[],\"version\":\"\",\"cluster_version\":\"0.2\","
                                + "\"holds_back\":true}]\n",
                        ""));
    }

    @Test
    void membersArePrintedAsATable() {
        daemon.withVersions("0.2", "node-2").on(MEMBERS, (request, connection) -> connection.reply(request, members()));
        assertThat(Cli.run(daemon, "", "members").out()).isEqualTo("""
            NAME    STATE               REACHABILITY  JOINED                    VERSION  ADDRESSES                  \
            CLUSTER VERSION
            n1      active              self          2023-11-14T22:13:20.007Z  0.1.0    127.0.0.1:7400,[::1]:7400  \
            0.2
            node-2  joining, ephemeral  absent        2023-11-14T21:46:28.007Z                                      \
            0.2, held
            """);
    }

    private static ClientReply.Builder members() {
        return ClientReply.newBuilder()
                .setMembers(MembersReply.newBuilder()
                        .addMembers(Member.newBuilder()
                                .setName("n1")
                                .setState("active")
                                .setReachability("self")
                                .setJoinedMs(FakeDaemon.TIME_MILLIS)
                                .addAddresses("127.0.0.1:7400")
                                .addAddresses("[::1]:7400")
                                .setVersion("0.1.0"))
                        .addMembers(Member.newBuilder()
                                .setName("node-2")
                                .setState("joining")
                                .setReachability("absent")
                                .setEphemeral(true)
                                .setJoinedMs(FakeDaemon.TIME_MILLIS - 1_612_000)));
    }

    @Test
    void statusIsPrintedAsJson() {
        daemon.on(
                STATUS,
                (request, connection) ->
                        connection.reply(request, ClientReply.newBuilder().setStatus(status())));
        assertThat(Cli.run(daemon, "", "status", "--json"))
                .isEqualTo(new Result(
                        0,
                        "{\"name\":\"n1\",\"cluster\":\"rumor\",\"origin\":\"n1~00000a\","
                                + "\"records\":12345,\"bytes\":1572864,"
                                + "\"logs\":[{\"origin\":\"n1~00000a\",\"begin\":\"000000000001\","
                                + "\"stored\":\"00000000001e\",\"committed\":\"000000000014\"}],"
                                + "\"members\":3,\"connected\":1,"
                                + "\"limits\":{\"max_payload\":1048576,\"retain_bytes\":268435456,"
                                + "\"retain_hard\":536870912},\"version\":\"0.1.0\",\"ephemeral\":true,"
                                + "\"cluster_version\":\"0.8\",\"held_back_by\":[],\"isolated\":false,"
                                + "\"synchronised\":true,\"clock_offsets_ms\":{},\"absent_for_ms\":{},"
                                + "\"keys\":{\"count\":0,\"max_count\":10,\"bytes\":0,\"max_bytes\":1024,"
                                + "\"memory\":0,\"capacity\":2048,\"limited_by\":\"n1\",\"problem\":\"\"}}\n",
                        ""));
    }

    @Test
    void statusIsPrintedAsATable() {
        daemon.withVersions("0.2", "n2", "n3");
        daemon.on(
                STATUS,
                (request, connection) ->
                        connection.reply(request, ClientReply.newBuilder().setStatus(status())));
        assertThat(Cli.run(daemon, "", "status").out()).isEqualTo("""
            name     n1
            cluster  rumor
            origin   n1~00000a
            version  0.1.0, ephemeral
            upgrade  cluster version 0.2, held back by n2, n3
            members  3, 1 connected
            records  12,345, 1.5 MiB
            limits   payload 1 MiB, log 256 MiB (512 MiB while members lack records)
            keys     0 of 10, 0 B of 1 KiB
            memory   0 B of 2 KiB for keys, limited by n1

            ORIGIN     BEGIN         STORED        COMMITTED
            n1~00000a  000000000001  00000000001e  000000000014
            """);
    }

    @Test
    void statusShowsTheContactTheClocksAndTheKeysAgainstTheirLimits() {
        KeyUsage.Builder keys = KeyUsage.newBuilder()
                .setCount(1_200)
                .setMaxCount(1_000_000)
                .setBytes(3 << 20)
                .setMaxBytes(512 << 20)
                .setMemory(4 << 20)
                .setCapacity(28 << 20)
                .setLimitedBy("n2")
                .setProblem("too small");
        daemon.on(
                STATUS,
                (request, connection) -> connection.reply(
                        request,
                        ClientReply.newBuilder()
                                .setStatus(status().setHealth(HealthReport.newBuilder()
                                        .setSynchronised(true)
                                        .setOutOfContactMs(90_000)
                                        .putClockOffsetsMs("n2", -60_020)
                                        .putClockOffsetsMs("n3", 5)
                                        .setKeys(keys)))));
        assertThat(Cli.run(daemon, "", "status").out())
                .contains(
                        " 1,200 of 1,000,000, 3 MiB of 512 MiB\n",
                        " 4 MiB of 28 MiB for keys, limited by n2\n",
                        " too small\n",
                        " none for 90 s: the keys can be outdated\n",
                        " n2 is 60 s behind\n");
        assertThat(Cli.run(daemon, "", "status", "--json").out())
                .contains("\"keys\":{\"count\":1200,\"max_count\":1000000,\"bytes\":3145728,\"max_bytes\":536870912,"
                        + "\"memory\":4194304,\"capacity\":29360128,\"limited_by\":\"n2\",\"problem\":\"too small\"}");
    }

    @Test
    void statusShowsThatANodeIsStarting() {
        daemon.on(
                STATUS,
                (request, connection) ->
                        connection.reply(request, ClientReply.newBuilder().setStatus(status().clearOrigin())));
        assertThat(Cli.run(daemon, "", "status").out()).contains("origin   none yet, the node is starting\n");
    }

    private void withoutConsumers() {
        ClientReply.Builder none = ClientReply.newBuilder().setHandling(HandlingReply.getDefaultInstance());
        daemon.on(HANDLING, (request, connection) -> connection.reply(request, none));
    }

    @Test
    void receiptsArePrintedAsATable() {
        withoutConsumers();
        daemon.on(
                RECEIPTS,
                (request, connection) ->
                        connection.reply(request, ClientReply.newBuilder().setReceipts(receipts(2, 4, "n2"))));
        assertThat(Cli.run(daemon, "", "status", "n1~00000a/000000000016")).isEqualTo(new Result(0, """
            record      n1~00000a/000000000016
            stored by   2 of 4 active members
            missing at  n2 and 1 more
            """, ""));
    }

    @Test
    void receiptsArePrintedAsJson() {
        withoutConsumers();
        daemon.on(
                RECEIPTS,
                (request, connection) ->
                        connection.reply(request, ClientReply.newBuilder().setReceipts(receipts(2, 4, "n2"))));
        assertThat(Cli.run(daemon, "", "status", "--json", "n1~00000a/000000000016")
                        .out())
                .isEqualTo("{\"id\":\"n1~00000a/000000000016\",\"stored\":2,\"active\":4," + "\"missing\":[\"n2\"]}\n");
    }

    @Test
    void statusSaysIfTheResultsOfConsumersAreUnknown() {
        daemon.on(HANDLING, (request, connection) -> connection.reply(request, FakeDaemon.failure("n2 is silent", 0)))
                .on(
                        RECEIPTS,
                        (request, connection) -> connection.reply(
                                request, ClientReply.newBuilder().setReceipts(receipts(2, 2))));
        Result result = Cli.run(daemon, "", "status", FakeDaemon.id(1));
        assertThat(result.out()).endsWith("2 of 2 active members\n");
        assertThat(result.err()).isEqualTo("rumor: the results of consumers are unknown: n2 is silent\n");
        assertThat(result.code()).isZero();
        assertThat(Cli.run(daemon, "", "status", "--json", FakeDaemon.id(1)).out())
                .contains("\"handling\":{\"handled\":false,\"unknown\":\"n2 is silent\"}");
    }

    @Test
    void statusNamesTheAbsentMembersBesideAHandledRecord() {
        HandlingReply.Builder handled = HandlingReply.newBuilder();
        handled.addResultsBuilder().setHost("n1").setName("cache").setState("handled");
        StatusReply.Builder status = status();
        daemon.on(
                        HANDLING,
                        (request, connection) -> connection.reply(
                                request, ClientReply.newBuilder().setHandling(handled)))
                .on(
                        STATUS,
                        (request, connection) -> connection.reply(
                                request, ClientReply.newBuilder().setStatus(status)))
                .on(
                        RECEIPTS,
                        (request, connection) -> connection.reply(
                                request, ClientReply.newBuilder().setReceipts(receipts(3, 3))));
        assertThat(Cli.run(daemon, "", "status", id(1)).err()).isEmpty();

        status.getHealthBuilder().putAbsentForMs("n3", 1).putAbsentForMs("n2", 1);
        Result result = Cli.run(daemon, "", "status", id(1));
        assertThat(result.out()).endsWith("handled on 1 of 1 hosts\n");
        assertThat(result.err()).isEqualTo("rumor: a consumer may have failed and ended on an absent host: n2, n3\n");
        assertThat(Cli.run(daemon, "", "status", "--json", id(1)).err()).isEqualTo(result.err());
    }

    @Test
    void tailWaitsWithOneMessageUntilItsNodeIsReady() {
        ClientReply.Builder notReady = FakeDaemon.failure("the node is new", 0);
        notReady.getFailureBuilder().setError("not_ready");
        AtomicInteger requests = new AtomicInteger();
        daemon.on(
                READ,
                (request, connection) -> connection.reply(
                        request,
                        requests.incrementAndGet() < 3
                                ? notReady
                                : batch(record(1, "", ByteString.copyFromUtf8("a")))));
        assertThat(Cli.run(daemon, "", "tail", "--limit", "1"))
                .isEqualTo(new Result(0, "a\n", "rumor: the node is new; trying again\n"));
    }

    @Test
    void anUnknownRecordCausesExitCodeOne() {
        daemon.on(
                RECEIPTS,
                (request, connection) -> connection.reply(request, failure("this node does not know the record", 0)));
        assertThat(Cli.run(daemon, "", "status", "n1~00000a/000000000016"))
                .isEqualTo(new Result(1, "", "rumor: this node does not know the record\n"));
    }

    private static StatusReply.Builder status() {
        return StatusReply.newBuilder()
                .setName("n1")
                .setCluster("rumor")
                .setOrigin(FakeDaemon.ORIGIN)
                .setRecords(12_345)
                .setBytes(3 << 19)
                .addLogs(Log.newBuilder()
                        .setOrigin(FakeDaemon.ORIGIN)
                        .setBegin(1)
                        .setStored(50)
                        .setCommitted(40))
                .setMembers(3)
                .setConnected(1)
                .setLimits(Limits.newBuilder()
                        .setMaxPayload(1 << 20)
                        .setRetainBytes(256 << 20)
                        .setRetainHard(512 << 20))
                .setVersion("0.1.0")
                .setEphemeral(true)
                .setHealth(HealthReport.newBuilder()
                        .setSynchronised(true)
                        .setKeys(KeyUsage.newBuilder()
                                .setMaxCount(10)
                                .setMaxBytes(1024)
                                .setCapacity(2048)
                                .setLimitedBy("n1")));
    }
}
