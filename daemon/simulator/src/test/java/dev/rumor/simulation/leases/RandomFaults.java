package dev.rumor.simulation.leases;

import static dev.rumor.simulation.leases.LeaseCluster.MILLI;
import static dev.rumor.simulation.leases.LeaseCluster.SECOND;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/// Injects a random mix of faults that overlap, and then repairs them. Each seed uses only some kinds, so that it
/// repeats each of them more often.
final class RandomFaults {

    /// A new node founds a cluster of its own if its three seeds are new too.
    private static final int MAX_NEW_NODES = 3;

    private final LeaseRun run;
    private final LeaseCluster cluster;
    private final SplittableRandom random;
    private final Partitions partitions;

    /// The guarantee needs the data of at least half of the hosts.
    private final Set<SimulatedHost> mayLoseData = new HashSet<>();

    private boolean isOver;
    private boolean hasDestroyed;

    RandomFaults(LeaseRun run) {
        this.run = run;
        this.cluster = run.cluster;
        this.random = cluster.random;
        this.partitions = new Partitions(cluster);
    }

    void run() {
        List<Runnable> faults = chooseFaults();
        if (run.setup.size() > Setup.MAX_WITHOUT_OVERLOAD && random.nextBoolean()) {
            overloadAll(3 * run.silenceNanos());
            cluster.run(random.nextLong(40 * SECOND));
            partitions.split();
            cluster.run(run.silenceNanos() + 10 * SECOND);
        } else if (random.nextBoolean()) {
            partitions.split();
        }
        for (int k = random.nextInt(4, run.setup.isLarge() ? 7 : 14); k > 0; k--) {
            pause();
            cluster.pick(faults).run();
            for (int waits = random.nextInt(3); waits > 0; waits--) {
                cluster.after(random.nextLong(random.nextBoolean() ? 50 * MILLI : 3 * SECOND), run::startWait);
            }
        }
        pause();
        repair();
    }

    private List<Runnable> chooseFaults() {
        List<Runnable> all = new ArrayList<>(List.of(
                partitions::split,
                partitions::split,
                partitions::moveHost,
                partitions::moveHost,
                partitions::reshape,
                partitions::flap,
                partitions::heal,
                () -> overloadAll(20 * SECOND + duration()),
                this::join,
                this::join,
                this::disturbProgram,
                this::disturbProgram));
        List<Consumer<SimulatedHost>> ofHosts = List.of(
                this::restart,
                this::restart,
                this::freeze,
                this::overload,
                this::leave,
                this::destroy,
                this::evict,
                this::shiftClock,
                this::loseMessages);
        ofHosts.forEach(each -> all.add(() -> each.accept(cluster.pick(cluster.hosts))));
        all.removeIf(_ -> random.nextBoolean());
        all.add(partitions::moveHost);
        return all;
    }

    /// The longer pauses let leases end, and members be removed. The moment of a removal is the most dangerous one.
    private void pause() {
        switch (random.nextInt(10)) {
            case 0, 1 -> cluster.run(random.nextLong(100 * MILLI));
            case 2, 3, 4 -> cluster.run(random.nextLong(4 * SECOND));
            case 5, 6 -> cluster.run(random.nextLong(20 * SECOND));
            case 7, 8 -> cluster.run(run.silenceNanos() + random.nextLong(30 * SECOND));
            default -> {
                boolean[] hasMoved = {false};
                cluster.onRemoval(_ -> {
                    cluster.onRemoval(_ -> {});
                    partitions.moveHost();
                    hasMoved[0] = true;
                });
                cluster.runUntil(90 * SECOND, () -> hasMoved[0]);
                cluster.onRemoval(_ -> {});
            }
        }
    }

    private long duration() {
        return random.nextLong((new int[] {1, 10, 10, 100}[random.nextInt(4)]) * SECOND);
    }

    private void later(long nanos, Runnable task) {
        cluster.after(nanos, () -> {
            if (!isOver) {
                task.run();
            }
        });
    }

    // --- hosts

    private boolean allowsLoss(SimulatedHost host) {
        if (mayLoseData.size() < run.setup.size() / 2 && cluster.hosts.size() > 1) {
            mayLoseData.add(host);
        }
        return mayLoseData.contains(host) && cluster.hosts.stream().anyMatch(each -> !mayLoseData.contains(each));
    }

    private boolean allowsEnd(SimulatedHost host) {
        // The simulator gives a founder seeds at its restart, so it would wait for them if it has never met one.
        boolean staysSynchronised = cluster.simulation.hosts().size() == 1
                || host.disk().entries().stream()
                        .anyMatch(each -> !each.origin().name().equals(host.name()));
        return staysSynchronised && (!run.setup.isEphemeral(host.name()) || allowsLoss(host));
    }

    private long stopNanos() {
        return random.nextBoolean() ? 50 * MILLI : random.nextLong(7 * SECOND);
    }

    /// The programs keep running. The host can return on another side, and without its directory.
    private void restart(SimulatedHost host) {
        if (!allowsEnd(host)) {
            return;
        }
        switch (random.nextInt(3)) {
            case 0 -> host.kill();
            case 1 -> host.powerOff();
            default -> cluster.stop(host, stopNanos());
        }
        later(duration(), () -> {
            if (!host.isUp() && cluster.hosts.contains(host)) {
                if (random.nextInt(4) == 0 && allowsLoss(host)) {
                    host.replaceDisk(new SimulatedDisk(false), "an empty one");
                }
                if (random.nextBoolean()) {
                    partitions.move(host);
                }
                start(host);
            }
        });
    }

    private boolean hasRoomForNewNode() {
        return cluster.running().stream()
                        .filter(each -> !cluster.wasReady(each))
                        .count()
                < MAX_NEW_NODES;
    }

    private void start(SimulatedHost host) {
        if (cluster.wasReady(host) || hasRoomForNewNode()) {
            cluster.start(host);
        }
    }

    /// Autoscaling adds up to three hosts on one side.
    private void join() {
        SimulatedHost neighbour = cluster.pick(cluster.hosts);
        for (int k = random.nextInt(1, 4); k > 0 && !run.spareHosts().isEmpty() && hasRoomForNewNode(); k--) {
            SimulatedHost host = run.spareHosts().getFirst();
            partitions.place(host, neighbour);
            run.add(host);
        }
    }

    private void leave(SimulatedHost host) {
        if (allowsEnd(host) && cluster.hosts.size() > 1) {
            cluster.leave(host, stopNanos());
        }
    }

    private void destroy(SimulatedHost host) {
        if (allowsLoss(host)) {
            hasDestroyed = true;
            cluster.destroy(host);
        }
    }

    private void evict(SimulatedHost host) {
        for (int k = random.nextInt(1, 4); k > 0; k--) {
            cluster.evict(host, cluster.pick(cluster.hosts), false);
        }
    }

    private void freeze(SimulatedHost host) {
        long nanos = duration();
        host.pause(Duration.ofNanos(nanos));
        if (random.nextBoolean()) {
            cluster.programs.stream()
                    .filter(each -> each.host == host)
                    .forEach(each -> each.freeze(Math.min(nanos, 20 * SECOND)));
        }
    }

    private Delay loopDelay(int maxMillis) {
        return Delay.uniform(Duration.ofMillis(200), Duration.ofMillis(random.nextInt(600, maxMillis)));
    }

    private void overload(SimulatedHost host) {
        cluster.overload(host, loopDelay(10_000));
        later(2 * duration(), () -> cluster.overload(host, Delay.NONE));
    }

    private void overloadAll(long nanos) {
        Delay delay = loopDelay(random.nextBoolean() ? 2_000 : 8_000);
        cluster.hosts.forEach(each -> cluster.overload(each, delay));
        later(nanos, () -> cluster.hosts.forEach(each -> cluster.overload(each, Delay.NONE)));
    }

    private void shiftClock(SimulatedHost host) {
        host.setClockOffset(Duration.ofSeconds(random.nextInt(-200, 200)));
    }

    private void loseMessages(SimulatedHost host) {
        cluster.simulation.loseMessages(host, random.nextDouble(0.05, 0.4));
        later(duration(), cluster.simulation::repairLinks);
    }

    private void disturbProgram() {
        int choice = cluster.programs.isEmpty() ? 0 : random.nextInt(5);
        switch (choice) {
            case 0, 1 -> cluster.startProgram(cluster.pick(cluster.hosts), cluster.pick(List.of(Kind.values())));
            case 2 -> cluster.endProgram(cluster.pick(cluster.programs), random.nextBoolean());
            case 3 -> cluster.pick(cluster.programs).freeze(Math.min(duration(), 20 * SECOND));
            default -> {
                Program program = cluster.pick(cluster.programs);
                program.breakConnection();
                program.freeze(random.nextLong(4 * SECOND));
            }
        }
    }

    // --- the end

    private void repair() {
        isOver = true;
        partitions.heal();
        cluster.simulation.repairLinks();
        for (SimulatedHost host : cluster.hosts) {
            host.setLoopDelay(Delay.NONE);
            host.resume();
        }
        // A daemon that is stopping ends within this time.
        for (int round = 0; round < 4 || cluster.running().size() < cluster.hosts.size() && round < 20; round++) {
            cluster.hosts.stream().filter(each -> !each.isUp()).forEach(this::start);
            cluster.hosts.forEach(cluster::addSeeds);
            cluster.run(4 * SECOND);
        }
        // A host that was removed has no vote, and gets it back only from a majority or from all hosts.
        boolean mayLackMajority = hasDestroyed && 2 * cluster.formerMembers.size() >= run.setup.size();
        if (mayLackMajority && !cluster.runUntil(run.silenceNanos() + 30 * SECOND, run::haveLeases)) {
            cluster.figures.forced++;
            evictDestroyedHosts();
        }
        run.requireLeases(90 * SECOND, "after the repair");
        if (mayLackMajority && cluster.programs.isEmpty()) {
            evictDestroyedHosts();
        }
        long nanos = hasDestroyed ? run.silenceNanos() + 30 * SECOND : 30 * SECOND;
        run.requireWait(cluster.pick(cluster.hosts), hasDestroyed, nanos, "after the repair");
    }

    private void evictDestroyedHosts() {
        SimulatedHost operator = cluster.pick(cluster.hosts);
        cluster.simulation.hosts().stream()
                .filter(each -> each.starts() > 0 && !cluster.hosts.contains(each))
                .forEach(each -> cluster.evict(operator, each, true));
    }
}
