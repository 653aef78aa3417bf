package dev.rumor.simulation.experiment;

import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Counts the records and bytes that arrive in a zone from the other zones.
@NullMarked
public final class ZoneTraffic implements SimulationObserver {

    /// @param foreignRecords the records that were written in other zones
    /// @param copies the records that have entered this zone, including repeated ones and its own
    public record Zone(String name, int nodes, long foreignRecords, long copies, long receivedBytes, long sentBytes) {

        public double copiesPerRecord() {
            return foreignRecords == 0 ? 0 : (double) copies / foreignRecords;
        }

        private Zone plus(Zone other) {
            return new Zone(
                    name,
                    nodes + other.nodes,
                    foreignRecords + other.foreignRecords,
                    copies + other.copies,
                    receivedBytes + other.receivedBytes,
                    sentBytes + other.sentBytes);
        }

        /// Returns the sums, with the name `all`.
        public static Zone total(List<Zone> zones) {
            return zones.stream().reduce(new Zone("all", 0, 0, 0, 0, 0), Zone::plus);
        }
    }

    private static final class Counters {
        private int nodes;
        private long ownRecords;
        private long copies;
        private long receivedBytes;
        private long sentBytes;
    }

    private final Map<String, Counters> zones = new LinkedHashMap<>();
    private long records;

    private ZoneTraffic() {}

    /// Counts from now on.
    public static ZoneTraffic of(Simulation simulation) {
        ZoneTraffic traffic = new ZoneTraffic();
        simulation.hosts().forEach(host -> traffic.counters(host).nodes++);
        simulation.observe(traffic);
        return traffic;
    }

    private Counters counters(SimulatedHost host) {
        return zones.computeIfAbsent(host.zone(), _ -> new Counters());
    }

    @Override
    public void recordsEncoded(SimulatedHost host, Run run) {
        records += run.count();
        counters(host).ownRecords += run.count();
    }

    @Override
    public void messageReceived(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
        if (!from.zone().equals(to.zone())) {
            count(counters(from), counters(to), message, bytes);
        }
    }

    private static void count(Counters from, Counters to, Message message, int bytes) {
        from.sentBytes += bytes;
        to.receivedBytes += bytes;
        if (message instanceof Message.Runs runs) {
            runs.runs().forEach(run -> to.copies += run.count());
        }
    }

    public List<Zone> result() {
        return zones.entrySet().stream()
                .map(each -> zone(each.getKey(), each.getValue()))
                .toList();
    }

    private Zone zone(String name, Counters counted) {
        return new Zone(
                name,
                counted.nodes,
                records - counted.ownRecords,
                counted.copies,
                counted.receivedBytes,
                counted.sentBytes);
    }
}
