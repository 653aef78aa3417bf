package dev.rumor.client.cli.files;

import dev.rumor.client.KeyValue;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.files.StagedFiles.Version;
import dev.rumor.client.cli.state.KeyState;
import dev.rumor.client.cli.state.KeyWrites;
import dev.rumor.client.wire.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Files in a directory that contain the values of keys, for `rumor watch --write` and each [FileSet].
///
/// The last good version of the files is also in a [FileJournal], so a change that was interrupted is undone at
/// the next start. Only files that this class has written are deleted. A problem with one path affects only
/// that file. [StagedFiles] knows the versions that replace the values of a rollout.
@NullMarked
public final class KeyFiles implements ChangeTarget, AutoCloseable {

    private static final int MAX_ORDINARY_ACCESS_ENTRIES = 10_000;

    private interface FileAction {
        void run() throws IOException;
    }

    private final String prefix;
    private final Consumer<String> log;
    private final FileJournal journal;
    private final StagedFiles staged;
    private final FileTree tree;

    private final EditedFiles edits;

    /// The access that the options demand for a path.
    private final Function<String, FileAccess> chosen;

    /// The access of a file without a history and without options.
    private final FileAccess ordinary;

    /// The files that the directory should contain, by relative path.
    private SortedMap<String, byte[]> wanted = new TreeMap<>();

    /// The paths that differ from [#wanted]. After [#write], the paths that it has changed.
    private final SortedSet<String> changed = new TreeSet<>();

    /// The paths of the [#returnedKeys].
    private final Set<String> returned = new HashSet<>();

    /// Whether the restored files differ from those that the command has seen.
    private boolean hasRestoredAny;

    private final Set<String> blocked = new HashSet<>();
    private String whyBlocked = "";
    private int refusedKeys;
    private Optional<String> whyOutdated = Optional.empty();
    private boolean wasInterrupted;

    /// A problem is logged once while it lasts.
    private Set<String> problems = new HashSet<>();

    private Set<String> earlierProblems = Set.of();

    private KeyFiles(FileJournal journal, Function<String, FileAccess> chosen, Consumer<String> log)
            throws IOException {
        this.prefix = journal.prefix;
        this.chosen = chosen;
        this.log = log;
        this.journal = journal;
        staged = journal.staged;
        tree = new FileTree(journal.directory, journal.access);
        edits = new EditedFiles(journal, log);
        Path scratch = journal.createScratch();
        ordinary = FileAccess.of(scratch);
        Files.delete(scratch);
    }

    /// @param path created if it does not exist
    /// @param prefix the path of a file is the key without this prefix
    /// @param log called with a message for each file that cannot follow its key
    /// @throws RumorException if the directory contains the files of another watch
    public static KeyFiles open(Path path, String prefix, AccessOptions options, Consumer<String> log)
            throws IOException {
        FileJournal journal = FileJournal.open(path, prefix);
        try {
            FileAccess chosen = options.resolve(journal);
            return open(journal, any -> chosen, log);
        } catch (IOException | RuntimeException e) {
            journal.close();
            throw e;
        }
    }

    /// The result owns the journal.
    static KeyFiles open(FileJournal journal, Function<String, FileAccess> chosen, Consumer<String> log)
            throws IOException {
        KeyFiles files = new KeyFiles(journal, chosen, log);
        if (journal.isChanging && !journal.isReloading) {
            files.wasInterrupted = true;
            files.undoInterruptedChange();
        }
        return files;
    }

    private void undoInterruptedChange() throws IOException {
        boolean changesGood = !staged.fallbacks().isEmpty();
        restoreFiles();
        if (changesGood) {
            journal.saveGood();
        }
    }

    /// The cursor of the keys that the files belong to, or an empty string.
    public String cursor() {
        return journal.cursor;
    }

    @Override
    public boolean isUncertain() {
        return wasInterrupted;
    }

    @Override
    public PastAttempts pastAttempts() {
        return journal.attempts;
    }

    @Override
    public Optional<String> goodText(String key) {
        byte[] good = journal.good.getOrDefault(key.substring(prefix.length()), new byte[0]);
        return Optional.of(new String(good, StandardCharsets.UTF_8));
    }

    @Override
    public int refusedKeys() {
        return refusedKeys;
    }

    @Override
    public int blockedFiles() {
        return blocked.size();
    }

    /// The problem of one of the [#blockedFiles].
    String whyBlocked() {
        return whyBlocked;
    }

    @Override
    public boolean isReturn(KeyState next) {
        return next.hadKeys() && staged.isReturn(next.writes());
    }

    @Override
    public SortedSet<String> returnedKeys() {
        return keys(hasRestoredAny ? returned : Set.of());
    }

    @Override
    public void confirmReturn() throws IOException {
        staged.unconfirmed.removeAll(returned);
        journal.saveNotes();
    }

    @Override
    public boolean prepare(KeyState next) throws IOException {
        earlierProblems = problems;
        problems = new HashSet<>();
        blocked.clear();
        changed.clear();
        returned.clear();
        hasRestoredAny = false;
        journal.replaced.clear();
        SortedSet<String> paths = new TreeSet<>(wanted.keySet());
        whyOutdated = Optional.empty();
        keepUnreadable(next.writes());
        wanted = files(next);
        protectJournal();
        paths.addAll(wanted.keySet());
        paths.addAll(journal.good.keySet());
        paths.removeIf(path -> next.writes().isHidden(prefix + path));
        for (String path : paths) {
            attempt(path, () -> compare(path));
        }
        if (next.hadKeys()) {
            followRollouts(next.writes());
        }
        if (changed.isEmpty() && staged.unconfirmed.isEmpty()) {
            forgetWithdrawn();
            journal.saveNotes();
            return false;
        }
        return true;
    }

    /// The journal has copies of the files, and `chmod -R` opens it together with them.
    private void protectJournal() {
        if (wanted.keySet().stream().anyMatch(path -> !chosen.apply(path).equals(FileAccess.NONE))) {
            try {
                FileAccess.PRIVATE_DIRECTORY.applyTo(journal.own);
            } catch (IOException e) {
                report("cannot give " + journal.own + " the mode 700: " + FileWrites.message(e));
            }
        }
    }

    /// The file of a key remains when the right for this key is lost, until the operator deletes the file.
    private void keepUnreadable(KeyWrites writes) {
        journal.good.keySet().removeIf(path -> writes.isHidden(prefix + path) && isMissing(path));
        Stream<String> lost = Stream.concat(journal.good.keySet().stream(), staged.followedPaths().stream())
                .filter(path -> !writes.isReadable(prefix + path) && !isMissing(path))
                .distinct()
                .map(path -> prefix + path);
        ChangeTarget.lostRights(lost)
                .ifPresent(problem -> reportOutdated(problem
                        + "; the files remain until the right returns, or you delete them and restart the watcher"));
    }

    private boolean isMissing(String path) {
        return Files.notExists(tree.file(path));
    }

    @Override
    public Supplier<String> whyOutdated() {
        Supplier<String> other = whyOutdated
                .<Supplier<String>>map(problem -> () -> problem)
                .orElseGet(() -> new LaterEdits(tree, wanted, chosen)::problem);
        return () -> journal.hasMoved() ? whyMoved() : other.get();
    }

    @Override
    public String whyMoved() {
        return journal.whyMoved();
    }

    private void followRollouts(KeyWrites writes) throws IOException {
        Set<String> paths = new HashSet<>(wanted.keySet());
        paths.addAll(journal.good.keySet());
        staged.follow(writes, paths);
        for (KeyValue value : writes.staged().values()) {
            String path = value.key().substring(prefix.length());
            if (paths.contains(path) && !staged.contains(path)) {
                attempt(path, () -> staged.add(path, value, goodVersion(path)));
            }
        }
        staged.fallbacks().keySet().stream().filter(changed::contains).forEach(staged.unconfirmed::add);
    }

    private Version goodVersion(String path) throws IOException {
        byte[] good = journal.good.get(path);
        if (good != null) {
            return Version.own(good);
        }
        byte[] content = tree.read(path);
        return content == null ? Version.ABSENT : new Version(content, false, FileAccess.of(tree.file(path)));
    }

    private void forgetWithdrawn() {
        staged.fallbacks().keySet().stream()
                .filter(path -> !blocked.contains(path))
                .forEach(staged::markReplaced);
    }

    private SortedMap<String, byte[]> files(KeyState state) {
        refusedKeys = 0;
        if (!state.hadKeys()) {
            if (!journal.good.isEmpty()) {
                reportOutdated("the node has no keys with the prefix '" + prefix
                        + "', but it may have lost its data; the files remain until one of these keys is set");
            }
            return new TreeMap<>(journal.good);
        }
        journal.cursor = state.cursor();
        if (journal.isOfJob()) {
            // The FileLayout has checked these paths, which can be absolute.
            SortedMap<String, byte[]> files = new TreeMap<>();
            state.values().forEach((key, value) -> files.put(key.substring(prefix.length()), value));
            return files;
        }
        return FilePaths.of(prefix, state.values(), (key, problem) -> {
            refusedKeys++;
            // The tools of Consul create an empty key for each folder, and no program misses its file.
            boolean isFolder = key.endsWith("/") && Arrays.equals(state.values().get(key), new byte[0]);
            Consumer<String> report = isFolder ? this::report : this::reportOutdated;
            report.accept("cannot write the key '" + key + "' to a file: " + problem);
        });
    }

    private void compare(String path) throws IOException {
        byte[] value = wanted.get(path);
        byte[] good = journal.good.get(path);
        if (value == null && good == null) {
            if (Files.isRegularFile(tree.file(path))) {
                reportKept(path);
            }
            return;
        }
        byte[] content = tree.read(path);
        tree.rememberAccess(path);
        boolean isNewValue = good != null && !Arrays.equals(good, value);
        if (isNewValue || !Arrays.equals(content, value) || !chosen.apply(path).isMetBy(tree.lastAccess(path))) {
            changed.add(path);
        }
    }

    @Override
    public SortedSet<String> write() throws IOException {
        journal.planned.clear();
        tree.forgetMounts();
        for (String path : changed) {
            attempt(path, () -> plan(path));
        }
        changed.removeAll(blocked);
        changed.stream().filter(staged::contains).forEach(staged.unconfirmed::add);
        journal.begin();
        SortedMap<String, Version> fallbacks = staged.fallbacks();
        // A new file can have the name of a directory that contained deleted files.
        for (String path : changed) {
            if (!wanted.containsKey(path) && journal.good.containsKey(path)) {
                attempt(path, () -> release(path, fallbacks.getOrDefault(path, Version.ABSENT)));
            }
        }
        for (String path : changed) {
            byte[] value = wanted.get(path);
            if (value != null) {
                attempt(path, () -> tree.write(path, value, chosen.apply(path).or(tree.lastAccess(path))));
            }
        }
        changed.removeAll(blocked);
        Set<String> paths = new HashSet<>(staged.unconfirmed);
        paths.removeAll(blocked);
        paths.addAll(changed);
        return keys(paths);
    }

    /// The keys whose prepared values are not in the last good version.
    public SortedSet<String> pendingKeys() {
        return keys(changed.stream()
                .filter(path -> !Arrays.equals(journal.good.get(path), wanted.get(path)))
                .toList());
    }

    /// Like [#write], but the files of other keys keep their last good version.
    public void writeOnly(Set<String> keys) throws IOException {
        changed.removeIf(path -> !keys.contains(prefix + path));
        write();
    }

    private SortedSet<String> keys(Collection<String> paths) {
        SortedSet<String> keys = new TreeSet<>();
        paths.forEach(path -> keys.add(prefix + path));
        return keys;
    }

    private void plan(String path) throws IOException {
        byte[] content = tree.read(path);
        byte[] value = wanted.get(path);
        if (value != null) {
            if (journal.good.containsKey(path)) {
                edits.keep(path, content, value);
            } else {
                journal.replaced.put(path, Optional.ofNullable(content));
            }
            journal.planned.put(path, Sha256.hex(value));
            tree.mounts()
                    .processWithOldVersion(tree.file(path))
                    .ifPresent(process -> report("the process " + process + " has mounted an earlier version of "
                            + tree.file(path) + ", and sees no change; restart its container"));
        } else if (content != null && !Arrays.equals(content, journal.good.get(path))) {
            journal.good.remove(path);
            reportKept(path);
        }
    }

    /// Deletes a file of the watcher, or restores the file of another program that a rollout has replaced.
    private void release(String path, Version original) throws IOException {
        byte[] content = tree.read(path);
        byte[] wantedContent = original.isOwn() ? null : original.content();
        edits.keep(path, content, wantedContent);
        if (wantedContent != null) {
            tree.write(path, wantedContent, original.access());
        } else if (content != null) {
            Files.delete(tree.file(path));
        }
    }

    @Override
    public void commit() throws IOException {
        staged.unconfirmed.clear();
        acceptChanges();
    }

    /// Like [#commit] after a failed command, which then runs again at each attempt until it succeeds.
    public void keep() throws IOException {
        staged.unconfirmed.addAll(changed);
        acceptChanges();
    }

    private void acceptChanges() throws IOException {
        SortedMap<String, byte[]> deleted = new TreeMap<>(journal.good);
        deleted.keySet().removeIf(path -> wanted.containsKey(path) || !changed.contains(path));
        staged.markDeleted(deleted);
        forgetWithdrawn();
        for (String path : changed) {
            byte[] value = wanted.get(path);
            if (value == null) {
                journal.good.remove(path);
            } else {
                journal.good.put(path, value);
                attempt(path, () -> tree.rememberAccess(path));
            }
        }
        if (journal.access.size() > MAX_ORDINARY_ACCESS_ENTRIES) {
            journal.access
                    .entrySet()
                    .removeIf(each -> chosen.apply(each.getKey()).or(ordinary).equals(each.getValue()));
        }
        wasInterrupted = false;
        journal.attempts.hasAppliedAny = true;
        journal.finish();
    }

    @Override
    public void restore() throws IOException {
        if (journal.isChanging) {
            restoreFiles();
            journal.finish();
        }
    }

    private void restoreFiles() throws IOException {
        tree.forgetMounts();
        SortedMap<String, Version> fallbacks = staged.fallbacks();
        SortedMap<String, byte[]> previous = new TreeMap<>(journal.good);
        for (Map.Entry<String, Optional<byte[]>> each : journal.replaced.entrySet()) {
            if (fallbacks.getOrDefault(each.getKey(), Version.ABSENT).isOwn()) {
                continue;
            }
            if (each.getValue().isPresent()) {
                previous.put(each.getKey(), each.getValue().get());
            } else {
                attempt(each.getKey(), () -> deleteNewFile(each.getKey()));
            }
        }
        Set<String> untouched = new HashSet<>(blocked);
        untouched.removeAll(changed);
        previous.keySet().removeIf(path -> fallbacks.containsKey(path) && journal.good.containsKey(path));
        replaceWithdrawn(fallbacks);
        restoreAll(previous);
        for (String path : blocked) {
            // The journal has the only copy of such a file, and must not be finished.
            if (!untouched.contains(path)
                    && journal.replaced.getOrDefault(path, Optional.empty()).isPresent()) {
                throw RumorException.failed("cannot restore " + tree.file(path)
                        + "; repair this path, and the next start restores the original content");
            }
        }
    }

    /// Deletions come first, because a restored file can have the name of a directory.
    private void replaceWithdrawn(SortedMap<String, Version> fallbacks) throws IOException {
        List<String> paths = new ArrayList<>(fallbacks.keySet());
        paths.sort(Comparator.comparing(
                path -> fallbacks.getOrDefault(path, Version.ABSENT).content() != null));
        for (String path : paths) {
            attempt(path, () -> replaceWithdrawn(path, fallbacks.getOrDefault(path, Version.ABSENT)));
        }
    }

    private void replaceWithdrawn(String path, Version fallback) throws IOException {
        byte[] content = fallback.content();
        if (content != null && fallback.isOwn()) {
            restoreFile(path, content);
            journal.good.put(path, content);
        } else if (journal.good.containsKey(path)) {
            hasRestoredAny |= !Arrays.equals(tree.read(path), content);
            release(path, fallback);
            journal.good.remove(path);
        }
        staged.markReplaced(path);
        if (staged.unconfirmed.contains(path)) {
            returned.add(path);
        }
    }

    /// The command may have edited a file of the current change. After a restart, only the content shows that the
    /// watcher has written a file. Release 0.2 has saved no hashes.
    private void deleteNewFile(String path) throws IOException {
        byte[] content = tree.read(path);
        if (content == null) {
            return;
        }
        String planned = journal.planned.get(path);
        if (changed.contains(path) || planned == null || planned.equals(Sha256.hex(content))) {
            tree.rememberAccess(path);
            edits.keep(path, content, null);
            Files.delete(tree.file(path));
            hasRestoredAny = true;
        } else {
            reportKept(path);
        }
    }

    @Override
    public void repair() throws IOException {
        if (staged.fallbacks().isEmpty()) {
            tree.forgetMounts();
            restoreAll(journal.good);
        } else {
            journal.begin();
            restore();
        }
    }

    private void restoreAll(SortedMap<String, byte[]> files) throws IOException {
        for (Map.Entry<String, byte[]> each : files.entrySet()) {
            attempt(each.getKey(), () -> restoreFile(each.getKey(), each.getValue()));
        }
    }

    private void restoreFile(String path, byte[] previous) throws IOException {
        byte[] content = tree.read(path);
        // The options may have opened a private file, and must not expose its previous content.
        if (chosen.apply(path).equals(FileAccess.NONE)) {
            tree.rememberAccess(path);
        }
        FileAccess actual = content == null ? chosen.apply(path) : FileAccess.of(tree.file(path));
        if (!Arrays.equals(content, previous) || !tree.lastAccess(path).isMetBy(actual)) {
            edits.keep(path, content, previous);
            tree.write(path, previous, tree.lastAccess(path).or(actual));
            hasRestoredAny = true;
        }
    }

    /// Reports a problem of this path. A full or failing disk concerns all files, so it fails the change.
    private void attempt(String path, FileAction action) throws IOException {
        try {
            action.run();
        } catch (FileSystemException e) {
            if (FileWrites.isDiskFull(e)) {
                throw e;
            }
            blocked.add(path);
            whyBlocked = FileWrites.message(e);
            report("skipped the key '" + prefix + path + "': " + whyBlocked);
        }
    }

    private void reportKept(String path) {
        report("did not delete " + tree.file(path) + ", because another program has written it");
    }

    private void reportOutdated(String problem) {
        whyOutdated = whyOutdated.or(() -> Optional.of(problem));
        report(problem);
    }

    private void report(String problem) {
        if (problems.add(problem) && !earlierProblems.contains(problem)) {
            log.accept(problem);
        }
    }

    @Override
    public void close() throws IOException {
        journal.close();
    }
}
