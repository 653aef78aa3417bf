package dev.rumor.storage.migration;

import dev.rumor.storage.Disk;
import dev.rumor.storage.log.BufferedFileReader;
import dev.rumor.storage.log.Segment;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Replaces the segments in format 1 by new files, in steps after each of which the process can crash:
///
/// 1. The new files are written and synced under temporary names. Their numbers follow those of the old segments.
/// 2. An empty marker file is created. Its name contains the number of the first new segment.
/// 3. This segment gets its final name. Until then, release 0.1 can use the directory, and a start begins again with
///    step 1. From then on, releases 0.1 and 0.2 refuse the directory, and a start continues with step 4.
/// 4. The other new files get their final names.
/// 5. The old segments are deleted, and then the marker.
@NullMarked
final class Format1Files {
    private static final String PREFIX = "migration-";
    private static final String MARKER_SUFFIX = ".ready";

    private final Disk disk;

    Format1Files(Disk disk) {
        this.disk = disk;
    }

    /// The numbers of all segments if the oldest readable one has format 1, otherwise none.
    SortedSet<Long> oldSegments() throws IOException {
        SortedSet<Long> numbers = segments();
        for (long number : numbers) {
            int version = formatVersion(number);
            if (version != 0) {
                return version == Format1Reader.FORMAT_VERSION ? numbers : new TreeSet<>();
            }
        }
        return new TreeSet<>();
    }

    private SortedSet<Long> segments() throws IOException {
        SortedSet<Long> numbers = new TreeSet<>();
        disk.fileNames().stream().map(Segment::number).filter(each -> each > 0).forEach(numbers::add);
        return numbers;
    }

    private int formatVersion(long number) throws IOException {
        try (Disk.File file = disk.open(Segment.fileName(number))) {
            return Segment.formatVersion(new BufferedFileReader(file));
        }
    }

    /// Step 1: the files that are created on this disk have temporary names.
    Disk temporaryDisk() {
        return new PrefixedDisk(disk);
    }

    /// The marker is deleted first, because it must never exist without all new files.
    void deleteTemporaryFiles() throws IOException {
        List<String> names = temporaryDisk().fileNames();
        for (String name : names) {
            if (name.endsWith(MARKER_SUFFIX)) {
                disk.delete(PREFIX + name);
                disk.sync();
            }
        }
        for (String name : names) {
            disk.delete(PREFIX + name);
        }
    }

    /// Steps 2 to 5.
    void replace(long firstNumber) throws IOException {
        String first = Segment.fileName(firstNumber);
        disk.create(PREFIX + first + MARKER_SUFFIX).close();
        disk.sync();
        disk.rename(PREFIX + first, first);
        finish(firstNumber);
    }

    /// If a crash has interrupted the migration after step 3, performs the remaining steps and returns true.
    boolean resume() throws IOException {
        List<String> names = temporaryDisk().fileNames();
        Optional<String> marker =
                names.stream().filter(each -> each.endsWith(MARKER_SUFFIX)).findAny();
        String first = marker.orElse("").replace(MARKER_SUFFIX, "");
        boolean isInterrupted =
                marker.isPresent() && !names.contains(first) && disk.fileNames().contains(first);
        if (isInterrupted) {
            finish(Segment.number(first));
        }
        return isInterrupted;
    }

    private void finish(long firstNumber) throws IOException {
        disk.sync();
        for (String name : temporaryDisk().fileNames()) {
            if (!name.endsWith(MARKER_SUFFIX)) {
                disk.rename(PREFIX + name, name);
            }
        }
        disk.sync();
        for (long number : segments().headSet(firstNumber)) {
            disk.delete(Segment.fileName(number));
        }
        disk.sync();
        deleteTemporaryFiles();
    }

    private record PrefixedDisk(Disk disk) implements Disk {
        @Override
        public List<String> fileNames() throws IOException {
            return disk.fileNames().stream()
                    .filter(name -> name.startsWith(PREFIX))
                    .map(name -> name.substring(PREFIX.length()))
                    .toList();
        }

        @Override
        public File create(String name) throws IOException {
            return disk.create(PREFIX + name);
        }

        @Override
        public File open(String name) throws IOException {
            return disk.open(PREFIX + name);
        }

        @Override
        public File openDirect(String name) throws IOException {
            return disk.openDirect(PREFIX + name);
        }

        @Override
        public void rename(String from, String to) throws IOException {
            disk.rename(PREFIX + from, PREFIX + to);
        }

        @Override
        public void delete(String name) throws IOException {
            disk.delete(PREFIX + name);
        }

        @Override
        public void sync() throws SyncFailedException {
            disk.sync();
        }

        @Override
        public boolean hasSpace(long bytes) {
            return disk.hasSpace(bytes);
        }
    }
}
