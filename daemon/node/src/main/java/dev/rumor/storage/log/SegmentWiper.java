package dev.rumor.storage.log;

import dev.rumor.protocol.log.Run;
import dev.rumor.storage.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Overwrites single runs of closed segments with zeros, so that the other runs of these files can remain.
///
/// The header of the block remains, so [Recovery] finds a damaged run. It ignores the damage, because the log begins
/// after this run.
@NullMarked
record SegmentWiper(Disk disk) {

    /// Returns the size of the content of each matching run, by its location. A crash can interrupt [#overwrite], so
    /// each damaged run matches until it has only zeros.
    Map<Long, Integer> find(List<Segment> segments, Predicate<Run> matches) throws IOException {
        Map<Long, Integer> found = new TreeMap<>();
        for (Segment segment : segments) {
            try (Disk.File opened = disk.open(segment.fileName())) {
                BufferedFileReader file = new BufferedFileReader(opened);
                for (Block block = Block.findNext(file, segment.salt, Segment.HEADER_BYTES);
                        block != null;
                        block = Block.findNext(file, segment.salt, block.end())) {
                    Run run = RunBlock.decode(block);
                    int bytes = block.size() - Block.HEADER_BYTES;
                    if (run != null
                            ? matches.test(run)
                            : block.kind() == Block.Kind.RUN
                                    && !file.read(block.end() - bytes, bytes, 0).equals(ByteBuffer.allocate(bytes))) {
                        found.put(segment.location(block.position()), bytes);
                    }
                }
                if (file.hasReadErrors()) {
                    throw new IOException("cannot read " + segment.fileName());
                }
            } catch (NoSuchFileException trimmed) {
                // The runs have left with their file.
            }
        }
        return found;
    }

    /// Only the [LogWriter] may call this method, because it gives the files of trimmed segments new content.
    ///
    /// @param runs a part of the result of [#find]
    void overwrite(Map<Long, Integer> runs) throws IOException {
        for (long number :
                runs.keySet().stream().map(Segment::numberAt).distinct().toList()) {
            try (Disk.File file = disk.open(Segment.fileName(number))) {
                for (Map.Entry<Long, Integer> run : runs.entrySet()) {
                    if (Segment.numberAt(run.getKey()) == number) {
                        long position = Segment.positionAt(run.getKey()) + Block.HEADER_BYTES;
                        file.write(ByteBuffer.allocate(run.getValue()), position);
                    }
                }
                file.sync();
            } catch (NoSuchFileException trimmed) {
                // The runs have left with their file.
            }
        }
    }
}
