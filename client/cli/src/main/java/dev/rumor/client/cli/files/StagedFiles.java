package dev.rumor.client.cli.files;

import dev.rumor.client.KeyValue;
import dev.rumor.client.cli.state.KeyWrites;
import dev.rumor.client.wire.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Remembers which files contain staged values, and the versions that replace them if a change fails.
///
/// A command that accepts a staged value does not prove that the value is good: the program can crash later. So a
/// staged file is the last good version only while the node shows its value. This class changes no file. All maps
/// have relative paths as their keys, and the [FileJournal] saves them.
@NullMarked
final class StagedFiles {

    private static final int MAX_DELETED = 10_000;
    private static final String NO_FILE = "-";
    private static final String STAGED = "staged/";
    private static final String STABLE = "stable/";
    private static final String DELETED = "deleted/";
    private static final String UNCONFIRMED = "unconfirmed/";

    /// @param content null if there is no file
    /// @param isOwn whether the watcher has written the content
    /// @param access of a file that another program has written
    record Version(byte @Nullable [] content, boolean isOwn, FileAccess access) {

        static final Version ABSENT = new Version(null, false, FileAccess.NONE);

        static Version own(byte[] content) {
            return new Version(content, true, FileAccess.NONE);
        }
    }

    /// A staged value: its id, its time and the hash of its content.
    private record Entry(String id, long millis, String hash, boolean isWithdrawn, Version fallback) {

        static Entry of(KeyValue staged, Version fallback) {
            return new Entry(staged.id().toString(), staged.time().toEpochMilli(), hashOf(staged), false, fallback);
        }

        Entry withdrawn(Version newFallback) {
            return new Entry(id, millis, hash, true, newFallback);
        }

        /// The stable value is older than the staged one. A newer value is an ordinary change.
        boolean returnsTo(@Nullable KeyValue value) {
            return value == null || value.time().toEpochMilli() <= millis;
        }

        String encode() {
            byte[] content = fallback.content();
            String text = content == null ? NO_FILE : Base64.getEncoder().encodeToString(content);
            return id + " " + millis + " " + hash + " " + isWithdrawn + " " + text + " " + fallback.isOwn() + " "
                    + fallback.access().encode();
        }

        static Entry decode(String text) {
            String[] parts = text.split(" ", 7);
            Version fallback = new Version(
                    parts[4].equals(NO_FILE) ? null : Base64.getDecoder().decode(parts[4]),
                    Boolean.parseBoolean(parts[5]),
                    FileAccess.decode(parts[6]));
            return new Entry(parts[0], Long.parseLong(parts[1]), parts[2], Boolean.parseBoolean(parts[3]), fallback);
        }
    }

    /// The files that a rollout or a revert has changed, and with which the command has not succeeded since then.
    final SortedSet<String> unconfirmed = new TreeSet<>();

    private final String prefix;
    private final Map<String, Entry> entries = new HashMap<>();

    /// The staged values of later rollouts. They replace the withdrawn entries at the end of the current change.
    private final Map<String, Entry> successors = new HashMap<>();

    /// The id of the last stable value that the watcher has tried to apply.
    private final Map<String, String> stable = new HashMap<>();

    /// The [#fingerprint] of each deleted file. A watch that starts or is reset does not receive staged deletions.
    /// Only the return of the same write shows that a deletion was staged.
    private final Map<String, String> deleted = new HashMap<>();

    StagedFiles(String prefix) {
        this.prefix = prefix;
    }

    /// Whether these writes return a file from a staged value to the stable one.
    boolean isReturn(KeyWrites writes) {
        return entries.entrySet().stream().anyMatch(each -> isReturn(prefix + each.getKey(), each.getValue(), writes))
                || deleted.keySet().stream()
                        .anyMatch(path -> isUndeleted(path, writes.values().get(prefix + path)));
    }

    private static boolean isReturn(String key, Entry entry, KeyWrites writes) {
        KeyValue value = writes.values().get(key);
        return !writes.staged().containsKey(key)
                && !writes.isHidden(key)
                && !isCompleted(key, entry, writes)
                && !entry.hash().equals(hashOf(value))
                && entry.returnsTo(value);
    }

    private static boolean isCompleted(String key, Entry entry, KeyWrites writes) {
        return entry.id().equals(String.valueOf(writes.completed().get(key)));
    }

    /// A value with a lifetime can disappear and return without a rollout.
    private boolean isUndeleted(String path, @Nullable KeyValue value) {
        return value != null
                && deleted.containsKey(path)
                && !value.whileUp()
                && value.expires().isEmpty()
                && deleted.get(path).equals(fingerprint(value.id().toString(), value.value()));
    }

    /// Finds the staged values that have become stable or were withdrawn.
    ///
    /// @param paths all files that exist or should exist
    void follow(KeyWrites writes, Set<String> paths) {
        successors.clear();
        Map.copyOf(entries).forEach((path, entry) -> follow(path, entry, writes));
        for (String path : paths) {
            KeyValue value = writes.values().get(prefix + path);
            if (value != null && !writes.staged().containsKey(prefix + path)) {
                if (isUndeleted(path, value)) {
                    entries.putIfAbsent(path, new Entry("", Long.MAX_VALUE, NO_FILE, true, Version.own(value.value())));
                }
                deleted.remove(path);
                stable.put(path, value.id().toString());
            }
        }
        stable.keySet()
                .removeIf(
                        path -> !paths.contains(path) && !entries.containsKey(path) && !writes.isHidden(prefix + path));
    }

    private void follow(String path, Entry entry, KeyWrites writes) {
        if (writes.isHidden(prefix + path)) {
            return;
        }
        KeyValue staged = writes.staged().get(prefix + path);
        KeyValue value = writes.values().get(prefix + path);
        boolean isSame = entry.hash().equals(hashOf(value));
        if (isCompleted(prefix + path, entry, writes) || isSame && staged == null) {
            entries.remove(path);
        } else if (staged == null) {
            entries.put(path, entry.withdrawn(fallback(path, entry, value)));
        } else if (isSame) {
            entries.put(path, Entry.of(staged, entry.fallback()));
        } else {
            entries.put(path, entry.withdrawn(entry.fallback()));
            successors.put(path, Entry.of(staged, entry.fallback()));
        }
    }

    /// If the watcher has tried the stable value before the rollout, the file of that time is the result: it contains
    /// the stable value, unless the command has refused it.
    private Version fallback(String path, Entry entry, @Nullable KeyValue value) {
        if (value == null) {
            return entry.fallback().isOwn() ? Version.ABSENT : entry.fallback();
        }
        boolean wasTried = value.id().toString().equals(stable.get(path));
        return entry.returnsTo(value) && !wasTried ? Version.own(value.value()) : entry.fallback();
    }

    /// The files that follow a key, including those that already had the right content.
    Set<String> followedPaths() {
        return Collections.unmodifiableSet(stable.keySet());
    }

    boolean contains(String path) {
        return entries.containsKey(path);
    }

    /// @param current the last good version of the file
    void add(String path, KeyValue staged, Version current) {
        entries.put(path, Entry.of(staged, current));
    }

    /// The versions that replace the withdrawn values if the current change fails.
    SortedMap<String, Version> fallbacks() {
        SortedMap<String, Version> fallbacks = new TreeMap<>();
        entries.forEach((path, entry) -> {
            if (entry.isWithdrawn()) {
                fallbacks.put(path, entry.fallback());
            }
        });
        return fallbacks;
    }

    /// The last good version of this file is no longer the withdrawn value.
    void markReplaced(String path) {
        entries.compute(path, (any, withdrawn) -> successors.remove(path));
    }

    /// @param files the last content of the files that a change has deleted
    void markDeleted(Map<String, byte[]> files) {
        if (!files.isEmpty() && deleted.size() + files.size() > MAX_DELETED) {
            deleted.clear();
        }
        files.forEach((path, content) -> {
            String id = stable.get(path);
            if (id != null) {
                deleted.put(path, fingerprint(id, content));
            }
        });
    }

    private static String fingerprint(String id, byte[] content) {
        return Sha256.hex((id + " " + Sha256.hex(content)).getBytes(StandardCharsets.UTF_8));
    }

    private static String hashOf(@Nullable KeyValue value) {
        return value == null || value.isDeleted() ? NO_FILE : Sha256.hex(value.value());
    }

    void saveTo(Properties notes) {
        entries.forEach((path, entry) -> notes.setProperty(STAGED + path, entry.encode()));
        stable.forEach((path, id) -> notes.setProperty(STABLE + path, id));
        deleted.forEach((path, fingerprint) -> notes.setProperty(DELETED + path, fingerprint));
        unconfirmed.forEach(path -> notes.setProperty(UNCONFIRMED + path, ""));
    }

    /// Ignores the notes of other classes.
    void load(String name, String value) {
        String path = name.substring(name.indexOf('/') + 1);
        if (name.startsWith(STAGED)) {
            entries.put(path, Entry.decode(value));
        } else if (name.startsWith(STABLE)) {
            stable.put(path, value);
        } else if (name.startsWith(DELETED)) {
            deleted.put(path, value);
        } else if (name.startsWith(UNCONFIRMED)) {
            unconfirmed.add(path);
        }
    }
}
