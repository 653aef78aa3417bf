package dev.rumor.keys.replica;

import dev.rumor.host.DropReason;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.Replica;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.rollout.RolloutEngine;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The system entries whose values this node cannot decode. It belongs to the event loop.
@NullMarked
public final class UndecodableEntries {

    private record Noted(Origin writer, String kind) {}

    private final Replica replica;
    private final KeyValues.Node node;
    private final Map<String, Noted> byKey = new HashMap<>();

    UndecodableEntries(Replica replica, KeyValues.Node node) {
        this.replica = replica;
        this.node = node;
    }

    /// Call this before the observers get the entry. Rollouts have no observer, so this method checks them.
    void changed(KeyEntry entry) {
        byKey.remove(entry.key());
        if (entry.isVisible() && RolloutEngine.isUndecodable(entry)) {
            add(entry.key(), entry.value(), RolloutKeys.contains(entry.key()) ? "rollouts" : "rollout notes");
        }
    }

    void clear() {
        byKey.clear();
    }

    /// An observer can report a value after the map has replaced it.
    void add(String key, byte @Nullable [] value, String kind) {
        KeyEntry entry = replica.map().find(key);
        if (entry != null
                && entry.isVisible()
                && Arrays.equals(entry.value(), value)
                && byKey.put(key, new Noted(entry.writer(), kind)) == null) {
            node.dropped(
                    DropReason.UNDECODABLE_KEYS,
                    "cannot decode an entry of " + entry.writer().name() + " about " + kind + "; see 'rumor doctor'");
        }
    }

    /// The kinds of these entries, by the name of their writer. Nobody can correct an entry of a former member, so it
    /// does not count.
    public SortedMap<String, SortedSet<String>> ofMembers() {
        SortedMap<String, SortedSet<String>> kinds = new TreeMap<>();
        byKey.values()
                .forEach(each -> kinds.computeIfAbsent(each.writer().name(), _ -> new TreeSet<>())
                        .add(each.kind()));
        if (!kinds.isEmpty()) {
            kinds.keySet()
                    .retainAll(node.status().members().stream()
                            .map(each -> each.member().name())
                            .toList());
        }
        return kinds;
    }
}
