package dev.rumor.simulation.leases;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.network.Partition;
import java.util.Arrays;
import java.util.stream.IntStream;

/// Knows since when no path of running hosts, and of links that work in both directions, has joined two hosts. A
/// host that changes its side carries messages, so the time then begins again.
final class Paths {

    private static final long JOINED = Long.MAX_VALUE;

    private final Simulation simulation;
    private final long[][] separatedSince;

    Paths(Simulation simulation) {
        this.simulation = simulation;
        separatedSince = new long[simulation.hosts().size()][simulation.hosts().size()];
    }

    void update(Partition partition) {
        int[] side = new int[separatedSince.length];
        Arrays.fill(side, -1);
        for (int k = 0; k < side.length; k++) {
            visit(partition, side, k, k);
        }
        for (int from = 0; from < side.length; from++) {
            long[] since = separatedSince[from];
            int own = side[from];
            boolean hasGained = IntStream.range(0, side.length).anyMatch(to -> side[to] == own && since[to] != JOINED);
            for (int to = 0; to < side.length; to++) {
                since[to] =
                        side[to] == own ? JOINED : hasGained ? simulation.now() : Math.min(since[to], simulation.now());
            }
        }
    }

    private void visit(Partition partition, int[] side, int host, int name) {
        if (side[host] >= 0) {
            return;
        }
        side[host] = name;
        for (int other = 0; other < side.length && simulation.host(host).isUp(); other++) {
            if (simulation.host(other).isUp() && partition.allows(host, other) && partition.allows(other, host)) {
                visit(partition, side, other, name);
            }
        }
    }

    /// 0 if a path joins the hosts.
    long separatedNanos(SimulatedHost one, SimulatedHost other) {
        return Math.max(0, simulation.now() - separatedSince[one.number()][other.number()]);
    }
}
