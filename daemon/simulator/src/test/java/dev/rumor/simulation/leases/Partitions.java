package dev.rumor.simulation.leases;

import static dev.rumor.simulation.leases.LeaseCluster.MILLI;
import static dev.rumor.simulation.leases.LeaseCluster.SECOND;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.network.Partition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/// Changes the partitions of a cluster at random. Each host is on one of up to three sides.
final class Partitions {

    private final LeaseCluster cluster;
    private final SplittableRandom random;
    private final int[] side;

    /// Ends the flapping of an earlier fault.
    private int version;

    Partitions(LeaseCluster cluster) {
        this.cluster = cluster;
        this.random = cluster.random;
        this.side = new int[cluster.simulation.hosts().size()];
    }

    private void apply() {
        int[] copy = side.clone();
        cluster.partition((from, to) -> copy[from] == copy[to], "sides " + Arrays.toString(copy));
    }

    /// Most splits are as even as possible.
    void split() {
        version++;
        List<SimulatedHost> hosts = new ArrayList<>(cluster.hosts);
        Collections.shuffle(hosts, random);
        int first = random.nextInt(3) > 0 ? hosts.size() / 2 : random.nextInt(hosts.size());
        boolean hasThree = random.nextInt(5) == 0;
        for (int k = 0; k < hosts.size(); k++) {
            side[hosts.get(k).number()] = hasThree ? k % 3 : k < first ? 1 : 0;
        }
        apply();
    }

    /// In a large cluster, it moves several.
    void moveHost() {
        for (int k = cluster.hosts.size() / 20; k >= 0; k--) {
            changeSide(cluster.pick(cluster.hosts));
        }
        apply();
    }

    private void changeSide(SimulatedHost host) {
        side[host.number()] = side[host.number()] == 0 ? 1 : 0;
    }

    void move(SimulatedHost host) {
        place(host, cluster.pick(cluster.hosts));
    }

    void place(SimulatedHost host, SimulatedHost neighbour) {
        if (side[host.number()] != side[neighbour.number()]) {
            side[host.number()] = side[neighbour.number()];
            apply();
        }
    }

    /// Some links between the sides work, or work in one direction; or all links fail at random.
    void reshape() {
        version++;
        int hosts = side.length;
        if (random.nextBoolean()) {
            Partition.Shape shape = cluster.pick(List.of(Partition.Shape.values()));
            int used =
                    cluster.hosts.stream().mapToInt(SimulatedHost::number).max().orElseThrow() + 1;
            Partition partition = shape.create(used, random);
            cluster.partition((from, to) -> partition.allows(from % used, to % used), shape.name());
            return;
        }
        double share = random.nextDouble(0.2, 0.8);
        boolean keepsSides = random.nextBoolean();
        BitSet open = new BitSet();
        for (int k = 0; k < hosts * hosts; k++) {
            open.set(k, random.nextDouble() < share || keepsSides && side[k / hosts] == side[k % hosts]);
        }
        cluster.partition((from, to) -> open.get(from * hosts + to), "random links");
    }

    /// One host alternates between two sides, or the whole partition comes and goes.
    void flap() {
        long period = random.nextLong(300 * MILLI, 8 * SECOND);
        int changes = (int) (random.nextLong(10 * SECOND, 100 * SECOND) / period);
        flap(++version, cluster.pick(cluster.hosts), random.nextBoolean(), period, changes);
    }

    private void flap(int ownVersion, SimulatedHost host, boolean isWhole, long period, int changes) {
        if (version != ownVersion) {
            return;
        } else if (isWhole && changes % 2 == 1) {
            cluster.partition(Partition.NONE, "healed for a moment");
        } else {
            if (!isWhole) {
                changeSide(host);
            }
            apply();
        }
        if (changes > 0) {
            cluster.after(
                    random.nextLong(period / 4, 2 * period),
                    () -> flap(ownVersion, host, isWhole, period, changes - 1));
        }
    }

    void heal() {
        version++;
        Arrays.fill(side, 0);
        apply();
    }
}
