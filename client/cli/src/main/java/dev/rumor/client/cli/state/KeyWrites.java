package dev.rumor.client.cli.state;

import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The writes that have produced a [KeyState], by key.
///
/// @param values the keys that exist
/// @param staged the staged values, and the staged deletions that the watch has received
/// @param completed the last staged value that has become stable, because a busy watcher skips states
/// @param reverted the keys whose last received write is a revert or an undo, including deleted keys
/// @param readable the prefixes that the watcher may get. The values of other keys are the last ones that it has seen
/// @param lastRemoval the newest stable deletion, or return to the stable values, that the watch has received
@NullMarked
public record KeyWrites(
        SortedMap<String, KeyValue> values,
        Map<String, KeyValue> staged,
        Map<String, RecordId> completed,
        Set<String> reverted,
        List<String> readable,
        Optional<Change> lastRemoval) {

    /// @param id the same on all hosts
    public record Change(String id, Instant time) {
        static final Comparator<Change> ORDER =
                Comparator.comparing(Change::time).thenComparing(Change::id);

        static Change of(KeyValue write) {
            return new Change(write.id().toString(), write.time());
        }

        /// Follows the staged value, and precedes later writes.
        static Change ofWithdrawal(KeyValue staged) {
            return new Change(staged.id() + " withdrawn", staged.time());
        }
    }

    public static final KeyWrites NONE =
            new KeyWrites(Collections.emptySortedMap(), Map.of(), Map.of(), Set.of(), List.of(""), Optional.empty());

    /// The id of the newest write or removal, or an empty string.
    public String newestId() {
        Stream<KeyValue> writes = Stream.concat(values.values().stream(), staged.values().stream());
        return Stream.concat(writes.map(Change::of), lastRemoval.stream())
                .max(Change.ORDER)
                .map(Change::id)
                .orElse("");
    }

    public boolean isReadable(String key) {
        return readable.stream().anyMatch(key::startsWith);
    }

    /// Whether the key may be missing only because the watcher lacks the right for it.
    public boolean isHidden(String key) {
        return !values.containsKey(key) && !isReadable(key);
    }
}
