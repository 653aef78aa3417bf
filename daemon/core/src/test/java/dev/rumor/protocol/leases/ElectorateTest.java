package dev.rumor.protocol.leases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.cluster.Removal.Reason;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

class ElectorateTest {

    private final Electorate electorate = new Electorate();

    static Member newcomer(String name) {
        return new Member(new Origin(name, 2), 1, true, 1, false, List.of(), "0.8.0");
    }

    static Member voter(String name) {
        Member member = newcomer(name);
        return member.withDetails(Details.NONE.with(Details.VOTER, Electorate.voterDetail(member.origin())));
    }

    static Removal removal(String name, Reason reason, long millis) {
        return new Removal(new Origin(name, 1), reason, millis, 0);
    }

    private void update(List<Member> members, Removal... removals) {
        electorate.update(
                new Roll(members.getFirst().origin(), members, List.of(), List.of(removals), ClusterVersion.V0_8), 10);
    }

    /// @param names one letter for each member that agrees
    private long margin(String names) {
        return electorate.margin(each -> names.contains(each.name()));
    }

    @Test
    void aNewcomerCountsOnlyAgainst() {
        update(List.of(voter("a"), voter("b"), voter("c"), newcomer("d"), newcomer("e")));

        assertThat(margin("ade")).isEqualTo(-1);
        assertThat(margin("abde")).isEqualTo(1);
        assertThat(margin("ab")).isEqualTo(-1);
    }

    @Test
    void aRemovedMemberCountsUntilItsRemovalIsConfirmed() {
        update(
                List.of(voter("a")),
                removal("b", Reason.ABSENT, 5),
                removal("c", Reason.EVICTED, 7),
                removal("d", Reason.LEFT, 9));

        electorate.confirmSeenBy(9);
        assertThat(margin("a")).isEqualTo(-1);
        assertThat(electorate.confirmedUntil()).isEqualTo(5);

        electorate.confirmSeenBy(10);
        assertThat(margin("a")).isEqualTo(1);
        assertThat(electorate.confirmedUntil()).isEqualTo(10);
    }

    @Test
    void aHostWithANewDirectoryCountsAgainstUntilItIsAVoter() {
        update(List.of(voter("a"), newcomer("b"), voter("c")), removal("b", Reason.REPLACED, 5));
        assertThat(margin("ab")).isEqualTo(-1);
        assertThat(margin("abc")).isEqualTo(1);
        assertThat(electorate.unconfirmed()).isEmpty();

        update(List.of(voter("a"), voter("b"), voter("c")), removal("b", Reason.REPLACED, 5));
        assertThat(margin("ab")).isEqualTo(1);
    }

    @Test
    void allHostsTogetherAreAMajorityWithoutVoters() {
        Removal a = removal("a", Reason.ABSENT, 5);
        Removal b = removal("b", Reason.ABSENT, 5);

        update(List.of(newcomer("a"), newcomer("b")), a, b);
        assertThat(margin("ab")).isPositive();

        update(List.of(newcomer("a"), newcomer("b")), a, b, removal("c", Reason.ABSENT, 5));
        assertThat(margin("ab")).isNegative();
    }
}
