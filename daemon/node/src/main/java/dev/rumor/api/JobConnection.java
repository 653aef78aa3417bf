package dev.rumor.api;

import dev.rumor.client.JobReport;
import org.jspecify.annotations.NullMarked;

/// One connection of a job to its node. Any thread can call these methods.
@NullMarked
public interface JobConnection {

    /// @param problem see [WatcherState#report]
    void report(JobReport report, String problem);

    /// The node has accepted the watch of the job, which is now a gate of rollouts.
    void watching();

    /// The node has sent changes of keys, which the job can apply even after the end of this connection.
    void keysSent();

    /// @param reason why the node has ended the watch; empty if it has not
    void close(String reason);
}
