package dev.rumor.consul.index;

import dev.rumor.api.BackgroundWriter;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;

/// Keeps an [IndexTable] across restarts. A thread reserves numbers ahead of the counter, so no read waits for the
/// disk. It overwrites the file in place, which also works on most full disks.
final class IndexFile {

    static final String NAME = "consul.indexes";

    /// Half of it lasts longer than a [#PERIOD].
    private static final int RESERVE = 1 << 15;

    private static final Duration PERIOD = Duration.ofMillis(500);
    private static final int VERSIONS_PER_PERIOD = 256;
    private static final Duration MAX_WAIT = Duration.ofSeconds(2);

    private final Path path;
    private final Logger log;
    private final BackgroundWriter writer =
            new BackgroundWriter(BackgroundWriter.newThread("rumor-consul-indexes"), this::write, _ -> {});

    private Optional<IndexTable> followed = Optional.empty();
    private long reserved;
    private long savedCreations = -1;
    private long pause;
    private boolean hasFailed;

    IndexFile(Path directory, Logger log) {
        this.path = directory.resolve(NAME);
        this.log = log;
    }

    /// Skips some numbers at random, because a copy of the directory may have used the next ones.
    Optional<IndexTable.Content> load() {
        Optional<IndexTable.Content> found = Optional.empty();
        try (InputStream in = new BufferedInputStream(Files.newInputStream(path))) {
            long counter = IndexFormat.readCounter(in);
            long next = counter + ThreadLocalRandom.current().nextInt(RESERVE);
            found = Optional.of(new IndexTable.Content(next, List.of()));
            return Optional.of(
                    new IndexTable.Content(next, IndexFormat.readVersions(in, counter, Indexes.MAX_TABLE_BYTES)));
        } catch (NoSuchFileException firstStart) {
            return found;
        } catch (IOException failed) {
            String reason = failed instanceof EOFException ? "it is incomplete" : failed.getMessage();
            log.warn("cannot read {}: {}; clients of the Consul API get new indexes", path, reason);
            return found;
        }
    }

    /// Waits for the first reservation, unless the disk hangs.
    void follow(IndexTable table) {
        followed = Optional.of(table);
        BackgroundWriter.await(writer.save(), MAX_WAIT);
    }

    /// Logs its own faults: they last until the versions are saved, because the counter alone can fit on a full disk.
    private void write() {
        save(followed.orElseThrow(), writer.isClosed());
        writer.saveAfter(PERIOD);
    }

    private void save(IndexTable table, boolean isFinal) {
        long creations = table.creations();
        boolean savesVersions = isFinal || --pause < 0 && creations != savedCreations;
        if (!savesVersions && table.counter() + RESERVE / 2 < reserved) {
            return;
        }
        IndexTable.Content content =
                savesVersions ? table.content() : new IndexTable.Content(table.counter(), List.of());
        pause = Math.max(pause, content.versions().size() / VERSIONS_PER_PERIOD);
        try (RandomAccessFile out = new RandomAccessFile(path.toFile(), "rw")) {
            out.write(IndexFormat.counter(content.counter() + (isFinal ? 0 : RESERVE)));
            out.getFD().sync();
            reserved = content.counter() + RESERVE;
            if (savesVersions) {
                out.write(IndexFormat.versions(content, isFinal));
                out.setLength(out.getFilePointer());
                savedCreations = creations;
                hasFailed = false;
            }
        } catch (IOException failed) {
            if (!hasFailed) {
                log.warn("cannot write {}: {}; indexes can change at the next start", path, failed.getMessage());
            }
            hasFailed = true;
        }
    }

    /// Waits for the last write, unless the disk hangs.
    void close() {
        writer.close(true);
        BackgroundWriter.await(writer.ended(), MAX_WAIT);
    }
}
