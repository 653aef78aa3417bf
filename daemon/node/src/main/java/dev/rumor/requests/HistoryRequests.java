package dev.rumor.requests;

import dev.rumor.api.History;
import dev.rumor.api.NodeException;
import dev.rumor.api.Session;
import dev.rumor.api.WriteNote;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.Purged;
import dev.rumor.client.RecordId;
import dev.rumor.client.Revert;
import dev.rumor.client.RevertPlan;
import dev.rumor.client.RevertProgress;
import dev.rumor.client.RevertReport;
import dev.rumor.client.Wait;
import dev.rumor.client.internal.KeyResults;
import dev.rumor.client.security.Rights;
import dev.rumor.host.records.RequestHandler;
import dev.rumor.keys.history.Authorship;
import dev.rumor.keys.history.HistoryPager;
import dev.rumor.keys.history.KeyHistory;
import dev.rumor.keys.history.RevertPlanner;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.history.HistoryView;
import dev.rumor.state.rollout.RolloutProgress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// The requests of one client for earlier values.
record HistoryRequests(ClientSession session, KeyRequests keys) implements History {

    private KeyHistory history() {
        return keys.parts().keys().history();
    }

    private Rights rights() {
        return keys.client().rights();
    }

    @Override
    public CompletableFuture<HistoryPage> read(HistoryQuery query, String after) {
        String key = query.key();
        Runnable check = () ->
                Checks.allow(query.isPrefix() ? rights().watchDenial(key) : rights().denial(Rights.Action.GET, key));
        return query(key, query.isPrefix(), after, check, view -> {
            Rights rights = rights();
            return new HistoryPager(query).read(view, each -> rights.allows(Rights.Action.GET, each));
        });
    }

    /// @param check runs twice, because the rights can change while the request waits
    private <T> CompletableFuture<T> query(
            String key, boolean isPrefix, String after, Runnable check, Function<HistoryView, T> query) {
        Function<HistoryView, T> checked = view -> {
            check.run();
            return query.apply(view);
        };
        return session.query(answer -> {
            if (!isPrefix) {
                Checks.key(key, 0);
            }
            check.run();
            Runnable start = () -> history().query(key, isPrefix, checked, answer);
            keys.whenReadable(after, answer, () -> answer.runOnLoop(start));
        });
    }

    @Override
    public CompletableFuture<RevertReport> plan(Revert revert, Consumer<RevertProgress> steps) {
        return session.query(answer ->
                prepare(revert, steps, answer, planned -> answer.succeeded(planned.report(Optional.empty()))));
    }

    /// Needs the right for the whole prefix, because a revert of the readable part would look complete.
    ///
    /// @param next runs on the event loop
    private void prepare(
            Revert revert, Consumer<RevertProgress> steps, Answer<?> answer, Consumer<RevertPlanner.Planned> next) {
        int maxPayload = Math.clamp(
                keys.parts().maxLogBytes() - KeyResults.MAX_WRITE_OVERHEAD_BYTES,
                0,
                keys.parts().maxPayload());
        CompletableFuture<RevertPlanner.Planned> query = query(
                revert.key(),
                revert.isPrefix(),
                "",
                () -> Checks.allow(rights().denial(Rights.Action.GET, revert.key())),
                view -> new RevertPlanner(revert, maxPayload).plan(view, steps));
        answer.whenComplete((result, failure) -> query.cancel(false));
        query.whenComplete((planned, failure) -> {
            if (failure != null) {
                answer.completeExceptionally(failure);
            } else {
                answer.runOnLoop(() -> {
                    refuseDuringRollout(revert);
                    planned.presence().ifPresent(write -> requireOwnPresence(revert.key(), write));
                    next.accept(planned);
                });
            }
        });
    }

    /// The new write would last as long as this node, and state that a member is up which may be gone.
    private void requireOwnPresence(String key, RecordId write) {
        if (!write.node().equals(keys.parts().node().view().name())) {
            throw new NodeException(
                    ErrorCode.INVALID,
                    "the earlier value of '" + key + "' exists only while " + write.node()
                            + " is up (--while-up); revert it on that member (--node)");
        }
    }

    @Override
    public CompletableFuture<RevertReport> revert(
            Revert revert, WriteNote note, Wait wait, Consumer<RevertProgress> steps) {
        return session.start(answer -> {
            Checks.allow(rights().denial(Rights.Action.SET, revert.key()));
            prepare(
                    revert,
                    steps,
                    answer,
                    planned -> begin(revert, new Progress(planned, true, note, wait, steps, answer)));
        });
    }

    private record Progress(
            RevertPlanner.Planned planned,
            boolean isMarked,
            WriteNote note,
            Wait last,
            Consumer<RevertProgress> steps,
            Answer<RevertReport> answer) {
        Progress withoutMark() {
            return new Progress(planned, false, note, last, steps, answer);
        }
    }

    private void begin(Revert revert, Progress progress) {
        RevertPlan plan = progress.planned().plan();
        if (!revert.plan().isEmpty() && !revert.plan().equals(plan.id())) {
            throw new NodeException(
                    ErrorCode.CONDITION_FAILED,
                    "the keys have changed since the plan was made; nothing was reverted, so repeat the revert");
        }
        if (!plan.isAtomic()) {
            if (revert.plan().isEmpty()) {
                throw new NodeException(
                        ErrorCode.TOO_LARGE,
                        "the revert is not atomic, because it needs " + plan.records()
                                + " records (--max-payload); to accept this, repeat it with the plan " + plan.id());
            }
            Semaphore permit = history().largeRevert();
            if (!permit.tryAcquire()) {
                throw new NodeException(
                        ErrorCode.OVERLOADED, "another large revert is running on this node; repeat this one after it");
            }
            progress.answer().whenComplete((result, failure) -> permit.release());
        }
        if (plan.changes() == 0 && RequestHandler.needsMembers(progress.last())) {
            throw new NodeException(
                    ErrorCode.NOT_KNOWN,
                    "no value differs on this node, so there is no write to wait for; omit --wait."
                            + " 'rumor status ID' shows which members have an earlier write");
        } else if (plan.changes() == 0) {
            progress.answer().succeeded(progress.planned().report(Optional.empty()));
        } else {
            write(progress, 0, 0);
        }
    }

    /// The history has only stable values. A user who wants to undo a staged value would undo the write before it.
    private void refuseDuringRollout(Revert revert) {
        Predicate<String> isReverted =
                key -> revert.isPrefix() ? key.startsWith(revert.key()) : key.equals(revert.key());
        for (RolloutProgress rollout : keys.parts().keys().rollouts().list()) {
            if (!rollout.phase().hasEnded()
                    && rollout.values().stream().map(KeyEntry::key).anyMatch(isReverted)) {
                throw new NodeException(
                        ErrorCode.CONDITION_FAILED,
                        "a rollout of these keys is open, so nothing was reverted;" + " 'rumor rollout abort "
                                + rollout.id() + "' restores the stable values");
            }
        }
    }

    /// Members store the records of an origin in order, so only the last record waits for them.
    private void write(Progress progress, int index, int written) {
        RevertPlan plan = progress.planned().plan();
        RevertPlanner.Part part = progress.planned().parts().get(index);
        Answer<RevertReport> answer = progress.answer();
        boolean isLast = index == plan.records() - 1;
        Wait wait = isLast ? progress.last() : Wait.local();
        CompletableFuture<Session.Written> write =
                session.start(step -> keys.write(part.changes(), progress.isMarked(), progress.note(), wait, step));
        answer.onCancel(() -> write.cancel(false));
        write.whenComplete((result, failure) -> {
            if (failure != null
                    && progress.isMarked()
                    && NodeException.of(failure).code() == ErrorCode.QUOTA) {
                write(progress.withoutMark(), index, written); // a full map may only lack room for the marks
            } else if (failure != null) {
                String done = "the revert has stopped after " + written + " of " + plan.changes() + " keys";
                answer.failed(written == 0 ? NodeException.of(failure) : partial(done, failure));
            } else if (isLast) {
                answer.succeeded(progress.planned().report(Optional.of(result.acknowledgement())));
            } else if (!answer.isDone()) {
                progress.steps().accept(KeyResults.progress(true, part.changes().size(), part.valueBytes()));
                write(progress, index + 1, written + part.changes().size());
            }
        });
    }

    private static NodeException partial(String done, Throwable failure) {
        return NodeException.of(failure).extended(ErrorCode.OUTCOME_UNKNOWN, done + ": ", "");
    }

    @Override
    public CompletableFuture<Purged> purge(String key, boolean deleteBroadcasts, WriteNote note, Wait wait) {
        return session.start(answer -> {
            Checks.key(key, 0);
            Checks.allow(rights().denial(Rights.Action.ADMIN, ""));
            Authorship by = keys.authorship(note);
            PurgeRequest purge = new PurgeRequest(keys, key, wait);
            Answer<Acknowledgement> stored = new Answer<>(keys.parts().node());
            Answer<Purged> erased = new Answer<>(keys.parts().node());
            answer.whenComplete((_, _) -> List.of(stored, erased).forEach(each -> each.cancel(false)));
            keys.onLoopWhenReadable(stored, () -> purge.store(deleteBroadcasts, by, stored));
            answer.after(stored, record -> erased.runOnLoop(() -> purge.confirm(record, erased)));
            erased.whenComplete((result, failure) -> {
                if (failure == null) {
                    answer.succeeded(result);
                } else {
                    answer.failed(NodeException.of(failure)
                            .extended(
                                    ErrorCode.OUTCOME_UNKNOWN,
                                    "the purge has begun, but values may remain: ",
                                    "; to confirm it later, repeat it"));
                }
            });
        });
    }
}
