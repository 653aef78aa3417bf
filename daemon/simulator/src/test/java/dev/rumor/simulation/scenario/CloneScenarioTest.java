package dev.rumor.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Duplicate;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.log.Origin;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.network.Partition;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// Two processes with copies of one data directory, and the situations that only look like this.
@ParameterizedClass
@ValueSource(booleans = {true, false})
class CloneScenarioTest {

    private final boolean hasSecurity;
    private TestCluster cluster;
    private SimulatedHost original;

    CloneScenarioTest(boolean hasSecurity) {
        this.hasSecurity = hasSecurity;
    }

    private void start(int hosts) {
        cluster = new TestCluster(SimulationOptions.of(hosts, 1).withDiskHistory());
        if (hasSecurity) {
            cluster.simulation.useSecurity();
        }
        cluster.checker.allowCopiedDisks();
        cluster.checker.allowStops(reason -> !hasSecurity && reason.contains("another node has the name"));
        cluster.simulation.start();
        cluster.run(20);
        original = cluster.host(hosts - 1);
        cluster.broadcastEach(original, 2, Quorum.ONE);
    }

    private void assertIsMember(SimulatedHost host) {
        assertThat(host.isDuplicate()).isFalse();
        long request = host.broadcast(1, 100, Quorum.ALL);
        cluster.run(10);
        assertThat(cluster.confirmedAfter(request)).isNotNull();
        assertThat(cluster.host(0)
                        .node()
                        .knownMembers()
                        .named(host.name())
                        .orElseThrow()
                        .addresses())
                .isEqualTo(host.settings().addresses());
    }

    @Test
    void aRefusedCloneNeverTakesOverAndIsKnownWhileItRuns() {
        start(3);
        SimulatedHost clone = original.startClone();
        cluster.run(5);
        original.powerOff();
        clone.kill();
        clone.start();
        cluster.run(200);

        assertThat(cluster.rejection(clone.broadcast(1, 100)))
                .contains("rumor data new-identity", "rumor data take-over");
        original.start();
        assertIsMemberSoon(original);
        assertThat(Duplicate.in(original.status()))
                .containsExactly(
                        new Duplicate(original.name(), original.name() + "-clone:7400", original.name() + ":7400"));
        clone.kill();
        cluster.run(70);
        assertThat(Duplicate.in(original.status())).isEmpty();
    }

    @Test
    void anAdminLetsTheOriginalTakeOverFromACloneThatStartedFirst() {
        start(3);
        original.kill();
        SimulatedHost clone = original.startClone();
        assertIsMemberSoon(clone);
        original.start();
        cluster.run(5);
        assertThat(original.isDuplicate()).isTrue();

        original.takeOver();

        assertIsMemberSoon(original);
        assertThat(clone.isDuplicate()).isTrue();
    }

    private void assertIsMemberSoon(SimulatedHost host) {
        cluster.run(20);
        assertIsMember(host);
    }

    @Test
    void anOriginalThatWasSilentWhenItsCloneStartedKeepsItsPlace() {
        start(3);
        original.pause(Duration.ofSeconds(25));
        SimulatedHost clone = original.startClone();
        cluster.run(25);

        assertIsMemberSoon(original);
        assertThat(clone.isDuplicate()).isTrue();
    }

    @Test
    void aMemberWithoutALinkToTheOriginalDoesNotAcceptTheClone() {
        start(80);
        Origin origin = original.origin();
        long version = entryVersion();
        SimulatedHost clone = original.startClone();
        cluster.run(10);

        assertThat(clone.isDuplicate()).isTrue();
        assertThat(original.origin()).isEqualTo(origin);
        assertThat(entryVersion()).isEqualTo(version);
        assertThat(cluster.simulation.hosts())
                .allSatisfy(each -> assertThat(Duplicate.in(each.status())).hasSize(1));
    }

    private long entryVersion() {
        return original.node()
                .knownMembers()
                .named(original.name())
                .orElseThrow()
                .version();
    }

    @Test
    void aRestartOrAMoveWithHalfOpenConnectionsIsNoClone() {
        start(3);
        cluster.simulation.partition(Partition.hub(1), "hub and spokes");
        original.powerOff();
        original.start();
        assertIsMemberSoon(original);

        original.powerOff();
        cluster.simulation.healPartition();
        assertIsMemberSoon(original.startClone());
    }

    @Test
    void aReplacedHostIsNoClone() {
        start(3);
        original.powerOff();
        original.replaceDisk(new SimulatedDisk(true), "an empty one");
        original.start();

        assertIsMemberSoon(original);
    }

    @Test
    void aTakeoverOutlastsARestartAndGivesALaterCloneNoAdvantage() {
        start(3);
        original.pause(Duration.ofSeconds(70));
        SimulatedHost successor = original.startClone();
        successor.takeOver();
        assertIsMemberSoon(successor);
        successor.kill();
        successor.start();
        cluster.run(60);

        assertIsMember(successor);
        assertThat(original.isDuplicate()).isTrue();
        SimulatedHost clone = successor.startClone();
        assertIsMemberSoon(successor);
        assertThat(clone.isDuplicate()).isTrue();
    }
}
