package dev.rumor.history;

import dev.rumor.net.RateLimitedLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The files of the history. Each batch of revisions becomes a file, and files are merged when they are too many
/// or too large. One thread uses this class at a time, and never the event loop.
final class HistoryStore {

    private static final int MAX_FILES = 48;
    private static final int MAX_CHECKPOINTS = 16;

    interface Task<T> {
        T run() throws IOException;
    }

    private final HistoryMedium medium;
    private final Purges purges;
    private final int values;
    private final long maxBytes;
    private final RateLimitedLog warnings;
    private final RateLimitedLog delays;
    private final List<HistoryFile> files = new ArrayList<>();
    private final List<Long> checkpoints = new ArrayList<>();

    /// Sorted. These revisions remain here while the disk refuses them, and so does their checkpoint.
    private List<Revisions> waiting = List.of();

    private OptionalLong waitingCheckpoint = OptionalLong.empty();
    private long waitingMemory;
    private boolean hasUnsavedChanges;
    private long lastNumber;
    private long horizon;
    private volatile boolean isStopping;

    HistoryStore(HistoryMedium medium, HistoryOptions options, Purges purges) {
        this.medium = medium;
        this.purges = purges;
        this.values = Math.max(1, options.values());
        this.maxBytes = Math.min(options.maxBytes(), medium.capacity());
        this.warnings = new RateLimitedLog(options.log()::warn, System::nanoTime);
        this.delays = new RateLimitedLog(options.log()::warn, System::nanoTime);
    }

    /// Returns whether there was a valid manifest. Without it, the store uses all files that it finds.
    boolean open() throws IOException {
        Map<String, Long> found = medium.sizes();
        Optional<HistoryManifest> manifest =
                found.containsKey(HistoryManifest.NAME) ? HistoryManifest.read(medium) : Optional.empty();
        Map<Long, Long> sizes = new TreeMap<>();
        found.forEach((name, size) -> numberOf(name).ifPresent(number -> sizes.put(number, size)));
        manifest.map(HistoryManifest::sizes).orElse(sizes).forEach((number, size) -> {
            files.add(new HistoryFile(medium, number, size));
            lastNumber = Math.max(lastNumber, number);
        });
        if (manifest.isPresent()) {
            horizon = manifest.get().horizon();
            checkpoints.addAll(manifest.get().checkpoints());
        } else if (!found.isEmpty()) {
            lost("the file " + HistoryManifest.NAME + " is damaged or missing");
        }
        deleteUnusedFiles();
        return manifest.isPresent();
    }

    private static Optional<Long> numberOf(String name) {
        return name.matches(HistoryMedium.PREFIX + "-[1-9][0-9]{0,17}")
                ? Optional.of(Long.parseLong(name.substring(name.indexOf('-') + 1)))
                : Optional.empty();
    }

    private void deleteUnusedFiles() throws IOException {
        List<String> used = files.stream().map(HistoryFile::name).toList();
        for (String name : medium.sizes().keySet()) {
            if (!used.contains(name) && numberOf(name).isPresent()) {
                medium.delete(name);
            }
        }
    }

    /// Runs a task, and repeats it without each damaged part that it finds.
    <T> T run(Task<T> task) throws IOException {
        while (true) {
            try {
                return task.run();
            } catch (HistoryFile.DamageException damage) {
                lost(String.valueOf(damage.getMessage()));
            } finally {
                medium.release();
            }
        }
    }

    // --- gaps

    long horizon() {
        return horizon;
    }

    void raiseHorizon(long millis) {
        horizon = Math.max(horizon, millis);
    }

    void lost(String reason) {
        raiseHorizon(System.currentTimeMillis());
        warnings.log("the history of the keys has a gap: " + reason);
    }

    boolean hasCheckpoint(long id) {
        return checkpoints.contains(id);
    }

    void addCheckpoint(long id) {
        waitingCheckpoint = waiting.isEmpty() ? OptionalLong.empty() : OptionalLong.of(id);
        if (waitingCheckpoint.isPresent()) {
            return;
        }
        checkpoints.removeIf(each -> each == id);
        checkpoints.add(id);
        if (checkpoints.size() > MAX_CHECKPOINTS) {
            checkpoints.removeFirst();
        }
    }

    private void saveManifest(boolean syncs) throws IOException {
        Map<Long, Long> sizes = new TreeMap<>();
        files.forEach(each -> sizes.put(each.number(), each.size()));
        new HistoryManifest(horizon, checkpoints, sizes).write(medium, syncs);
    }

    // --- reading

    int values() {
        return values;
    }

    /// @param unwritten sorted; the result contains copies of them
    Revisions.Source read(String from, List<Revisions> unwritten) throws IOException {
        List<Revisions.Source> sources = sources(files, from);
        Stream<Revisions> later = waiting.stream().filter(each -> each.key().compareTo(from) >= 0);
        sources.add(Revisions.Source.of(later.map(Revisions::copy).iterator()));
        sources.add(Revisions.Source.of(unwritten.stream().map(Revisions::copy).iterator()));
        return changing(MergedRevisions.of(sources), purges::applyTo);
    }

    private static List<Revisions.Source> sources(List<HistoryFile> some, String from) throws IOException {
        List<Revisions.Source> sources = new ArrayList<>();
        for (HistoryFile each : some) {
            sources.add(each.from(from));
        }
        return sources;
    }

    private static Revisions.Source changing(Revisions.Source source, Consumer<Revisions> change) {
        return () -> {
            Revisions next = source.next();
            if (next != null) {
                change.accept(next);
            }
            return next;
        };
    }

    // --- writing

    /// Takes a batch for the next [#save].
    ///
    /// @param maxMemory earlier batches that the disk still refuses are dropped if all of them together need more
    void add(List<Revisions> sorted, long memory, long maxMemory) throws IOException {
        save();
        if (!waiting.isEmpty() && !sorted.isEmpty() && waitingMemory + memory > maxMemory) {
            lost("the disk has refused more writes than can wait in memory");
            endWaiting();
        }
        waiting = waiting.isEmpty() ? sorted : combine(waiting, sorted);
        waitingMemory += memory;
        hasUnsavedChanges = true;
    }

    private static List<Revisions> combine(List<Revisions> older, List<Revisions> newer) throws IOException {
        Revisions.Source both = MergedRevisions.of(
                List.of(Revisions.Source.of(older.iterator()), Revisions.Source.of(newer.iterator())));
        List<Revisions> all = new ArrayList<>();
        for (Revisions each = both.next(); each != null; each = both.next()) {
            all.add(each);
        }
        return all;
    }

    private void endWaiting() {
        waiting = List.of();
        waitingMemory = 0;
        waitingCheckpoint.ifPresent(this::addCheckpoint);
    }

    /// A failure loses nothing yet. If the node stops before a later call succeeds, the checkpoint is missing.
    void save() throws IOException {
        if (!hasUnsavedChanges) {
            return;
        }
        try {
            if (!waiting.isEmpty()) {
                mergeIfNeeded(); // the files must stop growing if a merge fails
                files.add(write(changing(Revisions.Source.of(waiting.iterator()), this::limit)));
                endWaiting();
            }
            saveManifest(false);
            mergeIfNeeded();
            hasUnsavedChanges = false;
        } catch (HistoryFile.DamageException damage) {
            throw damage;
        } catch (IOException failed) {
            delays.log("cannot write the history of the keys, and will try again: " + failed.getMessage());
        }
    }

    /// A key with large values keeps fewer of them, so that it leaves room for the others.
    private void limit(Revisions key) {
        key.keepNewest(values);
        purges.applyTo(key);
        long bytes = 0;
        for (int k = key.all().size() - 1; k >= 0; k--) {
            bytes += RevisionCodec.size(key.key(), key.all().get(k));
            if (bytes > maxBytes / 4) {
                raiseHorizon(key.lastRecreation(k));
                key.removeValue(k);
                key.keepNewest(key.all().size() - k);
                return;
            }
        }
    }

    private HistoryFile write(Revisions.Source source) throws IOException {
        HistoryFile file = new HistoryFile(medium, ++lastNumber, 0);
        try {
            medium.delete(file.name());
            file.write(source);
            return file;
        } catch (IOException | RuntimeException failed) {
            medium.delete(file.name());
            throw failed;
        }
    }

    private void mergeIfNeeded() throws IOException {
        if (isStopping) {
            return;
        }
        try {
            if (files.stream().mapToLong(HistoryFile::size).sum() > maxBytes) {
                shrink();
            } else if (files.size() > MAX_FILES) {
                files.sort(Comparator.comparingLong(HistoryFile::size));
                List<HistoryFile> smallest = List.copyOf(files.subList(0, files.size() - MAX_FILES / 4));
                replace(smallest, write(merged(smallest)));
            }
        } catch (CancellationException stopping) {
            deleteUnusedFiles();
        }
    }

    private void shrink() throws IOException {
        HistoryShrinker shrinker = new HistoryShrinker();
        Revisions.Source all = merged(files);
        for (Revisions each = all.next(); each != null; each = all.next()) {
            shrinker.count(each);
        }
        shrinker.divide(maxBytes);
        HistoryFile smaller = write(changing(merged(files), shrinker::shrink));
        raiseHorizon(shrinker.horizon());
        replace(List.copyOf(files), smaller);
    }

    private Revisions.Source merged(List<HistoryFile> some) throws IOException {
        return changing(MergedRevisions.of(sources(some, "")), key -> {
            if (isStopping) {
                throw new CancellationException();
            }
            limit(key);
        });
    }

    /// Syncs, because the record log cannot restore the content of the old files.
    private void replace(List<HistoryFile> old, HistoryFile merged) throws IOException {
        medium.sync(merged.name());
        files.removeAll(old);
        files.add(merged);
        saveManifest(true);
        deleteUnusedFiles();
    }

    /// Rewrites each file that contains a purged value of this key, or a damaged part that could contain one.
    /// Deletes the file if that fails, because the values must go even if the disk is full.
    void scrub(String key) throws IOException {
        waiting.forEach(purges::applyTo);
        Map<String, Long> sizes = medium.sizes();
        for (HistoryFile file : List.copyOf(files)) {
            try {
                Revisions found = file.from(key).next();
                if (found != null && purges.applyTo(found) || sizes.getOrDefault(file.name(), 0L) > file.size()) {
                    replace(List.of(file), write(merged(List.of(file))));
                }
            } catch (HistoryFile.DamageException damage) {
                throw damage;
            } catch (IOException failed) {
                lost("cannot rewrite " + file.name() + " for a purge: " + failed.getMessage());
                files.remove(file);
            }
        }
        deleteUnusedFiles();
    }

    void deleteAll() throws IOException {
        files.clear();
        medium.delete(HistoryManifest.NAME);
        deleteUnusedFiles();
    }

    /// Cancels the current merge and all later ones. Any thread can call this method.
    void stopMerging() {
        isStopping = true;
    }
}
