package dev.rumor.host;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// Provides the state of a node to its [NodeObserver]. The functions can be called from any thread and do not
/// block.
///
/// @param dataDir empty if the node stores records in memory
/// @param state queries the current state on the event loop
/// @param queues queries the sizes of the queues on the event loop
/// @param loop the event loop; its tasks must not block
/// @param dropCount number of refused or closed connections since the start
/// @param certificateExpiry empty if the node has no certificate from an authority
/// @param ended completes when the node has ended
public record RunningNode(
        String name,
        String cluster,
        String version,
        Optional<Path> dataDir,
        Supplier<CompletableFuture<NodeState>> state,
        Supplier<CompletableFuture<List<QueueLevel>>> queues,
        ScheduledExecutorService loop,
        ToLongFunction<DropReason> dropCount,
        Supplier<Optional<Instant>> certificateExpiry,
        FeatureFigures features,
        CompletableFuture<Void> ended) {}
