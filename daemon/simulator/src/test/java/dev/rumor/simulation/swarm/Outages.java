package dev.rumor.simulation.swarm;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.network.Partition;
import dev.rumor.simulation.script.Player;
import dev.rumor.simulation.script.Values;
import dev.rumor.simulation.script.Verb;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.SplittableRandom;

/// Chooses the faults that mislead a failure detector. They have their own random numbers, so they do not change
/// which other faults a seed chooses.
final class Outages {

    private enum Kind {
        BROKEN_LINK,
        /// Loses some or all messages in one direction.
        ONE_WAY_LOSS,
        DIAL_ONLY,
        HUB_AND_SPOKES,
        /// Two sites, and one host that reaches both.
        GATEWAY,
        /// Two sites with a single link between them.
        TUNNEL,
        PARTITION,
        PAUSE,
        LATE_LOOP,
        LOSSY_HOST,
        /// Up to half of the hosts lose power at the same time.
        RACK,
        KILL,
        STOP,
        /// Starts the hosts that other outages have stopped.
        START,
        /// Repairs the network and the event loops.
        REPAIR
    }

    private final Simulation simulation;
    private final SplittableRandom random;
    private final int hosts;
    private final Player player;

    Outages(Simulation simulation, Player player, SplittableRandom random) {
        this.player = player;
        this.simulation = simulation;
        this.random = random;
        this.hosts = simulation.hosts().size();
    }

    void injectOneIn(int steps) {
        if (random.nextInt(steps) == 0) {
            inject();
        }
    }

    void inject() {
        SimulatedHost host = simulation.host(random.nextInt(hosts));
        SimulatedHost other = simulation.host((host.number() + 1 + random.nextInt(hosts - 1)) % hosts);
        int site = 1 + random.nextInt(hosts - 1);
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        switch (kind) {
            case BROKEN_LINK -> player.perform(Verb.BREAK_LINK, host, other);
            case ONE_WAY_LOSS ->
                player.perform(
                        Verb.LOSE_MESSAGES, host, random.nextBoolean() ? 1 : randomLoss(), Values.option("to", other));
            case DIAL_ONLY -> player.perform(Verb.DIAL_ONLY, host);
            case HUB_AND_SPOKES -> player.perform(Verb.HUB, host);
            case GATEWAY -> player.perform(Verb.GATEWAY, simulation.host(site), host);
            case TUNNEL ->
                player.perform(
                        Verb.TUNNEL,
                        simulation.host(site),
                        simulation.host(random.nextInt(site)),
                        simulation.host(random.nextInt(site, hosts)));
            case PARTITION -> partition();
            case PAUSE ->
                player.perform(
                        Verb.PAUSE, host, Duration.ofMillis(random.nextInt(random.nextBoolean() ? 2_001 : 30_000)));
            case LATE_LOOP ->
                player.perform(
                        Verb.LATE_LOOP,
                        host,
                        Delay.uniform(Duration.ofMillis(20), Duration.ofMillis(100 + random.nextInt(3_000))));
            case LOSSY_HOST -> player.perform(Verb.LOSE_MESSAGES, host, randomLoss());
            case RACK -> powerOffRack(host.number());
            case KILL -> player.perform(Verb.KILL, host, "stay-down");
            case STOP -> player.perform(Verb.STOP, host, "stay-down");
            case START -> player.perform(Verb.START_ALL);
            case REPAIR -> player.perform(Verb.REPAIR_NETWORK);
        }
    }

    private double randomLoss() {
        return random.nextDouble(0.05, 0.4);
    }

    private void partition() {
        Partition.Shape shape = Partition.Shape.values()[random.nextInt(Partition.Shape.values().length)];
        player.perform(Verb.PARTITION, shape, RandomFaults.shuffled(simulation.hosts(), random));
    }

    private void powerOffRack(int first) {
        int size = 1 + random.nextInt(hosts / 2);
        for (int k = 0; k < size; k++) {
            player.perform(Verb.POWER_OFF, simulation.host((first + k) % hosts), "stay-down");
        }
    }
}
