package dev.rumor.simulation.leases;

import static dev.rumor.simulation.leases.LeaseCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.network.Partition;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaseSwarmTest {

    @Test
    void noWaitSucceedsWithoutAProcessThatHoldsALease() {
        LeaseSwarm swarm = new LeaseSwarm(1, 20);

        assertThat(swarm.failures()).isEmpty();
        assertThat(swarm.figures().waits).isGreaterThan(100);
        assertThat(swarm.figures().grants).isGreaterThan(1_000);
    }

    @Test
    void aMinorityGetsNoLeasesByRemovalsOrNewcomers() {
        LeaseRun run = started(Setup.plain(5).withEphemeralHosts(2));
        LeaseCluster cluster = run.cluster;

        cluster.partition((from, to) -> isOfMajority(from) == isOfMajority(to), "two hosts cut off");
        cluster.run(100 * SECOND);
        run.spareHosts().stream().limit(3).forEach(host -> {
            cluster.start(host);
            cluster.startProgram(host, Kind.CACHE);
        });
        cluster.run(100 * SECOND);

        assertThat(cluster.simulation.host(0).status().members()).hasSize(5);
        assertThat(cluster.programs).allMatch(each -> each.holdsLease() == isOfMajority(each.host.number()));
        run.requireWait(cluster.simulation.host(2), true, 0, "in the majority");
    }

    private static boolean isOfMajority(int host) {
        return host >= 2 && host < 5;
    }

    @Test
    void aHostThatReturnsWithRemovalsCostsTheMajorityNoLease() {
        LeaseRun run = started(Setup.plain(5).withEphemeralHosts(2));
        run.cluster.destroy(run.cluster.simulation.host(4));

        new SingleFaults(run).cutOff(run.cluster.simulation.host(0), 200 * SECOND);

        assertThat(run.cluster.formerMembers).hasSize(5);
    }

    /// A node that has given up records would pass its ballot without their changes.
    @Test
    void aRemovedHostDoesNotGiveUpTheTrimmedRecordsOfTheMajority() {
        List<String> trace = new ArrayList<>();
        // These seeds trim their logs.
        for (long seed = 1; seed < 50; seed += 5) {
            LeaseRun run = new LeaseRun(Setup.plain(5).withEphemeralHosts(seed), trace::add).start();
            run.cluster.partition(Partition.sites(1 + (int) seed % 2), "a minority cut off");
            run.cluster.run(100 * SECOND);
            run.requireWait(run.cluster.simulation.host(4), true, 0, "in the majority");
            run.cluster.run(30 * SECOND);

            run.cluster.partition(Partition.NONE, "healed");
            run.requireLeases(60 * SECOND, "after the repair");
        }

        assertThat(trace).filteredOn(each -> each.contains("are lost")).isEmpty();
    }

    @Test
    void anEvictionBeforeAPartitionIsNoticedGivesNoMajority() {
        LeaseCluster cluster = started(Setup.plain(2)).cluster;

        cluster.partition(Partition.sites(1), "halves");
        cluster.evict(cluster.simulation.host(0), cluster.simulation.host(1), false);
        cluster.run(90 * SECOND);

        assertThat(cluster.simulation.host(0).status().members()).hasSize(1);
        assertThat(cluster.programs).noneMatch(Program::holdsLease);
    }

    @Test
    void forcedEvictionsRestoreTheMajorityAlsoAfterARestart() {
        LeaseRun run = started(Setup.plain(5));
        LeaseCluster cluster = run.cluster;
        List<SimulatedHost> dead = List.copyOf(cluster.hosts.subList(2, 5));
        dead.forEach(cluster::destroy);
        cluster.run(90 * SECOND);
        assertThat(cluster.programs).noneMatch(Program::holdsLease);

        dead.forEach(each -> cluster.evict(cluster.simulation.host(0), each, true));
        run.requireLeases(5 * SECOND, "after the evictions");
        for (SimulatedHost host : cluster.running()) {
            host.kill();
            cluster.start(host);
        }
        cluster.run(8 * SECOND);

        run.requireLeases(10 * SECOND, "after the restarts");
    }

    private static LeaseRun started(Setup setup) {
        LeaseRun run = new LeaseRun(setup, null).start();
        run.cluster.hosts.forEach(each -> run.cluster.startProgram(each, Kind.CACHE));
        run.requireLeases(10 * SECOND, "after the start");
        return run;
    }
}
