package dev.rumor.state;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The values that this member shows instead of the stable ones. Any thread can read them.
///
/// @param byKey an entry without a value is a staged deletion. [Attributes#rollout] names the rollout
@NullMarked
public record StagedValues(SortedMap<String, KeyEntry> byKey) {

    public static final StagedValues NONE = new StagedValues(new TreeMap<>());

    public StagedValues {
        byKey = Collections.unmodifiableSortedMap(new TreeMap<>(byKey));
    }

    public boolean isEmpty() {
        return byKey.isEmpty();
    }

    public @Nullable KeyEntry find(String key) {
        return byKey.get(key);
    }
}
