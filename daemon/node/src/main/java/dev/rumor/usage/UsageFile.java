package dev.rumor.usage;

import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.Disk;
import dev.rumor.usage.UsageFormat.Saved;
import dev.rumor.usage.UsageFormat.State;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Saves a [UsageTable] on a thread of its own, so that a disk that hangs blocks nothing else.
///
/// The first new row is saved at once, and further ones after a pause. During this pause, the file says that it can
/// lack rows. A crash therefore loses a row unnoticed only within the time of one write.
final class UsageFile {

    static final String NAME = "usage";

    private static final Duration END_TIMEOUT = Duration.ofSeconds(2);
    private static final long MIN_PAUSE_MILLIS = 500;
    private static final long RETRY_MILLIS = 10_000;

    private final Disk disk;
    private final UsageTable table;
    private final Logger log;
    private final CountDownLatch closed = new CountDownLatch(1);

    /// The state of the next write; null if none is due.
    private @Nullable State due;

    private @Nullable Thread writer;
    private boolean hasFailed;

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
    synchronized void save(State state) {
        if (closed.getCount() == 0 || due != null && state == State.SETTLED) {
            return;
        }
        due = state;
        if (writer == null) {
            writer = Thread.ofPlatform().daemon().name("rumor-usage").start(this::writeWhileDue);
        }
    }

    private synchronized @Nullable State takeDue() {
        State state = due;
        due = null;
        if (state == null) {
            writer = null;
        }
        return state;
    }

    private void writeWhileDue() {
        for (State state = takeDue(); state != null; state = takeDue()) {
            write(state);
            if (hasFailed || state == State.GROWING) {
                save(State.SETTLED);
                pause(hasFailed ? RETRY_MILLIS : MIN_PAUSE_MILLIS + table.size());
            }
        }
    }

    private void pause(long millis) {
        try {
            closed.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(State state) {
        try {
            disk.replace(NAME, UsageFormat.encode(new Saved(state, table.sinceMillis(), table.rows())));
            hasFailed = false;
        } catch (IOException failed) {
            if (!hasFailed) {
                log.warn("cannot save the readers of keys in {}: {}", disk, DataDirectory.reason(failed));
            }
            hasFailed = true;
            discard();
        }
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
        Thread last;
        synchronized (this) {
            save(State.FINAL);
            closed.countDown();
            last = writer;
        }
        try {
            if (last != null && !last.join(END_TIMEOUT)) {
                last.interrupt(); // another process can get the directory
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
