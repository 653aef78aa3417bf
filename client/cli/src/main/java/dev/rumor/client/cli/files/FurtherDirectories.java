package dev.rumor.client.cli.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// The directories that a job owns in addition to its main directory.
///
/// The journal of the main directory has the files of all directories, so one write of it commits a change. Each
/// further directory has an empty [FileJournal], which locks out other jobs and watchers, also those of earlier
/// releases. The job keeps a directory that its settings no longer name until it has removed its files there.
@NullMarked
final class FurtherDirectories implements AutoCloseable {

    /// This file has the name of the job, and the path of its main directory.
    private static final String MAIN = "main";

    private final FileLayout chosen;
    private final List<Path> wanted;
    private final Consumer<String> log;

    /// By real path.
    private final Map<Path, FileJournal> owned = new ConcurrentHashMap<>();

    FurtherDirectories(FileLayout chosen, FileLayout resolved, Consumer<String> log) {
        this.chosen = chosen;
        this.wanted = resolved.furtherDirectories();
        this.log = log;
    }

    /// Opens the directories in which the job can have files. Call this before an interrupted change is undone.
    void openKnown(FileJournal main) throws IOException {
        for (Path directory : List.copyOf(main.directories.keySet())) {
            if (wanted.contains(directory)
                    || !directory.equals(main.directory) && readMark(directory).equals(mark(main))) {
                open(main, directory);
            } else {
                abandon(main, directory, "the job no longer owns this directory");
            }
        }
    }

    /// Opens the directories of the settings.
    void openWanted(FileJournal main) throws IOException {
        for (Map.Entry<Path, Path> known : Map.copyOf(main.directories).entrySet()) {
            // An earlier release of the program still needs its files.
            if (!wanted.contains(known.getKey()) && chosen.furtherDirectories().contains(known.getValue())) {
                abandon(main, known.getKey(), known.getValue() + " has become another directory");
            }
        }
        for (Path path : chosen.furtherDirectories()) {
            Path directory = FilePaths.real(path);
            if (wanted.contains(directory)) {
                if (!path.equals(main.directories.put(directory, path))) {
                    main.saveNotes();
                }
                open(main, directory);
            }
        }
    }

    private void open(FileJournal main, Path directory) throws IOException {
        if (owned.containsKey(directory)) {
            return;
        }
        FileJournal journal = FileJournal.open(directory, main.prefix);
        owned.put(directory, journal);
        String mark = readMark(directory);
        if (!mark.equals(mark(main))) {
            if (!journal.isChanging) {
                journal.finish();
            }
            FileWrites.replacePrivately(journal.own.resolve(MAIN), mark(main).getBytes(StandardCharsets.UTF_8));
            if (mark.startsWith(main.prefix + "\n")) {
                log.accept("left the files in " + mark.substring(main.prefix.length() + 1)
                        + ", the previous directory of the job");
            }
        }
        if (!journal.good.isEmpty()) {
            log.accept(directory + " was the main directory of the job; delete " + journal.own
                    + ", and the files that the program no longer needs");
        }
    }

    private static String mark(FileJournal main) {
        return main.prefix + "\n" + main.chosenPath;
    }

    private static String readMark(Path directory) throws IOException {
        Path file = directory.resolve(FilePaths.RESERVED).resolve(MAIN);
        return Files.isReadable(file) ? Files.readString(file) : "";
    }

    private void abandon(FileJournal main, Path directory, String reason) throws IOException {
        List<String> paths = pathsIn(main, directory);
        if (!paths.isEmpty()) {
            if (Files.exists(directory)) {
                log.accept("left the files in " + directory + ", because " + reason);
            }
            main.forget(paths);
        }
        release(main, directory);
    }

    /// A file below the main directory needs no further directory.
    private static List<String> pathsIn(FileJournal main, Path directory) {
        return main.paths().stream()
                .filter(path -> innermost(main.directories.keySet(), Path.of(path))
                        .filter(directory::equals)
                        .isPresent())
                .toList();
    }

    private static Optional<Path> innermost(Collection<Path> directories, Path file) {
        return directories.stream().filter(file::startsWith).max(Comparator.comparing(Path::getNameCount));
    }

    /// Call this between two changes.
    void releaseUnused(FileJournal main) throws IOException {
        for (Path directory : List.copyOf(owned.keySet())) {
            if (!wanted.contains(directory) && pathsIn(main, directory).isEmpty()) {
                release(main, directory);
            }
        }
    }

    private void release(FileJournal main, Path directory) throws IOException {
        try (FileJournal journal = owned.remove(directory)) {
            if (journal != null && journal.paths().isEmpty()) {
                new FileCopies(journal.own).deleteAll();
            }
        }
        main.directories.remove(directory);
        main.saveNotes();
    }

    /// A hard link needs a place in the file system of its file.
    Path privateDirectoryFor(FileJournal main, Path file) {
        return innermost(owned.keySet(), file)
                .filter(directory -> !file.startsWith(main.directory) || directory.startsWith(main.directory))
                .orElse(main.directory)
                .resolve(FilePaths.RESERVED);
    }

    List<FileJournal> journals() {
        return List.copyOf(owned.values());
    }

    @Override
    public void close() throws IOException {
        for (FileJournal each : owned.values()) {
            each.close();
        }
    }
}
