package dev.rumor.host.records;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Keeps the records of one host in order for the readers that follow the logs. A host that rejoins has a new origin,
/// and a node that catches up gets the logs in any order. So a log waits for the earlier logs of its host.
///
/// Record numbers start at the wall clock, so an earlier log has lower numbers.
@NullMarked
final class SenderOrder {

    /// A node that gets old records learns of the other missing logs within this time.
    private static final long SETTLE_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long OLD_MILLIS = 2_000;

    /// The source of an earlier log can fail, and its records must not block the later ones for ever.
    private static final long MAX_NANOS = Duration.ofSeconds(30).toNanos();

    private record Held(Origin origin, long earliestNanos, long latestNanos) {}

    private final ReadableLogs logs;
    private final LongSupplier nanos;

    /// By host, and by the number of the first run that was held.
    private final Map<String, TreeMap<Long, Held>> held = new HashMap<>();

    private final Set<Origin> heldOrigins = new HashSet<>();

    /// By host: the last record of each log that this node has lacked while it held a log.
    private final Map<String, Map<Origin, Long>> awaited = new HashMap<>();

    private Supplier<Map<Origin, Long>> missing = Map::of;

    SenderOrder(ReadableLogs logs, LongSupplier nanos) {
        this.logs = logs;
        this.nanos = nanos;
    }

    /// @param source returns the last record of each log that this node is fetching
    void setMissing(Supplier<Map<Origin, Long>> source) {
        missing = source;
    }

    boolean holds(Origin origin) {
        return heldOrigins.contains(origin);
    }

    boolean holdsAny() {
        return !held.isEmpty();
    }

    /// The node stores this run, which readers cannot see yet.
    void appended(Run run) {
        if (logs.removals().isEmpty() || holds(run.origin())) {
            return;
        }
        Origin origin = run.origin();
        long number = run.end().number();
        Map<Origin, Long> targets = missing.get();
        boolean mayLackOthers = run.previous().number() == 0
                && RecordFilter.isBefore(run, System.currentTimeMillis() - OLD_MILLIS)
                && logs.removals().keySet().stream().anyMatch(each -> isSameHost(each, origin));
        // An earlier log can be complete, and still be held itself.
        boolean followsHeld =
                held.containsKey(origin.name()) && held.get(origin.name()).firstKey() < number;
        if (mayLackOthers || followsHeld || lacksEarlier(origin, number, targets)) {
            long now = nanos.getAsLong();
            Held log = new Held(origin, mayLackOthers ? now + SETTLE_NANOS : now, now + MAX_NANOS);
            if (held.computeIfAbsent(origin.name(), _ -> new TreeMap<>()).putIfAbsent(number, log) == null) {
                heldOrigins.add(origin);
            }
            await(targets);
        }
    }

    private static boolean isSameHost(Origin other, Origin origin) {
        return other.name().equals(origin.name()) && !other.equals(origin);
    }

    private boolean lacksEarlier(Origin origin, long number, Map<Origin, Long> targets) {
        for (Map.Entry<Origin, Long> each : targets.entrySet()) {
            if (isSameHost(each.getKey(), origin)
                    && each.getValue() < number
                    && logs.last(each.getKey()) < each.getValue()) {
                return true;
            }
        }
        return false;
    }

    /// A fetch ends before its records are on the disk, so this class remembers its target.
    private void await(Map<Origin, Long> targets) {
        targets.forEach((origin, last) ->
                awaited.computeIfAbsent(origin.name(), _ -> new HashMap<>()).merge(origin, last, Math::max));
    }

    /// Returns the logs that need not wait any longer.
    List<Origin> release() {
        await(missing.get());
        long now = nanos.getAsLong();
        List<Origin> released = new ArrayList<>();
        held.forEach((host, ofHost) -> {
            while (!ofHost.isEmpty() && isDue(ofHost.firstEntry().getValue(), ofHost.firstKey(), now)) {
                released.add(ofHost.pollFirstEntry().getValue().origin());
            }
        });
        held.values().removeIf(Map::isEmpty);
        released.forEach(heldOrigins::remove);
        if (held.isEmpty()) {
            awaited.clear();
        }
        return released;
    }

    private boolean isDue(Held log, long number, long now) {
        return now - log.latestNanos() >= 0
                || now - log.earliestNanos() >= 0
                        && !lacksEarlier(
                                log.origin(),
                                number,
                                awaited.getOrDefault(log.origin().name(), Map.of()));
    }
}
