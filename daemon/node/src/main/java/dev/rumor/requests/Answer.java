package dev.rumor.requests;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.text.Quantity;
import dev.rumor.host.Callback;
import dev.rumor.host.NodeLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The future result of a request. Cancelling it stops the step for which the request waits.
final class Answer<T> extends CompletableFuture<T> implements Callback<T> {

    static final String STOPPED = "the node has stopped";

    private final NodeLoop node;

    /// Belongs to the event loop.
    private @Nullable Runnable stopWaiting;

    Answer(NodeLoop node) {
        this.node = node;
    }

    /// Runs a step of the request on the calling thread. A [NodeException] of the step becomes the result.
    Answer<T> run(Consumer<Answer<T>> step) {
        try {
            if (!isDone()) {
                step.accept(this);
            }
        } catch (NodeException failure) {
            failed(failure);
        } catch (RuntimeException | Error bug) {
            completeExceptionally(bug); // the caller must not wait forever
            throw bug;
        }
        return this;
    }

    /// Like [#run], on the event loop.
    void runOnLoop(Runnable step) {
        if (!node.submit(() -> run(answer -> step.run()))) {
            failed(new NodeException(ErrorCode.STOPPED, STOPPED));
        }
    }

    /// A timer of the event loop would end with the node, and leave the request open.
    void runOnLoopAfter(long millis, Runnable step) {
        delayedExecutor(millis, TimeUnit.MILLISECONDS).execute(() -> runOnLoop(step));
    }

    /// Call this method on the event loop.
    void onCancel(Runnable task) {
        stopWaiting = task;
    }

    /// Fails the request after this time, also if the event loop hangs. Use it only for requests without an effect.
    Answer<T> limitTo(Duration limit) {
        if (!isDone()) {
            CompletableFuture<Boolean> timer =
                    new CompletableFuture<Boolean>().completeOnTimeout(true, limit.toMillis(), TimeUnit.MILLISECONDS);
            whenComplete((result, failure) -> timer.complete(false));
            timer.thenAccept(isLate -> {
                if (isLate) {
                    failed(new NodeException(
                            ErrorCode.OVERLOADED, "the node did not answer within " + Quantity.format(limit)));
                }
            });
        }
        return this;
    }

    /// Continues with the result of another future, on the thread that completes it, or fails like it.
    <S> void after(CompletableFuture<S> step, Consumer<S> next) {
        step.whenComplete((result, failure) -> {
            if (failure == null) {
                next.accept(result);
            } else {
                failed(NodeException.of(failure));
            }
        });
    }

    /// Returns a callback that continues with the result of another step.
    <S> Callback<S> then(Consumer<S> next) {
        return new Callback<>() {
            @Override
            public void succeeded(S result) {
                run(answer -> next.accept(result));
            }

            @Override
            public void failed(NodeException failure) {
                Answer.this.failed(failure);
            }
        };
    }

    @Override
    public void succeeded(T result) {
        complete(result);
    }

    @Override
    public void failed(NodeException failure) {
        completeExceptionally(failure);
    }

    @Override
    public boolean cancel(boolean mayInterrupt) {
        if (isDone()) {
            return isCancelled();
        }
        boolean isCancelled = super.cancel(mayInterrupt);
        node.tryPost(() -> {
            if (stopWaiting != null) {
                stopWaiting.run();
            }
        });
        return isCancelled;
    }
}
