package dev.rumor.state.map;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs many random clusters and compares their maps with all writes.
class StateModelTest {

    private static final int SEEDS = Integer.getInteger("state.seeds", 3_000);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void all_maps_become_equal_and_no_write_is_lost_silently(boolean keepsDeletions) {
        for (int seed = 0; seed < SEEDS; seed++) {
            try {
                SimulatedCluster cluster = new SimulatedCluster(seed, keepsDeletions);
                cluster.run(50 + seed % 200);
                cluster.settle();
                cluster.checkResult();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }
}
