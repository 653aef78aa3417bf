package dev.rumor.client.cli.watch;

import dev.rumor.client.HistoryQuery;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.state.KeyState;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Finds the keys whose last write is a revert or an undo.
@NullMarked
interface RevertedKeys {

    /// Knows only the writes that the watch has received.
    RevertedKeys RECEIVED = (keys, state) -> {
        SortedSet<String> reverted = new TreeSet<>(keys);
        reverted.retainAll(state.writes().reverted());
        return reverted;
    };

    SortedSet<String> among(Set<String> keys, KeyState state);

    /// Also asks the history of the node, because a watch that starts or is reset receives no deletions.
    static RevertedKeys withHistory(Supplier<RumorClient> connect, Consumer<String> log) {
        return (keys, state) -> {
            SortedSet<String> reverted = RECEIVED.among(keys, state);
            List<String> deleted = keys.stream()
                    .filter(key -> !state.values().containsKey(key) && !reverted.contains(key))
                    .toList();
            if (!deleted.isEmpty()) {
                try (RumorClient client = connect.get()) {
                    deleted.stream()
                            .filter(key -> isDeletedByRevert(key, client))
                            .forEach(reverted::add);
                } catch (RumorException e) {
                    log.accept("cannot check whether a revert has deleted keys: " + e.getMessage());
                }
            }
            return reverted;
        };
    }

    private static boolean isDeletedByRevert(String key, RumorClient client) {
        return client.readHistory(HistoryQuery.ofKey(key).limit(1)).entries().stream()
                .anyMatch(last ->
                        last.value().isDeleted() && last.value().attributes().isRevert());
    }
}
