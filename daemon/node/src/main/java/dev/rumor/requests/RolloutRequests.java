package dev.rumor.requests;

import dev.rumor.api.NodeException;
import dev.rumor.api.Principal;
import dev.rumor.api.Rollouts;
import dev.rumor.api.WriteNote;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.DeployPlan;
import dev.rumor.client.DeployResult;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.wire.Labels;
import dev.rumor.host.Callback;
import dev.rumor.keys.history.Authorship;
import dev.rumor.keys.replica.MemberEntries.Known;
import dev.rumor.rollouts.RolloutMonitor;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.rollout.ClientAction;
import dev.rumor.state.rollout.RolloutEngine;
import dev.rumor.state.rollout.RolloutProgress;
import dev.rumor.wire.entries.JobEntry;
import dev.rumor.wire.frame.MalformedException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The requests of one client about rollouts.
record RolloutRequests(NodeRequests parts, ClientSession session, Principal client) implements Rollouts {

    @Override
    public CompletableFuture<RolloutReport> start(RolloutPlan plan, String user) {
        return session.start(answer -> new RolloutStart(this, DeployPlan.of(plan), user).start(answer));
    }

    @Override
    public CompletableFuture<DeployResult> deploy(DeployPlan plan, String user) {
        return session.start(answer -> {
            Attributes by = authorship(user, "");
            answer.thenAccept(result -> parts.node()
                    .tryPost(() -> new FailedRollouts(parts)
                            .deployed(plan, result.rollout().map(RolloutReport::id), by)));
            new RolloutStart(this, plan, user).deploy(false, answer);
        });
    }

    @Override
    public CompletableFuture<DeployResult> plan(DeployPlan plan, String user) {
        return session.start(answer -> new RolloutStart(this, plan, user).deploy(true, answer));
    }

    Attributes authorship(String user, String message) {
        Authorship by = session.keys.authorship(new WriteNote(user, message));
        return by.author()
                .filter(author -> message.isEmpty()) // with a message, the attributes contain the author
                .map(author -> Attributes.NONE.withAuthor(new Attributes.Author(author.name(), author.isVerified())))
                .orElseGet(by::attributes);
    }

    @Override
    public CompletableFuture<RolloutReport> status(String id) {
        return session.query(answer -> whenReady(answer, () -> answer.succeeded(report(find(id)))));
    }

    @Override
    public CompletableFuture<List<RolloutReport>> list() {
        return session.query(answer -> whenReady(answer, () -> answer.succeeded(listNow())));
    }

    @Override
    public CompletableFuture<Set<String>> corrected() {
        return session.query(answer -> whenReady(
                answer,
                () -> answer.succeeded(parts.keys().rollouts().list().stream()
                        .filter(each -> new FailedRollouts(parts).isCorrected(each)
                                && view(each).isVisible())
                        .map(RolloutProgress::id)
                        .collect(Collectors.toSet()))));
    }

    private List<RolloutReport> listNow() {
        return parts.keys().rollouts().list().stream()
                .map(this::view)
                .filter(RolloutView::isVisible)
                .map(this::report)
                .toList();
    }

    @Override
    public CompletableFuture<RolloutReport> abort(String id, String user) {
        return control(
                id,
                state -> state.hasEnded() && state != RolloutReport.State.COMPLETED,
                engine -> engine.abort(id, authorship(user, "")));
    }

    @Override
    public CompletableFuture<RolloutReport> resume(String id, OptionalInt tolerated, String user) {
        if (tolerated.orElse(0) < 0) {
            return CompletableFuture.failedFuture(new NodeException(
                    ErrorCode.INVALID, "the number of tolerated members is at least 0, not " + tolerated.getAsInt()));
        }
        return control(id, any -> true, noting(id, ClientAction.Kind.RESUME, user), engine -> {
            if (tolerated.orElse(0) > find(id).rollout().tolerated()) {
                requireSet(id, "tolerating more silent members in");
            }
            parts.log().info("{} resumes the rollout {}", nameForLog(user), id);
            return engine.resume(id, tolerated.orElse(-1));
        });
    }

    @Override
    public CompletableFuture<RolloutReport> promote(String id, String user) {
        return control(id, RolloutReport.State.COMPLETED::equals, engine -> {
            requireSet(id, "promoting");
            return engine.promote(id, authorship(user, ""));
        });
    }

    @Override
    public CompletableFuture<RolloutReport> approve(String id, String user) {
        return control(id, any -> true, engine -> engine.approve(id, authorship(user, "")));
    }

    @Override
    public CompletableFuture<RolloutReport> undo(String id, WriteNote note) {
        return session.start(answer -> whenReady(answer, () -> {
            find(id, ", and " + RolloutEngine.REVERT_ADVICE);
            findToControl(id);
            requireContact("an undo");
            CompletableFuture<UndoCheck> check = checkUndo(id);
            after(check, answer, () -> undo(id, note, check.resultNow(), answer));
        }));
    }

    private CompletableFuture<UndoCheck> checkUndo(String id) {
        List<Draft> values = parts.keys().rollouts().earlierValues(id);
        List<Known<JobEntry>> jobs = parts.jobs()
                .registry()
                .counting(parts.jobs().cluster().members())
                .toList();
        Supplier<UndoCheck> check = () -> new UndoCheck(
                parts.keys().map(),
                values,
                jobs.stream().filter(each -> UndoCheck.concerns(each, values)).toList(),
                client.rights());
        return CompletableFuture.supplyAsync(check, Thread::startVirtualThread);
    }

    private void undo(String id, WriteNote note, UndoCheck check, Answer<RolloutReport> answer) {
        RolloutView view = findToControl(id);
        check.beforeWrite(id).ifPresent(refusal -> {
            throw refusal;
        });
        Attributes by = authorship(note.user(), note.message()).asRevert();
        Consumer<Runnable> noting = noting(id, ClientAction.Kind.UNDO, note.user());
        submit(
                id,
                any -> true,
                reply -> noting.accept(() -> check.afterWrite(id).ifPresentOrElse(answer::failed, reply)),
                engine -> checked(engine.undo(id, by), view),
                answer);
    }

    /// Other members can have newer values, so a comparison with those of this node would prove nothing.
    void requireContact(String request) {
        if (parts.outOfContact().isPresent()) {
            throw new NodeException(
                    ErrorCode.NOT_READY,
                    request + " needs current keys, but this node is out of contact with its cluster;"
                            + " use another one (--node)");
        }
    }

    private void requireSet(String id, String action) {
        if (!find(id).maySetAll()) {
            throw new NodeException(
                    ErrorCode.DENIED, action + " the rollout " + id + " needs the right to set all its keys");
        }
    }

    private RolloutView findToControl(String id) {
        RolloutView view = find(id);
        if (!view.mayControl()) {
            throw new NodeException(
                    ErrorCode.DENIED,
                    "controlling the rollout " + id + " needs the right to deploy or to set all its keys");
        }
        return view;
    }

    private CompletableFuture<RolloutReport> control(
            String id, Predicate<RolloutReport.State> hasWorked, Function<RolloutEngine, Preparation> request) {
        return control(id, hasWorked, Runnable::run, request);
    }

    private CompletableFuture<RolloutReport> control(
            String id,
            Predicate<RolloutReport.State> hasWorked,
            Consumer<Runnable> followUp,
            Function<RolloutEngine, Preparation> request) {
        return session.start(answer -> whenReady(answer, () -> {
            RolloutView view = findToControl(id);
            RolloutProgress.Phase state = view.rollout().phase();
            if (state.hasEnded()) {
                throw NodeException.conditionFailed(
                        "the rollout " + id + " has already ended: " + Labels.label(state), null);
            }
            submit(id, hasWorked, followUp, engine -> checked(request.apply(engine), view), answer);
        }));
    }

    /// A refusal can name the keys of the rollout.
    private static Preparation checked(Preparation prepared, RolloutView view) {
        if (prepared instanceof Preparation.Rejected refusal && refusal.kind() == Preparation.Rejected.Kind.INVALID) {
            throw NodeException.conditionFailed(
                    view.hidesKeys() ? "the state of the rollout does not allow this request" : refusal.reason(), null);
        }
        return prepared;
    }

    /// @param hasWorked false if another end of the rollout has won against this request
    /// @param followUp runs after the write, even if the client has gone away, and receives the task that answers
    private void submit(
            String id,
            Predicate<RolloutReport.State> hasWorked,
            Consumer<Runnable> followUp,
            Function<RolloutEngine, Preparation> request,
            Answer<RolloutReport> answer) {
        Runnable reply = () -> answer.run(_ -> {
            RolloutReport report = report(stored(id));
            if (!hasWorked.test(report.state())) {
                throw new NodeException(
                        ErrorCode.OUTCOME_UNKNOWN,
                        "the node has stored the request, but the state of the rollout " + id + " is "
                                + report.state().label());
            }
            answer.succeeded(report);
        });
        parts.keys().rolloutAccess().submit(request, Callback.of(_ -> followUp.accept(reply), answer::failed));
    }

    /// The action has taken effect, so the request succeeds even if the node cannot store the note.
    private Consumer<Runnable> noting(String id, ClientAction.Kind kind, String user) {
        Attributes by = authorship(user, "");
        return reply -> {
            Callback<Acknowledgement> done = Callback.of(_ -> reply.run(), failure -> {
                String action = kind.name().toLowerCase(Locale.ROOT);
                parts.log()
                        .warn(
                                "cannot note the {} of the rollout {} by {}: {}",
                                action,
                                id,
                                nameForLog(user),
                                failure.getMessage());
                reply.run();
            });
            parts.keys().rolloutAccess().submit(engine -> engine.note(id, kind, by), done);
        };
    }

    private String nameForLog(String user) {
        String author =
                authorship(user, "").author().map(Attributes.Author::name).orElse("a client");
        return TerminalText.escape(author) + " at " + client.address();
    }

    RolloutReport report(RolloutView view) {
        return view.report(parts.keys().rollouts().steps(view.rollout().id()));
    }

    RolloutView stored(String id) {
        RolloutProgress rollout = parts.keys()
                .rollouts()
                .status(id)
                .orElseThrow(() -> new NodeException(
                        ErrorCode.OUTCOME_UNKNOWN, "the node has stored the rollout " + id + " but cannot read it"));
        return view(rollout);
    }

    @Override
    public CompletableFuture<RolloutReport> awaitEnd(String id) {
        Consumer<Answer<RolloutReport>> check = answer -> Optional.of(find(id))
                .filter(view -> view.rollout().phase().hasEnded())
                .map(this::report)
                .ifPresent(answer::succeeded);
        RolloutMonitor monitor = parts.rollouts().monitor();
        return session.start(answer -> whenReady(answer, () -> monitor.await(answer, () -> answer.run(check))));
    }

    RolloutView view(RolloutProgress rollout) {
        return new RolloutView(rollout, client.rights(), parts.keys().history());
    }

    private RolloutView find(String id) {
        return find(id, "");
    }

    private RolloutView find(String id, String advice) {
        return parts.keys()
                .rollouts()
                .status(id)
                .map(this::view)
                .filter(RolloutView::isVisible)
                .orElseThrow(() -> new NodeException(
                        ErrorCode.NOT_KNOWN,
                        "this node does not know the rollout " + MalformedException.quote(id)
                                + "; 'rumor rollout list' shows the ids" + advice));
    }

    void whenReady(Answer<?> answer, Runnable action) {
        after(session.ready(), answer, action);
    }

    /// Runs the action on the event loop. The node can stop being ready on the way there.
    void after(CompletableFuture<?> condition, Answer<?> answer, Runnable action) {
        answer.whenComplete((result, failure) -> condition.cancel(false));
        answer.after(condition, _ -> answer.runOnLoop(() -> session.keys.whenReadable("", answer, action)));
    }
}
