package dev.rumor.state.map;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.OriginProgress;
import dev.rumor.state.entry.WriteVersion;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/// The progress of each origin. Each change of the map needs a [#copy], so copies share the origins that have not
/// changed recently. Most of them are removed, and never change again.
@NullMarked
final class ProgressTable {

    private static final int MAX_RECENT = 64;

    /// Replaced and not changed.
    private SortedMap<Origin, OriginProgress> shared;

    private final Map<Origin, OriginProgress> recent = new LinkedHashMap<>();

    private ForgottenOrigins forgotten;

    /// @param origins must not change any more
    ProgressTable(SortedMap<Origin, OriginProgress> origins, ForgottenOrigins forgotten) {
        this.shared = origins;
        this.forgotten = forgotten;
    }

    ForgottenOrigins forgotten() {
        return forgotten;
    }

    /// Whether the map has applied this write.
    boolean includes(WriteVersion write) {
        return write.id().number() <= of(write.id().origin()).number() || forgotten.covers(write);
    }

    void forget(Collection<Origin> origins) {
        SortedMap<Origin, OriginProgress> rest = toMap();
        Map<Origin, OriginProgress> removed = new LinkedHashMap<>();
        origins.forEach(origin -> removed.computeIfAbsent(origin, rest::remove));
        forgotten = forgotten.with(removed);
        shared = rest;
        recent.clear();
    }

    void merge(ForgottenOrigins other) {
        forgotten = forgotten.union(other);
    }

    OriginProgress of(Origin origin) {
        OriginProgress progress = recent.get(origin);
        return progress == null ? shared.getOrDefault(origin, OriginProgress.NONE) : progress;
    }

    void put(Origin origin, OriginProgress progress) {
        recent.put(origin, progress);
    }

    /// Returns the new progress of the origin.
    OriginProgress merge(Origin origin, OriginProgress progress) {
        OriginProgress merged = of(origin).merge(progress);
        put(origin, merged);
        return merged;
    }

    void clear() {
        forgotten = ForgottenOrigins.NONE;
        shared = new TreeMap<>();
        recent.clear();
    }

    ProgressTable copy() {
        if (recent.size() > MAX_RECENT) {
            shared = toMap();
            recent.clear();
        }
        ProgressTable copy = new ProgressTable(shared, forgotten);
        copy.recent.putAll(recent);
        return copy;
    }

    SortedMap<Origin, OriginProgress> toMap() {
        TreeMap<Origin, OriginProgress> all = new TreeMap<>(shared);
        all.putAll(recent);
        return all;
    }

    /// The last applied record of each origin, in no particular order.
    Map<Origin, Long> numbers() {
        Map<Origin, Long> numbers = LinkedHashMap.newLinkedHashMap(shared.size() + recent.size());
        shared.forEach((origin, each) -> numbers.put(origin, each.number()));
        recent.forEach((origin, each) -> numbers.put(origin, each.number()));
        return numbers;
    }

    /// The numbers that differ from those of an earlier copy. Empty if this table lacks an origin of that copy.
    Optional<Map<Origin, Long>> numbersChangedSince(ProgressTable earlier) {
        Map<Origin, Long> changed = new TreeMap<>();
        BiConsumer<Origin, OriginProgress> compare = (origin, any) -> {
            if (of(origin).number() != earlier.of(origin).number()) {
                changed.put(origin, of(origin).number());
            }
        };
        recent.forEach(compare);
        earlier.recent.forEach(compare);
        if (shared != earlier.shared) {
            shared.forEach(compare);
            earlier.shared.forEach(compare);
        }
        return changed.containsValue(0L) ? Optional.empty() : Optional.of(changed);
    }
}
