package dev.rumor.client.jobs;

import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.Sidecar;
import dev.rumor.client.consumers.JobFiles;
import dev.rumor.client.consumers.SidecarRequests;
import dev.rumor.client.internal.DaemonThreads;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ParameterException;

/// Makes the daemon forget the jobs whose files are gone. A thread of its own repeats the request while the daemon is
/// away, and until the removed jobs have disconnected.
@NullMarked
final class JobRetention implements AutoCloseable {

    private static final long RETRY_MILLIS = 2_000;

    /// Five minutes, in which a rolling update ends the previous pod. A job that is connected for longer belongs to
    /// another program with the same path.
    private static final int MAX_ANSWERS = 150;

    /// At a boot, the volume with the files can be mounted after the start.
    private static final long MOUNT_MILLIS = 30_000;

    private final Sidecar sidecar;
    private @Nullable JobFiles current;
    private @Nullable Thread thread;

    JobRetention(Sidecar sidecar) {
        this.sidecar = sidecar;
    }

    synchronized void set(JobFiles files) {
        if (!files.equals(current) && files.definitions().size() <= JobFiles.MAX_DEFINITIONS) {
            long delay = thread == null && files.definitions().isEmpty() ? MOUNT_MILLIS : 0;
            close();
            current = files;
            thread = DaemonThreads.start("rumor-job-retention", () -> repeat(files, delay));
        }
    }

    /// The next call of [#set] repeats the request, also for the same files.
    synchronized void forget() {
        current = null;
    }

    private void repeat(JobFiles files, long delayMillis) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(delayMillis));
        for (int answers = 0; answers < MAX_ANSWERS && !Thread.currentThread().isInterrupted(); ) {
            try (RumorClient client = sidecar.node().connect()) {
                if (new SidecarRequests(client).retainJobs(files, sidecar.process())) {
                    return;
                }
                answers++;
            } catch (RumorException | ParameterException e) {
                // The jobs log the cause.
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
        }
    }

    @Override
    public synchronized void close() {
        Optional.ofNullable(thread).ifPresent(Thread::interrupt);
    }
}
