package dev.rumor.simulation.leases;

import static dev.rumor.simulation.leases.LeaseCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.Sample;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.state.entry.Draft;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulations")
class LeaseSwarmIT {

    private static final Setup LARGE = Setup.plain(Setup.LARGE);

    /// All members are steady by then.
    private static final Duration WARM_UP = Duration.ofSeconds(70);

    private static final class Traffic implements SimulationObserver {
        long bytes;
        long questions;

        Traffic(Simulation simulation) {
            simulation.observe(this);
        }

        @Override
        public void messageSent(SimulatedHost from, SimulatedHost to, Message message, int size) {
            bytes += size;
            questions += message instanceof Message.Query || message instanceof Message.QueryAnswer ? 1 : 0;
        }
    }

    @Test
    void noWaitSucceedsWithoutAProcessThatHoldsALease() {
        LeaseSwarm swarm = new LeaseSwarm(21, Sample.orFull(200, 2_000));

        assertThat(swarm.failures()).isEmpty();
    }

    @Test
    void leasesAddLessThanATenthToTheIdleTraffic() {
        Simulation plain = new Simulation(LARGE.options());
        plain.useKeys();
        plain.start();
        plain.run(Duration.ofSeconds(10));
        // The entry of a consumer gives each host a log, also without leases.
        plain.hosts().forEach(each -> each.write(List.of(Draft.put(each.name(), new byte[24]))));
        LeaseRun run = new LeaseRun(LARGE, null).start();
        run.cluster.hosts.forEach(each -> run.cluster.startProgram(each, Kind.CACHE));

        Traffic without = idleTraffic(plain);
        Traffic with = idleTraffic(run.cluster.simulation);

        System.out.printf("idle: %,d bytes with leases, and %,d without%n", with.bytes, without.bytes);
        assertThat(run.haveLeases()).isTrue();
        assertThat(with.questions).isZero();
        assertThat(with.bytes).isLessThan(without.bytes * 11 / 10);
    }

    /// Two minutes contain four comparisons of the keys.
    private static Traffic idleTraffic(Simulation simulation) {
        simulation.run(WARM_UP);
        Traffic traffic = new Traffic(simulation);
        simulation.run(Duration.ofMinutes(2));
        return traffic;
    }

    @Test
    void onlyANewcomerWithLeasesAsksTheMembersOfALargeCluster() {
        LeaseRun run = new LeaseRun(LARGE, null).start();
        run.cluster.simulation.run(WARM_UP);

        assertThat(questionsOfJoin(run, run.cluster.simulation.host(50), false)).isZero();
        assertThat(questionsOfJoin(run, run.cluster.simulation.host(51), true)).isBetween(1L, 30L * Setup.LARGE);
    }

    private static long questionsOfJoin(LeaseRun run, SimulatedHost host, boolean hasCache) {
        LeaseCluster cluster = run.cluster;
        cluster.programs.stream()
                .filter(each -> each.host == host)
                .toList()
                .forEach(each -> cluster.endProgram(each, true));
        cluster.run(2 * SECOND);
        cluster.leave(host, 0);
        assertThat(cluster.runUntil(10 * SECOND, () -> !host.isUp())).isTrue();
        cluster.run(20 * SECOND);
        host.replaceDisk(new SimulatedDisk(false), "an empty one");

        Traffic traffic = new Traffic(cluster.simulation);
        cluster.start(host);
        if (hasCache) {
            cluster.startProgram(host, Kind.CACHE);
        }
        run.requireLeases(30 * SECOND, "after the join");
        cluster.simulation.run(WARM_UP);
        System.out.printf(
                "a join %s a cache: %d messages for questions%n", hasCache ? "with" : "without", traffic.questions);
        return traffic.questions;
    }
}
