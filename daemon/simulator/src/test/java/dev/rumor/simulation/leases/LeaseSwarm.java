package dev.rumor.simulation.leases;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The command `swarm --leases`.
public final class LeaseSwarm {

    private static final String USAGE = "swarm --leases [--seeds N] [--first SEED], or swarm --leases --seed SEED";

    private final Figures figures = new Figures();
    private final List<String> failures = new ArrayList<>();

    /// Runs these seeds on the calling thread.
    LeaseSwarm(long first, long seeds) {
        for (long seed = first; seed < first + seeds; seed++) {
            try {
                figures.add(new LeaseRun(Setup.of(seed), null).run());
            } catch (RuntimeException | AssertionError e) {
                failures.add("seed " + seed + " failed: " + e);
                System.out.println(failures.getLast());
            }
        }
    }

    Figures figures() {
        return figures;
    }

    List<String> failures() {
        return failures;
    }

    /// For the planted bugs, which call it through another class loader. Returns null if the seed succeeds.
    public static @Nullable String findViolation(long seed) {
        try {
            new LeaseRun(Setup.of(seed), null).run();
            return null;
        } catch (RuntimeException | AssertionError e) {
            return String.valueOf(e.getMessage());
        }
    }

    /// Returns the exit code.
    public static int run(List<String> options) {
        String text = String.join(" ", options);
        if (text.matches("--seed \\d{1,18}")) {
            new LeaseRun(Setup.of(value(options, "--seed", 0)), System.out::println).run();
            System.out.println("succeeded");
            return 0;
        } else if (!text.matches("( ?--(seeds|first) \\d{1,18})*")) {
            throw new IllegalArgumentException("use " + USAGE);
        }
        long start = System.nanoTime();
        long seeds = value(options, "--seeds", 5_000);
        LeaseSwarm swarm = new LeaseSwarm(value(options, "--first", 1), seeds);
        System.out.printf(
                "%d of %d seeds failed in %.0f s%n%s%n",
                swarm.failures.size(), seeds, (System.nanoTime() - start) / 1e9, swarm.figures);
        return swarm.failures.isEmpty() ? 0 : 1;
    }

    private static long value(List<String> options, String name, long absent) {
        return options.contains(name) ? Long.parseLong(options.get(options.indexOf(name) + 1)) : absent;
    }
}
