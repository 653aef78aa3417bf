package dev.rumor.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.FakeDaemon;
import dev.rumor.client.cli.Cli.Result;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest.AskedCase;
import dev.rumor.proto.client.v2.EvictReply;
import dev.rumor.proto.client.v2.EvictRequest;
import dev.rumor.proto.client.v2.Failure;
import dev.rumor.proto.client.v2.HealthReport;
import dev.rumor.proto.client.v2.LeaveReply;
import dev.rumor.proto.client.v2.Member;
import dev.rumor.proto.client.v2.MembersReply;
import dev.rumor.proto.client.v2.StatusReply;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MembershipCommandsTest {

    private static final String JOINS_AGAIN =
            "rumor: an evicted member will join again if its daemon still runs or restarts; see 'rumor evict --help'\n";

    private static final String QUESTION = "Evict n3 (active, absent)? [y/N] ";

    private final FakeDaemon daemon = FakeDaemon.start();
    private final List<EvictRequest> evicted = new CopyOnWriteArrayList<>();

    @BeforeEach
    void addHandlers() {
        daemon.on(AskedCase.EVICT, (request, connection) -> {
            evicted.add(request.getEvict());
            connection.reply(
                    request,
                    ClientReply.newBuilder()
                            .setEvict(EvictReply.newBuilder()
                                    .setName(request.getEvict().getName())));
        });
        daemon.on(
                AskedCase.MEMBERS,
                (request, connection) -> connection.reply(
                        request,
                        ClientReply.newBuilder()
                                .setMembers(MembersReply.newBuilder()
                                        .addMembers(Member.newBuilder()
                                                .setName("n2")
                                                .setState("active")
                                                .setReachability("connected"))
                                        .addMembers(Member.newBuilder()
                                                .setName("n3")
                                                .setState("active")
                                                .setReachability("absent")))));
    }

    @AfterEach
    void stop() {
        daemon.close();
    }

    // --- leave

    @Test
    void leavePrintsTheNameOfTheNode() {
        daemon.on(AskedCase.LEAVE, (request, connection) -> {
            assertThat(request.getLeave().getWithinMs()).isEqualTo(30_000);
            connection.reply(
                    request,
                    ClientReply.newBuilder().setLeave(LeaveReply.newBuilder().setName("n1")));
        });
        assertThat(Cli.run(daemon, "", "leave")).isEqualTo(new Result(0, "n1 has left the cluster\n", ""));
        assertThat(Cli.run(daemon, "", "leave", "--json").out()).isEqualTo("{\"left\":\"n1\"}\n");
    }

    @Test
    void aRefusedLeaveCausesExitCodeOne() {
        daemon.on(AskedCase.LEAVE, (request, connection) -> {
            assertThat(request.getLeave().getWithinMs()).isEqualTo(1_500);
            connection.reply(request, FakeDaemon.failure("'n1' stays a member: 'n2' lacks 4 of its records", 0));
        });
        assertThat(Cli.run(daemon, "", "leave", "--within", "1500ms"))
                .isEqualTo(new Result(1, "", "rumor: 'n1' stays a member: 'n2' lacks 4 of its records\n"));
    }

    @Test
    void leaveEndsAtItsDeadline() {
        daemon.on(AskedCase.LEAVE, (request, connection) -> {});
        assertThat(Cli.run(daemon, "", "leave", "--within", "200ms", "--timeout", "1h"))
                .isEqualTo(new Result(4, "", "rumor: no answer from " + daemon.address() + " within 8.2 s\n"));
    }

    @Test
    void aCommandDoesNotMovePastANodeThatIsTooOld() {
        try (FakeDaemon old = FakeDaemon.start()
                .on(AskedCase.VERSIONS, (request, to) -> to.reply(request, FakeDaemon.versions("0.7.0")))) {
            Cli.Result result = Cli.run("leave", "--node", old.address() + "," + daemon.address());
            assertThat(result.code()).isEqualTo(1);
            assertThat(result.err()).contains("runs Rumor 0.7.0");
        }
    }

    // --- evict

    private void reportStatus(StatusReply.Builder status) {
        daemon.on(
                AskedCase.STATUS,
                (request, connection) ->
                        connection.reply(request, ClientReply.newBuilder().setStatus(status)));
    }

    @Test
    void evictRemovesAllMembersThatAreAbsentForSomeTime() {
        reportStatus(StatusReply.newBuilder()
                .setHealth(HealthReport.newBuilder()
                        .putAbsentForMs("n2", 3_599_000)
                        .putAbsentForMs("n3", 3_600_000)
                        .putAbsentForMs("n4", 9_000_000)));
        assertThat(Cli.run(daemon, "", "evict", "--absent-for", "1d", "--yes"))
                .isEqualTo(new Result(0, "", "rumor: no member has been absent for 24 h\n"));
        assertThat(Cli.runOnTerminal(daemon, "y\n", "evict", "--absent-for", "1h"))
                .isEqualTo(new Result(0, "n3 was evicted\nn4 was evicted\n", "Evict n3, n4? [y/N] " + JOINS_AGAIN));
        assertThat(evicted).extracting(EvictRequest::getName).containsExactly("n3", "n4");
    }

    @Test
    void evictTriesARefusedMemberAgainAfterTheOthers() {
        reportStatus(StatusReply.newBuilder()
                .setHealth(HealthReport.newBuilder()
                        .putAbsentForMs("n2", 1_000)
                        .putAbsentForMs("n3", 1_000)
                        .putAbsentForMs("n4", 1_000)));
        daemon.on(AskedCase.EVICT, (request, connection) -> {
            String name = request.getEvict().getName();
            if (name.equals("n2") || name.equals("n3") && evicted.isEmpty()) {
                connection.reply(
                        request,
                        ClientReply.newBuilder()
                                .setFailure(Failure.newBuilder()
                                        .setCode(Failure.Code.CODE_REFUSED)
                                        .setError(ErrorCode.NOT_READY.label())
                                        .setText("no majority")));
            } else {
                evicted.add(request.getEvict());
                connection.reply(
                        request,
                        ClientReply.newBuilder()
                                .setEvict(EvictReply.newBuilder().setName(name)));
            }
        });
        assertThat(Cli.run(daemon, "", "evict", "--absent-for", "1s", "--yes"))
                .isEqualTo(new Result(
                        1,
                        "n4 was evicted\nn3 was evicted\n",
                        "rumor: n2 was not evicted: no majority\n" + JOINS_AGAIN));
    }

    @Test
    void evictNeedsEitherANameOrADuration() {
        assertThat(Cli.run(daemon, "", "evict", "--yes").err()).contains("evict needs NAME");
        assertThat(Cli.run(daemon, "", "evict", "n3", "--absent-for", "1h", "--yes")
                        .err())
                .contains("either NAME or --absent-for");
        assertThat(Cli.run(daemon, "", "evict", "--absent-for", "soon", "--yes").err())
                .contains("not a duration");
        assertThat(evicted).isEmpty();
    }

    @Test
    void yesSkipsTheQuestion() {
        assertThat(Cli.run(daemon, "", "evict", "n3", "--yes"))
                .isEqualTo(new Result(0, "n3 was evicted\n", JOINS_AGAIN));
        assertThat(Cli.run(daemon, "", "evict", "n3", "--yes", "--force", "--json")
                        .out())
                .isEqualTo("{\"evicted\":\"n3\"}\n");
        assertThat(evicted).extracting(EvictRequest::getForce).containsExactly(false, true);
    }

    @Test
    void anEvictionThatTooFewMembersHaveConfirmedIsNoSuccess() {
        daemon.on(
                AskedCase.EVICT,
                (request, connection) -> connection.reply(
                        request,
                        ClientReply.newBuilder()
                                .setEvict(EvictReply.newBuilder().setNeedsMajority(true))));
        Result text = Cli.run(daemon, "", "evict", "n3", "--yes");
        assertThat(text.code()).isEqualTo(4);
        assertThat(text.out()).startsWith("n3 is not yet evicted on all members");
        assertThat(Cli.run(daemon, "", "evict", "n3", "--yes", "--json"))
                .isEqualTo(new Result(4, "{\"evicted\":\"n3\",\"needs_majority\":true}\n", ""));
    }

    @Test
    void withoutATerminalYesIsRequired() {
        Result result = Cli.run(daemon, "y\n", "evict", "n3");
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).startsWith("rumor: not a terminal; use --yes to confirm\n");
        assertThat(evicted).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"y\n", "Y\n", "yes\r\n", " yes"})
    void onATerminalTheUserCanConfirm(String typed) {
        assertThat(Cli.runOnTerminal(daemon, typed, "evict", "n3"))
                .isEqualTo(new Result(0, "n3 was evicted\n", QUESTION + JOINS_AGAIN));
        assertThat(evicted).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "n\n", "no\n", "yesterday\n", "\ny\n"})
    void onATerminalAnyOtherAnswerCancels(String typed) {
        assertThat(Cli.runOnTerminal(daemon, typed, "evict", "n3"))
                .isEqualTo(new Result(1, "", QUESTION + "rumor: cancelled: n3 was not evicted\n"));
        assertThat(evicted).isEmpty();
    }

    @Test
    void theQuestionDescribesTheStateOfTheMember() {
        assertThat(Cli.runOnTerminal(daemon, "n\n", "evict", "n2").err())
                .startsWith("Evict n2 (active, connected)? [y/N] ");
        assertThat(Cli.runOnTerminal(daemon, "n\n", "evict", "n9").err()).startsWith("Evict n9? [y/N] ");
    }

    @Test
    void aRefusedEvictionCausesExitCodeOne() {
        daemon.on(
                AskedCase.EVICT,
                (request, connection) -> connection.reply(
                        request, FakeDaemon.failure("only 1 of 3 members can be reached from here", 0)));
        assertThat(Cli.run(daemon, "", "evict", "n3", "--yes"))
                .isEqualTo(new Result(1, "", "rumor: only 1 of 3 members can be reached from here\n"));
    }
}
