package dev.rumor.simulation.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.time.Delay;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.map.StateMap;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// A simulated cluster with keys, for scenarios that need a fault at an exact moment.
final class KeyCluster {

    /// A map with two entries is near this limit, and keeps no tombstone that no member needs.
    static final Limits TIGHT = new Limits(4, 1 << 30, 1 << 20);

    static final Limits ROOMY = new Limits(100_000, 1 << 30, 1 << 20);

    final Simulation simulation;

    /// Creates a cluster whose hosts are not running yet.
    KeyCluster(SimulationOptions options, Limits limits) {
        simulation = new Simulation(options);
        simulation.useKeys(limits);
    }

    static KeyCluster started(int hosts, Limits limits) {
        return new KeyCluster(SimulationOptions.of(hosts, 1), limits).start();
    }

    static KeyCluster secured(SimulationOptions options, Limits limits) {
        KeyCluster cluster = new KeyCluster(options, limits);
        cluster.simulation.useSecurity();
        return cluster.start();
    }

    KeyCluster start() {
        simulation.start();
        run(10);
        return this;
    }

    SimulatedHost host(int number) {
        return simulation.host(number);
    }

    StateMap map(int host) {
        return host(host).replica().map();
    }

    // --- time

    void run(int seconds) {
        simulation.run(Duration.ofSeconds(seconds));
    }

    void runMillis(int millis) {
        simulation.run(Duration.ofMillis(millis));
    }

    /// Returns in the millisecond in which the condition becomes true. Fails after two minutes.
    void runUntil(BooleanSupplier condition) {
        for (int millis = 0; !condition.getAsBoolean(); millis++) {
            if (millis == 120_000) {
                throw new AssertionError("the condition is still false after two minutes");
            }
            runMillis(1);
        }
    }

    /// Runs the action each time that the node of this host has caused such an effect, before it is performed.
    void onEffect(int host, Predicate<Effect> condition, Runnable action) {
        simulation.observe(new SimulationObserver() {
            @Override
            public void eventHandled(SimulatedHost any, Event event, List<Effect> effects) {
                if (any == host(host) && effects.stream().anyMatch(condition)) {
                    action.run();
                }
            }
        });
    }

    // --- keys

    static Draft put(String key, String value) {
        return Draft.put(key, value.getBytes(UTF_8));
    }

    /// Returns as soon as the connected members have applied the write.
    void write(int host, Draft... drafts) {
        assertThat(host(host).write(List.of(drafts))).isPositive();
        runMillis(20);
    }

    /// The stable value, or null.
    String get(int host, String key) {
        return text(map(host).get(key));
    }

    static String text(KeyEntry entry) {
        return entry == null || entry.value() == null ? null : new String(entry.value(), UTF_8);
    }

    void assertAllHave(String key, String value) {
        for (SimulatedHost host : simulation.hosts()) {
            if (host.isUp()) {
                assertThat(get(host.number(), key)).as("%s on %s", key, host).isEqualTo(value);
            }
        }
    }

    /// Lets a map apply a write that is in no log. Several faults together can have this result.
    void applyWithoutRecord(int host, StateRecordId id, String key, String value) {
        Change change = new Change(key, value.getBytes(UTF_8), Lifetime.PERMANENT, new Writes(0, List.of()));
        map(host).apply(id, 1, new StateRecord(id.number(), List.of(change)));
    }

    // --- faults

    void restart(int host) {
        host(host).kill();
        host(host).start();
    }

    /// Blocks all messages of this host. Its connections look intact at first.
    void cutOff(int host) {
        simulation.setCutOff(host(host), true);
    }

    void reconnect(int host) {
        simulation.setCutOff(host(host), false);
    }

    /// Damages the newest record of this writer on all disks that have it.
    void damageLastRecord(int writer) {
        Origin origin = host(writer).disk().origin();
        Run run = host(writer).disk().runs(origin).getLast();
        for (SimulatedHost host : simulation.hosts()) {
            if (host.disk().isReadable(run)) {
                host.corruptDisk(run);
            }
        }
    }

    /// All disks store the write and then lose it. These hosts have not read it by then.
    void writeAndLose(int writer, Draft draft, int... slowHosts) {
        IntStream.of(slowHosts).forEach(each -> host(each).setReadDelay(Delay.constant(Duration.ofHours(1))));
        write(writer, draft);
        damageLastRecord(writer);
        IntStream.of(slowHosts).forEach(each -> host(each).setReadDelay(Delay.NONE));
        runMillis(1);
    }
}
