package dev.rumor.state.cluster;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.LogStatus;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.map.WriterState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Describes the members of the cluster to the map.
public final class Members {

    /// A new member can be unknown for a moment after its first record has arrived. Without a notice of its
    /// removal, an origin that was never a member counts as removed only after this time.
    private static final long UNKNOWN_NANOS = Duration.ofSeconds(30).toNanos();

    /// A working disk has stored a removal long before this time has passed.
    private static final long UNSAVED_NANOS = Duration.ofMinutes(10).toNanos();

    private final ReplicaContext context;
    private final StateMap map;

    /// Since when each origin has no member.
    private final TreeMap<Origin, Long> missingSince = new TreeMap<>();

    /// All members, and former members, that this node knows.
    private final TreeSet<Origin> known = new TreeSet<>();

    /// The newest removals with their times, at most [ReplicaOptions#keptRemovals] after each update.
    private final Map<Origin, Long> removals = new LinkedHashMap<>();

    /// The part of [#removals] that the member or an operator has decided.
    private final Map<Origin, Removal.Reason> departed = new TreeMap<>();

    /// The members whose values are hidden, with the version of their entry. They stay hidden until this node
    /// reaches the member or gets a newer entry, because a restarted node may not know that they are absent.
    private TreeMap<Origin, Long> hidden;

    /// When this node has noticed the removal of a member that is still [#hidden].
    private final TreeMap<Origin, Long> removedSince = new TreeMap<>();

    public Members(ReplicaContext context, SortedMap<Origin, Long> hiddenBefore) {
        this.hidden = new TreeMap<>(hiddenBefore);
        this.context = context;
        this.map = context.map();
    }

    public void removed(Removal removal) {
        known.add(removal.origin());
        removals.put(removal.origin(), removal.removedMillis());
        if (removal.reason() == Removal.Reason.LEFT || removal.reason() == Removal.Reason.EVICTED) {
            departed.put(removal.origin(), removal.reason());
        }
    }

    /// Whether the member has left or was evicted. A removal for absence does not count, because a fault causes it.
    public boolean hasDeparted(Origin origin) {
        return departed.containsKey(origin);
    }

    /// Whether the member itself has announced its departure.
    public boolean hasLeft(Origin origin) {
        return departed.get(origin) == Removal.Reason.LEFT;
    }

    /// Returns whether this node had removed the member. It undoes a removal that too few members have confirmed.
    public boolean readmit(Origin origin) {
        departed.remove(origin);
        return removals.remove(origin) != null;
    }

    /// The former members that have neither a log nor one of the newest removals.
    public Set<Origin> expired(Status status) {
        Set<Origin> expired = new TreeSet<>();
        if (removals.size() >= context.options().keptRemovals()) {
            expired.addAll(map.lifetimes().completeOrigins());
            // This map can have forgotten an origin before another member listed it.
            map.retiredOrigins().ends().keySet().stream()
                    .filter(origin -> map.applied(origin) == 0)
                    .forEach(expired::add);
            expired.removeIf(removals::containsKey);
            status.logs().forEach(log -> expired.remove(log.origin()));
        }
        return expired;
    }

    /// Forgets the expired origins that no list names, so all members forget an origin at about the same time. The
    /// map must be complete.
    public void forget(Set<Origin> expired) {
        List<Origin> origins = new ArrayList<>(expired);
        if (!origins.isEmpty()) {
            origins.removeAll(map.retiredOrigins().ends().keySet());
        }
        if (!origins.isEmpty()) {
            map.forget(origins);
            origins.forEach(known::remove);
            origins.forEach(missingSince::remove);
        }
    }

    private void dropOldRemovals() {
        if (removals.size() > context.options().keptRemovals()) {
            List<Origin> byAge = new ArrayList<>(removals.keySet());
            byAge.sort(Comparator.<Origin, Long>comparing(removals::get).thenComparing(Comparator.naturalOrder()));
            byAge.subList(0, byAge.size() - context.options().keptRemovals()).forEach(removals::remove);
            departed.keySet().retainAll(removals.keySet());
        }
    }

    SortedMap<Origin, Long> hidden() {
        return hidden;
    }

    private boolean isHidden(MemberStatus status) {
        Origin origin = status.member().origin();
        boolean wasHidden = hidden.getOrDefault(origin, 0L) == status.member().version();
        return switch (status.reachability()) {
            case SELF, CONNECTED -> false;
            case INDIRECT -> wasHidden && !status.isReached();
            case ABSENT ->
                status.silentNanos() >= context.options().hideAfter().toNanos() || hidden.containsKey(origin);
        };
    }

    public List<StateEvent> update(Status status) {
        dropOldRemovals();
        TreeMap<Origin, Long> hiddenNow = new TreeMap<>();
        Map<Origin, WriterState> presences = new LinkedHashMap<>();
        for (MemberStatus each : status.members()) {
            boolean isHidden = isHidden(each);
            if (isHidden) {
                hiddenNow.put(each.member().origin(), each.member().version());
            }
            presences.put(each.member().origin(), isHidden ? WriterState.UNREACHABLE : WriterState.REACHABLE);
            missingSince.remove(each.member().origin());
        }
        keepRemoved(hiddenNow);
        hidden = hiddenNow;
        known.addAll(presences.keySet());
        for (Origin origin : map.versionVector().keySet()) {
            if (!known.contains(origin) && missingNanos(origin) >= UNKNOWN_NANOS) {
                known.add(origin);
            }
        }
        for (LogStatus log : status.logs()) {
            if (log.committed() < log.stored().number()) {
                presences.putIfAbsent(log.origin(), WriterState.REMOVED);
            }
        }
        List<StateEvent> events = new ArrayList<>();
        for (Origin origin : known) {
            events.addAll(map.setPresence(origin, presences.getOrDefault(origin, WriterState.COMPLETE)));
        }
        return events;
    }

    /// The notes can reach the disk before a removal does. After a crash between both, the member is in the list
    /// again, and its values must still be hidden.
    private void keepRemoved(Map<Origin, Long> hiddenNow) {
        hidden.forEach((origin, version) -> {
            if (removals.containsKey(origin)
                    && context.nanos() - removedSince.computeIfAbsent(origin, any -> context.nanos()) < UNSAVED_NANOS) {
                hiddenNow.putIfAbsent(origin, version);
            }
        });
        removedSince.keySet().removeIf(origin -> !hiddenNow.containsKey(origin) || !removals.containsKey(origin));
    }

    private long missingNanos(Origin origin) {
        Long since = missingSince.putIfAbsent(origin, context.nanos());
        return since == null ? 0 : context.nanos() - since;
    }
}
