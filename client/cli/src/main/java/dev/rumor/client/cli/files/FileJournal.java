package dev.rumor.client.cli.files;

import dev.rumor.client.RumorException;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// The state of `rumor watch --write` that survives a restart, in the subdirectory `.rumor-watch`. The maps of files
/// have the paths of the [FileTree] as their keys.
///
/// Release 0.2 reads the file `last-good`, and would take a new type of line for a file. So all other state is in
/// the file `notes`.
@NullMarked
final class FileJournal implements AutoCloseable {

    /// The prefix of a job is this text, its name and `/`.
    static final String JOB = "job:";

    private static final String COMPLETE = "complete";
    private static final String INCOMPLETE = "incomplete";
    private static final String NO_FILE = "-";
    private static final String ACCESS = "access/";
    private static final String PLANNED = "planned/";
    private static final String PLANNED_ALL = "planned-all";
    private static final String RELOADING = "reloading";
    private static final String NAME = "name/";
    private static final String DIRECTORY = "directory/";

    /// The last good version of the files that the watcher has written.
    final SortedMap<String, byte[]> good = new TreeMap<>();

    /// The previous content of the other files of the current change; empty if the file did not exist.
    final SortedMap<String, Optional<byte[]>> replaced = new TreeMap<>();

    /// The hashes of the new content of the files of the current change.
    final Map<String, String> planned = new HashMap<>();

    /// Releases up to 0.5 have saved only the hashes of the [#replaced] files.
    boolean hasPlannedAll;

    /// The name of each file that a [FileLayout] has given another path.
    final Map<String, String> names = new HashMap<>();

    /// The chosen path of each of the [FurtherDirectories], by its real path.
    final SortedMap<Path, Path> directories = new TreeMap<>();

    /// The last known access of files and directories, including deleted ones.
    final Map<String, FileAccess> access = new HashMap<>();

    final StagedFiles staged;
    final PastAttempts attempts = new PastAttempts();

    /// The cursor of the keys that the files were compared with, or an empty string.
    String cursor = "";

    /// Whether a change has begun, and is neither committed nor undone.
    boolean isChanging;

    /// Whether the program may be taking the files of the current change, so that an interruption must not undo it.
    boolean isReloading;

    /// The path that the user has chosen. It can contain symbolic links, unlike the [#directory].
    final Path chosenPath;

    final Path directory;
    final Path own;
    final String prefix;
    private final FileChannel lock;
    private final Optional<Object> lockKey;
    private Properties savedNotes = new Properties();

    private FileJournal(Path chosenPath, Path directory, String prefix) throws IOException {
        this.chosenPath = chosenPath;
        this.directory = directory;
        this.prefix = prefix;
        staged = new StagedFiles(prefix);
        own = directory.resolve(FilePaths.RESERVED);
        if (!Files.isDirectory(own, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectory(own);
            if (FileAccess.IS_SUPPORTED) {
                Files.setPosixFilePermissions(own, PosixFilePermissions.fromString("rwx------"));
            }
        }
        lock = FileChannel.open(own.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        lockKey = lockKey();
    }

    private Optional<Object> lockKey() {
        try {
            return Optional.ofNullable(Files.readAttributes(own.resolve("lock"), BasicFileAttributes.class)
                    .fileKey());
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    /// Whether a link in the chosen path has changed, or the directory was renamed or deleted. Any thread can ask.
    boolean hasMoved() {
        return !FilePaths.real(chosenPath).equals(directory) || !lockKey().equals(lockKey);
    }

    /// Empty unless the directory [#hasMoved].
    String whyMoved() {
        return hasMoved() ? chosenPath + " has become another directory" : "";
    }

    /// @throws RumorException if the directory contains the files of another watch
    static FileJournal open(Path path, String prefix) throws IOException {
        Path directory = (Files.isDirectory(path) ? path : Files.createDirectories(path)).toRealPath();
        FileJournal journal = new FileJournal(path, directory, prefix);
        try {
            journal.lock();
            journal.load();
            return journal;
        } catch (IOException | RuntimeException e) {
            journal.close();
            throw e;
        }
    }

    boolean isOfJob() {
        return prefix.startsWith(JOB);
    }

    private void lock() throws IOException {
        boolean isLocked;
        try {
            isLocked = lock.tryLock() != null;
        } catch (OverlappingFileLockException sameProcess) {
            isLocked = false;
        }
        if (!isLocked) {
            throw new DirectoryInUseException(
                    (isOfJob() ? "another job or watcher" : "another rumor watch") + " is writing to " + directory);
        }
    }

    private void load() throws IOException {
        try {
            if (Files.exists(own.resolve("last-good"))) {
                loadFiles(Base64Text.lines(Files.readAllBytes(own.resolve("last-good"))));
                attempts.hasAppliedAny = !good.isEmpty();
            }
            if (Files.exists(own.resolve("notes"))) {
                loadNotes(Files.readString(own.resolve("notes")));
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException | CharacterCodingException e) {
            throw RumorException.failed("the saved state of the watcher is damaged: delete " + own
                    + ", and then the files of keys that no longer exist");
        }
    }

    private void loadFiles(List<ByteBuffer> lines) throws CharacterCodingException {
        String savedPrefix = Base64Text.asText(lines.get(0));
        isChanging = Base64Text.asText(lines.get(1)).equals(INCOMPLETE);
        if (!savedPrefix.equals(prefix)) {

            throw RumorException.failed(directory + " contains the files of " + writer(savedPrefix)
                    + ": use another directory, or delete " + own + " to keep these files");
        }
        for (ByteBuffer line : lines.subList(2, lines.size())) {
            List<ByteBuffer> parts = Base64Text.split(line, ' ', 3);
            String path = Base64Text.asText(parts.get(2));
            if (Base64Text.asText(parts.get(0)).equals("good")) {
                good.put(path, Base64Text.decoded(parts.get(1)));
            } else if (parts.get(1).equals(StandardCharsets.UTF_8.encode(NO_FILE))) {
                replaced.put(path, Optional.empty());
            } else {
                replaced.put(path, Optional.of(Base64Text.decoded(parts.get(1))));
            }
        }
    }

    private static String writer(String prefix) {
        if (prefix.startsWith(JOB)) {
            return "the job '" + prefix.substring(JOB.length(), prefix.length() - 1) + "'";
        }
        return prefix.isEmpty() ? "all keys" : "the keys '" + prefix + "'";
    }

    /// The last good version, for a reader that takes no lock and changes nothing.
    static SortedMap<String, byte[]> readGood(Path directory) throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        Path file = directory.resolve(FilePaths.RESERVED).resolve("last-good");
        for (String line : Files.notExists(file) ? List.<String>of() : Files.readAllLines(file)) {
            String[] parts = line.split(" ", 3);
            if (parts.length == 3 && parts[0].equals("good")) {
                files.put(parts[2], Base64.getDecoder().decode(parts[1]));
            }
        }
        return files;
    }

    /// The [#names], for a reader like that of [#readGood].
    static Map<String, String> readNames(Path directory) throws IOException {
        Properties notes = new Properties();
        Path file = directory.resolve(FilePaths.RESERVED).resolve("notes");
        notes.load(new StringReader(Files.notExists(file) ? "" : Files.readString(file)));
        Map<String, String> names = new HashMap<>();
        notes.stringPropertyNames().stream()
                .filter(each -> each.startsWith(NAME))
                .forEach(each -> names.put(each.substring(NAME.length()), notes.getProperty(each, "")));
        return names;
    }

    private void loadNotes(String text) throws IOException {
        savedNotes.load(new StringReader(text));
        cursor = savedNotes.getProperty("cursor", "");
        for (String name : savedNotes.stringPropertyNames()) {
            String value = savedNotes.getProperty(name, "");
            if (name.startsWith(ACCESS)) {
                access.put(name.substring(ACCESS.length()), FileAccess.decode(value));
            } else if (name.startsWith(PLANNED)) {
                planned.put(name.substring(PLANNED.length()), value);
            } else if (name.equals(PLANNED_ALL)) {
                hasPlannedAll = true;
            } else if (name.equals(RELOADING)) {
                isReloading = isChanging;
            } else if (name.startsWith(NAME)) {
                names.put(name.substring(NAME.length()), value);
            } else if (name.startsWith(DIRECTORY)) {
                directories.put(Path.of(name.substring(DIRECTORY.length())), Path.of(value));
            } else {
                staged.load(name, value);
                attempts.load(name, value);
            }
        }
    }

    /// The files that an undo restores or deletes.
    SortedSet<String> paths() {
        SortedSet<String> paths = new TreeSet<>(good.keySet());
        paths.addAll(replaced.keySet());
        return paths;
    }

    /// No later change or undo touches these files.
    void forget(List<String> paths) throws IOException {
        paths.forEach(good::remove);
        paths.forEach(replaced::remove);
        saveFiles(isChanging ? INCOMPLETE : COMPLETE);
    }

    /// The caller deletes this new, empty file.
    Path createScratch() throws IOException {
        Files.deleteIfExists(own.resolve("scratch"));
        return Files.createFile(own.resolve("scratch"));
    }

    /// Saves all that is needed to undo a change.
    void begin() throws IOException {
        hasPlannedAll = true;
        isReloading = false;
        saveNotes();
        saveFiles(INCOMPLETE);
        isChanging = true;
    }

    /// Saves a new last good version while the change remains incomplete.
    void saveGood() throws IOException {
        saveFiles(INCOMPLETE);
    }

    void finish() throws IOException {
        replaced.clear();
        planned.clear();
        isChanging = false;
        isReloading = false;
        saveFiles(COMPLETE);
        saveNotes();
    }

    /// Writes one line for each file: its type, its content in Base64, and its path.
    private void saveFiles(String status) throws IOException {
        Base64Text lines = new Base64Text().text(prefix + "\n" + status);
        good.forEach((path, content) -> lines.text("\ngood ").encoded(content).text(" " + path));
        replaced.forEach((path, content) -> {
            lines.text("\nreplaced ");
            content.ifPresentOrElse(lines::encoded, () -> lines.text(NO_FILE));
            lines.text(" " + path);
        });
        save("last-good", lines.toBytes());
    }

    void saveNotes() throws IOException {
        Properties notes = new Properties();
        notes.setProperty("cursor", cursor);
        access.forEach((path, each) -> notes.setProperty(ACCESS + path, each.encode()));
        planned.forEach((path, hash) -> notes.setProperty(PLANNED + path, hash));
        if (hasPlannedAll) {
            notes.setProperty(PLANNED_ALL, "");
        }
        if (isReloading) {
            notes.setProperty(RELOADING, "");
        }
        names.forEach((path, name) -> notes.setProperty(NAME + path, name));
        directories.forEach((real, chosen) -> notes.setProperty(DIRECTORY + real, chosen.toString()));
        staged.saveTo(notes);
        attempts.saveTo(notes);
        if (!notes.equals(savedNotes)) {
            StringWriter text = new StringWriter();
            notes.store(text, "Written by rumor watch.");
            save("notes", text.toString().getBytes(StandardCharsets.UTF_8));
            savedNotes = notes;
        }
    }

    private void save(String name, byte[] content) throws IOException {
        if (prefix.startsWith(JOB)) {
            FileWrites.replacePrivately(own.resolve(name), content);
        } else {
            FileWrites.replaceAtomically(own.resolve(name), content, FileAccess.NONE);
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
