package dev.rumor.protocol.leases;

import static dev.rumor.protocol.leases.ElectorateTest.voter;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.liveness.Timing;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The node `a` in a cluster of three.
class LeasesTest implements LeaseHost {

    private static final Member A = voter("a");
    private static final Member B = voter("b");
    private static final Member C = voter("c");

    private Roll roll;
    private List<LeasedEntry> entries = List.of();
    private BiConsumer<Origin, Ballot.Vote> receiver;
    private long storedUpTo;
    private long millis;
    private long suspendedMillis;
    private long lastId;
    private String detail;

    private final Leases leases = new Leases(this, new Timing(Timing.DEFAULT_TIMEOUT.toNanos()), List.of(), 0);

    @BeforeEach
    void reachAll() {
        miss();
    }

    @Test
    void grantsWhenAMajorityHasTheEntryAndThisNodeHasItsRecords() {
        publish(A, 1);
        vote(A, 0);
        assertThat(leases.refusal()).isEqualTo(Leases.Refusal.UNCONFIRMED);

        vote(B, 5);
        assertThat(leases.grants(1)).isFalse();
        assertThat(leases.refusal()).isEqualTo(Leases.Refusal.CATCHING_UP);

        storedUpTo = 5;
        run(1);
        assertThat(leases.grants(1)).isTrue();
    }

    @Test
    void aNewcomerAlsoNeedsTheClosedLogs() {
        Member newcomer = new Member(new Origin("d", 1), 1, true, 1, false, List.of(), "0.8.0");
        List<Removal> removals = List.of(new Removal(new Origin("e", 1), Removal.Reason.LEFT, 1, 7));
        roll = new Roll(newcomer.origin(), List.of(A, B, C, newcomer), List.of(), removals, ClusterVersion.V0_8);
        run(2);
        List.of(A, B, C).forEach(each -> vote(each, 0));
        assertThat(detail).isEmpty();

        storedUpTo = 7;
        run(1);
        assertThat(detail).isEqualTo(Electorate.voterDetail(newcomer.origin()));
    }

    @Test
    void aSuspendedHostNeedsANewTerm() {
        publish(A, 1);
        vote(A, 0);
        vote(B, 0);
        assertThat(leases.grants(1)).isTrue();
        long term = leases.term();

        suspendedMillis = 9_000;

        assertThat(leases.grants(1)).isFalse();
        assertThat(leases.term()).isNotEqualTo(term);
    }

    @Test
    void repeatedPausesInALargeClusterEndTheTermForAMinute() {
        List<Member> members = Stream.concat(
                        Stream.of(A), IntStream.range(0, 16).mapToObj(k -> voter("m" + k)))
                .toList();
        roll = new Roll(A.origin(), members, List.of(), List.of(), ClusterVersion.V0_8);
        run(1);
        millis += 3_000;
        run(1);
        assertThat(leases.isInTerm()).isTrue();

        millis += 3_000;
        run(60);
        assertThat(leases.refusal()).isEqualTo(Leases.Refusal.TOO_SLOW);

        run(1);
        assertThat(leases.isInTerm()).isTrue();
    }

    @Test
    void theSilenceBeginsAgainWhenThisNodeWasCutOff() {
        publish(C, 1);
        miss(C);
        run(59);
        miss(B, C);
        miss(C);
        run(59);
        assertThat(leases.isAwaited(1, true, false)).isTrue();

        run(1);
        assertThat(leases.isAwaited(1, true, true)).isFalse();
        assertThat(leases.isAwaited(1, false, true)).as("a watch").isTrue();
    }

    @Test
    void thePatienceOfPurgesRunsOnlyInAMinority() {
        miss(C);
        run(9);
        assertThat(leases.patienceMillis()).isEqualTo(Long.MAX_VALUE);

        miss(B, C);
        run(2);
        assertThat(leases.patienceMillis()).isEqualTo(1_000);

        miss(B);
        assertThat(leases.patienceMillis()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void anEndedLeaseRemainsEndedAfterARestart() {
        publish(C, 1);
        miss(C);
        run(61);
        List<LeasedEntry> stored = entries;

        entries = List.of();
        Leases restarted = new Leases(this, new Timing(Timing.DEFAULT_TIMEOUT.toNanos()), List.of(), 0);
        restarted.restoreEnded(List.copyOf(leases.ended()));
        restarted.update();
        entries = stored;

        assertThat(restarted.isAwaited(1, false, false)).isFalse();
    }

    @Test
    void anHeirLosesItsVoteWithoutABallot() {
        run(61);
        Member heir = new Member(new Origin("a", 3), 1, true, 1, true, List.of(), "0.8.0");
        List<Removal> removals = List.of(new Removal(A.origin(), Removal.Reason.ABSENT, 1, 0));
        roll = new Roll(heir.origin(), List.of(heir, B, C), List.of(B, C), removals, ClusterVersion.V0_8);

        run(19);
        assertThat(detail).isEqualTo(Electorate.heirDetail(heir.origin()));

        run(1);
        assertThat(detail).isEmpty();
    }

    private void miss(Member... unreachable) {
        roll = new Roll(A.origin(), List.of(A, B, C), List.of(unreachable), List.of(), ClusterVersion.V0_8);
        leases.update();
    }

    private void publish(Member writer, long hash) {
        entries = List.of(new LeasedEntry(writer.origin(), hash, leases.term(), leases.silenceMillis()));
        run(2);
    }

    private void vote(Member member, long lastRecord) {
        receiver.accept(
                member.origin(), new Ballot.Vote(true, Map.of(member.origin(), lastRecord), List.of(), 0, List.of()));
        leases.update();
    }

    private void run(int seconds) {
        for (int k = 0; k < seconds; k++) {
            millis += 1_000;
            leases.update();
        }
    }

    @Override
    public Roll roll() {
        return roll;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public List<LeasedEntry> entries() {
        return entries;
    }

    @Override
    public List<Status.LogStatus> logs() {
        return List.of();
    }

    @Override
    public boolean has(Origin origin, long number) {
        return number <= storedUpTo;
    }

    @Override
    public void ask(Ballot.Request request, BiConsumer<Origin, Ballot.Vote> newReceiver) {
        receiver = newReceiver;
    }

    @Override
    public void termChanged() {}

    @Override
    public void grantsChanged() {}

    @Override
    public void setVoter(String value) {
        detail = value;
    }

    @Override
    public void saveConfirmedUntil(long until) {}

    @Override
    public long nanos() {
        return millis * 1_000_000;
    }

    @Override
    public long wallMillis() {
        return millis + suspendedMillis;
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {}

    @Override
    public long randomId() {
        return lastId += 2;
    }
}
