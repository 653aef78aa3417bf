package dev.rumor.client.cli;

import static dev.rumor.client.FakeDaemon.failure;
import static dev.rumor.client.FakeDaemon.receipts;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.BROADCAST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.FakeDaemon;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.Cli.Result;
import dev.rumor.client.cli.common.ReconnectingClient;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.Wait;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BroadcastCommandTest {

    private final FakeDaemon daemon = FakeDaemon.start();

    @AfterEach
    void stop() {
        daemon.close();
    }

    @Test
    void aTextWithALineFeedIsOneRecord() {
        Result result = Cli.run(daemon, "", "broadcast", "--topic", "t", "two\nlines, grüße");
        assertThat(result).isEqualTo(new Result(0, ids(1, 1), ""));
        assertThat(stored()).containsExactly("two\nlines, grüße");
        assertThat(daemon.topics()).containsExactly("t");
    }

    @Test
    void aTextCanBeEmptyOrStartWithAnAtSignOrADash() {
        assertThat(Cli.run(daemon, "", "broadcast", "").code()).isZero();
        assertThat(Cli.run(daemon, "", "broadcast", "@alice").code()).isZero();
        assertThat(Cli.run(daemon, "", "broadcast", "--", "-x").code()).isZero();
        assertThat(stored()).containsExactly("", "@alice", "-x");
    }

    @Test
    void eachLineOfStandardInputBecomesARecord() {
        Result result = Cli.run(daemon, "a\n\nb\r\nc", "broadcast");
        assertThat(result).isEqualTo(new Result(0, ids(1, 4), ""));
        assertThat(stored()).containsExactly("a", "", "b", "c");
    }

    @Test
    void onlyTheFirstByteOrderMarkAndTheCrOfCrLfAreRemoved() {
        Cli.run(daemon, "\uFEFFa\r\n\r\n\uFEFF # b\rc \r\r\n", "broadcast");
        assertThat(stored()).containsExactly("a", "", "\uFEFF # b\rc \r");
    }

    @Test
    void rawLinesKeepAllBytes() {
        Cli.run(daemon, "\uFEFFa\r\n", "broadcast", "--raw");
        assertThat(stored()).containsExactly("\uFEFFa\r");
    }

    @Test
    void utf16IsNamed() {
        Result result = Cli.run(daemon, new ByteArrayInputStream(new byte[] {-1, -2, 'a', 0, '\n', 0}), "broadcast");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err()).contains("the text is UTF-16", "--raw");
        assertThat(stored()).isEmpty();
    }

    @Test
    void waitOptionsAreSentToTheDaemon() {
        List<Wait> waits = new ArrayList<>();
        daemon.on(BROADCAST, (request, connection) -> {
            waits.add(request.getBroadcast().getWait());
            daemon.store(request, connection);
        });
        assertThat(Cli.run(daemon, "", "broadcast", "--wait", "all", "--within", "1500ms", "a"))
                .isEqualTo(new Result(0, ids(1, 1), ""));
        assertThat(Cli.run(daemon, "", "broadcast", "--wait", "3", "b").code()).isZero();
        assertThat(Cli.run(daemon, "", "broadcast", "--wait", "majority", "c").code())
                .isZero();
        assertThat(Cli.run(daemon, "", "broadcast", "--wait", "local", "d").code())
                .isZero();
        assertThat(waits)
                .extracting(each -> each.getQuorum() + " " + each.getMembers() + " " + each.getWithinMs())
                .containsExactly(
                        "QUORUM_ALL 0 1500", "QUORUM_COUNT 3 5000", "QUORUM_MAJORITY 0 5000", "QUORUM_UNSPECIFIED 0 0");
    }

    @Test
    void aWaitThatTimesOutListsTheMembersAndCausesExitCodeFour() {
        daemon.withWaitsThatTimeOut(receipts(1, 3, "n2", "n3"));
        assertThat(Cli.run(daemon, "", "broadcast", "--wait", "all", "--within", "3s", "a"))
                .isEqualTo(new Result(
                        4, ids(1, 1), "rumor: not stored by all active members within 3 s: missing at n2, n3\n"));
        assertThat(Cli.run(daemon, "", "broadcast", "--wait", "majority", "--quiet", "a"))
                .isEqualTo(new Result(
                        4,
                        "",
                        "rumor: not stored by a majority of the active members within 5 s: " + "missing at n2, n3\n"));
    }

    @Test
    void aWaitForTooManyMembersReportsTheNumberOfActiveMembers() {
        daemon.withWaitsThatTimeOut(receipts(2, 2));
        assertThat(Cli.run(daemon, "", "broadcast", "--wait", "3", "a").err())
                .isEqualTo("rumor: not stored by 3 active members within 5 s: only 2 members are active\n");
    }

    @Test
    void afterSeveralBroadcastsAllMembersThatLackRecordsAreListed() {
        AtomicInteger requests = new AtomicInteger();
        daemon.on(BROADCAST, (request, connection) -> {
            daemon.withWaitsThatTimeOut(receipts(1, 5, "n5", "n" + (1 + requests.incrementAndGet())));
            daemon.store(request, connection);
        });
        Result result = Cli.run(daemon, "x\n".repeat(3 * 4096), "broadcast", "--wait", "all", "--within", "250ms");
        assertThat(result.code()).isEqualTo(4);
        assertThat(result.out()).isEqualTo(ids(1, 3 * 4096));
        assertThat(result.err())
                .isEqualTo("rumor: 12,288 records not stored by all active members within 250 ms: "
                        + "missing at n2, n3, n4, n5\n");
    }

    @Test
    void aFailureAlsoReportsMissingRecords() {
        daemon.withMaxPayload(10).withWaitsThatTimeOut(receipts(1, 2, "n2"));
        Result result = Cli.run(daemon, "a\n" + "x".repeat(11) + "\n", "broadcast", "--wait", "all");
        assertThat(result).isEqualTo(new Result(1, ids(1, 1), """
            rumor: line 2: the payload has 11 bytes, the limit is 10
            rumor: the first line that was not confirmed is line 2
            rumor: not stored by all active members within 5 s: missing at n2
            """));
    }

    @Test
    void jsonContainsTheResultOfTheWait() {
        assertThat(Cli.run(daemon, "", "broadcast", "--json", "a").out())
                .isEqualTo("{\"id\":\"n1~00000a/000000000001\"}\n");
        assertThat(Cli.run(daemon, "b\nc\n", "broadcast", "--json", "--wait", "2")
                        .out())
                .isEqualTo("""
                    {"id":"n1~00000a/000000000002","reached":true,"missing":[]}
                    {"id":"n1~00000a/000000000003","reached":true,"missing":[]}
                    """);
        daemon.withWaitsThatTimeOut(receipts(1, 2, "n2"));
        assertThat(Cli.run(daemon, "", "broadcast", "--json", "--wait", "2", "d"))
                .isEqualTo(new Result(
                        4,
                        "{\"id\":\"n1~00000a/000000000004\",\"reached\":false,\"missing\":[\"n2\"]}\n",
                        "rumor: not stored by 2 active members within 5 s: missing at n2\n"));
    }

    @Test
    void emptyInputHasNoRecords() {
        assertThat(Cli.run(daemon, "", "broadcast")).isEqualTo(new Result(0, "", ""));
    }

    @Test
    void eachLineOfAFileBecomesARecord(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("lines"), "a\nb\n");
        Result result = Cli.run(daemon, "not this", "broadcast", "--file", file.toString());
        assertThat(result).isEqualTo(new Result(0, ids(1, 2), ""));
        assertThat(stored()).containsExactly("a", "b");
    }

    @Test
    void aMissingFileIsReported() {
        assertThat(Cli.run(daemon, "", "broadcast", "--file", "/no/such"))
                .satisfies(result -> assertThat(result.err()).startsWith("rumor: cannot read /no/such ("))
                .returns(1, Result::code);
    }

    @Test
    void quietPrintsNoIds() {
        assertThat(Cli.run(daemon, "a\nb\n", "broadcast", "--quiet")).isEqualTo(new Result(0, "", ""));
        assertThat(Cli.run(daemon, "", "broadcast", "--quiet", "c")).isEqualTo(new Result(0, "", ""));
        assertThat(stored()).containsExactly("a", "b", "c");
    }

    @Test
    void manyLinesArriveInOrderInFewRequests() {
        AtomicInteger requests = new AtomicInteger();
        daemon.on(BROADCAST, (request, connection) -> {
            requests.incrementAndGet();
            daemon.store(request, connection);
        });
        List<String> lines = IntStream.range(0, 100_000)
                .mapToObj(k -> k % 1000 == 0 ? "x".repeat(100 << 10) : k % 7 == 0 ? "" : "Zeile ü " + k % 50)
                .toList();
        Result result = Cli.run(daemon, String.join("\n", lines) + "\n", "broadcast");
        assertThat(result.code()).isZero();
        assertThat(result.out()).isEqualTo(ids(1, 100_000));
        assertThat(stored()).isEqualTo(lines);
        assertThat(requests.get()).isLessThan(300);
    }

    @Test
    void onATerminalTheCommandExplainsHowToEndTheInput() {
        String hint = "Reading from standard input. Each line becomes one record. Press Ctrl-D to finish.\n";
        assertThat(Cli.runOnTerminal(daemon, "a\n", "broadcast")).isEqualTo(new Result(0, ids(1, 1), hint));
        assertThat(Cli.runOnTerminal(daemon, "", "broadcast", "a text").err()).isEmpty();
    }

    @Test
    void typedLinesAreSentImmediately() throws Exception {
        PipedOutputStream typing = new PipedOutputStream();
        PipedInputStream seen = new PipedInputStream();
        Stdio stdio =
                Stdio.of(new PipedInputStream(typing), new PipedOutputStream(seen), OutputStream.nullOutputStream());
        CompletableFuture<Integer> code = CompletableFuture.supplyAsync(() -> Cli.command(stdio)
                .execute("broadcast", "--node", daemon.address().toString()));
        BufferedReader ids = new BufferedReader(new InputStreamReader(seen, UTF_8));
        for (int k = 1; k <= 3; k++) {
            typing.write(("line\nand part ").getBytes(UTF_8));
            typing.flush();
            assertThat(ids.readLine()).isEqualTo(FakeDaemon.id(k));
        }
        typing.close();
        assertThat(code.get()).isZero();
        assertThat(stored()).containsExactly("line", "and part line", "and part line", "and part ");
    }

    @Test
    void aLineAboveTheLimitOfTheDaemonIsReported() {
        daemon.withMaxPayload(10);
        Result result = Cli.run(daemon, "a\nb\n" + "x".repeat(11) + "\nc\nd\n", "broadcast");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).isEqualTo(ids(1, 2));
        assertThat(result.err()).isEqualTo("""
            rumor: line 3: the payload has 11 bytes, the limit is 10
            rumor: the first line that was not confirmed is line 3
            """);
        assertThat(stored()).containsExactly("a", "b");
    }

    @Test
    void aLineAboveTheLimitOfTheProtocolIsReported() {
        Result result = Cli.run(daemon, "a\n" + "x".repeat((8 << 20) + 1) + "\nc\n", "broadcast");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).isEqualTo(ids(1, 1));
        assertThat(result.err()).isEqualTo("""
            rumor: line 2: the line has more than 8388608 bytes, the limit of a record
            rumor: the first line that was not confirmed is line 2
            """);
    }

    @Test
    void aRefusedBatchReportsTheFaultyLineAndTheFirstUnconfirmedLine() {
        daemon.on(BROADCAST, (request, connection) -> connection.reply(request, failure("not that one", 2)));
        Result result = Cli.run(daemon, "a\nb\nc\nd\n", "broadcast");
        assertThat(result).isEqualTo(new Result(1, "", """
            rumor: line 3: not that one
            rumor: the first line that was not confirmed is line 1
            """));
    }

    @Test
    void noLineIsStoredAfterARefusedOne() {
        List<ClientRequest> pending = new ArrayList<>();
        daemon.on(BROADCAST, (request, connection) -> {
            if (pending.isEmpty()) {
                pending.add(request);
            } else {
                connection.reply(pending.get(0), failure("full", 0));
                daemon.store(request, connection);
            }
        });
        assertThat(Cli.run(daemon, "x\n".repeat(2 * 4096), "broadcast")).isEqualTo(new Result(1, "", """
            rumor: line 1: full
            rumor: the first line that was not confirmed is line 1
            """));
        assertThat(daemon.payloads()).isEmpty();
    }

    @Test
    void idsConfirmedBeforeALostConnectionArePrinted() {
        AtomicInteger requests = new AtomicInteger();
        daemon.on(BROADCAST, (request, connection) -> {
            if (requests.incrementAndGet() == 3) {
                connection.close();
            } else {
                daemon.store(request, connection);
            }
        });
        Result result = Cli.run(daemon, "x\n".repeat(50_000), "broadcast");
        assertThat(result.code()).isEqualTo(3);
        assertThat(result.out()).isEqualTo(ids(1, 2 * 4096));
        assertThat(result.err()).contains("rumor: the first line that was not confirmed is line 8193\n");
        assertThat(result.err()).containsPattern("rumor: lines 8193 to [0-9]+ were sent, but it is unknown whether");
        assertThat(stored()).hasSize(2 * 4096);
    }

    @Test
    void aDaemonThatStopsAnsweringTimesOut() {
        daemon.on(BROADCAST, (request, connection) -> {});
        Result result = Cli.run(daemon, "a\n", "broadcast", "--timeout", "2s");
        assertThat(result.code()).isEqualTo(4);
        assertThat(result.out()).isEmpty();
        assertThat(result.err())
                .isEqualTo("rumor: no answer from " + daemon.address() + " within 2 s\n"
                        + "rumor: the first line that was not confirmed is line 1\n"
                        + "rumor: line 1 was sent, but it is unknown whether it was stored\n");
    }

    @Test
    void theFirstLoneCrGetsAMessageUnlessTheLinesAreRaw() {
        Result result = Cli.run(daemon, "a\r\nb\rc\r\nd\re\r", "broadcast");
        assertThat(result.code()).isZero();
        assertThat(result.err()).startsWith("rumor: line 2 contains a CR, but").hasLineCount(1);
        assertThat(stored()).containsExactly("a", "b\rc", "d\re\r");
        assertThat(Cli.run(daemon, "a\r\nb\r\n", "broadcast").err()).isEmpty();
        assertThat(Cli.run(daemon, "a\rb\r", "broadcast", "--raw").err()).isEmpty();
    }

    @Test
    void aLineIsNotSentIfTheDaemonDoesNotReturn() throws InterruptedException {
        Supplier<RumorClient> connect = () -> RumorClient.connect(daemon.address(), Duration.ofMinutes(5));
        try (var client = new ReconnectingClient(connect, message -> {})) {
            var lines = new LineReader(new ByteArrayInputStream(new byte[] {'a'}), 10);
            var broadcaster = new LineBroadcaster(client, "", dev.rumor.client.Wait.local(), lines, Duration.ZERO);
            daemon.close();
            LineBroadcaster.Batch failed = broadcaster.start().next(() -> {});
            assertThat(failed.first()).isEqualTo(1);
            assertThat(failed.lines()).as("lines with an unknown result").isZero();
            assertThatThrownBy(failed::await).isInstanceOf(RumorException.class);
        }
    }

    private List<String> stored() {
        return daemon.payloads().stream().map(each -> new String(each, UTF_8)).toList();
    }

    private static String ids(int from, int to) {
        return IntStream.rangeClosed(from, to)
                .mapToObj(k -> FakeDaemon.id(k) + "\n")
                .collect(Collectors.joining());
    }
}
