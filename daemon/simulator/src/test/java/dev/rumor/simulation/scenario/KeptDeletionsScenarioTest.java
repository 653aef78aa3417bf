package dev.rumor.simulation.scenario;

import static dev.rumor.simulation.scenario.KeyCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Settings;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.time.Delay;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.history.HistoryView;
import dev.rumor.state.history.Revision;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The maps are full, so each tombstone leaves them after a few seconds.
class KeptDeletionsScenarioTest {

    private KeyCluster cluster;

    private void start(int hosts, boolean isSecure, Duration forgetAfter) {
        SimulationOptions options = SimulationOptions.of(hosts, 1)
                .withSettings(settings -> settings.withForgetAfter(false, forgetAfter)
                        .withRetention(
                                new Settings.Retention(100_000, 200_000, Duration.ZERO, Settings.WhenFull.MAJORITY)));
        cluster = isSecure
                ? KeyCluster.secured(options, KeyCluster.TIGHT)
                : new KeyCluster(options, KeyCluster.TIGHT).start();
        cluster.write(0, put("a", "x"), put("b", "x"), put("k", "old"));
    }

    private void trimLogs() {
        for (int k = 0; k < 30; k++) {
            cluster.host(0).broadcast(1, 10_000);
            cluster.run(1);
        }
    }

    @Test
    void aTombstoneNeedsNoRecordOfAnotherMember() {
        start(3, false, Duration.ofHours(1));
        cluster.host(2).kill();

        cluster.write(0, Draft.delete("k"));
        cluster.run(15);

        assertThat(cluster.map(0).find("k")).isNull();
        assertThat(cluster.map(0).applied(cluster.host(1).origin())).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeletionOutlivesAllDisksThatHaveStoredItsRecord(boolean isSecure) {
        start(4, isSecure, Duration.ofSeconds(20));
        cluster.cutOff(3);
        cluster.write(3, put("k", "stale"));
        cluster.run(60);
        cluster.write(0, Draft.delete("k"));
        trimLogs();
        for (int host = 0; host < 3; host++) {
            cluster.host(host).kill();
            cluster.host(host).replaceDisk(new SimulatedDisk(false), "an empty disk");
            cluster.host(host).start();
            cluster.run(60);
        }

        cluster.reconnect(3);
        cluster.run(120);

        cluster.assertAllHave("k", null);
        cluster.assertAllHave("a", "x");
    }

    @Test
    void aMemberThatReadsManyOldDeletionsDoesNotBecomeTooSmall() {
        cluster = KeyCluster.started(2, new Limits(1_000, 1 << 30, 1 << 20, 20_000, 40_000, List.of()));
        cluster.host(1).stop();
        for (int k = 0; k < 300; k++) {
            cluster.write(0, Draft.delete("k" + k));
            cluster.runMillis(300);
        }

        cluster.host(1).start();
        cluster.runUntil(() -> {
            assertThat(cluster.host(1).replica().phase().isTooSmall()).isFalse();
            return cluster.map(1).applied(cluster.host(0).origin()) == TestCluster.lastOwnNumber(cluster.host(0));
        });
    }

    @Test
    void withSecurityTheMapsBecomeEqualAfterOneMemberHasRemovedATombstone() {
        cluster = KeyCluster.secured(SimulationOptions.of(3, 1), KeyCluster.ROOMY);
        cluster.write(0, Draft.delete("k"));

        cluster.map(2).removeTombstones(_ -> true);
        cluster.run(150);

        assertThat(cluster.simulation.hosts())
                .allMatch(host -> host.replica().map().find("k") == null);
    }

    @Test
    void aRepeatedWhileUpValueLosesAgainstADeletionThatArrivesLater() {
        start(5, false, Duration.ofSeconds(40));
        cluster.write(4, put("k", "up").with(Lifetime.WHILE_UP));
        cluster.host(4).stop();
        cluster.run(90);
        cluster.cutOff(3);
        cluster.write(3, Draft.delete("k"));
        cluster.host(4).start();
        cluster.runUntil(() -> "up".equals(cluster.get(0, "k")));

        cluster.reconnect(3);
        cluster.run(60);

        cluster.assertAllHave("k", null);
    }

    @Test
    void withSecurityTheOnlyMemberThatKnowsADeletionRepeatsIt() {
        start(3, true, Duration.ofHours(1));

        cluster.writeAndLose(0, Draft.delete("k"), 1, 2);
        cluster.run(6);
        assertThat(cluster.map(0).find("k")).isNull();
        assertThat(cluster.get(1, "k")).isEqualTo("old");
        cluster.run(150);

        cluster.assertAllHave("k", null);
    }

    @Test
    void theHistoryEndsWithADeletionThatAComparisonHasBroughtBeforeItsRecord() {
        start(2, false, Duration.ofHours(1));
        cluster.host(1).setReadDelay(Delay.constant(Duration.ofHours(1)));
        cluster.write(0, Draft.delete("k"));
        cluster.runUntil(() -> cluster.get(1, "k") == null);

        cluster.host(1).setReadDelay(Delay.NONE);
        cluster.runMillis(200);

        assertThat(cluster.map(1).find("k").isCopiedDeletion()).isTrue();
        assertThat(cluster.host(1)
                        .queryHistory("k", false, HistoryView::next)
                        .orElseThrow()
                        .all())
                .extracting(Revision::hasValue)
                .containsExactly(true, false);
    }
}
