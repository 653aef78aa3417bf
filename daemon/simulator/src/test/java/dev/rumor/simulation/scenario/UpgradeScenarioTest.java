package dev.rumor.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UpgradeScenarioTest {

    private static final String OLD = Simulation.PREVIOUS_SOFTWARE;
    private static final String NEW = Simulation.SOFTWARE;
    private static final String HELD = ClusterVersion.V0_7.asLimitOf(NEW);

    private TestCluster cluster;

    private void create(SimulationOptions options, boolean hasSecurity, String... software) {
        cluster = new TestCluster(options);
        cluster.simulation.useKeys();
        if (hasSecurity) {
            cluster.simulation.useSecurity();
        }
        for (int k = 0; k < software.length; k++) {
            cluster.host(k).install(software[k]);
        }
    }

    private void start(boolean hasSecurity, String... software) {
        create(SimulationOptions.of(software.length, 1).joining(), hasSecurity, software);
        cluster.simulation.start();
        cluster.run(30);
    }

    private void restart(int host, String software) {
        cluster.host(host).install(software);
        cluster.host(host).stop();
        cluster.host(host).start();
        cluster.run(30);
    }

    private List<String> versions() {
        return cluster.simulation.hosts().stream()
                .map(host -> host.disk().clusterVersion().toString())
                .toList();
    }

    /// Writes the key after a record that needs the new cluster version. Returns the request of this record.
    private long writeWithNewVersion(int host, String key) {
        long request = cluster.host(host).broadcast(ClusterVersion.V0_8);
        cluster.host(host).write(List.of(Draft.put(key, new byte[1])));
        cluster.run(10);
        return request;
    }

    private static List<String> keys(SimulatedHost host) {
        return host.replica().map().stream("").toList().stream()
                .map(KeyEntry::key)
                .toList();
    }

    private List<String> warnings() {
        return cluster.effects(Effect.Warn.class).stream()
                .map(Effect.Warn::text)
                .toList();
    }

    @Test
    void theVersionRisesWhenAllMembersAllowIt() {
        start(false, OLD, HELD, NEW);
        assertThat(cluster.host(2).status().heldBackBy()).containsExactly("n1", "n2");
        assertThat(cluster.rejection(writeWithNewVersion(2, "k")))
                .startsWith("this request needs the cluster version 0.8, but it is 0.7: upgrade n1, n2 ");
        restart(0, NEW);
        assertThat(versions()).containsOnly("0.7");
        restart(1, NEW);
        assertThat(versions()).containsOnly("0.8");
        assertThat(cluster.host(2).status().heldBackBy()).isEmpty();
        assertThat(cluster.rejection(writeWithNewVersion(2, "new"))).isEmpty();
        assertThat(keys(cluster.host(0))).containsExactly("k", "new");
    }

    @Test
    void anAbsentMemberHoldsTheVersionBack() {
        start(false, OLD, OLD, OLD);
        cluster.host(2).kill();
        restart(0, NEW);
        restart(1, NEW);
        assertThat(versions()).containsOnly("0.7");
        cluster.host(0).evict(cluster.host(2), false);
        cluster.run(30);
        assertThat(versions()).containsExactly("0.8", "0.8", "0.7");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRemovedOldMemberCannotReturnUntilItIsUpgraded(boolean hasSecurity) {
        start(hasSecurity, OLD, NEW, NEW);
        cluster.isolate(0);
        assertThat(cluster.host(0).write(List.of(Draft.put("old", new byte[1]))))
                .isPositive();
        cluster.run(1);
        cluster.host(0).kill();
        cluster.simulation.healPartition();
        cluster.host(1).evict(cluster.host(0), false);
        cluster.run(30);
        writeWithNewVersion(1, "new");
        cluster.host(0).start();
        cluster.run(120);
        assertThat(keys(cluster.host(2))).containsExactly("new");
        assertThat(warnings())
                .contains("refused a connection: 'n1' runs Rumor 0.7, but the cluster version is 0.8 on 'n2' and never"
                        + " falls; upgrade 'n1'");

        restart(0, NEW);
        cluster.run(60);
        assertThat(cluster.simulation.hosts())
                .allSatisfy(host -> assertThat(keys(host)).containsExactly("new", "old"));
    }

    @Test
    void aSecuredMemberThatHasMissedTheRemovalOfTheLastOldMemberReturns() {
        start(true, NEW, NEW, OLD);
        cluster.host(1).kill();
        cluster.host(2).kill();
        cluster.host(0).evict(cluster.host(2), true);
        cluster.run(5);
        writeWithNewVersion(0, "k");
        assertThat(versions()).containsExactly("0.8", "0.7", "0.7");
        cluster.host(1).start();
        cluster.run(60);
        assertThat(keys(cluster.host(1))).containsExactly("k");
    }

    /// n3 is cut off while the version rises, and the old n4 joins through it.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOldMemberThatJoinsThroughAnUninformedNodeCausesNoLoss(boolean hasSecurity) {
        create(SimulationOptions.of(4, 1).joining(), hasSecurity, HELD, NEW, NEW, OLD);
        List.of(0, 1, 2).forEach(host -> cluster.host(host).start());
        cluster.run(30);
        cluster.simulation.partition((from, to) -> from < 2 == to < 2, "n3 and n4 cut off");
        restart(0, NEW);
        writeWithNewVersion(0, "new");
        cluster.host(3).start();
        cluster.run(30);
        assertThat(versions()).containsExactly("0.8", "0.8", "0.7", "0.7");
        assertThat(TestCluster.members(cluster.host(2))).contains("n4");

        cluster.simulation.healPartition();
        cluster.run(180);
        assertThat(versions()).containsExactly("0.8", "0.8", "0.8", "0.7");
        assertThat(List.of(0, 1, 2))
                .allSatisfy(host -> assertThat(keys(cluster.host(host))).containsExactly("new"));
        assertThat(cluster.host(3).connections()).noneMatch(cluster.host(3)::isAccepted);
    }

    @Test
    void newNodesThatHaveNotReachedAllSeedsCanStillJoinAnOldCluster() {
        create(SimulationOptions.of(3, 1).joining(), false, OLD, NEW, NEW);
        cluster.host(1).start();
        cluster.host(2).start();
        cluster.run(60);
        restart(1, NEW);
        assertThat(TestCluster.members(cluster.host(1))).containsExactly("n2", "n3");
        cluster.host(0).start();
        cluster.run(30);
        cluster.awaitConvergence();
        assertThat(versions()).containsOnly("0.7");
    }

    @Test
    void anOldMemberSynchronisesANewNodeOnlyIfItKnowsAnotherMember() {
        create(SimulationOptions.of(3, 1).joining(), false, OLD, OLD, NEW);
        cluster.disconnect(0, 2);
        cluster.host(1).start();
        cluster.host(2).start();
        cluster.run(60);
        assertThat(TestCluster.members(cluster.host(2))).containsExactly("n2", "n3");
        assertThat(cluster.host(2).replica().isReady()).isFalse();
        cluster.host(0).start();
        cluster.run(60);
        assertThat(cluster.host(2).replica().isReady()).isTrue();
    }

    @Test
    void aLoneNodeWithNewerRecordsDoesNotSplitAnOldCluster() {
        create(SimulationOptions.of(3, 1).joining(), false, OLD, NEW, NEW);
        cluster.simulation.partition((from, to) -> from != 2 && to != 2, "n3 cut off");
        cluster.simulation.start();
        cluster.run(30);
        assertThat(versions()).containsOnly("0.7");
        writeWithNewVersion(2, "k");
        cluster.simulation.healPartition();
        cluster.run(60);
        assertThat(versions()).containsExactly("0.7", "0.7", "0.8");
        assertThat(TestCluster.members(cluster.host(1))).containsExactly("n1", "n2");
        assertThat(warnings())
                .anyMatch(each -> each.contains("0.8 on 'n3' and never falls, but it is 0.7 on 'n2': upgrade n1 "));

        restart(0, NEW);
        cluster.awaitConvergence();
        assertThat(keys(cluster.host(0))).containsExactly("k");
    }
}
