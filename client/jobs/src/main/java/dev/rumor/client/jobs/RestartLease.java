package dev.rumor.client.jobs;

import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.consumers.RestartRequest;
import dev.rumor.client.consumers.RestartRequest.Step;
import dev.rumor.client.consumers.SidecarRequests;
import dev.rumor.client.internal.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ParameterException;

/// Sends the step of a job to its daemon, and repeats it on a thread of its own until the daemon has the step
/// [Step#DONE]. An idle job needs no connection for this.
@NullMarked
final class RestartLease implements PacedReloads.Daemon {
    private static final long REPEAT_MILLIS = RestartRequest.LEASE.toMillis() / 10;

    private final Job job;
    private final Pacing pacing;
    private final NodeOptions node;
    private final ScheduledExecutorService repeater =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("rumor-job-restart"));

    private @Nullable RumorClient client;
    private String change = "";
    private Step step = Step.DONE;
    private long stepNanos;
    private boolean mustRepeat;

    RestartLease(Job job, Pacing pacing, NodeOptions node) {
        this.job = job;
        this.pacing = pacing;
        this.node = node;
        repeater.scheduleWithFixedDelay(this::repeat, REPEAT_MILLIS, REPEAT_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public synchronized RestartRequest.Reply send(String newChange, Step next) {
        stepNanos = next == step ? stepNanos : System.nanoTime();
        change = newChange;
        step = next;
        mustRepeat = true;
        boolean wasConnected = client != null;
        try {
            return sendStep();
        } catch (RumorException e) {
            if (!wasConnected) {
                throw e;
            }
            return sendStep(); // the daemon can have restarted, and a new connection reads the credentials again
        }
    }

    private RestartRequest.Reply sendStep() {
        Duration since = step == Step.VERIFY ? Duration.ofNanos(System.nanoTime() - stepNanos) : Duration.ZERO;
        boolean staysConnected = false;
        try {
            RumorClient open = client == null ? node.connect() : client;
            client = open;
            RestartRequest.Reply reply = new SidecarRequests(open)
                    .restart(new RestartRequest(job.name(), JobList.directoryOf(job), pacing, change, step, since));
            mustRepeat = step != Step.DONE;
            staysConnected = mustRepeat;
            return reply;
        } catch (ParameterException e) {
            throw RumorException.failed(String.valueOf(e.getMessage()));
        } finally {
            if (!staysConnected) {
                disconnect();
            }
        }
    }

    private synchronized void repeat() {
        try {
            if (mustRepeat) {
                sendStep();
            }
        } catch (RumorException e) {
            // The thread of the job reports a lasting problem at its next step.
        }
    }

    private void disconnect() {
        if (client != null) {
            client.close();
            client = null;
        }
    }

    /// The daemon keeps the instance out of discovery for the rest of the lease, because the program can be starting.
    @Override
    public synchronized void close() {
        mustRepeat = false;
        repeater.shutdown();
        disconnect();
    }
}
