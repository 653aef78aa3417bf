package dev.rumor.simulation.swarm;

import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.script.Action;
import dev.rumor.simulation.script.Player;
import dev.rumor.simulation.script.Values;
import dev.rumor.simulation.script.Verb;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Performs the actions that concern processes, disks and members.
final class HostActions {

    private final Simulation simulation;
    private final Player player;
    private final Set<SimulatedHost> down = new HashSet<>();
    private final Map<SimulatedHost, SimulatedDisk> snapshots = new HashMap<>();

    HostActions(Simulation simulation, Player player, Clones clones) {
        this.simulation = simulation;
        this.player = player;
        player.on(Verb.START_ALL, _ -> startAll());
        on(Verb.BROADCAST, (host, action) -> host.broadcast(action.number(1), action.number(2), quorum(action)));
        on(Verb.START, (host, _) -> host.start());
        onStop(Verb.KILL, SimulatedHost::kill);
        onStop(Verb.POWER_OFF, SimulatedHost::powerOff);
        onStop(Verb.STOP, SimulatedHost::stop);
        on(Verb.PAUSE, (host, action) -> host.pause(action.time(1)));
        on(Verb.CORRUPT, this::corrupt);
        on(Verb.FILL_DISK, (host, _) -> host.fillDisk());
        on(Verb.FREE_DISK, (host, _) -> host.freeDisk());
        on(Verb.SYNC_DELAY, (host, action) -> host.setSyncDelay(action.delay(1)));
        on(Verb.REFUSE_COMMITS, (host, action) -> host.refuseCommits(action.time(1)));
        on(
                Verb.COMMIT_DELAY,
                (host, action) -> host.setCommitDelay(
                        action.option("delay").map(Values::delay).orElse(null)));
        on(Verb.LOSE_DISK, (host, _) -> replaceDisk(host, () -> new SimulatedDisk(true), "an empty one"));
        on(Verb.SNAPSHOT, (host, _) -> snapshots.put(host, host.disk().copy(1, false)));
        on(Verb.RESTORE, this::restore);
        on(Verb.CLONE, (host, _) -> {
            if (host.settings() == null || !host.settings().isEphemeral()) {
                clones.start(host);
            }
        });
        on(Verb.LEAVE, (host, action) -> host.leave(action.time(1)));
        on(Verb.EVICT, (host, action) -> host.evict(simulation.host(action.host(1)), action.has("force")));
    }

    private void on(Verb verb, BiConsumer<SimulatedHost, Action> handler) {
        player.on(verb, action -> handler.accept(simulation.host(action.host(0)), action));
    }

    private void onStop(Verb verb, Consumer<SimulatedHost> stop) {
        on(verb, (host, action) -> {
            if (action.has("stay-down")) {
                down.add(host);
            }
            stop.accept(host);
        });
    }

    private static Quorum quorum(Action action) {
        if (action.has("all")) {
            return Quorum.ALL;
        }
        return action.has("majority") ? Quorum.MAJORITY : Quorum.of(action.number("members", 1));
    }

    /// Without a snapshot, the copy has the current state.
    private void restore(SimulatedHost host, Action action) {
        Optional<Double> share = action.option("share").map(Double::parseDouble);
        SimulatedDisk source = share.isPresent() ? host.disk() : snapshots.getOrDefault(host, host.disk());
        boolean isDetected = action.has("detected");
        replaceDisk(
                host,
                () -> source.copy(share.orElse(1.0), isDetected),
                isDetected ? "an older copy, which the node detects" : "an older copy");
    }

    private static void replaceDisk(SimulatedHost host, Supplier<SimulatedDisk> disk, String description) {
        if (!host.isUp()) {
            host.replaceDisk(disk.get(), description);
            host.start();
        }
    }

    /// The runs in all logs of a writer.
    static List<Run> runs(SimulatedDisk disk, String writer) {
        return disk.origins().stream()
                .filter(origin -> origin.name().equals(writer))
                .flatMap(origin -> disk.runs(origin).stream())
                .toList();
    }

    private void corrupt(SimulatedHost host, Action action) {
        List<Run> runs = runs(host.disk(), simulation.host(action.host(1)).name());
        if (runs.isEmpty()) {
            return;
        }
        Run run = runs.get(action.number(2) % runs.size());
        boolean hasCopy = simulation.hosts().stream()
                .anyMatch(other -> other != host && other.disk().isReadable(run));
        if (hasCopy || action.has("even-last-copy")) {
            host.corruptDisk(run);
        }
    }

    /// Whether a process supervisor cannot restart this host.
    boolean keepsDown(SimulatedHost host) {
        return down.contains(host);
    }

    void startAll() {
        simulation.hosts().stream().filter(down::remove).forEach(SimulatedHost::start);
    }
}
