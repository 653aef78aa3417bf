package dev.rumor.simulation.leases;

import static dev.rumor.simulation.leases.LeaseCluster.MILLI;
import static dev.rumor.simulation.leases.LeaseCluster.SECOND;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.network.Partition;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Injects one fault at a time into a cluster of three or more hosts. Only the programs of the faulty host may lose
/// their leases.
final class SingleFaults {

    private static final int MAX_RESTARTS = 7;

    private final LeaseRun run;
    private final LeaseCluster cluster;
    private final List<Program> healthy = new ArrayList<>();
    private String fault = "nothing";

    SingleFaults(LeaseRun run) {
        this.run = run;
        this.cluster = run.cluster;
        check();
    }

    private void check() {
        for (Program each : healthy) {
            Violation.unless(each.holdsLease(), "lapse: %s has no lease at %s, during %s", each, cluster.time(), fault);
        }
        cluster.after(100 * MILLI, this::check);
    }

    void run() {
        List<Consumer<SimulatedHost>> faults = List.of(
                this::cutOff,
                this::cutOff,
                this::freeze,
                this::overload,
                this::breakLink,
                this::die,
                _ -> restartAll());
        for (int k = run.setup.isLarge() ? 1 : 2; k > 0; k--) {
            cluster.pick(faults).accept(cluster.pick(cluster.hosts));
        }
    }

    private void begin(String description, SimulatedHost... victims) {
        fault = description + " of " + List.of(victims);
        cluster.trace(() -> "* " + fault);
        healthy.clear();
        cluster.programs.stream()
                .filter(each -> !List.of(victims).contains(each.host))
                .forEach(healthy::add);
    }

    /// A host that returns can bring removals, so its fault lasts until all that has settled.
    private void end() {
        cluster.run(8 * SECOND);
        run.requireLeases(60 * SECOND, "after " + fault);
        run.requireWait(cluster.pick(cluster.running()), true, 30 * SECOND, "after " + fault);
        cluster.run(4 * SECOND);
        run.requireLeases(10 * SECOND, "after " + fault);
    }

    private long duration() {
        return cluster.random.nextLong(SECOND, (cluster.random.nextBoolean() ? 20 : 220) * SECOND);
    }

    void cutOff(SimulatedHost host) {
        cutOff(host, duration());
    }

    void cutOff(SimulatedHost host, long nanos) {
        begin("the isolation", host);
        int own = host.number();
        int direction = cluster.random.nextInt(4);
        cluster.partition(
                (from, to) -> (from != own || direction == 0) && (to != own || direction == 1), host + " cut off");
        cluster.run(nanos);
        cluster.partition(Partition.NONE, "healed");
        // After their removals, the two sides meet again only through a seed.
        cluster.hosts.forEach(cluster::addSeeds);
        end();
    }

    private void freeze(SimulatedHost host) {
        begin("the freeze", host);
        long nanos = duration();
        host.pause(Duration.ofNanos(nanos));
        cluster.run(nanos);
        end();
    }

    private void overload(SimulatedHost host) {
        begin("the overload", host);
        cluster.overload(host, Delay.uniform(Duration.ZERO, Duration.ofMillis(cluster.random.nextInt(500, 12_000))));
        cluster.run(duration());
        cluster.overload(host, Delay.NONE);
        host.resume();
        end();
    }

    private void breakLink(SimulatedHost host) {
        int one = host.number();
        int other = cluster.pick(cluster.hosts).number();
        boolean isOneWay = cluster.random.nextBoolean();
        begin("a broken link");
        cluster.partition(
                (from, to) -> !(from == one && to == other || from == other && to == one && !isOneWay),
                "link from " + host + " to " + cluster.simulation.host(other) + " broken");
        cluster.run(duration());
        cluster.partition(Partition.NONE, "healed");
        end();
    }

    /// After a minute, purges succeed without the host, also on a sender that has just started or joined.
    void die(SimulatedHost host) {
        begin("the death", host);
        if (cluster.random.nextBoolean()) {
            host.kill();
        } else {
            host.powerOff();
        }
        cluster.run(run.silenceNanos() + 2 * run.setup.failureTimeout().toNanos());
        SimulatedHost sender = cluster.pick(cluster.running());
        run.requireWait(sender, true, 0, "a minute after " + fault);
        if (!run.spareHosts().isEmpty() && cluster.random.nextBoolean()) {
            sender = run.spareHosts().getFirst();
            cluster.start(sender);
        } else if (cluster.running().size() >= 4) {
            begin("the death and the restart", host, sender);
            sender.kill();
            cluster.start(sender);
        }
        SimulatedHost started = sender;
        cluster.runUntil(
                10 * SECOND,
                () -> cluster.wasReady(started) && started.replica().isReady());
        run.requireWait(sender, true, 0, "on a new sender, a minute after " + fault);
        cluster.start(host);
        end();
    }

    /// The next host follows as soon as the programs of the last one have their leases.
    void restartAll() {
        boolean replaces = cluster.random.nextBoolean();
        for (SimulatedHost host : cluster.hosts.stream().limit(MAX_RESTARTS).toList()) {
            begin("the restart", host);
            if (replaces && !run.spareHosts().isEmpty()) {
                replace(host, run.spareHosts().getFirst());
            } else {
                restart(host);
            }
        }
        end();
    }

    private void restart(SimulatedHost host) {
        if (cluster.random.nextInt(3) == 0) {
            host.kill();
        } else {
            cluster.stop(host, 50 * MILLI);
        }
        cluster.runUntil(10 * SECOND, () -> !host.isUp());
        cluster.run(cluster.random.nextLong(3 * SECOND));
        cluster.programs.stream().filter(each -> each.host == host).forEach(Program::giveWord);
        cluster.start(host);
        awaitStart(host);
    }

    private void replace(SimulatedHost host, SimulatedHost successor) {
        run.add(successor);
        awaitStart(successor);
        cluster.leave(host, 50 * MILLI);
        if (cluster.runUntil(10 * SECOND, () -> !host.isUp())) {
            cluster.destroy(host);
        } else {
            run.requireLeases(10 * SECOND, "after the failed departure of " + host);
        }
    }

    private void awaitStart(SimulatedHost host) {
        cluster.runUntil(30 * SECOND, () -> host.replica().isReady());
        cluster.run(SECOND);
        run.requireLeases(15 * SECOND, "after " + fault);
    }
}
