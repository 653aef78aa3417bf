package dev.rumor.simulation.leases;

import static dev.rumor.simulation.leases.LeaseCluster.MILLI;
import static dev.rumor.simulation.leases.LeaseCluster.SECOND;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.invariant.Violation;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One seed: it starts a cluster with programs and waits, injects faults, and checks that leases and waits return.
final class LeaseRun {

    final Setup setup;
    final LeaseCluster cluster;

    LeaseRun(Setup setup, @Nullable Consumer<String> trace) {
        this.setup = setup;
        this.cluster = new LeaseCluster(setup.options(), trace);
        cluster.trace(setup::toString);
    }

    Figures run() {
        start();
        waitFromTimeToTime();
        if (setup.isGentle()) {
            new SingleFaults(this).run();
        } else {
            new RandomFaults(this).run();
        }
        cluster.checker.checkGrants();
        cluster.figures.events = cluster.simulation.events();
        return cluster.figures;
    }

    /// Returns when all programs hold leases.
    LeaseRun start() {
        cluster.simulation.hosts().stream()
                .filter(each -> setup.leavesAtStop(each.name()))
                .forEach(SimulatedHost::makeTransient);
        for (int k = 0; k < setup.size(); k++) {
            add(cluster.simulation.host(k));
            cluster.run(setup.isLarge() ? 0 : cluster.random.nextLong(300 * MILLI));
        }
        cluster.startProgram(cluster.pick(cluster.hosts), Kind.CACHE);
        cluster.run(2 * SECOND);
        requireLeases(30 * SECOND, "after the start");
        return this;
    }

    /// Starts a new host. Some hosts have no programs.
    void add(SimulatedHost host) {
        cluster.start(host);
        if (cluster.random.nextInt(4) > 0) {
            cluster.startProgram(host, Kind.CACHE);
        }
        if (cluster.random.nextInt(3) == 0) {
            cluster.startProgram(host, Kind.WATCH);
        }
    }

    List<SimulatedHost> spareHosts() {
        return cluster.simulation.hosts().stream()
                .filter(each -> each.starts() == 0)
                .toList();
    }

    private void waitFromTimeToTime() {
        startWait();
        cluster.after(cluster.random.nextLong((setup.isLarge() ? 24 : 12) * SECOND), this::waitFromTimeToTime);
    }

    void startWait() {
        cluster.startWait(
                cluster.pick(cluster.hosts),
                cluster.random.nextInt(3) > 0,
                cluster.random.nextLong(SECOND, 8 * SECOND));
    }

    /// The time after which the others know that the leases of a silent host have ended.
    long silenceNanos() {
        return 10 * setup.failureTimeout().toNanos() + 20 * SECOND;
    }

    // --- liveness

    boolean haveLeases() {
        return cluster.programs.stream().allMatch(each -> !each.host.isUp() || each.holdsLease());
    }

    void requireLeases(long nanos, String when) {
        if (!cluster.runUntil(nanos, this::haveLeases)) {
            throw new Violation("no lease: " + when + ", at " + cluster.time() + ": "
                    + cluster.programs.stream()
                            .filter(each -> each.host.isUp() && !each.holdsLease())
                            .limit(5)
                            .map(each -> each + " " + describe(each.host))
                            .toList());
        }
    }

    private String describe(SimulatedHost host) {
        Daemon daemon = cluster.daemon(host);
        return daemon == null ? "" : daemon.leases.refusal().name();
    }

    /// Repeats a wait until it succeeds, or until this time is over.
    void requireWait(SimulatedHost sender, boolean isPurge, long nanos, String when) {
        long end = cluster.now() + nanos;
        Wait last;
        do {
            Wait wait = cluster.startWait(sender, isPurge, 8 * SECOND);
            if (cluster.runUntil(8 * SECOND + 100 * MILLI, () -> wait != null && wait.hasSucceeded())) {
                return;
            }
            last = wait;
        } while (cluster.now() < end);
        throw new Violation("failed wait: " + when + ", at " + cluster.time() + ": " + last);
    }
}
