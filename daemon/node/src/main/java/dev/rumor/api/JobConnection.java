package dev.rumor.api;

import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.JobReport;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/// One connection of a job to its node. Any thread can call these methods.
@NullMarked
public interface JobConnection {

    /// @param problem see [WatcherState#report]
    void report(JobReport report, ClientProcess process, String problem);

    /// The node has accepted the watch of the job, which is now a gate of rollouts.
    void watching();

    /// Returns the same stream. A watch with a name learns from it when its process has caught up.
    Batches<KeyBatch> follow(Batches<KeyBatch> batches);

    /// The node has sent changes of keys, which the job can apply even after the end of this connection.
    void keysSent();

    /// Completes when the members know the job, as far as the node can reach them. Call it after the first report. It
    /// fails only for a temporary job that the node refuses.
    CompletableFuture<Void> registered();

    /// @param reason why the node has ended the watch; empty if it has not
    /// @param isByProgram whether the side of the job has closed the connection
    void close(String reason, boolean isByProgram);
}
