package dev.rumor.protocol.liveness;

import static dev.rumor.protocol.liveness.ScriptedCluster.DISTANT;
import static dev.rumor.protocol.liveness.ScriptedCluster.GENUINE;
import static dev.rumor.protocol.liveness.ScriptedCluster.NEIGHBOUR;
import static dev.rumor.protocol.liveness.ScriptedCluster.SELF;
import static dev.rumor.protocol.liveness.ScriptedCluster.WITNESS;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.cluster.Report.Contact;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Reports that no correct member would send, and a host that serves its links in turn. The simulator tests the rest.
class FailureDetectorTest {

    private record Asker(Origin origin, long receivedAt, boolean isFull) implements Peer {
        @Override
        public long connectedAt() {
            return 0;
        }
    }

    private static Report report(Origin origin, long version, Contact... contacts) {
        return new Report(origin, version, Report.Phase.RUNNING, List.of(contacts), GENUINE);
    }

    private static Contact hears(Origin member) {
        return new Contact(member, Report.State.HEARD, 0, 0, 100);
    }

    private static Contact lost(Origin member, long version) {
        return new Contact(member, Report.State.LOST, version, 1, 100);
    }

    /// The three other members hear each other.
    private static ScriptedCluster securedCluster() {
        ScriptedCluster cluster = new ScriptedCluster(true);
        cluster.receive(
                report(NEIGHBOUR, 1, hears(SELF), hears(WITNESS), hears(DISTANT)),
                report(WITNESS, 1, hears(NEIGHBOUR), hears(DISTANT)),
                report(DISTANT, 1, hears(NEIGHBOUR), hears(WITNESS)));
        cluster.run(ofSeconds(20));
        assertThat(cluster.verdicts.missing()).isEmpty();
        return cluster;
    }

    @Test
    void aForgedReportHasNoEffectAndIsNotForwarded() {
        ScriptedCluster cluster = securedCluster();
        Report forged = new Report(DISTANT, 2, Report.Phase.ENDING, List.of(), "forged");

        cluster.receive(forged);
        cluster.run(ofSeconds(20));

        assertThat(cluster.verdicts.missing()).isEmpty();
        assertThat(cluster.sentReports).isNotEmpty().doesNotContain(forged);
    }

    @Test
    void theWordOfAnotherMemberOnlyExtendsTheWait() {
        ScriptedCluster cluster = securedCluster();

        cluster.receive(report(WITNESS, 2, hears(NEIGHBOUR), lost(DISTANT, 1)));
        cluster.run(ofSeconds(9));

        assertThat(cluster.verdicts.missing()).isEmpty();

        cluster.run(ofSeconds(5));

        assertThat(cluster.verdicts.isAbsent(DISTANT)).isTrue();
    }

    @Test
    void aNewReportOfTheMemberEndsTheWait() {
        ScriptedCluster cluster = securedCluster();

        cluster.receive(report(WITNESS, 2, hears(NEIGHBOUR), lost(DISTANT, 1)));
        cluster.run(ofSeconds(2));
        cluster.receive(report(DISTANT, 2, hears(NEIGHBOUR)));
        cluster.run(ofSeconds(30));

        assertThat(cluster.verdicts.missing()).isEmpty();
    }

    @Test
    void aNodeAnswersWhenAMemberHasLostIt() {
        ScriptedCluster cluster = securedCluster();
        long version = newestOwnVersion(cluster);

        cluster.receive(report(WITNESS, 2, hears(NEIGHBOUR), hears(DISTANT), lost(SELF, version)));
        cluster.run(ofSeconds(1));

        assertThat(newestOwnVersion(cluster)).isGreaterThan(version);
    }

    private static long newestOwnVersion(ScriptedCluster cluster) {
        return cluster.sentReports.stream()
                .filter(each -> each.origin().equals(SELF))
                .mapToLong(Report::version)
                .max()
                .orElseThrow();
    }

    @Test
    void aBusyNodeDoesNotBlameTheLinksThatItHasNotRead() {
        ScriptedCluster cluster = securedCluster();

        cluster.runBusy(ofSeconds(5));

        assertThat(cluster.verdicts.missing()).isEmpty();
        assertThat(cluster.lastHeartbeat.timeoutMillis()).isGreaterThan(4_000);
    }

    @Test
    void aVerdictWaitsWhileALinkIsOverdue() {
        ScriptedCluster cluster = securedCluster();
        Verdicts verdicts = cluster.verdicts;
        verdicts.suspect(DISTANT, Verdicts.Cause.LOST, 0);

        verdicts.expire(cluster.now() - ofMillis(1_500).toNanos());
        assertThat(verdicts.isAbsent(DISTANT)).isFalse();

        verdicts.expire(cluster.now());
        assertThat(verdicts.isAbsent(DISTANT)).isTrue();
    }

    @Test
    void repeatedInquiriesGetEachReportOnceAndItsSenderGetsNone() {
        Peer asker = new Asker(new Origin("asker", 1), 0, false);
        Message.Reports inquiry = new Message.Reports(List.of(), false, List.of(), List.of(), List.of(1L));
        ScriptedCluster cluster = securedCluster();
        Report report = report(WITNESS, 2, hears(NEIGHBOUR), hears(DISTANT));
        cluster.receive(report);
        cluster.run(ofMillis(500));
        cluster.sentReports.clear();

        for (int k = 0; k < 3; k++) {
            cluster.detector.received(cluster, inquiry);
            cluster.detector.received(asker, inquiry);
            cluster.run(ofMillis(500));
        }

        assertThat(cluster.sentReports).containsExactly(report);
        assertThat(cluster.sentTo.get(asker)).flatMap(Message.Reports::reports).containsExactly(report);
    }

    @Test
    void aPeerWithoutAWatchGetsTheReportsThatArriveAfterItsInquiry() {
        Peer asker = new Asker(new Origin("asker", 1), 0, false);
        ScriptedCluster cluster = securedCluster();
        cluster.detector.received(
                asker, new Message.Reports(List.of(), false, List.of(), List.of(DISTANT), List.of(1L)));

        cluster.receive(report(NEIGHBOUR, 2, hears(SELF), hears(WITNESS)), report(WITNESS, 2, hears(NEIGHBOUR)));
        cluster.run(ofMillis(100));
        assertThat(cluster.sentTo.get(cluster))
                .flatMap(Message.Reports::suspects)
                .containsExactly(DISTANT);

        Report found = report(WITNESS, 3, hears(NEIGHBOUR), hears(DISTANT));
        cluster.receive(found);
        cluster.run(ofMillis(100));
        assertThat(cluster.sentTo.get(asker)).flatMap(Message.Reports::reports).contains(found);
    }

    @Test
    void aPeerCannotDeclareAReachableMemberAbsent() {
        ScriptedCluster cluster = securedCluster();

        cluster.detector.received(
                cluster, new Message.Reports(List.of(), false, List.of(new Message.Countdown(DISTANT, 0))));
        cluster.run(ofSeconds(20));

        assertThat(cluster.verdicts.missing()).isEmpty();
    }

    @Test
    void randomMessagesCauseNoExceptionAndLeaveNoWork() {
        for (int seed = 0; seed < 40; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            ScriptedCluster cluster = new ScriptedCluster(seed % 2 == 0);
            for (int k = 0; k < 200; k++) {
                cluster.detector.received(cluster, randomHeartbeat(random));
                cluster.detector.received(cluster, randomReports(random));
                cluster.run(ofMillis(random.nextInt(300)));
                cluster.detector.evidence().observers(randomOrigin(random));
                cluster.detector.evidence().brokenLinks();
            }
            cluster.run(ofSeconds(60));
            cluster.sentReports.clear();
            cluster.run(ofSeconds(10));

            assertThat(cluster.sentReports).as("seed %d", seed).isEmpty();
            assertThat(cluster.verdicts.isAbsent(SELF)).isFalse();
        }
    }

    private static Message.Heartbeat randomHeartbeat(SplittableRandom random) {
        return new Message.Heartbeat(
                randomNumber(random),
                randomNumber(random),
                randomNumber(random),
                Message.Hearing.values()[random.nextInt(3)],
                random.nextBoolean(),
                random.nextInt(Integer.MAX_VALUE),
                random.nextLong(),
                random.nextBoolean());
    }

    private static Message.Reports randomReports(SplittableRandom random) {
        List<Contact> contacts = Stream.generate(() -> new Contact(
                        randomOrigin(random),
                        Report.State.values()[random.nextInt(3)],
                        randomNumber(random),
                        randomNumber(random),
                        random.nextInt(Integer.MAX_VALUE)))
                .limit(random.nextInt(6))
                .toList();
        Report report = new Report(
                randomOrigin(random),
                Math.max(1, randomNumber(random)),
                Report.Phase.values()[random.nextInt(3)],
                contacts,
                random.nextInt(5) == 0 ? "forged" : GENUINE);
        Message.Countdown countdown = new Message.Countdown(randomOrigin(random), random.nextInt(Integer.MAX_VALUE));
        return new Message.Reports(
                List.of(report),
                random.nextBoolean(),
                List.of(countdown),
                List.of(randomOrigin(random)),
                random.longs(random.nextInt(3)).boxed().toList());
    }

    private static Origin randomOrigin(SplittableRandom random) {
        List<Origin> origins = List.of(SELF, NEIGHBOUR, WITNESS, DISTANT, new Origin("self", 2), new Origin("new", 1));
        return origins.get(random.nextInt(origins.size()));
    }

    private static long randomNumber(SplittableRandom random) {
        return random.nextInt(100) == 0 ? Member.MAX_VERSION : random.nextInt(100_000);
    }
}
