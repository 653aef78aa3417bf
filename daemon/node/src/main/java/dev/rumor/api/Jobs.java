package dev.rumor.api;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.JobStatus;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.JobFiles;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.consumers.RestartRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/// The requests of a [Session] about the jobs of `rumor apply`. [Consumers#remove] removes a job.
@NullMarked
public interface Jobs {

    /// The first report makes the node remember the job. Empty if the client may watch neither keys nor services.
    Optional<JobConnection> connect(String name);

    /// Completes when a wait on any member would count the process. Needs the right to watch the prefix.
    ///
    /// @param declared see [dev.rumor.client.consumers.JobReport.Flags#declared]
    /// @param resumes whether the process has had an earlier stream
    CompletableFuture<NamedWatch> watch(
            String name, String prefix, List<String> declared, ClientProcess process, boolean resumes);

    /// Returns the jobs of this client, and those whose keys it may get or set.
    ///
    /// @param host see [Consumers]
    CompletableFuture<List<JobStatus>> list(String host);

    /// Waits until the jobs that use one of the keys have applied everything that this node has for their sources.
    /// Needs the right to get or set the keys.
    ///
    /// @param prefix stands for all keys that begin with it
    CompletableFuture<List<ConsumerResult>> await(List<String> keys, Optional<String> prefix, Duration within);

    /// Needs the right `register` for the service that the job restarts.
    CompletableFuture<RestartRequest.Reply> restart(RestartRequest step);

    /// See [dev.rumor.client.RumorClient#restartingInstances]. Needs the right `discover` for the service.
    CompletableFuture<List<String>> restarting(String service, Pacing pacing);

    /// See [dev.rumor.client.RumorClient#skipTurns].
    CompletableFuture<List<String>> skipTurns(String service);

    /// See [dev.rumor.client.RumorClient#retainJobs].
    CompletableFuture<Boolean> retain(JobFiles files, ClientProcess process);
}
