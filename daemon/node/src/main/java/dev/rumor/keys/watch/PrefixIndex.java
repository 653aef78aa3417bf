package dev.rumor.keys.watch;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Finds the values whose prefix matches a key. This needs one lookup for each length of a prefix, however many
/// values there are.
@NullMarked
final class PrefixIndex<T> {

    private final Map<String, Set<T>> byPrefix = new HashMap<>();

    /// The number of prefixes with each length.
    private final TreeMap<Integer, Integer> lengths = new TreeMap<>();

    void add(String prefix, T value) {
        if (!byPrefix.containsKey(prefix)) {
            lengths.merge(prefix.length(), 1, Integer::sum);
        }
        byPrefix.computeIfAbsent(prefix, any -> new LinkedHashSet<>()).add(value);
    }

    void remove(String prefix, T value) {
        Set<T> values = byPrefix.get(prefix);
        if (values != null && values.remove(value) && values.isEmpty()) {
            byPrefix.remove(prefix);
            lengths.computeIfPresent(prefix.length(), (length, count) -> count == 1 ? null : count - 1);
        }
    }

    boolean hasMatch(String key) {
        for (int length : lengths.headMap(key.length(), true).keySet()) {
            if (byPrefix.containsKey(key.substring(0, length))) {
                return true;
            }
        }
        return false;
    }

    void forEachMatch(String key, Consumer<T> action) {
        for (int length : lengths.headMap(key.length(), true).keySet()) {
            byPrefix.getOrDefault(key.substring(0, length), Set.of()).forEach(action);
        }
    }

    List<T> all() {
        return byPrefix.values().stream().flatMap(Set::stream).toList();
    }
}
