package dev.rumor.client.cli.watch;

import dev.rumor.client.RumorException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// The [KeyFiles] of a job, which change together or not at all. Any thread can [#close] the set.
@NullMarked
public final class FileSet implements AutoCloseable {
    private interface Change {
        void run() throws IOException;
    }

    private final AccessOptions access;
    private final Consumer<String> log;
    private final FileTree tree;

    /// Hard links to the files that the current change replaces, so that an undo needs no free space.
    private final FileCopies previous;

    /// The files of other programs that the job has replaced since [#forgetOriginals].
    private final FileCopies originals;

    private final SortedSet<String> changed = new TreeSet<>();
    private Map<String, byte[]> wanted = Map.of();
    private volatile FileJournal journal;
    private KeyFiles files;

    /// After a failed write of the journal, only the disk knows the last good version.
    private boolean mustReopen;

    private boolean isClosed;

    /// Undoes an interrupted change.
    public FileSet(Path directory, String job, AccessOptions access, Consumer<String> log) throws IOException {
        this.access = access;
        this.log = log;
        journal = FileJournal.open(directory, FileJournal.JOB + job + "/");
        tree = new FileTree(journal.directory, new HashMap<>());
        previous = new FileCopies(journal.own.resolve("previous"));
        originals = new FileCopies(journal.own.resolve("originals"));
        files = openFiles();
    }

    private KeyFiles openFiles() throws IOException {
        if (journal.isChanging) {
            moveBack();
            journal.attempts.failedKeys.addAll(journalPaths());
        }
        return KeyFiles.open(journal, access, log);
    }

    /// Reads the files of the job and these further paths, and changes nothing.
    public static Map<String, byte[]> read(Path directory, Set<String> further) throws IOException {
        Set<String> paths = new TreeSet<>(further);
        paths.addAll(FileJournal.readGood(directory).keySet());
        FileTree tree = new FileTree(directory, new HashMap<>());
        Map<String, byte[]> found = new TreeMap<>();
        for (String path : paths) {
            Optional.ofNullable(tree.read(path)).ifPresent(content -> found.put(path, content));
        }
        return found;
    }

    public synchronized Path directory() {
        return journal.directory;
    }

    /// Only this user can enter it.
    public synchronized Path privateDirectory() {
        return journal.own;
    }

    /// Whether the chosen path no longer names the directory of this set. Each change then fails, until the caller
    /// opens a new set. This method is cheap, and does not wait for a change.
    public boolean hasMoved() {
        return journal.hasMoved();
    }

    private void requireUnmoved() throws IOException {
        String problem = journal.whyMoved();
        if (!problem.isEmpty()) {
            throw new IOException(problem);
        }
    }

    public synchronized Map<String, byte[]> lastGood() {
        return new TreeMap<>(journal.good);
    }

    /// The paths of which the program may have another version than the directory.
    public synchronized SortedSet<String> unconfirmed() {
        SortedSet<String> paths = new TreeSet<>(changed);
        paths.addAll(journal.attempts.failedKeys);
        return paths;
    }

    /// See [ChangeTarget#whyOutdated].
    public synchronized Supplier<String> laterEdits() {
        return new LaterEdits(tree, journal.good)::problem;
    }

    /// Writes the files that differ. Call [#commit] or [#restore] next; after an exception, call [#restore].
    public synchronized void install(Map<String, byte[]> contents) throws IOException {
        ensureOpen();
        requireUnmoved();
        wanted = contents;
        SortedMap<String, byte[]> values = new TreeMap<>();
        contents.forEach((path, content) -> values.put(journal.prefix + path, content));
        boolean differs = prepare(new KeyState("", values, true, "", "", 0));
        requireAll();
        for (String path : contents.keySet()) {
            if (!journal.good.containsKey(path) && tree.read(path) != null) {
                Files.copy(tree.file(path), originals.reserve(path), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        if (differs) {
            linkPrevious();
            files.write().forEach(key -> changed.add(key.substring(journal.prefix.length())));
            requireAll();
        }
    }

    /// On a full disk, the commands must still be able to return the program to the restored files.
    private boolean prepare(KeyState state) throws IOException {
        try {
            return files.prepare(state);
        } catch (IOException e) {
            for (String path : journalPaths()) {
                if (!Arrays.equals(tree.read(path), wanted.get(path))) {
                    throw e;
                }
            }
            if (!wanted.keySet().equals(journal.good.keySet())) {
                throw e;
            }
            return false;
        }
    }

    private void requireAll() throws IOException {
        if (files.blockedFiles() > 0) {
            throw new IOException(files.whyBlocked());
        }
    }

    private void linkPrevious() throws IOException {
        previous.clear();
        for (String key : files.pendingKeys()) {
            String path = key.substring(journal.prefix.length());
            try {
                Files.createLink(previous.reserve(path), tree.file(path));
            } catch (FileSystemException e) {
                // A new file needs no link, and the journal restores a file of another file system.
                if (FileWrites.isDiskFull(e)) {
                    throw e;
                }
            }
        }
    }

    private Set<String> journalPaths() {
        Set<String> paths = new TreeSet<>(journal.good.keySet());
        paths.addAll(journal.replaced.keySet());
        return paths;
    }

    private void moveBack() {
        for (String path : journalPaths()) {
            try {
                byte[] content = tree.read(path);
                if (Files.exists(FileWrites.temporary(tree.file(path)))) {
                    Files.delete(FileWrites.temporary(tree.file(path)));
                }
                if (Files.exists(previous.of(path))) {
                    Files.move(previous.of(path), tree.file(path), StandardCopyOption.ATOMIC_MOVE);
                } else if (content != null
                        && Optional.empty().equals(journal.replaced.get(path))
                        && KeyState.hash(content).equals(journal.planned.get(path))) {
                    Files.delete(tree.file(path));
                }
            } catch (IOException blocked) {
                // KeyFiles restores the file from the journal, or reports the problem.
            }
        }
    }

    /// The installed files become the last good version, including those that already had the right content.
    ///
    /// @param isConfirmed whether the program has taken them
    public synchronized void commit(boolean isConfirmed) throws IOException {
        requireUnmoved();
        finish(() -> {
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
        });
    }

    /// Returns to the last good version.
    ///
    /// @param wasReloaded whether the program may have taken the installed files
    public synchronized void restore(boolean wasReloaded) throws IOException {
        finish(() -> {
            if (journal.isChanging) {
                moveBack();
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
            previous.clear();
        } catch (IOException | RumorException e) {
            mustReopen = true;
            ensureOpen();
            throw e;
        } finally {
            changed.clear();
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
            for (String path : lastGood().keySet()) {
                Path original = originals.of(path);
                if (Files.exists(original)) {
                    tree.read(path);
                    tree.write(path, Files.readAllBytes(original), FileAccess.of(original));
                    journal.good.remove(path);
                    changed.add(path);
                }
            }
            if (!changed.isEmpty()) {
                saveUnconfirmed();
                journal.finish();
            }
        });
    }

    /// Undoes an unfinished change, because the program may start before the job. Later changes throw a
    /// [CancellationException].
    @Override
    public synchronized void close() throws IOException {
        try {
            if (!isClosed && journal.isChanging) {
                restore(true);
            }
        } finally {
            isClosed = true;
            journal.close();
        }
    }
}
