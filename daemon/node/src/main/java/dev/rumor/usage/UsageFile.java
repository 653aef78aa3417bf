package dev.rumor.usage;

import dev.rumor.api.BackgroundWriter;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.Disk;
import dev.rumor.usage.UsageFormat.Saved;
import dev.rumor.usage.UsageFormat.State;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;

/// Saves a [UsageTable] on a thread of its own, so that a disk that hangs blocks nothing else.
///
/// The first new row is saved at once, and further ones after a pause. During this pause, the file says that it can
/// lack rows. A crash therefore loses a row unnoticed only within the time of one write.
final class UsageFile {

    static final String NAME = "usage";

    private static final Duration END_TIMEOUT = Duration.ofSeconds(2);
    private static final long MIN_PAUSE_MILLIS = 500;
    private static final Duration RETRY = Duration.ofSeconds(10);

    private final Disk disk;
    private final UsageTable table;
    private final Logger log;
    private final ScheduledExecutorService thread = BackgroundWriter.newThread("rumor-usage");
    private final BackgroundWriter writer = new BackgroundWriter(thread, this::write, this::warn);
    private final AtomicBoolean hasNewRows = new AtomicBoolean();

    UsageFile(Disk disk, UsageTable table, Logger log) {
        this.disk = disk;
        this.table = table;
        this.log = log;
    }

    /// @param hasMissedReads whether the node has run without this file since it was written
    void load(boolean hasMissedReads) {
        try {
            Saved saved = UsageFormat.decode(disk.read(NAME));
            boolean hasGap = hasMissedReads || saved.state() == State.GROWING;
            table.restore(saved.rows(), hasGap ? table.now() : saved.sinceMillis());
        } catch (IOException failed) {
            if (!(failed instanceof NoSuchFileException)) {
                log.warn(
                        "cannot read the file '{}' in {}: {}; earlier readers of keys are unknown",
                        NAME,
                        disk,
                        DataDirectory.reason(failed));
            }
            table.restore(List.of(), table.now());
        }
    }

    /// Does not block.
    void save(State state) {
        if (state == State.GROWING) {
            hasNewRows.set(true);
        }
        writer.save();
    }

    private void write() throws IOException {
        State state = writer.isClosed() ? State.FINAL : hasNewRows.getAndSet(false) ? State.GROWING : State.SETTLED;
        try {
            disk.replace(NAME, UsageFormat.encode(new Saved(state, table.sinceMillis(), table.rows())));
            if (state == State.GROWING) {
                writer.saveAfterPause(Duration.ofMillis(MIN_PAUSE_MILLIS + table.size()));
            }
        } catch (IOException failed) {
            discard();
            writer.saveAfterPause(RETRY);
            throw failed;
        }
    }

    private void warn(IOException failed) {
        log.warn("cannot save the readers of keys in {}: {}", disk, DataDirectory.reason(failed));
    }

    /// After a restart, the old file would claim to have all rows. A full disk still allows a deletion.
    private void discard() {
        try {
            disk.delete(NAME);
            disk.delete(NAME + ".new");
        } catch (IOException failed) {
            log.debug("cannot delete the file '{}' in {}", NAME, disk, failed);
        }
    }

    /// Waits for the last write, but not for a disk that hangs.
    void close() {
        writer.close(true);
        BackgroundWriter.await(writer.ended(), END_TIMEOUT);
        thread.shutdownNow(); // another process can get the directory
    }
}
