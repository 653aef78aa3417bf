package dev.rumor.simulation.planted;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/// Searches for a seed that finds a planted bug. A change of the code changes what each seed does, so the recorded
/// seed only saves time.
final class BugSearch {

    /// A bug that one seed in thirty finds is missed once in 25,000 searches. Rarer bugs need a scenario.
    static final int MAX_SEEDS = 300;

    /// @param attempts the number of seeds that have run
    record Finding(long seed, int attempts, String violation) {}

    private record Run(Clusters clusters, long seed) {}

    private final PatchedCore core;
    private final Map<Run, Optional<String>> withoutBug = new HashMap<>();

    BugSearch(PatchedCore core) {
        this.core = core;
    }

    /// @param firstSeed if it is present, the search starts there and does not use the recorded seed
    /// @throws IllegalStateException if the seed also fails without the bug
    Optional<Finding> find(PlantedBug bug, OptionalLong firstSeed) {
        LongStream others =
                LongStream.iterate(firstSeed.orElse(1), seed -> seed + 1).filter(seed -> seed != bug.seed());
        long[] seeds = (firstSeed.isPresent() ? others : LongStream.concat(LongStream.of(bug.seed()), others))
                .limit(MAX_SEEDS)
                .toArray();
        for (int k = 0; k < seeds.length; k++) {
            Optional<String> violation = core.runWithBug(bug, seeds[k]);
            if (violation.isPresent()) {
                requireSuccessWithoutBug(new Run(bug.clusters(), seeds[k]));
                return Optional.of(new Finding(seeds[k], k + 1, violation.get()));
            }
        }
        return Optional.empty();
    }

    private void requireSuccessWithoutBug(Run run) {
        Optional<String> violation = withoutBug.computeIfAbsent(run, _ -> core.runWithoutBug(run.clusters, run.seed));
        if (violation.isPresent()) {
            throw new IllegalStateException(run + " fails without a planted bug: " + violation.get());
        }
    }
}
