package dev.rumor.state.map;

import org.junit.jupiter.api.Test;

/// Runs many random clusters and compares their maps with all writes.
class StateModelTest {

    private static final int SEEDS = Integer.getInteger("state.seeds", 3_000);

    @Test
    void all_maps_become_equal_and_no_write_is_lost_silently() {
        for (int seed = 0; seed < SEEDS; seed++) {
            try {
                SimulatedCluster cluster = new SimulatedCluster(seed);
                cluster.run(50 + seed % 200);
                cluster.settle();
                cluster.checkResult();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }
}
