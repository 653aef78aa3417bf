package dev.rumor.client.cli.files;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.state.InstanceList;
import dev.rumor.client.cli.state.KeyState;
import dev.rumor.client.cli.state.KeyWrites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The [KeyFiles] of a job, which change together or not at all. Any thread can [#close] the set.
/// [FileLayout] explains the names and the paths of the files.
@NullMarked
public final class FileSet implements AutoCloseable {
    private interface Change {
        void run() throws IOException;
    }

    private final FileLayout chosenLayout;

    /// With the real paths from the time of the opening.
    private final FileLayout layout;

    private final Map<FileLayout.Rule, FileAccess> access = new ConcurrentHashMap<>();
    private final FurtherDirectories further;
    private final Consumer<String> log;
    private final FileTree tree;

    /// The files of other programs that the job has replaced since [#forgetOriginals].
    private final FileCopies originals;

    private final SortedSet<String> changed = new TreeSet<>();

    /// The contents and the names of the installed files, by path.
    private Map<String, byte[]> wanted = Map.of();

    private Map<String, String> wantedNames = Map.of();
    private List<String> unusedRules = List.of();
    private volatile FileJournal journal;
    private KeyFiles files;

    /// From the last commit, so that an update without a change does not accept an edit.
    private Optional<LaterEdits> laterEdits = Optional.empty();

    /// After a failed write of the journal, only the disk knows the last good version.
    private boolean mustReopen;

    private boolean isClosed;

    /// Undoes an interrupted change, unless its reload has begun.
    public FileSet(FileLayout chosenLayout, String job, Consumer<String> log) throws IOException {
        this.chosenLayout = chosenLayout;
        this.log = log;
        layout = chosenLayout.resolved();
        journal = FileJournal.open(chosenLayout.directory(), FileJournal.JOB + job + "/");
        tree = new FileTree(journal.directory, new HashMap<>());
        originals = new FileCopies(journal.own.resolve("originals"));
        further = new FurtherDirectories(chosenLayout, layout, log);
        try {
            resolveAccess();
            further.openKnown(journal);
            files = openFiles();
            further.openWanted(journal);
        } catch (IOException | RuntimeException e) {
            further.close();
            journal.close();
            throw e;
        }
    }

    private void resolveAccess() throws IOException {
        List<FileLayout.Rule> rules = new ArrayList<>(layout.rules());
        rules.add(layout.mainRule());
        for (FileLayout.Rule rule : rules) {
            access.put(rule, AccessOptions.of(rule.mode(), rule.owner()).resolve(journal));
        }
    }

    /// A file at the path of earlier settings keeps its access, because another rule has chosen it.
    private FileAccess chosenAccess(String path) {
        String name = wantedNames.getOrDefault(path, lastName(path));
        return layout.pathOf(name).equals(path)
                ? access.getOrDefault(layout.ruleOf(name), FileAccess.NONE)
                : FileAccess.NONE;
    }

    private String lastName(String path) {
        return journal.names.getOrDefault(path, path);
    }

    private KeyFiles openFiles() throws IOException {
        if (journal.isChanging) {
            journal.attempts.failedKeys.addAll(journal.paths());
            if (!journal.isReloading) {
                previous().moveBack();
            }
        }
        return KeyFiles.open(journal, this::chosenAccess, log);
    }

    /// Call this before the reload. If this process ends before the change does, the installed files stay, because the
    /// program may be starting with them. The last good version remains available.
    public synchronized void keepIfInterrupted() throws IOException {
        ensureOpen();
        if (journal.isChanging) {
            journal.isReloading = true;
            journal.saveNotes();
        }
    }

    /// Call this before other files replace those that an interrupted reload has left.
    private void undoKeptChange() throws IOException {
        if (journal.isReloading) {
            journal.isReloading = false;
            journal.saveNotes();
            files = openFiles();
        }
    }

    /// Reads the files of the job and these further paths, and changes nothing.
    public static Map<String, byte[]> read(Path directory, Set<String> further) throws IOException {
        Set<String> paths = new TreeSet<>(further);
        paths.addAll(FileJournal.readGood(directory).keySet());
        FileTree tree = new FileTree(FilePaths.real(directory), new HashMap<>());
        Map<String, byte[]> found = new TreeMap<>();
        for (String path : paths) {
            Optional.ofNullable(tree.read(path)).ifPresent(content -> found.put(path, content));
        }
        return found;
    }

    /// Like [FileLayout#place], with the paths that the job has used last.
    public static Map<String, byte[]> placeAsInstalled(Path directory, Map<String, byte[]> byName) throws IOException {
        Map<String, String> names = FileJournal.readNames(directory);
        Map<String, String> paths = new HashMap<>();
        FileJournal.readGood(directory).keySet().forEach(path -> paths.put(names.getOrDefault(path, path), path));
        Map<String, byte[]> byPath = new TreeMap<>();
        byName.forEach((name, content) -> byPath.put(paths.getOrDefault(name, name), content));
        return byPath;
    }

    public synchronized Path directory() {
        return journal.directory;
    }

    /// Only this user can enter it.
    public synchronized Path privateDirectory() {
        return journal.own;
    }

    /// Whether a chosen path no longer names the directory that this set has opened. Each change then fails, until
    /// the caller opens a new set. This method is cheap, and does not wait for a change.
    public boolean hasMoved() {
        return !whyMoved().isEmpty();
    }

    private String whyMoved() {
        if (!chosenLayout.resolved().equals(layout) && !journal.hasMoved()) {
            return "a directory of the job has become another directory";
        }
        return Stream.concat(Stream.of(journal), further.journals().stream())
                .map(FileJournal::whyMoved)
                .filter(problem -> !problem.isEmpty())
                .findFirst()
                .orElse("");
    }

    private void requireUnmoved() throws IOException {
        String problem = whyMoved();
        if (!problem.isEmpty()) {
            throw new IOException(problem);
        }
    }

    /// By name.
    public synchronized Map<String, byte[]> lastGood() {
        Map<String, byte[]> byName = new TreeMap<>();
        journal.good.forEach((path, content) -> byName.put(lastName(path), content));
        return byName;
    }

    /// The paths of which the program may have another version than the directory.
    public synchronized SortedSet<String> unconfirmed() {
        SortedSet<String> paths = new TreeSet<>(changed);
        paths.addAll(journal.attempts.failedKeys);
        return paths;
    }

    /// See [ChangeTarget#whyOutdated].
    public synchronized Supplier<String> laterEdits() {
        return laterEdits.orElseGet(this::watchForEdits)::problem;
    }

    private LaterEdits watchForEdits() {
        return new LaterEdits(tree, journal.good, this::chosenAccess);
    }

    /// Writes the files that differ. Call [#commit] or [#restore] next; after an exception, call [#restore].
    ///
    /// @param contents by name
    public synchronized void install(Map<String, byte[]> contents) throws IOException {
        ensureOpen();
        List<String> unused = layout.unusedRules(contents.keySet());
        unused.stream().filter(each -> !unusedRules.contains(each)).forEach(log);
        unusedRules = unused;
        wantedNames = layout.namesByPath(contents.keySet());
        Map<String, byte[]> byPath = new TreeMap<>();
        wantedNames.forEach((path, name) -> byPath.put(path, contents.get(name)));
        noteNewPaths();
        write(byPath);
    }

    /// Like [#install], but each file keeps the path that it has, also after a change of the settings.
    public synchronized void installLastGood() throws IOException {
        ensureOpen();
        wantedNames = Map.of();
        write(new TreeMap<>(journal.good));
    }

    /// A private file stays private when new settings move it.
    private void noteNewPaths() throws IOException {
        Map<String, String> lastPaths = new HashMap<>();
        journal.good.keySet().forEach(path -> lastPaths.put(lastName(path), path));
        for (Map.Entry<String, String> each : wantedNames.entrySet()) {
            if (!journal.good.containsKey(each.getKey())) {
                noteName(each.getKey(), each.getValue());
                String last = lastPaths.get(each.getValue());
                if (last != null && Files.isRegularFile(tree.file(last), LinkOption.NOFOLLOW_LINKS)) {
                    journal.access.put(each.getKey(), FileAccess.of(tree.file(last)));
                }
            }
        }
    }

    private void noteName(String path, String name) {
        if (path.equals(name)) {
            journal.names.remove(path);
        } else {
            journal.names.put(path, name);
        }
    }

    private void write(Map<String, byte[]> contents) throws IOException {
        requireUnmoved();
        wanted = contents;
        SortedMap<String, byte[]> values = new TreeMap<>();
        contents.forEach((path, content) -> values.put(journal.prefix + path, content));
        KeyState state = new KeyState("", values, true, "", "", 0, KeyWrites.NONE, InstanceList.NONE);
        if (journal.isReloading && isOnDisk(contents)) {
            Map<String, Optional<byte[]>> replaced = new TreeMap<>(journal.replaced);
            prepare(state);
            journal.replaced.putAll(replaced);
            requireAll();
            return;
        }
        undoKeptChange();
        boolean differs = prepare(state);
        requireAll();
        for (String path : contents.keySet()) {
            if (!journal.good.containsKey(path) && tree.read(path) != null) {
                Files.copy(tree.file(path), originals.reserve(path), StandardCopyOption.COPY_ATTRIBUTES);
                // The copy inherits the default ACL of its directory.
                FileAccess original = FileAccess.of(tree.file(path));
                new FileAccess(FileAccess.UNSET, FileAccess.UNSET, original.mode(), original.acl())
                        .applyTo(originals.of(path));
            }
        }
        if (differs) {
            previous().link(files.pendingKeys().stream().map(this::pathOfKey).toList());
            files.write().forEach(key -> changed.add(pathOfKey(key)));
            requireAll();
        }
    }

    /// On a full disk, the commands must still be able to return the program to the restored files.
    private boolean prepare(KeyState state) throws IOException {
        try {
            return files.prepare(state);
        } catch (IOException e) {
            if (!isOnDisk(wanted) || !wanted.keySet().equals(journal.good.keySet())) {
                throw e;
            }
            return false;
        }
    }

    private boolean isOnDisk(Map<String, byte[]> contents) throws IOException {
        Set<String> paths = journal.paths();
        paths.addAll(contents.keySet());
        for (String path : paths) {
            if (!Arrays.equals(tree.read(path), contents.get(path))) {
                return false;
            }
        }
        return true;
    }

    private void requireAll() throws IOException {
        if (files.blockedFiles() > 0) {
            throw new IOException(files.whyBlocked());
        }
    }

    private PreviousFiles previous() {
        return new PreviousFiles(journal, further, tree, log);
    }

    private String pathOfKey(String key) {
        return key.substring(journal.prefix.length());
    }

    /// The installed files become the last good version, including those that already had the right content.
    ///
    /// @param isConfirmed whether the program has taken them
    public synchronized void commit(boolean isConfirmed) throws IOException {
        requireUnmoved();
        finish(() -> {
            wantedNames.forEach(this::noteName);
            if (journal.isChanging
                    || !unconfirmed().isEmpty()
                    || !journal.good.keySet().containsAll(wanted.keySet())) {
                if (isConfirmed) {
                    journal.attempts.clearFailures();
                } else {
                    saveUnconfirmed();
                }
                journal.good.putAll(wanted);
                files.commit();
            }
            journal.names.keySet().retainAll(journal.good.keySet());
            laterEdits = Optional.of(watchForEdits());
            further.releaseUnused(journal);
        });
    }

    /// Returns to the last good version.
    ///
    /// @param wasReloaded whether the program may have taken the installed files
    public synchronized void restore(boolean wasReloaded) throws IOException {
        finish(() -> {
            journal.isReloading = false;
            if (journal.isChanging) {
                previous().moveBack();
            }
            if (wasReloaded) {
                saveUnconfirmed();
            }
            files.restore();
        });
    }

    private void saveUnconfirmed() throws IOException {
        journal.attempts.failedKeys.addAll(changed);
        journal.saveNotes();
    }

    private void finish(Change change) throws IOException {
        ensureOpen();
        try {
            change.run();
            previous().clear();
        } catch (IOException | RumorException e) {
            mustReopen = true;
            ensureOpen();
            throw e;
        } finally {
            changed.clear();
            wantedNames = Map.of();
        }
    }

    private void ensureOpen() throws IOException {
        if (isClosed) {
            throw new CancellationException();
        }
        if (mustReopen) {
            requireUnmoved();
            journal.close();
            journal = FileJournal.open(journal.chosenPath, journal.prefix);
            journal.isReloading = false;
            files = openFiles();
            mustReopen = false;
        }
    }

    public synchronized void forgetOriginals() throws IOException {
        ensureOpen();
        originals.clear();
    }

    /// Gives other programs the files back that the job has replaced since [#forgetOriginals].
    public synchronized void restoreOriginals() throws IOException {
        finish(() -> {
            undoKeptChange();
            tree.forgetMounts();
            for (String path : List.copyOf(journal.good.keySet())) {
                Path original = originals.of(path);
                if (Files.exists(original)) {
                    byte[] content = Files.readAllBytes(original);
                    new EditedFiles(journal, log).keep(path, tree.read(path), content);
                    tree.write(path, content, FileAccess.of(original));
                    journal.good.remove(path);
                    changed.add(path);
                }
            }
            if (!changed.isEmpty()) {
                laterEdits = Optional.empty();
                saveUnconfirmed();
                journal.finish();
            }
        });
    }

    /// Undoes an unfinished change unless its reload has begun, because the program may start before the job. Later
    /// changes throw a [CancellationException].
    @Override
    public synchronized void close() throws IOException {
        try {
            if (!isClosed && journal.isChanging && !journal.isReloading) {
                restore(true);
            }
        } finally {
            isClosed = true;
            further.close();
            journal.close();
        }
    }
}
