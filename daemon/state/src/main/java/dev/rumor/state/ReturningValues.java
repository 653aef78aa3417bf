package dev.rumor.state;

import dev.rumor.protocol.log.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Writes the values with [Lifetime#isWhileUp] again when this node rejoins. All members delete them when they
/// remove its former origin, but the programs that have set them still run.
@NullMarked
final class ReturningValues {

    private final StateMap map;

    /// The origins of this data directory whose values return.
    private final Set<Origin> origins = new TreeSet<>();

    private final Map<String, KeyEntry> deleted = new TreeMap<>();

    ReturningValues(StateMap map) {
        this.map = map;
    }

    void add(Origin origin) {
        origins.add(origin);
    }

    /// A node that has left on purpose does not get its values back.
    void remove(Origin origin) {
        origins.remove(origin);
    }

    Set<Origin> origins() {
        return origins;
    }

    /// A value that has ended with its lifetime keeps its version, unlike one that a client has deleted.
    void changed(List<StateEvent> events) {
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Changed(KeyEntry before, KeyEntry after)
                    && before != null
                    && before.lifetime().isWhileUp()) {
                boolean hasEnded = after.isTombstone() && after.version().equals(before.version());
                if (hasEnded && origins.contains(before.version().id().origin())) {
                    deleted.put(before.key(), before);
                }
            }
        }
    }

    /// Returns the writes for the values of former origins that nobody has replaced, and forgets the values.
    ///
    /// @param nowMillis see [ClusterClock#millis]
    List<Draft> take(Origin own, long nowMillis) {
        List<Draft> drafts = new ArrayList<>();
        deleted.values().removeIf(entry -> {
            boolean isFormer = !entry.version().id().origin().equals(own);
            boolean hasExpired = entry.lifetime().expiresMillis() <= nowMillis;
            KeyEntry current = map.find(entry.key());
            if (isFormer && !hasExpired && (current == null || current.version().equals(entry.version()))) {
                drafts.add(Draft.repeat(entry));
            }
            return isFormer || hasExpired;
        });
        return drafts;
    }

    boolean isEmpty() {
        return deleted.isEmpty();
    }
}
