package dev.rumor.host.records;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.MissingLogs;
import dev.rumor.protocol.log.Origin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Keeps the records of one host in order for the readers that follow the logs. A host that rejoins has a new origin,
/// and a node that catches up gets the logs in any order. So a log is held until this node knows which logs its peers
/// have, and has all earlier logs of the host up to their ends.
///
/// The version vectors provide these facts. The member list cannot: it has no ends, and records can overtake it.
///
/// Record numbers start at the wall clock, so an earlier log has lower numbers.
@NullMarked
final class SenderOrder {

    /// The time between two calls of [#release].
    static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

    /// The only source of an earlier log can be gone. The later logs wait for this number of checks without an earlier
    /// record, so neither a long transfer nor a pause of this process ends the wait.
    static final long MAX_IDLE_CHECKS = Duration.ofSeconds(30).dividedBy(CHECK_INTERVAL);

    /// @param after readers can get the records up to this number
    /// @param number that of a record which is held
    private record Held(Origin origin, long after, long number) {}

    private static final class Host {
        private final TreeSet<Held> logs =
                new TreeSet<>(Comparator.comparingLong(Held::number).thenComparing(Held::origin));
        private long idleChecks;
    }

    private final ReadableLogs logs;
    private final Map<Origin, Held> held = new HashMap<>();

    /// The same logs by the name of their host.
    private final Map<String, Host> hosts = new HashMap<>();

    /// The ends for which a log has waited in vain. No other log waits for them again.
    private final Map<Origin, Long> abandoned = new HashMap<>();

    private MissingLogs missing = MissingLogs.NONE;
    private String ownName = "";

    SenderOrder(ReadableLogs logs) {
        this.logs = logs;
    }

    void setMissing(String name, MissingLogs source) {
        ownName = name;
        missing = source;
    }

    boolean holds(Origin origin) {
        return held.containsKey(origin);
    }

    boolean holdsAny() {
        return !held.isEmpty();
    }

    /// The last record of this log that following readers can get.
    long readableUpTo(Origin origin) {
        Held log = held.get(origin);
        return log == null ? logs.last(origin) : Math.min(log.after(), logs.last(origin));
    }

    /// The previous process can have ended between two logs of a host, so the stored logs wait like new ones.
    void started(Event.Started started) {
        for (Event.StoredLog stored : started.logs()) {
            Origin origin = stored.origin();
            if (!stored.runEnds().isEmpty() && !origin.name().equals(ownName) && mayFollowOthers(origin)) {
                hold(new Held(origin, 0, logs.last(origin)));
            }
        }
    }

    /// The node has these records, or has lost them. Call this before readers see them.
    void delivered(Effect.Deliver records) {
        Origin origin = records.origin();
        abandoned.remove(origin);
        Host host = hosts.get(origin.name());
        if (host != null && records.upTo() < host.logs.last().number()) {
            host.idleChecks = 0;
        }
        if (holds(origin)) {
            return;
        }
        Held log = new Held(origin, records.after(), records.upTo());
        // An earlier log can be complete, and still be held itself.
        boolean followsHeld = host != null && host.logs.first().number() < log.number();
        if (followsHeld || (log.after() == 0 ? mustWait(log) : logs.hasOtherOrigin(origin) && lacksEarlier(log))) {
            hold(log);
        }
    }

    /// The records of a branch wait like those of their former log.
    void moved(Effect.MoveRecords move) {
        Held from = held.get(move.from());
        if (from != null && !holds(move.to())) {
            hold(new Held(move.to(), Math.max(from.after(), move.after().number()), from.number()));
        }
    }

    private void hold(Held log) {
        held.put(log.origin(), log);
        hosts.computeIfAbsent(log.origin().name(), _ -> new Host()).logs.add(log);
    }

    private boolean mustWait(Held log) {
        return awaitsPeers(log.origin()) || lacksEarlier(log);
    }

    /// The own records of a node must reach its readers without any peer.
    private boolean awaitsPeers(Origin origin) {
        return !origin.name().equals(ownName)
                && (missing.awaitsVector() || mayFollowOthers(origin) && !missing.hasComparedWithAll());
    }

    private boolean mayFollowOthers(Origin origin) {
        return logs.hasOtherOrigin(origin) || !logs.isInMemberList(origin);
    }

    private boolean lacksEarlier(Held log) {
        return !earlierEnds(log).isEmpty();
    }

    private Map<Origin, Long> earlierEnds(Held log) {
        Map<Origin, Long> ends = new HashMap<>();
        missing.of(log.origin().name()).forEach((origin, end) -> {
            if (!origin.equals(log.origin()) && end < log.number() && end > abandoned.getOrDefault(origin, 0L)) {
                ends.put(origin, end);
            }
        });
        return ends;
    }

    /// Returns the logs that need not wait any longer. Those of one host are in their order.
    List<Origin> release() {
        List<Origin> released = new ArrayList<>();
        for (Host host : hosts.values()) {
            boolean givesUp = ++host.idleChecks >= MAX_IDLE_CHECKS;
            if (givesUp) {
                abandoned.putAll(earlierEnds(host.logs.last()));
            }
            while (!host.logs.isEmpty() && (givesUp || !mustWait(host.logs.first()))) {
                released.add(host.logs.removeFirst().origin());
            }
        }
        hosts.values().removeIf(host -> host.logs.isEmpty());
        released.forEach(held::remove);
        return released;
    }
}
