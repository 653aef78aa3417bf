package dev.rumor.simulation.network;

import dev.rumor.simulation.time.Delay;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// The zones of the hosts, and the links between the zones. Within a zone, the [NetworkConditions] determine the
/// delay.
///
/// @param placement the hosts get these zones in turn; a zone can appear several times
/// @param delay one-way delay between two zones, unless `delays` has another one
/// @param bytesPerSecond bandwidth from one zone to another, which all connections share; 0 means unlimited
@NullMarked
public record Zones(List<String> placement, Delay delay, Map<Route, Delay> delays, long bytesPerSecond) {

    /// The hosts have no zone.
    public static final Zones NONE = of(List.of(), Delay.NONE);

    /// One direction between two zones.
    public record Route(String from, String to) {}

    public Zones {
        if (bytesPerSecond < 0) {
            throw new IllegalArgumentException("bytesPerSecond must be 0 (unlimited) or more, not " + bytesPerSecond);
        }
        placement = List.copyOf(placement);
        delays = Map.copyOf(delays);
    }

    /// Returns zones with the names `z1`, `z2` and so on.
    public static Zones of(int count, Delay delay) {
        return of(IntStream.rangeClosed(1, count).mapToObj(k -> "z" + k).toList(), delay);
    }

    public static Zones of(List<String> placement, Delay delay) {
        return new Zones(placement, delay, Map.of(), 0);
    }

    /// Changes the delay between two zones, in both directions.
    public Zones withDelay(String one, String other, Delay newDelay) {
        Map<Route, Delay> changed = new HashMap<>(delays);
        changed.put(new Route(one, other), newDelay);
        changed.put(new Route(other, one), newDelay);
        return new Zones(placement, delay, changed, bytesPerSecond);
    }

    public Zones withBandwidth(long newBytesPerSecond) {
        return new Zones(placement, delay, delays, newBytesPerSecond);
    }

    public boolean isEmpty() {
        return placement.isEmpty();
    }

    public List<String> names() {
        return placement.stream().distinct().toList();
    }

    /// Empty if there are no zones.
    public String zoneOf(int host) {
        return isEmpty() ? "" : placement.get(host % placement.size());
    }

    public Delay between(String from, String to) {
        return delays.getOrDefault(new Route(from, to), delay);
    }
}
