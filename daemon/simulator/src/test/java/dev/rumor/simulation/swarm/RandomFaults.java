package dev.rumor.simulation.swarm;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.network.Partition;
import dev.rumor.simulation.network.SimulatedConnection;
import dev.rumor.simulation.script.Player;
import dev.rumor.simulation.script.Values;
import dev.rumor.simulation.script.Verb;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/// Chooses the broadcasts and the [faults][Fault] of a [Scenario].
record RandomFaults(Simulation simulation, Player player, Scenario scenario, SplittableRandom random) {

    private static final int MAX_CLOCK_OFFSET_SECONDS = 400 * 86_400;

    void step() {
        SimulatedHost host = randomHost();
        if (random.nextInt(4) == 0 && !host.isUp()) {
            player.perform(Verb.START, host);
        }
        if (scenario.faults().isEmpty() || random.nextInt(3) < scenario.broadcastsOfThree()) {
            player.perform(
                    Verb.BROADCAST, host, 1 + random.nextInt(5), random.nextInt(scenario.maxPayload()), randomQuorum());
        } else {
            inject(scenario.randomFault(random), host);
        }
    }

    private String randomQuorum() {
        return switch (random.nextInt(5)) {
            case 0 -> "all";
            case 1 -> "majority";
            case 2 -> Values.option("members", 1 + random.nextInt(scenario.hosts()));
            default -> "";
        };
    }

    private SimulatedHost randomHost() {
        return any(simulation.hosts());
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private Duration millisBelow(int limit) {
        return Duration.ofMillis(random.nextInt(limit));
    }

    private void inject(Fault fault, SimulatedHost host) {
        SimulatedHost other = randomHost();
        switch (fault) {
            case KILL -> player.perform(Verb.KILL, host);
            case POWER_OFF -> player.perform(Verb.POWER_OFF, host);
            case STOP -> player.perform(Verb.STOP, host);
            case PAUSE -> player.perform(Verb.PAUSE, host, millisBelow(random.nextInt(5) == 0 ? 20_000 : 2_000));
            case CHANGE_CLOCK -> player.perform(Verb.CLOCK, host, randomClockOffset());
            case PARTITION -> changePartition();
            case STALL -> player.perform(Verb.STALL, host, other, millisBelow(5_000));
            case LIMIT_BANDWIDTH ->
                player.perform(
                        Verb.BANDWIDTH, host, other, random.nextInt(3) == 0 ? 0 : 1_000 + random.nextInt(50_000));
            case RESET_CONNECTION -> resetConnection();
            case CORRUPT_DISK -> corruptDisk(host);
            case FILL_DISK -> player.perform(host.isDiskFull() ? Verb.FREE_DISK : Verb.FILL_DISK, host);
            case CHANGE_DISK_SPEED -> player.perform(Verb.SYNC_DELAY, host, randomSyncDelay());
            case LOSE_DISK -> player.perform(Verb.LOSE_DISK, host);
            case RESTORE_DISK, RESTORE_DISK_DETECTED ->
                player.perform(
                        Verb.RESTORE,
                        host,
                        Values.option("share", random.nextDouble()),
                        Values.flag("detected", fault == Fault.RESTORE_DISK_DETECTED));
            case CLONE -> player.perform(Verb.CLONE, host);
            case LEAVE -> player.perform(Verb.LEAVE, host, millisBelow(2_000));
            case EVICT -> {
                if (host != other) {
                    player.perform(Verb.EVICT, host, other, Values.flag("force", random.nextBoolean()));
                }
            }
        }
    }

    private Duration randomClockOffset() {
        int maxSeconds = random.nextInt(4) == 0 ? MAX_CLOCK_OFFSET_SECONDS : 3_600;
        return Duration.ofSeconds(random.nextInt(2 * maxSeconds) - maxSeconds);
    }

    private Delay randomSyncDelay() {
        return Delay.uniform(
                Duration.ZERO, millisBelow(random.nextBoolean() ? 10 : 2_000).plusMillis(1));
    }

    private void changePartition() {
        Partition.Shape shape = any(List.of(Partition.Shape.values()));
        if (random.nextInt(3) == 0) {
            player.perform(Verb.HEAL);
        } else {
            player.perform(Verb.PARTITION, shape, shuffled(simulation.hosts(), random));
        }
    }

    static List<SimulatedHost> shuffled(List<SimulatedHost> hosts, SplittableRandom random) {
        int[] places = Partition.Shape.shuffledPlaces(hosts.size(), random);
        return hosts.stream()
                .sorted(Comparator.comparingInt(host -> places[host.number()]))
                .toList();
    }

    private void resetConnection() {
        List<SimulatedConnection> connections = simulation.network().connections();
        if (!connections.isEmpty()) {
            SimulatedConnection chosen = any(connections);
            int from = chosen.dialler().number();
            int to = chosen.acceptor().number();
            int index = NetworkActions.connections(simulation, from, to).indexOf(chosen);
            player.perform(Verb.RESET, simulation.host(from), simulation.host(to), index);
        }
    }

    private void corruptDisk(SimulatedHost host) {
        List<Origin> origins = host.disk().origins();
        List<Run> runs = origins.isEmpty() ? List.of() : host.disk().runs(any(origins));
        if (!runs.isEmpty()) {
            Run run = any(runs);
            String writer = run.origin().name();
            int index = HostActions.runs(host.disk(), writer).indexOf(run);
            player.perform(Verb.CORRUPT, host, writer, index, Values.flag("even-last-copy", scenario.canLoseRecords()));
        }
    }
}
