package dev.rumor.services.registry;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A change of the registrations that the node repeats until it succeeds, because no client would.
public final class BackgroundWrite {

    private static final Duration RETRY = Duration.ofSeconds(1);

    private final Supplier<CompletableFuture<?>> write;
    private final Timers timers;
    private final Consumer<String> warning;
    private boolean isOpen;
    private boolean isRequested;
    private boolean hasWarned;

    /// @param warning receives the first of several failures in a row
    public BackgroundWrite(Supplier<CompletableFuture<?>> write, Timers timers, Consumer<String> warning) {
        this.write = write;
        this.timers = timers;
        this.warning = warning;
    }

    public void request() {
        isRequested = true;
        if (!isOpen) {
            start();
        }
    }

    private void start() {
        isOpen = true;
        isRequested = false;
        write.get().whenComplete((done, failure) -> {
            if (failure != null) {
                failed(NodeException.of(failure));
                return;
            }
            isOpen = false;
            hasWarned = false;
            if (isRequested) {
                start();
            }
        });
    }

    private void failed(NodeException failure) {
        if (failure.code() != ErrorCode.STOPPED && !hasWarned) {
            hasWarned = true;
            warning.accept(String.valueOf(failure.getMessage()));
        }
        timers.schedule(RETRY, this::start);
    }
}
