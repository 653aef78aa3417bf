package dev.rumor.services.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SortedTreeTest {

    @Test
    void itStaysSortedAndBalancedAndKeepsEarlierVersions() {
        Random random = new Random(1);
        TreeMap<Integer, Integer> expected = new TreeMap<>();
        SortedTree<Integer, Integer> tree = SortedTree.empty();
        for (int round = 0; round < 3_000; round++) {
            int key = round < 100 ? round : random.nextInt(200);
            Integer value = random.nextInt(3) == 0 ? null : round;
            SortedTree<Integer, Integer> earlier = tree;
            tree = tree.with(key, value);
            assertThat(earlier.values()).isEqualTo(List.copyOf(expected.values()));
            expected.compute(key, (_, _) -> value);
            assertThat(tree.get(key)).isEqualTo(value);
            assertBalanced(tree.root());
        }
        assertThat(tree.first()).isEqualTo(expected.firstEntry().getValue());
    }

    /// Returns the height.
    private static int assertBalanced(SortedTree.Node<?, ?> node) {
        if (node == null) {
            return 0;
        }
        int left = assertBalanced(node.left());
        int right = assertBalanced(node.right());
        assertThat(Math.abs(left - right)).isLessThan(2);
        return 1 + Math.max(left, right);
    }
}
