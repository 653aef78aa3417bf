package dev.rumor.state;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Keeps the node from confirming records that the map has not applied. Usually the map applies a record before it
/// is durable, and the node gets no event.
@NullMarked
final class PendingChanges {

    private final Replica.Host host;
    private final StateMap map;
    private final LogFollower follower;

    /// What the node knows about each log for which it waits.
    private final Map<Origin, Event.ChangesPending> pending = new TreeMap<>();

    PendingChanges(Replica.Host host, StateMap map, LogFollower follower) {
        this.host = host;
        this.map = map;
        this.follower = follower;
    }

    /// Returns the event that the node must get before this one, or null.
    Event.@Nullable ChangesPending before(Event.Stored stored) {
        Origin origin = stored.origin();
        long upTo = Math.min(stored.upTo().number(), follower.available(origin)); // a branch can have moved records
        if (map.applied(origin) >= upTo) {
            return null;
        }
        follower.extended(origin, upTo); // repeats a read that has failed
        Event.ChangesPending known = pending.get(origin);
        Event.ChangesPending event =
                new Event.ChangesPending(origin, map.applied(origin), Math.max(upTo, known == null ? 0 : known.upTo()));
        pending.put(origin, event);
        return event;
    }

    /// The node divides its log in the same way.
    void moved(Origin from, long after, Origin to) {
        Event.ChangesPending known = pending.get(from);
        if (known != null) {
            pending.put(from, new Event.ChangesPending(from, 0, Math.min(after, known.upTo())));
            pending.put(to, new Event.ChangesPending(to, 0, known.upTo()));
        }
    }

    void forgotten(Origin origin) {
        pending.remove(origin);
    }

    void reportProgress() {
        if (pending.isEmpty()) {
            return;
        }
        pending.replaceAll((origin, known) -> {
            long applied = map.applied(origin);
            if (applied > known.applied()) {
                host.post(new Event.ChangesApplied(origin, applied));
            }
            return new Event.ChangesPending(origin, applied, known.upTo());
        });
        pending.values().removeIf(each -> each.applied() >= each.upTo());
    }
}
