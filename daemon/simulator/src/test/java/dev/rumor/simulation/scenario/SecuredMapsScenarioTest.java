package dev.rumor.simulation.scenario;

import static dev.rumor.simulation.scenario.KeyCluster.ROOMY;
import static dev.rumor.simulation.scenario.KeyCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Settings;
import dev.rumor.protocol.log.Origin;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.StateRecordId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// With security, a node believes only what two members report. The maps converge although records are lost.
class SecuredMapsScenarioTest {

    private KeyCluster cluster;

    private void start(int hosts, Limits limits) {
        cluster = KeyCluster.secured(SimulationOptions.of(hosts, 1), limits);
    }

    private boolean hasApplied(int host, int writer) {
        return cluster.map(host).applied(cluster.host(writer).disk().origin())
                >= TestCluster.lastOwnNumber(cluster.host(writer));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void twoPairsOfMembersWithDifferentValuesConverge(int partner) {
        start(4, ROOMY);
        Origin former = new Origin("former", 1);
        for (int host = 0; host < 4; host++) {
            boolean isNewer = host == 0 || host == partner;
            cluster.applyWithoutRecord(
                    host, new StateRecordId(former, isNewer ? 2 : 1), "key", isNewer ? "new" : "old");
            cluster.map(host).skip(former, 2);
        }

        cluster.run(150);

        cluster.assertAllHave("key", "new");
    }

    @Test
    void membersWithDifferentGapsDoNotWaitForAValueThatOnlyOneOfThemHas() {
        start(4, ROOMY);
        cluster.writeAndLose(0, put("first", "value"), 1, 3);
        cluster.writeAndLose(3, put("second", "value"), 2);
        cluster.writeAndLose(3, put("single", "value"), 1, 2);
        cluster.restart(3);

        cluster.run(240);

        List.of("first", "second", "single").forEach(key -> cluster.assertAllHave(key, "value"));
        assertThat(List.of(0, 1, 2, 3)).allMatch(host -> hasApplied(host, 0) && hasApplied(host, 3));
    }

    @Test
    void aMemberPassesAGapAlthoughTheRecordsOfAnotherLogDoNotArrive() {
        Settings.Retention small = new Settings.Retention(2_000, 6_000, Duration.ZERO, Settings.WhenFull.TRIM);
        cluster = KeyCluster.secured(SimulationOptions.of(4, 1).withSettings(each -> each.withRetention(small)), ROOMY);
        cluster.host(2).kill();
        cluster.host(3).kill(); // nobody skips a damaged record before this member was asked
        cluster.run(10);
        for (int k = 0; k < 60; k++) {
            cluster.write(0, put("key", "value" + k));
        }
        cluster.writeAndLose(1, put("damaged", "value"), 0);

        cluster.host(2).start();
        cluster.run(60);

        assertThat(hasApplied(2, 0)).isTrue();
    }

    @Test
    void membersAgreeOnAKeyWhoseWhileUpValueHasEndedAndWhoseRecordIsLost() {
        start(4, ROOMY);
        cluster.write(0, put("key", "old"));
        cluster.writeAndLose(3, put("key", "up").with(Lifetime.WHILE_UP), 1, 2);
        Origin writer = cluster.host(3).origin();
        cluster.restart(3);
        cluster.runUntil(
                () -> cluster.map(1).applied(writer) > 0 && cluster.map(2).applied(writer) > 0);
        assertThat(List.of(cluster.get(0, "key"), cluster.get(1, "key"))).containsExactly("up", "old");

        cluster.host(3).kill();
        cluster.host(0).evict(cluster.host(3), false);
        cluster.run(120);

        cluster.assertAllHave("key", null);
    }

    @Test
    void aMemberThatHasGivenUpRecordsDoesNotKeepAnotherOneWaitingForThem() {
        start(3, ROOMY);
        Origin writer = cluster.host(2).origin();
        cluster.writeAndLose(2, put("lost", "value"), 0, 1, 2);
        cluster.runUntil(() -> List.of(0, 1).stream()
                .allMatch(each -> cluster.host(each).replica().stalledOrigins().contains(writer)));
        cluster.host(2).kill();

        long number = cluster.host(0).disk().skipped(writer).getLast().upTo().number();
        cluster.map(0).giveUp(writer, number);
        cluster.run(60);

        assertThat(cluster.map(1).applied(writer)).isEqualTo(number);
    }
}
