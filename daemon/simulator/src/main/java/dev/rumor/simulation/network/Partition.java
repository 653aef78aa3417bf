package dev.rumor.simulation.network;

import java.util.random.RandomGenerator;

/// Determines which hosts can send messages to which other hosts.
@FunctionalInterface
public interface Partition {

    Partition NONE = (from, to) -> true;

    boolean allows(int from, int to);

    /// Hub and spokes: each host reaches only the hub.
    static Partition hub(int hub) {
        return (from, to) -> from == hub || to == hub;
    }

    /// Two sites that do not reach each other.
    ///
    /// @param size the number of hosts in the first site; these are the first hosts
    static Partition sites(int size) {
        return (from, to) -> from < size == to < size;
    }

    /// Adds a host that reaches all others.
    default Partition withGateway(int gateway) {
        return (from, to) -> from == gateway || to == gateway || allows(from, to);
    }

    /// Adds a link between two hosts, such as a tunnel between the gateways of two sites.
    default Partition withLink(int one, int other) {
        return (from, to) -> from == one && to == other || from == other && to == one || allows(from, to);
    }

    /// The partitions that [Jepsen](https://github.com/jepsen-io/jepsen) uses, and one that blocks a single
    /// direction.
    enum Shape {
        /// Two halves that are disconnected from each other.
        HALVES,
        /// One host is disconnected from all others.
        ONE,
        /// Two halves, and one host that is connected to both of them.
        BRIDGE,
        /// Each host is connected to a majority of the hosts, its neighbours in a ring, and no two to the same
        /// majority.
        RING,
        /// One half of the hosts receives messages from the other half, but cannot send any to it.
        ONE_WAY;

        /// Assigns the hosts to random places in this shape.
        public Partition create(int hosts, RandomGenerator random) {
            return create(shuffledPlaces(hosts, random));
        }

        /// @param place the place of each host in this shape
        public Partition create(int[] place) {
            int hosts = place.length;
            int half = hosts / 2;
            return switch (this) {
                case HALVES -> (from, to) -> place[from] < half == place[to] < half;
                case ONE -> (from, to) -> place[from] != 0 && place[to] != 0 || from == to;
                case BRIDGE ->
                    (from, to) -> place[from] == hosts - 1
                            || place[to] == hosts - 1
                            || place[from] < half == place[to] < half;
                case RING -> {
                    int maxDistance = (hosts + 2) / 4;
                    yield (from, to) -> {
                        int distance = Math.floorMod(place[from] - place[to], hosts);
                        return Math.min(distance, hosts - distance) <= maxDistance;
                    };
                }
                case ONE_WAY -> (from, to) -> place[from] >= half || place[to] < half;
            };
        }

        public static int[] shuffledPlaces(int hosts, RandomGenerator random) {
            int[] place = new int[hosts];
            for (int k = 0; k < hosts; k++) {
                int other = random.nextInt(k + 1);
                place[k] = place[other];
                place[other] = k;
            }
            return place;
        }
    }
}
