package dev.rumor.state.rollout;

import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.deletions.Deletions;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.WriteVersion;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The decoded rollouts of a map, and the entries that it does not need any more.
@NullMarked
final class RolloutIndex {

    static final int MAX_ENDED = 32;

    private final ReplicaContext context;
    private SortedMap<String, Rollout> byId = new TreeMap<>();
    private List<KeyEntry> entries = List.of();

    /// The keys of the rollouts that a member can still show.
    private final Set<String> keys = new TreeSet<>();

    RolloutIndex(ReplicaContext context) {
        this.context = context;
    }

    /// Returns the rollouts that the map does not contain any more.
    Collection<Rollout> reload() {
        SortedMap<String, Rollout> before = new TreeMap<>(byId);
        byId = new TreeMap<>();
        entries = context.map().listSystem(RolloutKeys.NAME);
        for (KeyEntry entry : entries) {
            String id = RolloutKeys.idOf(entry.key());
            if (RolloutKeys.isDefinition(entry.key())) {
                Rollout known = before.remove(id);
                try {
                    if (known == null || !known.entry.version().equals(entry.version())) {
                        known = new Rollout(entry, context.map(), context.nanos());
                    }
                    byId.put(id, known);
                } catch (InvalidStateException e) {
                    context.warn("cannot decode the rollout " + id + ": " + e.getMessage());
                }
            }
        }
        keys.clear();
        for (Rollout each : all()) {
            each.update(all(), context.nanos());
            if (each.cause() == null || each.isCompleting()) {
                keys.addAll(each.keys);
            }
        }
        return before.values();
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    boolean hasKey(String key) {
        return keys.contains(key);
    }

    @Nullable
    Rollout find(String id) {
        return byId.get(id);
    }

    Set<String> ids() {
        return byId.keySet();
    }

    Collection<Rollout> all() {
        return byId.values();
    }

    List<Rollout> running() {
        return keys.isEmpty()
                ? List.of()
                : all().stream().filter(Rollout::isRunning).toList();
    }

    /// The last end comes first.
    List<Rollout> ended() {
        return all().stream()
                .filter(each -> each.cause() != null)
                .sorted(Comparator.comparing(RolloutIndex::endVersion).reversed())
                .toList();
    }

    /// Deletes the ended rollouts beyond the limits, and those with a purged key. One record deletes a definition
    /// and its end, so the rollout cannot run again.
    List<Draft> cleanup() {
        List<Rollout> ended = ended();
        Set<String> old = RolloutRetention.surplus(ended);
        ended.stream().filter(each -> !each.isCompleting() && isPurged(each)).forEach(each -> old.add(each.id));
        return entries.stream()
                .filter(each -> old.contains(RolloutKeys.idOf(each.key())) || isOrphan(each))
                .map(each -> Draft.delete(each.key()))
                .toList();
    }

    boolean isPurged(Rollout rollout) {
        return rollout.definition.requestedKeys().stream()
                .anyMatch(key -> context.history().purges().covers(key, rollout.entry.timestamp()));
    }

    private static WriteVersion endVersion(Rollout rollout) {
        KeyEntry end = rollout.endEntry();
        return (end == null ? rollout.entry : end).version();
    }

    /// An entry can also arrive before its definition.
    private boolean isOrphan(KeyEntry entry) {
        String key = RolloutKeys.definition(RolloutKeys.idOf(entry.key()));
        KeyEntry definition = context.map().find(key);
        Deletions deletions = context.map().deletions();
        return definition == null
                ? deletions.find(key) != null
                        || entry.timestamp() <= deletions.horizon().deleted()
                : definition.isTombstone();
    }
}
