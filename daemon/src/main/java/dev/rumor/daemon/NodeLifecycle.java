package dev.rumor.daemon;

import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.node.AssembledNode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;

/// Waits until the nodes of this process have started or ended, and stops them on a signal. After a signal, the
/// process exits with code 0, unless a node could not hand over its records.
public final class NodeLifecycle {

    private final List<DaemonNode> nodes;
    private final Runnable beforeStop;
    private final Runnable afterStop;
    private final Thread shutdownHook = new Thread(this::stopAndHalt, "rumor-stop");

    public NodeLifecycle(List<DaemonNode> nodes) {
        this(nodes, () -> {}, () -> {});
    }

    public NodeLifecycle(List<DaemonNode> nodes, Runnable beforeStop, Runnable afterStop) {
        this.nodes = List.copyOf(nodes);
        this.beforeStop = beforeStop;
        this.afterStop = afterStop;
    }

    /// Stops the nodes when the process receives SIGINT or SIGTERM.
    public void stopOnSignal() {
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    /// Waits until all nodes accept broadcasts.
    ///
    /// @throws IllegalStateException with a sentence for the user if a node fails before that
    public void awaitReady() throws InterruptedException {
        await(CompletableFuture.allOf(futures(each -> each.rumor().ready())));
    }

    /// Calls `report` with a sentence for the user when a node fails. The other nodes continue.
    public void onFailure(Consumer<String> report) {
        for (DaemonNode each : nodes) {
            each.ended().whenComplete((done, failure) -> {
                if (failure != null) {
                    report.accept(each.rumor().name() + " stopped: "
                            + failure.getCause().getMessage());
                }
            });
        }
    }

    /// Waits until all nodes have ended.
    ///
    /// @throws IllegalStateException with a sentence for the user if a node has failed
    public void awaitEnd() throws InterruptedException {
        await(CompletableFuture.allOf(futures(DaemonNode::ended)));
    }

    public void close() {
        beforeStop.run();
        nodes.stream().map(DaemonNode::stop).toList().forEach(CompletableFuture::join);
        afterStop.run();
    }

    private CompletableFuture<?>[] futures(Function<DaemonNode, CompletableFuture<?>> future) {
        return nodes.stream().map(future).toArray(CompletableFuture<?>[]::new);
    }

    private void await(CompletableFuture<?> future) throws InterruptedException {
        try {
            future.join();
        } catch (CompletionException ended) {
            if (shutdownHook.isAlive()) {
                // Does not return, because the hook halts the JVM.
                shutdownHook.join();
            }
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
            close();
            throw new IllegalStateException(ended.getCause().getMessage(), ended.getCause());
        }
    }

    /// Halts the JVM, because it would otherwise exit with a code that reports the signal as a failure.
    private void stopAndHalt() {
        List<DaemonNode> running =
                nodes.stream().filter(each -> !each.ended().isDone()).toList();
        if (HostShutdown.isInProgress()) {
            running.forEach(each -> AssembledNode.of(each.rumor()).setHostStopping());
        }
        close();
        boolean hasFailed = running.stream().anyMatch(each -> each.ended().isCompletedExceptionally());
        Runtime.getRuntime().halt((hasFailed ? ExitCode.FAILED : ExitCode.DONE).number());
    }
}
