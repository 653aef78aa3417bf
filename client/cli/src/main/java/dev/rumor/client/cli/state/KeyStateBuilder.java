package dev.rumor.client.cli.state;

import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.RecordId;
import dev.rumor.client.wire.CursorTracker;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Collects the events of a watch into complete states.
@NullMarked
public final class KeyStateBuilder {

    private static final int MAX_COMPLETED = 10_000;
    private static final int MAX_REVERTED_DELETIONS = 10_000;

    private final Consumer<KeyEvent.Conflict> conflicts;
    private final Consumer<KeyState> states;
    private final SortedMap<String, KeyValue> keys = new TreeMap<>();
    private boolean hadKeys;
    private List<String> readable = KeyWrites.NONE.readable();

    /// The staged values and deletions: now, and in the last complete state.
    private final Map<String, KeyValue> staged = new HashMap<>();

    private List<KeyValue> stagedBefore = List.of();
    private int withdrawals;

    /// See [KeyWrites#completed]. The oldest entry comes first.
    private final Map<String, RecordId> completed = new LinkedHashMap<>();

    private final Set<String> reverted = new HashSet<>();
    private Optional<KeyWrites.Change> lastRemoval = Optional.empty();

    /// The cursor of the last complete state that had keys before it, or an empty string.
    private String cursor;

    public KeyStateBuilder(String cursor, Consumer<KeyEvent.Conflict> conflicts, Consumer<KeyState> states) {
        this.cursor = cursor;
        this.conflicts = conflicts;
        this.states = states;
    }

    /// Returns when the watch has ended.
    public void follow(KeyWatch watch) {
        watch.forEachRemaining(event -> {
            setReadable(watch.readablePrefixes());
            handle(event);
        });
    }

    /// See [KeyWrites#readable].
    public void setReadable(List<String> prefixes) {
        readable = prefixes;
    }

    public void handle(KeyEvent event) {
        if (event instanceof KeyEvent.Changed changed) {
            change(changed.value());
        } else if (event instanceof KeyEvent.Conflict conflict) {
            conflicts.accept(conflict);
        } else if (event instanceof KeyEvent.Reset) {
            keys.clear();
            staged.clear();
            reverted.clear();
            hadKeys = false;
        } else if (event instanceof KeyEvent.Live live) {
            // After a start or reset without values, the keys are deleted, unless the node has lost its data.
            hadKeys = hadKeys || CursorTracker.continues(cursor, live.cursor());
            cursor = hadKeys ? live.cursor() : cursor;
            stagedBefore = stagedBefore.stream()
                    .filter(each -> readable.stream().anyMatch(each.key()::startsWith))
                    .toList();
            withdrawals += stagedBefore.stream().anyMatch(this::isWithdrawn) ? 1 : 0;
            stagedBefore.stream()
                    .filter(this::isWithdrawn)
                    .map(KeyWrites.Change::ofWithdrawal)
                    .forEach(this::noteRemoval);
            stagedBefore.forEach(this::noteCompletion);
            stagedBefore = List.copyOf(staged.values());
            // After a change of the node, a value can be staged again.
            stagedBefore.forEach(each -> completed.remove(each.key(), each.id()));
            KeyWrites writes = new KeyWrites(
                    new TreeMap<>(keys),
                    Map.copyOf(staged),
                    Map.copyOf(completed),
                    Set.copyOf(reverted),
                    readable,
                    lastRemoval);
            states.accept(KeyState.of(writes, hadKeys, cursor, live.cursor(), withdrawals));
        }
    }

    private void change(KeyValue value) {
        if (value.attributes().isStaged()) {
            staged.put(value.key(), value);
        } else {
            staged.remove(value.key());
        }
        if (value.isDeleted()) {
            keys.remove(value.key());
            if (!value.attributes().isStaged()) {
                noteRemoval(KeyWrites.Change.of(value));
            }
        } else {
            keys.put(value.key(), value);
            hadKeys = true;
        }
        if (reverted.size() > keys.size() + MAX_REVERTED_DELETIONS) {
            reverted.retainAll(keys.keySet()); // RevertedKeys finds the others in the history
        }
        if (value.attributes().isRevert()) {
            reverted.add(value.key());
        } else {
            reverted.remove(value.key());
        }
    }

    private void noteRemoval(KeyWrites.Change removal) {
        lastRemoval = Stream.concat(lastRemoval.stream(), Stream.of(removal)).max(KeyWrites.Change.ORDER);
    }

    private void noteCompletion(KeyValue earlier) {
        KeyValue current = keys.get(earlier.key());
        byte[] content = current == null ? null : current.value();
        if (!staged.containsKey(earlier.key()) && Arrays.equals(content, earlier.value())) {
            completed.remove(earlier.key());
            completed.put(earlier.key(), earlier.id());
            if (completed.size() > MAX_COMPLETED) {
                completed.remove(completed.keySet().iterator().next());
            }
        }
    }

    /// The stable value is older than the staged one. A newer value is an ordinary change.
    private boolean isWithdrawn(KeyValue earlier) {
        KeyValue current = keys.get(earlier.key());
        return current == null
                ? !earlier.isDeleted()
                : !current.time().isAfter(earlier.time()) && !Arrays.equals(current.value(), earlier.value());
    }
}
