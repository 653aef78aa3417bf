package dev.rumor.keys.watch;

import dev.rumor.client.KeyValue;
import dev.rumor.host.KeyMapper;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.map.StagedValues;
import java.util.Iterator;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The values that this member shows instead of the stable ones. It is immutable, and any thread can read it.
@NullMarked
public final class StagedKeys {

    public static final StagedKeys NONE = new StagedKeys(StagedValues.NONE);

    /// Includes staged deletions.
    private final NavigableMap<String, KeyValue> values = new TreeMap<>();

    private final StagedValues source;

    private StagedKeys(StagedValues source) {
        this.source = source;
        source.byKey()
                .forEach((key, entry) -> values.put(
                        key, KeyMapper.value(entry, entry.attributes().rollout())));
    }

    /// Returns this object if the values are unchanged.
    public StagedKeys updatedTo(StagedValues current) {
        return current == source ? this : new StagedKeys(current);
    }

    public boolean isEmpty() {
        return values.isEmpty();
    }

    /// The staged value or deletion; null if the key has neither.
    public @Nullable KeyValue find(String key) {
        return values.get(key);
    }

    /// Like [#find], with all attributes.
    public @Nullable KeyEntry entry(String key) {
        return source.find(key);
    }

    /// The staged values and deletions with a prefix.
    public Stream<KeyValue> withPrefix(String prefix) {
        return values.tailMap(prefix).values().stream()
                .takeWhile(each -> each.key().startsWith(prefix));
    }

    /// The value that a reader sees.
    Optional<KeyValue> get(String key, @Nullable KeyEntry stable) {
        KeyValue staged = find(key);
        if (staged == null) {
            return stable == null ? Optional.empty() : Optional.of(KeyMapper.value(stable));
        }
        return staged.isDeleted() ? Optional.empty() : Optional.of(staged);
    }

    /// The values with a prefix that a reader sees, sorted by key. The stream finds each one when it is needed.
    ///
    /// @param from the smallest key of the result
    public Stream<KeyValue> stream(String prefix, String from, Stream<KeyEntry> stable) {
        String first = values.ceilingKey(from.compareTo(prefix) > 0 ? from : prefix);
        if (first == null || !first.startsWith(prefix)) {
            return stable.map(KeyMapper::value);
        }
        Stream<KeyValue> staged = values.tailMap(first).values().stream()
                .takeWhile(each -> each.key().startsWith(prefix))
                .filter(each -> !each.isDeleted());
        return StreamSupport.stream(
                new Merge(staged.iterator(), unstaged(stable).iterator()), false);
    }

    Stream<KeyValue> unstaged(Stream<KeyEntry> stable) {
        return source.unstaged(stable).map(KeyMapper::value);
    }

    StagedValues source() {
        return source;
    }

    /// See [StagedValues#changesSince].
    Stream<KeyValue> changesSince(StagedKeys before) {
        return source.changesSince(before.source).map(KeyMapper::value);
    }

    /// Merges two sorted sequences that have no key in common.
    private static final class Merge extends Spliterators.AbstractSpliterator<KeyValue> {

        private final Iterator<KeyValue> staged;
        private final Iterator<KeyValue> stable;
        private @Nullable KeyValue nextStaged;
        private @Nullable KeyValue nextStable;

        Merge(Iterator<KeyValue> staged, Iterator<KeyValue> stable) {
            super(Long.MAX_VALUE, ORDERED);
            this.staged = staged;
            this.stable = stable;
        }

        @Override
        public boolean tryAdvance(Consumer<? super KeyValue> action) {
            KeyValue left = nextStaged == null && staged.hasNext() ? staged.next() : nextStaged;
            KeyValue right = nextStable == null && stable.hasNext() ? stable.next() : nextStable;
            boolean isLeft = right == null || left != null && left.key().compareTo(right.key()) < 0;
            nextStaged = isLeft ? null : left;
            nextStable = isLeft ? right : null;
            KeyValue next = isLeft ? left : right;
            if (next != null) {
                action.accept(next);
            }
            return next != null;
        }
    }
}
