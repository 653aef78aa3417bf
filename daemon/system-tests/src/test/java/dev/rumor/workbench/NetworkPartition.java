package dev.rumor.workbench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// A network partition. Node `to` does not receive messages of node `from` if `blocked[to][from]` is true.
record NetworkPartition(Kind kind, boolean[][] blocked) {

    enum Kind {
        /// One node is isolated.
        ONE,
        /// Fewer than a third of the nodes are isolated from the rest. With three nodes or fewer, no node is
        /// isolated.
        MINORITY_THIRD,
        /// Two random halves.
        MAJORITY,
        /// Every node receives messages from a majority, but each from a different one.
        MAJORITIES_RING
    }

    static NetworkPartition random(Kind kind, int nodes, RandomGenerator random) {
        List<Integer> order = shuffled(nodes, random);
        return new NetworkPartition(
                kind,
                switch (kind) {
                    case ONE -> isolate(order, 1);
                    case MINORITY_THIRD -> isolate(order, (nodes - 1) / 3);
                    case MAJORITY -> isolate(order, nodes / 2);
                    case MAJORITIES_RING -> nodes <= 5 ? majoritiesInCircle(order) : majoritiesAtRandom(nodes, random);
                });
    }

    boolean isBlocked(int from, int to) {
        return blocked[to][from];
    }

    /// Isolates the first `size` nodes of `order` from the rest.
    private static boolean[][] isolate(List<Integer> order, int size) {
        boolean[][] blocked = new boolean[order.size()][order.size()];
        for (int a : order.subList(0, size)) {
            for (int b : order.subList(size, order.size())) {
                blocked[a][b] = true;
                blocked[b][a] = true;
            }
        }
        return blocked;
    }

    /// Each node receives from its neighbours in a circle, which form a majority. If the majority is even, there
    /// is one more neighbour on one side, so some links work in one direction only.
    private static boolean[][] majoritiesInCircle(List<Integer> order) {
        int nodes = order.size();
        int majority = nodes / 2 + 1;
        boolean[][] received = new boolean[nodes][nodes];
        for (int start = 0; start < nodes; start++) {
            int self = order.get((start + majority / 2) % nodes);
            for (int k = 0; k < majority; k++) {
                received[self][order.get((start + k) % nodes)] = true;
            }
        }
        return invert(received);
    }

    /// Adds links between the nodes with the fewest links, until each node receives from a majority.
    private static boolean[][] majoritiesAtRandom(int nodes, RandomGenerator random) {
        boolean[][] received = new boolean[nodes][nodes];
        int[] degrees = new int[nodes];
        for (int k = 0; k < nodes; k++) {
            received[k][k] = true;
            degrees[k] = 1;
        }
        while (true) {
            List<Integer> order = shuffled(nodes, random);
            order.sort((a, b) -> Integer.compare(degrees[a], degrees[b]));
            int node = order.getFirst();
            if (degrees[node] >= nodes / 2 + 1) {
                return invert(received);
            }
            int other = order.stream()
                    .filter(each -> !received[node][each])
                    .findFirst()
                    .orElseThrow();
            received[node][other] = true;
            received[other][node] = true;
            degrees[node]++;
            degrees[other]++;
        }
    }

    private static boolean[][] invert(boolean[][] received) {
        boolean[][] blocked = new boolean[received.length][received.length];
        for (int to = 0; to < received.length; to++) {
            for (int from = 0; from < received.length; from++) {
                blocked[to][from] = !received[to][from];
            }
        }
        return blocked;
    }

    private static List<Integer> shuffled(int nodes, RandomGenerator random) {
        List<Integer> order = new ArrayList<>(IntStream.range(0, nodes).boxed().toList());
        Collections.shuffle(order, Random.from(random));
        return order;
    }
}
