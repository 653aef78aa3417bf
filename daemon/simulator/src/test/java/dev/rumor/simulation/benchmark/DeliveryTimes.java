package dev.rumor.simulation.benchmark;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Measures the time until each member receives each record, and separates the members that have to catch up.
///
/// After its restart, a member counts as connected from its first record on. After the cut, it counts as connected to
/// the other side from the first record of that side on. For earlier records, the time begins with the restart or
/// the end of the cut.
public final class DeliveryTimes implements SimulationObserver {

    private static final long NEVER = Long.MAX_VALUE;

    /// The period in which a zone is cut off, in the time of the simulation.
    record Cut(String zone, long from, long until) {

        Duration length() {
            return Duration.ofNanos(until - from);
        }

        private boolean separates(SimulatedHost one, SimulatedHost other) {
            return one.zone().equals(zone) != other.zone().equals(zone);
        }
    }

    private static final class Write {
        private final SimulatedHost host;
        private long availableAt;
        private boolean hasLeftHost;

        private Write(SimulatedHost host, long availableAt) {
            this.host = host;
            this.availableAt = availableAt;
        }
    }

    public final Durations connected = new Durations();

    /// The part of [#connected] that was written during the cut, in the zone that was cut off.
    public final Durations withinCutZone = new Durations();

    public final Durations afterRestart = new Durations();
    public final Durations afterCut = new Durations();

    private final Simulation simulation;
    private final Cut cut;
    private final Map<Position, Write> writes = new HashMap<>();

    // By the number of the host.
    private final long[] startedAt;
    private final long[] connectedAt;
    private final long[] reunitedAt;

    DeliveryTimes(Simulation simulation, Cut cut) {
        this.simulation = simulation;
        this.cut = cut;
        startedAt = new long[simulation.hosts().size()];
        connectedAt = startedAt.clone();
        reunitedAt = startedAt.clone();
        Arrays.fill(reunitedAt, NEVER);
    }

    @Override
    public void recordsEncoded(SimulatedHost host, Run run) {
        writes.put(run.end(), new Write(host, simulation.now()));
    }

    @Override
    public void processStarted(SimulatedHost host) {
        startedAt[host.number()] = simulation.now();
        connectedAt[host.number()] = NEVER;
        // Nobody could receive a record whose host has failed before it was sent.
        writes.values().stream()
                .filter(write -> write.host == host && !write.hasLeftHost)
                .forEach(write -> write.availableAt = simulation.now());
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        for (int k = 0; k < effects.size(); k++) {
            if (effects.get(k) instanceof Effect.Append(Run run)) {
                delivered(host, writes.get(run.end()), simulation.now());
            }
        }
    }

    private void delivered(SimulatedHost host, @Nullable Write write, long now) {
        if (write == null) {
            throw new IllegalStateException(host + " stores a record that is older than the measurement");
        }
        write.hasLeftHost = true;
        int number = host.number();
        boolean hasCrossed = now >= cut.until && cut.separates(write.host, host);
        connectedAt[number] = Math.min(connectedAt[number], now);
        reunitedAt[number] = Math.min(reunitedAt[number], hasCrossed ? now : NEVER);
        if (hasCrossed && write.availableAt < reunitedAt[number] && startedAt[number] < cut.until) {
            afterCut.add(now - Math.max(write.availableAt, cut.until));
        } else if (write.availableAt < connectedAt[number]) {
            afterRestart.add(now - Math.max(write.availableAt, startedAt[number]));
        } else {
            connected.add(now - write.availableAt);
            if (write.availableAt >= cut.from
                    && write.availableAt < cut.until
                    && host.zone().equals(cut.zone)) {
                withinCutZone.add(now - write.availableAt);
            }
        }
    }

    void print(PrintStream out) {
        out.println("  delivery to running and connected members: " + connected);
        out.println("    of these, within the zone that was cut off: " + withinCutZone);
        out.println("  catch-up from the restart of a member: " + afterRestart);
        out.printf(
                "  catch-up from the end of the cut of %d s: %s%n", cut.length().toSeconds(), afterCut);
    }
}
