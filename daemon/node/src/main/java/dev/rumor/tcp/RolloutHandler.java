package dev.rumor.tcp;

import dev.rumor.api.Batches;
import dev.rumor.api.Rollouts;
import dev.rumor.api.Session;
import dev.rumor.api.WatcherGate;
import dev.rumor.api.WatcherState;
import dev.rumor.api.WriteNote;
import dev.rumor.client.DeployPlan;
import dev.rumor.client.DeployReport;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.protocol.KeyBatch;
import dev.rumor.client.protocol.RolloutCall;
import dev.rumor.wire.Reply;
import dev.rumor.wire.Request;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Translates the requests of one client about rollouts, and the reports of its watcher.
/// It belongs to the event loop of the connection.
@NullMarked
final class RolloutHandler {

    private final Session session;

    /// The gate of the current watch.
    private Optional<WatcherGate> gate = Optional.empty();

    private Optional<WatcherState> state = Optional.empty();

    /// Whether the client reports its state. Otherwise, the results of its gate are its state.
    private boolean reportsState;

    /// Whether the watcher has sent a cursor. A refused first start, as after a typing error, causes no finding.
    private boolean resumes;

    private boolean isAccepted;

    RolloutHandler(Session session) {
        this.session = session;
    }

    CompletableFuture<Reply> answer(long id, RolloutCall call, String user) {
        Rollouts rollouts = session.rollouts();
        Function<RolloutReport, Reply> one =
                report -> new Reply.Rollout(id, report, call.action() != RolloutCall.Action.PROGRESS);
        Function<DeployReport, Reply> deployed = result -> new Reply.Deployed(id, result);
        DeployPlan plan = call.plan().orElseGet(() -> DeployPlan.of(List.of()));
        return switch (call.action()) {
            case START -> reply(rollouts.start(plan.rollout(), plan.services(), user), one);
            case STATUS, PROGRESS -> reply(rollouts.status(call.rollout()), one);
            case ABORT -> reply(rollouts.abort(call.rollout(), user), one);
            case RESUME -> reply(rollouts.resume(call.rollout(), call.tolerated(), user), one);
            case PROMOTE -> reply(rollouts.promote(call.rollout(), user), one);
            case DEPLOY -> reply(rollouts.deploy(plan, call.uncheckedSyntax(), user), deployed);
            case DRY_RUN -> reply(rollouts.plan(plan, call.uncheckedSyntax(), user), deployed);
            case APPROVE -> reply(rollouts.approve(call.rollout(), user), one);
            case UNDO -> reply(rollouts.undo(call.rollout(), new WriteNote(user, call.message())), one);
            case LIST ->
                reply(
                        rollouts.list(),
                        all -> new Reply.Rollouts(
                                id, all.stream().map(RolloutReport::id).toList()));
        };
    }

    /// Cancelling the reply also cancels the request.
    private static <T> CompletableFuture<Reply> reply(CompletableFuture<T> request, Function<T, Reply> toReply) {
        CompletableFuture<Reply> reply = request.thenApply(toReply);
        reply.whenComplete((result, failure) -> request.cancel(false));
        return reply;
    }

    /// The gate opens first, so that the watcher receives no staged value without it.
    CompletableFuture<Batches<KeyBatch>> watch(Session reader, Request.Watch watch) {
        if (!watch.gate().isEmpty()) {
            CompletableFuture<WatcherGate> opened = reader.openGate(watch.prefix(), watch.gate(), watch.sharesOutput());
            if (opened.isCompletedExceptionally()) {
                return CompletableFuture.failedFuture(opened.exceptionNow());
            }
            gate = Optional.of(opened.resultNow());
            state = state.or(() -> session.openWatcherState(watch.prefix() + "* (" + watch.gate() + ")", false));
        }
        resumes = !watch.after().isEmpty();
        Session reading = watch.acceptsSuffixes() ? reader.withCursorSuffixes() : reader;
        return (watch.isStable() ? reading.stable() : reading).watch(watch.prefix(), watch.after(), watch.follows());
    }

    /// Lets the gate see the batches of its watch.
    Batches<KeyBatch> follow(Batches<KeyBatch> batches) {
        return gate.map(open -> open.follow(batches)).orElse(batches);
    }

    boolean expectsReports() {
        return gate.isPresent() || reportsState;
    }

    void report(Request.Watcher report) {
        reportsState = true;
        state = state.or(() -> session.openWatcherState(report.name(), true));
        state.ifPresent(open -> open.report(report.problem()));
    }

    /// A report can arrive after its watch has ended, and then has no effect.
    void report(Request.Gate report) {
        if (!reportsState) {
            state.ifPresent(open -> open.report(report.failure()
                    .map(reason -> "its last change has failed: " + reason)
                    .orElse("")));
        }
        String cursor = report.cursor();
        gate.ifPresent(open -> report.failure()
                .ifPresentOrElse(reason -> open.failed(cursor, reason, report.output()), () -> open.succeeded(cursor)));
    }

    /// Call this for each batch of a read.
    void batchSent() {
        if (!isAccepted) {
            isAccepted = true;
            state.ifPresent(WatcherState::accepted);
        }
    }

    /// See [WatcherState#interrupted].
    void interrupted(String reason, boolean reconnects) {
        if (isAccepted || resumes) {
            state.ifPresent(open -> open.interrupted(reason, reconnects));
        }
    }

    void endRead() {
        isAccepted = false;
        resumes = false;
        state.ifPresent(WatcherState::close);
        state = Optional.empty();
        reportsState = false;
        gate.ifPresent(WatcherGate::close);
        gate = Optional.empty();
    }
}
