package dev.rumor.simulation.scenario;

import static dev.rumor.simulation.scenario.KeyCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Settings;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.keys.SimulatedWatcher;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Clients change keys before, during and after one fault. Every host and every watcher must end with the last write
/// of each key. Nothing is exempt.
final class SingleFaultRun {

    /// @param isFull whether the keys use more than half of their limit, so that the map keeps no tombstones
    /// @param hitsOldest whether the fault hits the first host or the last one
    record Kind(int hosts, boolean isSecure, boolean trims, boolean isFull, boolean hitsOldest) {

        static Stream<Kind> all() {
            return Stream.of(2, 3, 5)
                    .flatMap(hosts -> IntStream.range(0, 16)
                            .mapToObj(bits ->
                                    new Kind(hosts, (bits & 8) > 0, (bits & 4) > 0, (bits & 2) > 0, (bits & 1) > 0)));
        }
    }

    private final SingleFault fault;
    private final Kind kind;
    private final KeyCluster cluster;
    private final SimulatedHost victim;
    private final SimulatedHost healthy;
    private final Map<String, String> expected = new TreeMap<>();

    /// Each watcher, with the host at which it ends.
    private final Map<SimulatedWatcher, SimulatedHost> watchers = new LinkedHashMap<>();

    /// These watchers resume as soon as their host is ready. The others resume when the cluster is idle.
    private final List<SimulatedWatcher> eager = new ArrayList<>();

    private SimulatedDisk snapshot;
    private SimulatedHost clone;

    SingleFaultRun(SingleFault fault, Kind kind, long seed) {
        this.fault = fault;
        this.kind = kind;
        cluster = new KeyCluster(
                SimulationOptions.of(kind.hosts(), seed)
                        .joining()
                        .withDiskHistory()
                        .withSettings(this::configure),
                new Limits(maxKeys(), 1 << 30, 1 << 20));
        if (kind.isSecure()) {
            cluster.simulation.useSecurity();
        }
        victim = cluster.host(kind.hitsOldest() ? 0 : kind.hosts() - 1);
        healthy = cluster.host(kind.hitsOldest() ? 1 : 0);
    }

    private int maxKeys() {
        return kind.isFull() ? 80 : 100_000;
    }

    private Settings configure(Settings defaults) {
        Settings settings = fault.removesHost() ? defaults.withForgetAfter(false, Duration.ofSeconds(20)) : defaults;
        return kind.trims()
                ? settings.withRetention(
                        new Settings.Retention(100_000, 200_000, Duration.ZERO, Settings.WhenFull.MAJORITY))
                : settings;
    }

    /// Returns the wrong results.
    List<String> run() {
        cluster.start();
        writeBeforeFault();
        addWatchers();
        beginFault();
        run(5);
        addWatchers();
        writeDuringFault();
        // The end of the fault meets another moment between two comparisons of the maps.
        cluster.runMillis(Math.floorMod(cluster.simulation.options().seed() * 7_919, 30_000));
        endFault();
        addWatchers();
        run(60);
        set(victim, "later", "new");
        set(healthy, "later-elsewhere", "new");
        set(healthy, "filler0", null);
        run(100);
        watchers.keySet().stream().filter(each -> !eager.contains(each)).forEach(eager::add);
        run(10);
        return findWrongResults();
    }

    private void writeBeforeFault() {
        IntStream.range(0, 42).forEach(k -> set(healthy, "filler" + k, "x"));
        Stream.of("kept", "deleted", "updated", "deleted-by-victim", "updated-by-victim")
                .forEach(key -> set(victim, key, "old"));
        set(healthy, "foreign", "old");
        set(victim, "while-up-deleted", "old", Lifetime.WHILE_UP);
        set(victim, "while-up-replaced", "old", Lifetime.WHILE_UP);
        set(healthy, "expiring", "old", Lifetime.until(healthy.wallMillis() + 3_000_000));
        run(10);
        snapshot = victim.disk().copy(1, false);
        set(victim, "added", "new");
        set(victim, "deleted-by-victim", null);
        set(victim, "updated-by-victim", "new");
        run(1);
    }

    private void beginFault() {
        switch (fault) {
            case STOPPED, STOPPED_AND_REMOVED -> victim.stop();
            case CUT_OFF, CUT_OFF_AND_REMOVED -> {
                cluster.cutOff(victim.number());
                set(victim, "deleted", "unsent");
                set(victim, "early", "new");
            }
            case CLOCK_AHEAD, CLOCK_BEHIND -> {
                restart(() -> victim.setClockOffset(Duration.ofHours(fault == SingleFault.CLOCK_AHEAD ? 9 : -9)));
                run(10);
                set(victim, "early", "new");
            }
            case SMALL_HEAP ->
                restart(() -> victim.setKeyLimits(new Limits(maxKeys(), 1 << 30, 1 << 20, 5_000, 10_000, List.of())));
            case CLONE, CLONE_OFFLINE -> startClone();
            case NONE, RESTORE, RESTORE_AND_WRITE, RESTORE_OFFLINE, EMPTY_DISK -> {}
        }
    }

    private void startClone() {
        clone = victim.startClone();
        if (fault == SingleFault.CLONE_OFFLINE) {
            cluster.simulation.setCutOff(clone, true);
            run(3);
            assertThat(clone.write(List.of(put("of-clone", "x")))).isPositive();
            run(3);
            cluster.simulation.setCutOff(clone, false);
        }
        run(5);
        set(victim, "early", "new");
    }

    private void writeDuringFault() {
        Stream.of("deleted", "foreign", "while-up-deleted").forEach(key -> set(healthy, key, null));
        Stream.of("updated", "while-up-replaced").forEach(key -> set(healthy, key, "new"));
        run(15);
        for (int k = 0; k < 30; k++) {
            healthy.broadcast(1, kind.trims() ? 10_000 : 1);
            run(1);
        }
        run(20);
    }

    private void endFault() {
        switch (fault) {
            case RESTORE, RESTORE_AND_WRITE, RESTORE_OFFLINE -> replaceDisk(snapshot);
            case EMPTY_DISK -> replaceDisk(new SimulatedDisk(true));
            case STOPPED, STOPPED_AND_REMOVED -> victim.start();
            case CUT_OFF, CUT_OFF_AND_REMOVED -> cluster.reconnect(victim.number());
            case CLOCK_AHEAD, CLOCK_BEHIND -> victim.setClockOffset(Duration.ZERO);
            case SMALL_HEAP -> restart(() -> victim.setKeyLimits(null));
            case CLONE, CLONE_OFFLINE -> clone.kill();
            case NONE -> {}
        }
    }

    private void replaceDisk(SimulatedDisk disk) {
        restart(() -> {
            run(10);
            victim.replaceDisk(disk, "another disk");
            cluster.simulation.setCutOff(victim, fault == SingleFault.RESTORE_OFFLINE);
        });
        if (fault == SingleFault.RESTORE_AND_WRITE || fault == SingleFault.RESTORE_OFFLINE) {
            cluster.runUntil(() -> victim.replica().acceptsWrites());
            set(victim, "early", "new");
            run(3);
        }
        cluster.reconnect(victim.number());
    }

    private void restart(Runnable whileDown) {
        victim.kill();
        whileDown.run();
        victim.start();
    }

    // --- clients

    private void set(SimulatedHost host, String key, String value) {
        set(host, key, value, Lifetime.PERMANENT);
    }

    /// @param value null deletes the key
    private void set(SimulatedHost host, String key, String value, Lifetime lifetime) {
        if (host.write(List.of(
                        value == null ? Draft.delete(key) : put(key, value).with(lifetime)))
                > 0) {
            expected.put(key, value);
        }
        cluster.runMillis(100);
    }

    /// Watchers read the values at both hosts now, and resume at both hosts, early and late.
    private void addWatchers() {
        for (int bits = 0; bits < 8; bits++) {
            SimulatedWatcher watcher = new SimulatedWatcher(cluster.simulation, "");
            cluster.simulation.observe(watcher);
            watcher.connect((bits & 1) > 0 ? victim : healthy);
            watcher.resumeIfPossible();
            watcher.connect(null);
            watchers.put(watcher, (bits & 2) > 0 ? victim : healthy);
            if ((bits & 4) > 0) {
                eager.add(watcher);
            }
        }
    }

    private void run(int seconds) {
        for (int k = 0; k < seconds; k++) {
            for (SimulatedWatcher watcher : eager) {
                if (watcher.host() == null) {
                    watcher.connect(watchers.get(watcher));
                }
                watcher.resumeIfPossible();
            }
            cluster.run(1);
        }
    }

    private List<String> findWrongResults() {
        List<String> wrong = new ArrayList<>();
        for (SimulatedHost host : cluster.simulation.hosts()) {
            if (!host.isUp() || !host.replica().isReady()) {
                return List.of(host + " is not ready");
            }
            // The clone was switched off for good, so its write may or may not have reached the cluster.
            expected.put("of-clone", cluster.get(healthy.number(), "of-clone"));
            expected.forEach((key, value) -> {
                if (!Objects.equals(cluster.get(host.number(), key), value)) {
                    wrong.add(host + " has " + key + "=" + cluster.get(host.number(), key));
                }
            });
        }
        for (SimulatedWatcher watcher : watchers.keySet()) {
            if (!watcher.isLive() || !watcher.differences().isEmpty()) {
                wrong.add("a watcher has " + watcher.differences() + "; it " + watcher.lastResume());
            }
        }
        return wrong;
    }
}
