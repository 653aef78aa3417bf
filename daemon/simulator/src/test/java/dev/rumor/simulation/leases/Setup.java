package dev.rumor.simulation.leases;

import dev.rumor.protocol.Settings;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.network.NetworkConditions;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.SplittableRandom;

/// The cluster of one seed. With the seeds 1, 6, 11 and so on, the nodes trim their logs after ten seconds.
///
/// @param size the hosts at the start; some more can join later
/// @param isTree whether even a small cluster uses a tree
/// @param ephemeral the percentage of such hosts
/// @param isGentle whether it has [SingleFaults] instead of [RandomFaults]
record Setup(
        long seed,
        int size,
        boolean isTree,
        int ephemeral,
        int transients,
        Duration failureTimeout,
        Duration forgetAfter,
        int maxDelayMillis,
        boolean isGentle) {

    static final int LARGE = 100;

    /// Only a larger cluster lengthens its timeouts when it is overloaded.
    static final int MAX_WITHOUT_OVERLOAD = 16;

    private static final int SPARE_HOSTS = 5;
    private static final Settings.Retention BRIEF_RETENTION =
            new Settings.Retention(256L << 20, 512L << 20, Duration.ofSeconds(10), Settings.WhenFull.MAJORITY);
    private static final int[] SIZES = {1, 2, 2, 3, 3, 3, 3, 4, 4, 4, 5, 5, 5, 5, 6, 7};

    static Setup of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        boolean isLarge = seed % 1_000 == 500;
        boolean isTree = !isLarge && random.nextInt(40) == 0;
        int size = isLarge ? LARGE : isTree ? random.nextInt(9, 22) : SIZES[random.nextInt(SIZES.length)];
        return new Setup(
                seed,
                size,
                isTree,
                size == 1 ? 0 : new int[] {0, 0, 50, 100, 100}[random.nextInt(5)],
                new int[] {0, 0, 50, 100}[random.nextInt(4)],
                Duration.ofSeconds(isLarge ? 4 : new int[] {2, 4, 4, 4, 4, 4, 4, 6}[random.nextInt(8)]),
                random.nextBoolean() ? Duration.ofHours(72) : Duration.ofSeconds(random.nextInt(20, 100)),
                new int[] {1, 1, 5, 30}[random.nextInt(4)],
                size >= 3 && random.nextInt(4) == 0);
    }

    /// A cluster of durable hosts with the default settings.
    static Setup plain(int size) {
        return new Setup(2, size, false, 0, 0, Duration.ofSeconds(4), Duration.ofHours(72), 1, true);
    }

    Setup withEphemeralHosts(long newSeed) {
        return new Setup(newSeed, size, isTree, 100, transients, failureTimeout, forgetAfter, maxDelayMillis, isGentle);
    }

    boolean isLarge() {
        return size >= LARGE;
    }

    boolean isEphemeral(String name) {
        return new SplittableRandom(seed ^ name.hashCode()).nextInt(100) < ephemeral;
    }

    /// An ephemeral daemon also leaves when it stops.
    boolean leavesAtStop(String name) {
        return isEphemeral(name) || new SplittableRandom(~seed ^ name.hashCode()).nextInt(100) < transients;
    }

    /// The hosts of a large cluster are members from the start, because their joins would take most of the time.
    SimulationOptions options() {
        SimulationOptions options = SimulationOptions.of(
                        isLarge() || size == 1 && seed % 2 == 0 ? size : size + SPARE_HOSTS, seed)
                .withNetwork(NetworkConditions.GOOD.withDelay(
                        Delay.uniform(Duration.ofMillis(1).dividedBy(5), Duration.ofMillis(maxDelayMillis))))
                .withSettings(each -> each.withForgetAfter(isEphemeral(each.name()), forgetAfter)
                        .withFailureTimeout(failureTimeout)
                        .withRetention(seed % 5 == 1 ? BRIEF_RETENTION : Settings.Retention.DEFAULT)
                        .withTree(isTree ? new Settings.Tree(6, 3) : Settings.Tree.DEFAULT));
        return isLarge() ? options : options.joining();
    }
}
