package dev.rumor.client.cli.files;

import dev.rumor.client.cli.state.KeyState;
import dev.rumor.client.cli.state.KeyWrites;
import dev.rumor.client.text.ShortList;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The place to which `rumor watch` applies a new state of the keys. After [#write], call either [#commit] or
/// [#restore].
public interface ChangeTarget {

    /// Whether the next state must be applied even if no key has changed, because it is unknown which state the
    /// programs on this host use.
    boolean isUncertain();

    /// The caller updates the result. A target with files saves it at the end of each change.
    PastAttempts pastAttempts();

    /// Chooses the state for [#write], and returns whether it would change anything.
    boolean prepare(KeyState next) throws IOException;

    /// Returns the keys that it has changed.
    SortedSet<String> write() throws IOException;

    /// The state that was written last is good.
    void commit() throws IOException;

    /// Returns to the last good version. A staged value that the node no longer shows is not a part of it.
    void restore() throws IOException;

    /// The last good content of the file of a key, which is an empty text at first. Empty if there are no files.
    default Optional<String> goodText(String key) {
        return Optional.empty();
    }

    /// Why the chosen path no longer names the directory of this target, or an empty string.
    default String whyMoved() {
        return "";
    }

    /// Undoes the changes that other programs have made to the last good version.
    default void repair() throws IOException {}

    /// Whether this state withdraws a staged value, also one that an earlier process has applied.
    default boolean isReturn(KeyState next) {
        return false;
    }

    /// The keys whose staged files [#restore] or [#repair] has just replaced. Empty if the command has already run
    /// with the restored files.
    default SortedSet<String> returnedKeys() {
        return Collections.emptySortedSet();
    }

    /// The command has succeeded for the [#returnedKeys].
    default void confirmReturn() throws IOException {}

    /// The number of files that could not be changed, because of a problem on this host.
    default int blockedFiles() {
        return 0;
    }

    /// The number of keys that [#write] could not write, because they are not valid paths.
    default int refusedKeys() {
        return 0;
    }

    /// Why this host can differ from the keys although the prepared state is applied, or an empty string. Any thread
    /// can ask the result, until the next change.
    Supplier<String> whyOutdated();

    /// @param keys those that the host uses, and that the watcher may no longer get
    static Optional<String> lostRights(Stream<String> keys) {
        List<String> lost = keys.sorted().toList();
        String more = ShortList.more(lost.size() - 1);
        return lost.stream().findFirst().map(key -> "the right 'get' is missing for '" + key + "'" + more);
    }

    /// Remembers the last good version, and writes nothing. Used for `--exec` without `--write`.
    class Memory implements ChangeTarget {

        private SortedMap<String, byte[]> good = Collections.emptySortedMap();
        private SortedMap<String, byte[]> current = good;
        private boolean isUncertain = true;
        private KeyWrites writes = KeyWrites.NONE;
        private final PastAttempts attempts = new PastAttempts();

        @Override
        public PastAttempts pastAttempts() {
            return attempts;
        }

        @Override
        public boolean isUncertain() {
            return isUncertain;
        }

        @Override
        public boolean prepare(KeyState next) {
            writes = next.writes();
            current = new TreeMap<>(next.values());
            good.keySet().stream().filter(writes::isHidden).forEach(key -> current.put(key, good.get(key)));
            return !changes().isEmpty();
        }

        @Override
        public Supplier<String> whyOutdated() {
            Optional<String> problem = lostRights(good.keySet().stream().filter(key -> !writes.isReadable(key)));
            return () -> problem.orElse("");
        }

        private SortedSet<String> changes() {
            SortedSet<String> changes = new TreeSet<>(good.keySet());
            changes.removeAll(current.keySet());
            for (Map.Entry<String, byte[]> each : current.entrySet()) {
                if (!Arrays.equals(good.get(each.getKey()), each.getValue())) {
                    changes.add(each.getKey());
                }
            }
            return changes;
        }

        @Override
        public SortedSet<String> write() {
            return changes();
        }

        @Override
        public void commit() {
            good = current;
            isUncertain = false;
        }

        @Override
        public void restore() {
            current = good;
        }
    }
}
