package dev.rumor.simulation.swarm;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.time.Delay;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.history.StoredHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Slow and failing commits of the keys, small batches and histories, and members with too little memory for the keys.
final class StoreFaults {

    /// About the memory of an entry of the workloads.
    private static final int ENTRY_BYTES = 450;

    private final Simulation simulation;
    private final SplittableRandom random;

    /// One of this number of steps has a fault; 0 for none.
    private final int stepsPerFault;

    private final List<SimulatedHost> small = new ArrayList<>();

    /// Call this after the workloads have set the limits of the keys, and before the hosts start.
    StoreFaults(Simulation simulation, Scenario scenario) {
        this.simulation = simulation;
        this.random = new SplittableRandom(Long.rotateLeft(scenario.seed(), 48));
        boolean hasFaults = random.nextBoolean() && !scenario.without().contains(Feature.COMMITS);
        this.stepsPerFault = (3 + random.nextInt(20)) * (hasFaults ? 1 : 0);
        simulation.useHistory(new StoredHistory.Options(
                random.nextBoolean() ? 100 : 1 + random.nextInt(10),
                random.nextInt(4) == 0 ? 500L << random.nextInt(5) : 64 << 20,
                random.nextInt(3) == 0 ? 500L << random.nextInt(5) : 8 << 20));
        if (scenario.hasSmallMembers()) {
            chooseSmallMembers();
        }
    }

    /// A writer that ignores a member can exceed its memory. Otherwise, only concurrent writes do.
    private void chooseSmallMembers() {
        List<SimulatedHost> hosts = simulation.hosts();
        int count = random.nextInt(4) == 0 ? hosts.size() : 1 + random.nextInt(2);
        Stream.generate(this::randomHost).limit(count).distinct().forEach(small::add);
        List<String> ignored = small.stream()
                .filter(_ -> random.nextInt(4) > 0)
                .map(SimulatedHost::name)
                .toList();
        Limits all = simulation.keyLimits();
        for (SimulatedHost host : hosts) {
            long capacity = small.contains(host)
                    ? ENTRY_BYTES * (1L + random.nextInt(random.nextBoolean() ? 5 : 25))
                    : all.capacity();
            long maxMemory = small.contains(host) ? capacity * (9 + random.nextInt(8)) / 8 : all.maxMemory();
            host.setKeyLimits(
                    new Limits(all.maxKeys(), all.maxBytes(), all.maxValueBytes(), capacity, maxMemory, ignored));
        }
    }

    private SimulatedHost randomHost() {
        return simulation.host(random.nextInt(simulation.hosts().size()));
    }

    void step() {
        if (stepsPerFault == 0 || random.nextInt(stepsPerFault) > 0) {
            return;
        }
        Duration time = Duration.ofMillis(1 + random.nextInt(random.nextBoolean() ? 500 : 20_000));
        if (random.nextBoolean()) {
            randomHost().refuseCommits(time);
        } else {
            randomHost().setCommitDelay(random.nextInt(3) == 0 ? null : Delay.uniform(Duration.ZERO, time));
        }
    }

    /// Restarts the small members with enough memory.
    void repair() {
        for (SimulatedHost host : simulation.hosts()) {
            host.refuseCommits(Duration.ZERO);
            host.setCommitDelay(null);
            host.setKeyLimits(null);
        }
        small.stream()
                .filter(SimulatedHost::isUp)
                .forEach(random.nextBoolean() ? SimulatedHost::kill : SimulatedHost::stop);
        small.clear();
    }
}
