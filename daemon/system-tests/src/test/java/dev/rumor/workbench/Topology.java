package dev.rumor.workbench;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;

/// The topologies that Maelstrom suggests to the nodes of the workload broadcast. A node may ignore them.
public enum Topology {
    LINE((a, b) -> b - a == 1 ? 1 : 0),
    TOTAL((a, b) -> 1),
    TREE(2),
    TREE2(2),
    TREE3(3),
    TREE4(4),
    GRID;

    private final IntBinaryOperator isEdge;

    Topology() {
        isEdge = null;
    }

    Topology(IntBinaryOperator isEdge) {
        this.isEdge = isEdge;
    }

    Topology(int branches) {
        this((a, b) -> (b - 1) / branches == a ? 1 : 0);
    }

    /// Returns the neighbours of each node, in ascending order.
    List<List<Integer>> neighbours(int count) {
        int width = (int) Math.ceil(Math.sqrt(count));
        List<List<Integer>> all = new ArrayList<>();
        for (int k = 0; k < count; k++) {
            int self = k;
            all.add(IntStream.range(0, count)
                    .filter(other ->
                            other != self && areNeighbours(Math.min(self, other), Math.max(self, other), width))
                    .boxed()
                    .toList());
        }
        return all;
    }

    private boolean areNeighbours(int lower, int upper, int width) {
        if (this == GRID) {
            return upper - lower == width || upper - lower == 1 && upper % width != 0;
        }
        return isEdge.applyAsInt(lower, upper) == 1;
    }
}
