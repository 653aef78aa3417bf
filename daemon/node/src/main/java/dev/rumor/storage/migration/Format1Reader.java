package dev.rumor.storage.migration;

import dev.rumor.storage.Disk;
import dev.rumor.storage.log.BufferedFileReader;
import dev.rumor.storage.log.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;

/// Reads a whole log in format 1, without changing it.
@NullMarked
final class Format1Reader {
    static final int FORMAT_VERSION = 1;

    private final Disk disk;
    private final Format1Scanner.Receiver receiver;
    private final Format1State state = new Format1State();
    private final List<String> damagedFiles = new ArrayList<>();
    private long discardedBytes;

    private Format1Reader(Disk disk, Format1Scanner.Receiver receiver) {
        this.disk = disk;
        this.receiver = receiver;
    }

    /// @param numbers the numbers of the segments
    /// @param progress receives the number of segments that were read
    /// @throws IOException with a message for the user if a file cannot be read
    static Format1Reader read(
            Disk disk, SortedSet<Long> numbers, Format1Scanner.Receiver receiver, LongConsumer progress)
            throws IOException {
        Format1Reader reader = new Format1Reader(disk, receiver);
        long previous = 0;
        int done = 0;
        for (long number : numbers) {
            if (number != previous + 1) {
                reader.state.markIncomplete();
            }
            reader.readSegment(number, number == numbers.last());
            progress.accept(++done);
            previous = number;
        }
        return reader;
    }

    private void readSegment(long number, boolean isNewest) throws IOException {
        String name = Segment.fileName(number);
        try (Disk.File file = disk.open(name)) {
            BufferedFileReader reader = new BufferedFileReader(file);
            int version = Segment.formatVersion(reader);
            if (version > FORMAT_VERSION) {
                throw new IOException(name + " has format " + version + ", but older segments have format 1; the "
                        + "directory contains the files of two logs");
            }
            Segment segment = Segment.decodeHeader(reader, number);
            if (segment == null) {
                state.markIncomplete();
                damagedFiles.add(name);
            } else {
                Format1Scanner scanner = new Format1Scanner(segment, reader, state, receiver);
                scanner.scan(isNewest);
                discardedBytes = isNewest ? scanner.unusedBytes() : 0;
                if (scanner.hasDamage() || !isNewest && scanner.unusedBytes() > 0) {
                    damagedFiles.add(name);
                }
            }
            // The migration deletes the file, so a temporary error would lose the records forever.
            if (reader.hasReadErrors()) {
                throw new IOException("the disk cannot read a part of " + name + "; if the error remains, replace "
                        + "the file by a copy that has zeros in this part (dd conv=noerror,sync)");
            }
        }
    }

    Format1State state() {
        return state;
    }

    List<String> damagedFiles() {
        return damagedFiles;
    }

    /// The size of the interrupted write at the end of the log.
    long discardedBytes() {
        return discardedBytes;
    }
}
