package dev.rumor.client.cli.watch;

import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The writes that have produced a [KeyState], by key.
///
/// @param values the keys that exist
/// @param staged the staged values, and the staged deletions that the watch has received
/// @param completed the last staged value that has become stable, because a busy watcher skips states
/// @param reverted the keys whose last received write is a revert or an undo, including deleted keys
/// @param readable the prefixes that the watcher may get. The values of other keys are the last ones that it has seen
/// @param lastDeletion the newest stable deletion that the watch has received
@NullMarked
public record KeyWrites(
        Map<String, KeyValue> values,
        Map<String, KeyValue> staged,
        Map<String, RecordId> completed,
        Set<String> reverted,
        List<String> readable,
        Optional<KeyValue> lastDeletion) {

    static final KeyWrites NONE = new KeyWrites(Map.of(), Map.of(), Map.of(), Set.of(), List.of(""), Optional.empty());

    /// The id of the newest write or deletion, or an empty string.
    public String newestId() {
        return Stream.of(values.values().stream(), staged.values().stream(), lastDeletion.stream())
                .flatMap(each -> each)
                .max(Comparator.comparing(KeyValue::time)
                        .thenComparing(each -> each.id().toString()))
                .map(each -> each.id().toString())
                .orElse("");
    }

    public boolean isReadable(String key) {
        return readable.stream().anyMatch(key::startsWith);
    }

    /// Whether the key may be missing only because the watcher lacks the right for it.
    boolean isHidden(String key) {
        return !values.containsKey(key) && !isReadable(key);
    }
}
