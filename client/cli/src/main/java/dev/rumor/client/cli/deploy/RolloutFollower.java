package dev.rumor.client.cli.deploy;

import dev.rumor.client.RolloutReport;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/// Follows a rollout until it ends, also across lost connections.
@NullMarked
final class RolloutFollower {

    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);
    private static final Duration TICK = Duration.ofSeconds(1);

    /// After the deadline, the time for the daemon to report its abort, and then the time for an abort by this command.
    private static final Duration GRACE = Duration.ofSeconds(2);

    private final NodeOptions node;
    private final Stdio stdio;
    private final RolloutPrinter progress;
    private volatile boolean isDisconnected;

    /// For how long the node has refused the request.
    private Duration refused = Duration.ZERO;

    RolloutFollower(NodeOptions node, Stdio stdio, RolloutPrinter progress) {
        this.node = node;
        this.stdio = stdio;
        this.progress = progress;
    }

    /// Returns the last report.
    ///
    /// @param mayAbort whether to abort a deployment that is still open after its deadline
    /// @throws RumorException if the result is unknown
    RolloutReport follow(RolloutReport first, boolean mayAbort) {
        String id = first.id();
        Thread notice = new Thread(() -> stdio.printError("the rollout continues without this command; follow it with"
                + " 'rumor rollout status --follow " + id + "', or end it with 'rumor rollout abort " + id + "'"));
        Runtime.getRuntime().addShutdownHook(notice);
        try {
            progress.show(first);
            if (first.state().hasEnded()) {
                return first;
            }
            return first.deployment()
                    // Both times come from the daemon, whose clock can differ from that of this host.
                    .map(deployment -> Duration.between(first.started(), deployment.deadline()))
                    .map(limit -> awaitDeployment(id, limit, mayAbort))
                    .orElseGet(() -> awaitEnd(id));
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(notice);
            } catch (IllegalStateException exiting) {
                // A signal has arrived at the same time.
            }
        }
    }

    private RolloutReport awaitDeployment(String id, Duration limit, boolean mayAbort) {
        long deadline = System.nanoTime() + limit.toNanos();
        try (BackgroundCall<RolloutReport> end = new BackgroundCall<>(() -> awaitEnd(id))) {
            for (long left = limit.toNanos(); left > 0; left = deadline - System.nanoTime()) {
                if (!isDisconnected) {
                    progress.showWait(Duration.ofNanos(left));
                }
                Optional<RolloutReport> result = end.await(Duration.ofNanos(Math.min(left, TICK.toNanos())));
                if (result.isPresent()) {
                    return result.get();
                }
            }
            return end.await(GRACE)
                    .or(() -> mayAbort ? abort(id, end) : Optional.empty())
                    .orElseThrow(() -> RumorException.failed(
                            "the deadline of " + Quantity.format(limit) + " has passed, and the result of the rollout "
                                    + id + " is unknown; see 'rumor rollout status " + id + "' on another node"));
        }
    }

    /// The advancing daemon may be gone, while another node of `--node` answers.
    private Optional<RolloutReport> abort(String id, BackgroundCall<RolloutReport> end) {
        BackgroundCall<RolloutReport> request = new BackgroundCall<>(() -> {
            try (RumorClient client = node.connect()) {
                return client.abortRollout(id);
            }
        });
        try (request) {
            return end.await(GRACE);
        }
    }

    private RolloutReport awaitEnd(String id) {
        while (true) {
            try (RumorClient client = node.connect()) {
                return client.awaitRolloutReport(id, this::show);
            } catch (RumorException e) {
                pauseOrFail(id, e);
            }
        }
    }

    private void show(RolloutReport report) {
        if (isDisconnected) {
            stdio.printError("connected again");
        }
        isDisconnected = false;
        refused = Duration.ZERO;
        progress.show(report);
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
