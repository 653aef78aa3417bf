package dev.rumor.client.cli.deploy;

import dev.rumor.client.RolloutStatus;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.Stdio;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/// Follows a rollout until it ends, also across lost connections.
@NullMarked
final class RolloutFollower {

    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

    private final NodeOptions node;
    private final Stdio stdio;
    private final RolloutPrinter progress;
    private boolean isDisconnected;

    /// For how long the node has refused the request.
    private Duration refused = Duration.ZERO;

    RolloutFollower(NodeOptions node, Stdio stdio, RolloutPrinter progress) {
        this.node = node;
        this.stdio = stdio;
        this.progress = progress;
    }

    /// @throws RumorException unless the values have become stable
    void follow(RolloutStatus first) {
        String id = first.id();
        Thread notice = new Thread(() -> stdio.printError("the rollout continues without this command; follow it with"
                + " 'rumor rollout status --follow " + id + "', or end it with 'rumor rollout abort " + id + "'"));
        Runtime.getRuntime().addShutdownHook(notice);
        try {
            progress.show(first);
            RolloutStatus end = first.state().hasEnded() ? first : awaitEnd(id);
            if (end.state() != RolloutStatus.State.COMPLETED) {
                throw RumorException.failed(RolloutText.result(end));
            }
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(notice);
            } catch (IllegalStateException exiting) {
                // A signal has arrived at the same time.
            }
        }
    }

    private RolloutStatus awaitEnd(String id) {
        while (true) {
            try (RumorClient client = node.connect()) {
                return client.awaitRollout(id, this::show);
            } catch (RumorException e) {
                pauseOrFail(id, e);
            }
        }
    }

    private void show(RolloutStatus status) {
        if (isDisconnected) {
            stdio.printError("connected again");
        }
        isDisconnected = false;
        refused = Duration.ZERO;
        progress.show(status);
    }

    /// A refusal can be temporary too: another node may lack the rollout, and a new daemon replaces its token.
    private void pauseOrFail(String id, RumorException failure) {
        if (failure.kind() == RumorException.Kind.FAILED && !failure.code().isRetrySafe()) {
            refused = refused.plus(RETRY_PAUSE);
        }
        if (refused.compareTo(node.timeout()) > 0 || Thread.currentThread().isInterrupted()) {
            throw RumorException.failed(failure.getMessage() + "; the result of the rollout " + id + " is unknown");
        }
        if (!isDisconnected) {
            stdio.printError(failure.getMessage() + "; trying again");
        }
        isDisconnected = true;
        LockSupport.parkNanos(RETRY_PAUSE.toNanos());
    }
}
