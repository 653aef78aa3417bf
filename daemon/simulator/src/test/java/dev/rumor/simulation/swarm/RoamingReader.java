package dev.rumor.simulation.swarm;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.RecordEncoder;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.invariant.Violation;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// A client that reads records, and from time to time continues at another node with its cursor. It must read
/// each record exactly once, in the order of the origin.
final class RoamingReader implements SimulationObserver {

    private static final int HOSTS_AT_END = 3;

    /// The time between two attempts to read damaged records, which the node repairs in the meantime.
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private static final int MAX_RETRIES = 60;

    private final Simulation simulation;
    private final SplittableRandom random;
    private final boolean canMissRecords;
    private final boolean canRepeatRecords;

    /// For each origin, the number of the last record that was read.
    private final TreeMap<Origin, Long> cursor = new TreeMap<>();

    /// For each host, the last records that its node has delivered to readers.
    private final Map<SimulatedHost, Map<Origin, Long>> delivered = new HashMap<>();

    /// The [unique numbers][RecordEncoder#firstNumber] of the records that were read.
    private final BitSet read = new BitSet();

    private SimulatedHost host;

    /// @param canMissRecords whether records can be trimmed, lost, or skipped before the reader has read them
    /// @param canRepeatRecords whether records can move to another origin, because a directory was copied
    RoamingReader(Simulation simulation, SplittableRandom random, boolean canMissRecords, boolean canRepeatRecords) {
        this.simulation = simulation;
        this.random = random;
        this.canMissRecords = canMissRecords;
        this.canRepeatRecords = canRepeatRecords;
    }

    // --- events of the simulation

    @Override
    public void eventHandled(SimulatedHost at, Event event, List<Effect> effects) {
        if (event instanceof Event.Started started) {
            Map<Origin, Long> stored = new TreeMap<>();
            for (Event.StoredLog log : started.logs()) {
                Position end =
                        log.runEnds().isEmpty() ? log.begin() : log.runEnds().getLast();
                stored.put(log.origin(), end.number());
            }
            delivered.put(at, stored);
        }
        for (Effect effect : effects) {
            switch (effect) {
                case Effect.Deliver deliver -> delivered.get(at).put(deliver.origin(), deliver.upTo());
                case Effect.MoveRecords move -> moveRecords(delivered.get(at), move);
                case Effect.Forget forget -> delivered.get(at).remove(forget.origin());
                default -> {}
            }
        }
    }

    private static void moveRecords(Map<Origin, Long> logs, Effect.MoveRecords move) {
        Long before = logs.get(move.from());
        if (before != null && before > move.after().number()) {
            logs.put(move.from(), move.after().number());
            logs.put(move.to(), before);
        }
    }

    @Override
    public void processEnded(SimulatedHost at, String reason) {
        if (at == host) {
            host = null;
        }
    }

    // --- reading

    /// Reads some records from the current node or from another one.
    void step() {
        if (host == null || random.nextInt(8) == 0) {
            changeHost();
        }
        if (host != null) {
            readAvailable(random.nextInt(6));
        }
    }

    private void changeHost() {
        List<SimulatedHost> running =
                simulation.hosts().stream().filter(SimulatedHost::isUp).toList();
        host = running.isEmpty() ? null : running.get(random.nextInt(running.size()));
    }

    /// Reads all remaining records, from several nodes one after the other.
    ///
    /// @return the number of records read since the start
    long finish() {
        for (int k = 0; k < HOSTS_AT_END; k++) {
            changeHost();
            for (int retries = 0; retries < MAX_RETRIES && !isAtEnd(); retries++) {
                if (host == null) {
                    changeHost(); // the node has just left the cluster
                } else {
                    readAvailable(Integer.MAX_VALUE);
                }
                simulation.run(RETRY_INTERVAL);
            }
            Violation.unless(
                    isAtEnd(),
                    "a reader at %s has read %s, but cannot read up to %s",
                    host,
                    cursor,
                    delivered.get(host));
        }
        return read.cardinality();
    }

    private boolean isAtEnd() {
        return host != null
                && delivered.get(host).entrySet().stream().allMatch(log -> lastRead(log.getKey()) >= log.getValue());
    }

    private long lastRead(Origin origin) {
        return cursor.getOrDefault(origin, 0L);
    }

    /// @param maxReads for each origin
    private void readAvailable(int maxReads) {
        for (Map.Entry<Origin, Long> log : new TreeMap<>(delivered.get(host)).entrySet()) {
            boolean isReadable = true;
            for (int k = 0; k < maxReads && isReadable && lastRead(log.getKey()) < log.getValue(); k++) {
                isReadable = readNext(log.getKey());
            }
        }
    }

    /// Reads some records of the next run, or passes a gap.
    ///
    /// @return false if the next records are not readable at the moment
    private boolean readNext(Origin origin) {
        long last = lastRead(origin);
        long gapEnd = host.disk().gapEnd(origin, last);
        if (gapEnd > last) {
            Violation.unless(
                    simulation.exemptions().excuse(Exemption.READER_GAP, canMissRecords),
                    "a reader at %s misses %s from %d to %d",
                    host,
                    origin,
                    last,
                    gapEnd);
            cursor.put(origin, gapEnd);
            return true;
        }
        Run next = host.disk().runAfter(origin, last);
        if (next == null || host.read(origin, next.previous(), next.end(), 1).isEmpty()) {
            return false;
        }
        Violation.unless(next.previous().number() <= last, "a reader at %s reads %s after %d", host, next, last);
        long from = Math.max(next.first(), last + 1);
        long upTo = random.nextInt(4) == 0
                ? random.nextLong(from, next.end().number() + 1)
                : next.end().number();
        for (long number = from; number <= upTo; number++) {
            int record = (int) (RecordEncoder.firstNumber(next) + number - next.first());
            Violation.unless(
                    !read.get(record) || simulation.exemptions().excuse(Exemption.REPEATED_RECORD, canRepeatRecords),
                    "a reader reads %s twice",
                    origin.recordId(number));
            read.set(record);
        }
        cursor.put(origin, upTo);
        return true;
    }
}
