package dev.rumor.tcp;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorException;
import dev.rumor.net.Loops;
import dev.rumor.tcp.clients.ClientConnections;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.AbstractEventExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Passes tasks to the event loop of the node. Any thread can call the methods.
@NullMarked
final class NodeExecutor implements Executor {

    private final EventLoop loop;
    private final EventLoop clientLoop;

    /// Belongs to the event loop of the clients.
    private boolean isWakeScheduled;

    NodeExecutor(EventLoop loop, EventLoop clientLoop) {
        this.loop = loop;
        this.clientLoop = clientLoop;
    }

    /// Runs a task on the event loop after the current event. If the host has ended, the task is discarded.
    @Override
    public void execute(Runnable task) {
        tryPost(task);
    }

    /// Runs a task immediately if called on the event loop, otherwise later on the event loop.
    void runOnLoop(Runnable task) {
        if (loop.inEventLoop()) {
            task.run();
        } else {
            execute(task);
        }
    }

    /// Runs a task on the event loop after the current event. The future receives the result of the task.
    <T> CompletableFuture<T> call(Supplier<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        if (!tryPost(() -> result.completeAsync(task, Runnable::run))) {
            result.completeExceptionally(RumorException.of(ErrorCode.STOPPED, ClientConnections.STOPPED));
        }
        return result;
    }

    /// Returns false if the event loop has ended.
    boolean tryPost(Runnable task) {
        try {
            if (clientLoop.inEventLoop()) {
                postForClient(task);
            } else {
                loop.execute(task);
            }
            return true;
        } catch (RejectedExecutionException ended) {
            return false;
        }
    }

    /// Wakes the node once for all requests that arrive together, because that costs more than a small write.
    private void postForClient(Runnable task) {
        ((AbstractEventExecutor) loop).lazyExecute(task);
        if (!isWakeScheduled) {
            isWakeScheduled = true;
            clientLoop.execute(() -> {
                isWakeScheduled = false;
                Loops.post(loop, () -> {});
            });
        }
    }
}
