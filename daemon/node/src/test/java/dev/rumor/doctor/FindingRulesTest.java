package dev.rumor.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.Finding;
import dev.rumor.client.Finding.Severity;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.host.NodeState;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.LogStatus;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.liveness.Connectivity;
import dev.rumor.protocol.liveness.Connectivity.BrokenLink;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.wire.questions.DoctorCodec.Overdue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FindingRulesTest {

    private static final Settings SETTINGS = Settings.of("a", "default", List.of(), false, "0.8.0");

    @ParameterizedTest
    @CsvSource({
        "0 10 -20, ''",
        "0 0 90000, c",
        "0 -90000 -90000, a",
        "0 90000, ab",
        "0 60000 -60000, bc",
        "0 3000 -3000, ''"
    })
    void theMedianDecidesWhichClocksAreWrong(String offsets, String named) {
        ClockComparison clocks = new ClockComparison();
        char name = 'a';
        for (String each : offsets.split(" ")) {
            clocks.add(String.valueOf(name++), Long.parseLong(each), 1);
        }

        assertThat(clocks.findings().stream().map(Finding::member).collect(Collectors.joining()))
                .isEqualTo(named);
    }

    @Test
    void aLateAnswerIsNoWrongClock() {
        ClockComparison clocks = new ClockComparison();
        clocks.add("a", 0, 0);
        clocks.add("b", 6_000, 2_000);

        assertThat(clocks.findings()).isEmpty();
    }

    @Test
    void equalFindingsAboutDeletionsAppearOnce() {
        Map<String, List<Finding>> answers = new TreeMap<>();
        Map.of("a", "1 write", "b", "1 write", "c", "2 writes")
                .forEach((name, text) -> answers.put(
                        name, List.of(DiagnosisResults.finding(Severity.WARNING, "late_write", name, text, ""))));
        List<MemberStatus> members =
                answers.keySet().stream().map(name -> present(name, "0.8.0")).toList();

        assertThat(findings(state(members, List.of()), answers)).containsExactly("late_write a", "late_write c");
    }

    @Test
    void silentMembersAreUnknownAndOlderOnesAreNamed() {
        List<MemberStatus> members = List.of(
                present("a", "0.8.10"),
                present("b", "0.8.9"),
                present("c", "0.7.0"),
                new MemberStatus(present("d", "0.8.10").member(), Reachability.ABSENT));

        assertThat(findings(state(members, List.of()), Map.of("a", List.of())))
                .containsExactly("absent d", "unknown b", "unknown c", "version b", "version c");
    }

    @Test
    void theObservationsOfSeveralMembersBecomeOneFinding() {
        Member witness = present("a", "0.8.0").member().withDetails(Details.NONE.with("duplicate-0", "b copy:7400"));
        List<BrokenLink> links =
                List.of(new BrokenLink(origin("a"), origin("c")), new BrokenLink(origin("b"), origin("c")));
        NodeState state = state(
                        List.of(
                                new MemberStatus(witness, Reachability.SELF),
                                present("b", "0.8.0"),
                                present("c", "0.8.0")),
                        List.of())
                .with(new Connectivity(links, List.of(), List.of()));
        List<Finding> aboutA = List.of(
                DiagnosisResults.finding(Severity.WARNING, "flapping", "a", "", ""),
                DiagnosisResults.finding(Severity.CRITICAL, "disk", "a", "only a can know this", ""));

        assertThat(findings(state, Map.of("a", List.of(), "b", aboutA, "c", aboutA)))
                .containsExactly("duplicate b", "flapping a", "broken_link c");
    }

    @Test
    void recordsOnTheirWayAreNotOverdue() {
        OverdueRecords records = new OverdueRecords();
        for (int second = 5; second <= 30; second += 5) {
            observe(records, second, second - 1);
            assertThat(records.list()).isEmpty();
        }
        observe(records, 35, 29);
        observe(records, 40, 29);
        assertThat(records.list()).containsExactly(new Overdue(origin("a"), 30));
        observe(records, 45, 44);
        assertThat(records.list()).isEmpty();
    }

    @Test
    void littleSpaceDependsOnTheSizeOfTheDisk() {
        HostFiles files = new HostFiles("a", Optional.empty(), Optional.empty(), List::of);

        assertThat(files.checkSpace(500L << 20, 20L << 30)).isPresent();
        assertThat(files.checkSpace(500L << 20, 1L << 30)).isEmpty();
        assertThat(files.checkSpace(20L << 30, 1L << 40)).isEmpty();
        assertThat(files.checkSpace(0, 0))
                .as("a file system that states no size")
                .isEmpty();
    }

    @Test
    void aRefusedCopyDoesNotAdviseToEvictTheOthers() {
        List<MemberStatus> members = List.of(
                present("a", "0.8.0"), new MemberStatus(present("b", "0.8.0").member(), Reachability.ABSENT));
        Finding refusal = DiagnosisResults.finding(Severity.CRITICAL, "duplicate", "a", "", "");

        assertThat(findings(state(members, List.of()), Map.of("a", List.of(refusal))))
                .containsExactly("duplicate a", "unknown b");
    }

    /// The origin writes one record per second.
    private static void observe(OverdueRecords records, int second, long committed) {
        LogStatus log = new LogStatus(origin("a"), Position.START, new Position(second, 1), committed);
        records.observe(state(List.of(present("a", "0.8.0")), List.of(log)), TimeUnit.SECONDS.toNanos(second));
    }

    private static Stream<String> findings(NodeState state, Map<String, List<Finding>> answers) {
        return new ClusterFindings(state, answers)
                .report(new ClockComparison(), List.of()).findings().stream()
                        .map(each -> each.kind() + " " + each.member());
    }

    static Origin origin(String name) {
        return new Origin(name, 1);
    }

    static MemberStatus present(String name, String software) {
        return new MemberStatus(
                new Member(origin(name), 1, true, 0, false, List.of(), software), Reachability.CONNECTED);
    }

    static NodeState state(List<MemberStatus> members, List<LogStatus> logs) {
        return new NodeState(
                SETTINGS,
                new Status(origin("a"), true, members, logs, 0, 0, ClusterVersion.LOWEST, List.of()),
                0,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of());
    }
}
