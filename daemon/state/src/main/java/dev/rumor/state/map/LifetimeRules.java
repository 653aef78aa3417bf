package dev.rumor.state.map;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.SystemKeys;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Decides from the time and from the states of the writers whether a value is visible, hidden or deleted.
@NullMarked
public final class LifetimeRules {

    private final TreeMap<Origin, WriterState> presences = new TreeMap<>();
    private ExpiryTime time = ExpiryTime.confirmed(0);

    /// See [#keepValues].
    private Predicate<KeyEntry> isOwn = entry -> false;

    KeyEntry apply(KeyEntry entry) {
        Lifetime lifetime = entry.lifetime();
        if (entry.isTombstone()) {
            return entry;
        }
        if (time.deletes(entry)) {
            return entry.toTombstone();
        }
        if (!lifetime.isWhileUp() || time.hides(entry)) {
            return entry.withHidden(time.hides(entry));
        }
        if (isKept(entry)) {
            return entry.withHidden(false);
        }
        return switch (presences.getOrDefault(entry.writer(), WriterState.REACHABLE)) {
            case REACHABLE -> entry.withHidden(false);
            case UNREACHABLE -> entry.withHidden(!SystemKeys.isOwned(entry.key()));
            case REMOVED, COMPLETE -> entry.toTombstone();
        };
    }

    // --- time

    public ExpiryTime time() {
        return time;
    }

    void setTime(ExpiryTime next) {
        time = next;
    }

    // --- writers

    void setPresence(Origin origin, WriterState presence) {
        presences.put(origin, presence);
    }

    void forget(List<Origin> origins) {
        origins.forEach(presences::remove);
    }

    boolean isRemoved(Origin origin) {
        WriterState presence = presences.get(origin);
        return presence == WriterState.REMOVED || presence == WriterState.COMPLETE;
    }

    /// The origins whose presence is [WriterState#COMPLETE].
    public List<Origin> completeOrigins() {
        return presences.entrySet().stream()
                .filter(each -> each.getValue() == WriterState.COMPLETE)
                .map(Map.Entry::getKey)
                .toList();
    }

    /// These values do not end when their writer is removed, see [ReturningValues].
    public void keepValues(Predicate<KeyEntry> isOwnValue) {
        isOwn = isOwnValue;
    }

    boolean isKept(KeyEntry entry) {
        return entry.lifetime().isWhileUp() && isOwn.test(entry);
    }

    /// Whether other members can have deleted this value of this node only because they have removed its origin.
    boolean isReturning(KeyEntry entry) {
        return isKept(entry) && presences.get(entry.writer()) != WriterState.REACHABLE;
    }
}
