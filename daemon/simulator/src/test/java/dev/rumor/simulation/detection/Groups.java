package dev.rumor.simulation.detection;

/// Disjoint groups of hosts, by their numbers. At first, each host is alone.
final class Groups {

    private final int[] parents;

    Groups(int hosts) {
        parents = new int[hosts];
        separateAll();
    }

    void separateAll() {
        for (int k = 0; k < parents.length; k++) {
            parents[k] = k;
        }
    }

    /// Returns whether the hosts were in different groups.
    boolean join(int one, int other) {
        int first = root(one);
        int second = root(other);
        parents[first] = second;
        return first != second;
    }

    private int root(int host) {
        int current = host;
        while (parents[current] != current) {
            parents[current] = parents[parents[current]];
            current = parents[current];
        }
        return current;
    }
}
