package dev.rumor.simulation.swarm;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.script.Action;
import dev.rumor.simulation.script.Player;
import dev.rumor.simulation.script.Script;
import dev.rumor.simulation.script.Values;
import dev.rumor.simulation.script.Verb;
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
    private static final int ENTRY_BYTES = 190;

    private final Simulation simulation;
    private final Player player;
    private final SplittableRandom random;

    /// One of this number of steps has a fault; 0 for none.
    private final int stepsPerFault;

    private final List<SimulatedHost> small = new ArrayList<>();

    /// Call this after the workloads have set the limits of the keys, and before the hosts start.
    StoreFaults(Simulation simulation, Player player, Scenario scenario) {
        this.simulation = simulation;
        this.player = player;
        this.random = new SplittableRandom(Long.rotateLeft(scenario.seed(), 48));
        boolean hasFaults = random.nextBoolean() && !scenario.without().contains(Feature.COMMITS);
        this.stepsPerFault = (3 + random.nextInt(20)) * (hasFaults ? 1 : 0);
        player.propose(
                Verb.HISTORY,
                random.nextBoolean() ? 100 : 1 + random.nextInt(10),
                random.nextInt(4) == 0 ? 500L << random.nextInt(5) : 64 << 20,
                random.nextInt(3) == 0 ? 500L << random.nextInt(5) : 8 << 20);
        if (scenario.hasSmallMembers()) {
            chooseSmallMembers();
        }
        Script script = player.script();
        script.find(Verb.HISTORY)
                .ifPresent(each -> simulation.useHistory(
                        new StoredHistory.Options(each.number(0), each.number(1), each.number(2))));
        limitMemory(script.all(Verb.SMALL).toList());
    }

    /// A writer that ignores a member can exceed its memory. Otherwise, only concurrent writes do.
    private void chooseSmallMembers() {
        List<SimulatedHost> hosts = simulation.hosts();
        int count = random.nextInt(4) == 0 ? hosts.size() : 1 + random.nextInt(2);
        List<SimulatedHost> chosen =
                Stream.generate(this::randomHost).limit(count).distinct().toList();
        List<SimulatedHost> ignored =
                chosen.stream().filter(_ -> random.nextInt(4) > 0).toList();
        long[] capacity = new long[hosts.size()];
        long[] maxMemory = new long[hosts.size()];
        hosts.stream().filter(chosen::contains).map(SimulatedHost::number).forEach(host -> {
            capacity[host] = ENTRY_BYTES * (1L + random.nextInt(random.nextBoolean() ? 5 : 25));
            maxMemory[host] = capacity[host] * (9 + random.nextInt(8)) / 8;
        });
        chosen.forEach(host -> player.propose(
                Verb.SMALL,
                host,
                capacity[host.number()],
                maxMemory[host.number()],
                Values.flag("ignored", ignored.contains(host))));
    }

    private void limitMemory(List<Action> settings) {
        List<String> ignored = settings.stream()
                .filter(each -> each.has("ignored"))
                .map(each -> simulation.host(each.host(0)).name())
                .toList();
        Limits all = simulation.keyLimits();
        simulation.hosts().forEach(host -> host.setKeyLimits(limits(all.capacity(), all.maxMemory(), ignored)));
        for (Action each : settings) {
            small.add(simulation.host(each.host(0)));
            small.getLast().setKeyLimits(limits(each.number(1), each.number(2), ignored));
        }
    }

    private Limits limits(long capacity, long maxMemory, List<String> ignored) {
        Limits all = simulation.keyLimits();
        return new Limits(all.maxKeys(), all.maxBytes(), all.maxValueBytes(), capacity, maxMemory, ignored);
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
            player.perform(Verb.REFUSE_COMMITS, randomHost(), time);
        } else {
            player.perform(
                    Verb.COMMIT_DELAY,
                    randomHost(),
                    Values.option("delay", random.nextInt(3) == 0 ? null : Delay.uniform(Duration.ZERO, time)));
        }
    }

    /// Restarts the small members with enough memory.
    void repair() {
        for (SimulatedHost host : simulation.hosts()) {
            host.refuseCommits(Duration.ZERO);
            host.setCommitDelay(null);
            host.setKeyLimits(null);
        }
        player.proposeIf(random.nextBoolean() && !small.isEmpty(), Verb.KILL_SMALL_AT_REPAIR);
        small.stream()
                .filter(SimulatedHost::isUp)
                .forEach(player.script().has(Verb.KILL_SMALL_AT_REPAIR) ? SimulatedHost::kill : SimulatedHost::stop);
        small.clear();
    }
}
