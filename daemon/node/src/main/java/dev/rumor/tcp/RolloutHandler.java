package dev.rumor.tcp;

import dev.rumor.api.Batches;
import dev.rumor.api.NodeException;
import dev.rumor.api.Rollouts;
import dev.rumor.api.Session;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RolloutStatus;
import dev.rumor.client.protocol.KeyBatch;
import dev.rumor.client.protocol.RolloutCall;
import dev.rumor.wire.Reply;
import dev.rumor.wire.Request;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Translates the requests of one client about rollouts. It belongs to the event loop of the connection.
@NullMarked
final class RolloutHandler {

    private final Session session;

    /// The gate of the current watch.
    private Optional<Rollouts.Gate> gate = Optional.empty();

    RolloutHandler(Session session) {
        this.session = session;
    }

    CompletableFuture<Reply> answer(long id, RolloutCall call, String user) {
        Rollouts rollouts = session.rollouts();
        Function<RolloutStatus, Reply> one =
                status -> new Reply.Rollout(id, status, call.action() != RolloutCall.Action.PROGRESS);
        return switch (call.action()) {
            case START -> reply(rollouts.start(call.plan().orElseThrow().rollout(), user), one);
            case STATUS, PROGRESS -> reply(rollouts.status(call.rollout()), one);
            case ABORT -> reply(rollouts.abort(call.rollout(), user), one);
            case RESUME -> reply(rollouts.resume(call.rollout(), call.tolerated(), user), one);
            case PROMOTE -> reply(rollouts.promote(call.rollout(), user), one);
            case DEPLOY, DRY_RUN, APPROVE, UNDO ->
                CompletableFuture.failedFuture(new NodeException(ErrorCode.NEEDS_UPGRADE, "this node cannot deploy"));
            case LIST ->
                reply(
                        rollouts.list(),
                        all -> new Reply.Rollouts(
                                id, all.stream().map(RolloutStatus::id).toList()));
        };
    }

    /// Cancelling the reply also cancels the request.
    private static <T> CompletableFuture<Reply> reply(CompletableFuture<T> request, Function<T, Reply> toReply) {
        CompletableFuture<Reply> reply = request.thenApply(toReply);
        reply.whenComplete((result, failure) -> request.cancel(false));
        return reply;
    }

    /// The gate opens first, so that the watcher receives no staged value without it.
    CompletableFuture<Batches<KeyBatch>> watch(Request.Watch watch) {
        if (!watch.gate().isEmpty()) {
            CompletableFuture<Rollouts.Gate> opened = session.rollouts().openGate(watch.prefix(), watch.gate());
            if (opened.isCompletedExceptionally()) {
                return CompletableFuture.failedFuture(opened.exceptionNow());
            }
            gate = Optional.of(opened.resultNow());
        }
        Session reading = watch.acceptsSuffixes() ? session.withCursorSuffixes() : session;
        return (watch.isStable() ? reading.stable() : reading).watch(watch.prefix(), watch.after(), watch.follows());
    }

    boolean hasGate() {
        return gate.isPresent();
    }

    /// A report can arrive after its watch has ended, and then has no effect.
    void report(Request.Gate report) {
        String cursor = report.cursor();
        gate.ifPresent(open ->
                report.failure().ifPresentOrElse(reason -> open.failed(cursor, reason), () -> open.succeeded(cursor)));
    }

    void endRead() {
        gate.ifPresent(Rollouts.Gate::close);
        gate = Optional.empty();
    }
}
