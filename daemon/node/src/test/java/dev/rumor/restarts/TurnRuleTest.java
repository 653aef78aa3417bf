package dev.rumor.restarts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.consumers.Pacing;
import dev.rumor.restarts.TurnRule.Host;
import dev.rumor.restarts.TurnRule.Verdict;
import dev.rumor.wire.questions.Turn;
import dev.rumor.wire.questions.Turn.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each letter is a host with one instance. The first one asks for a turn with the change `new`.
///
/// `h` is healthy, `d` is down, `a` is absent, `w` waits ahead, and `r` restarts. `k` keeps a turn for this change,
/// and `o` for an older one; both are down. `x` has become absent in a turn for this change. `c` is recovering.
class TurnRuleTest {

    private static Turn turn(String change, Phase phase, long ticket) {
        return new Turn(1, "job", "shop", "shop", change, List.of("shop"), phase, ticket, Duration.ofSeconds(5));
    }

    private static List<Host> hosts(String letters) {
        List<Host> hosts = new ArrayList<>();
        for (char letter : letters.toCharArray()) {
            List<Turn> turns = switch (letter) {
                case 'w' -> List.of(turn("new", Phase.WAITING, 1));
                case 'r', 'x' -> List.of(turn("new", Phase.RESTARTING, 1));
                case 'c' -> List.of(turn("new", Phase.RECOVERING, 0));
                case 'k' -> List.of(turn("new", Phase.KEPT, 1));
                case 'o' -> List.of(turn("old", Phase.KEPT, 1));
                default -> List.of();
            };
            Set<String> healthy = "dkoc".indexOf(letter) < 0 ? Set.of("shop") : Set.of();
            hosts.add(new Host("n" + hosts.size(), "ax".indexOf(letter) >= 0, healthy, turns));
        }
        return hosts;
    }

    private static Verdict decide(String letters, String limit) {
        Pacing pacing = new Pacing("shop", limit, Duration.ZERO, Duration.ZERO, Duration.ZERO, false);
        return TurnRule.decide("n0", turn("new", Phase.WAITING, 2), pacing, hosts(letters));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hhh      | 25% | true  | at least one
            hhr      | 25% | false | only one
            hhhhhhhr | 25% | true  | two of eight
            hhhhhhrr | 25% | false | not three of eight
            hhhhhhr  | 25% | false | a share is rounded down
            hhrr     | 3   | true  | a number
            hrrr     | 3   | false | a number
            hhhhdddr | 25% | false | instances that are down give no turns
            hhhdddd  | 25% | true  | and take none
            hhhraaaa | 25% | false | a side of a partition counts its own instances
            haaaaaaa | 25% | true  | and does not wait for the other side
            hhhhhhhk | 25% | true  | one failure leaves one turn
            hhhhhhkk | 25% | false | a bad change stops after a quarter
            hhhhhhkx | 25% | false | a lost host keeps its turn
            hhhhhhoo | 25% | true  | a newer change proceeds
            hhhhhroo | 25% | false | one at a time
            hhhhhkoo | 25% | false | unless it fails too
            hhcc     | 25% | true  | a recovery takes no turn
            hccc     | 25% | false | but the last healthy instance waits for it
            hr       | 2   | false | and for a restart within the limit
            kkhh     | 25% | true  | a holder can repeat its change
            kkrh     | 25% | false | but not beyond the limit during another restart
            """)
    void aJobMayHaveATurn(String hosts, String limit, boolean isAllowed, String reason) {
        assertThat(decide(hosts, limit).isAllowed()).as(reason).isEqualTo(isAllowed);
    }

    @ParameterizedTest
    @CsvSource({"hhhhhhhw, true", "hhhhhhww, false", "hhhhhhrw, false", "hhhhhwoo, false"})
    void theJobsAheadComeFirst(String hosts, boolean isNext) {
        assertThat(decide(hosts, "25%")).returns(true, Verdict::isAllowed).returns(isNext, Verdict::isNext);
    }

    @ParameterizedTest
    @CsvSource({"h, false", "hd, false", "ha, false", "hr, false", "hh, true", "hw, true"})
    void theLastHealthyInstanceStaysInDiscovery(String hosts, boolean drains) {
        assertThat(decide(hosts, "100%").drains()).isEqualTo(drains);
    }

    /// The change can have killed that host.
    @Test
    void anUndecodableEntryOfAnAbsentHostUsesUpATurnOfAnyChange() {
        Turn wanted = new Turn(1, "web", "web", "web", "new", List.of("web"), Turn.Phase.WAITING, 0, Duration.ZERO);
        Pacing one = new Pacing("web", "1", Duration.ZERO, Duration.ZERO, Duration.ZERO, false);
        List<TurnRule.Host> hosts = List.of(
                new TurnRule.Host("a", false, Set.of("web"), List.of(wanted)),
                new TurnRule.Host("b", true, Set.of(), List.of(Turn.UNKNOWN)));

        TurnRule.Verdict verdict = TurnRule.decide("a", wanted, one, hosts);

        assertThat(verdict.isAllowed()).isFalse();
        assertThat(verdict.holders()).containsExactly("b");
    }

    @Test
    void aJobKeepsTheInstancesOfRunningTurnsUnlessTheyDrainLonger() {
        List<Host> hosts = hosts("hwrkxcd");

        assertThat(TurnRule.restarting(hosts, Duration.ofSeconds(5))).containsExactly("n1/shop", "n2/shop");
        assertThat(TurnRule.restarting(hosts, Duration.ofSeconds(4))).isEmpty();
    }

    @Test
    void theVerdictNamesTheHolders() {
        assertThat(decide("hrkxw", "25%"))
                .returns(List.of("n1", "n2", "n3"), Verdict::holders)
                .returns(List.of("n2", "n3"), Verdict::failed)
                .returns(false, Verdict::isFirst);
    }
}
