package dev.rumor.requests;

import dev.rumor.api.NodeException;
import dev.rumor.api.Principal;
import dev.rumor.api.Rollouts;
import dev.rumor.api.WriteNote;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutStage;
import dev.rumor.client.RolloutStatus;
import dev.rumor.client.text.TerminalText;
import dev.rumor.history.Authorship;
import dev.rumor.host.KeyMapper;
import dev.rumor.host.keys.RolloutAccess;
import dev.rumor.rollouts.RolloutMonitor;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.rollout.RolloutEngine;
import dev.rumor.state.rollout.RolloutProgress;
import dev.rumor.state.rollout.RolloutRequest;
import dev.rumor.wire.MalformedException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// The requests of one client about rollouts.
record RolloutRequests(NodeRequests parts, ClientSession session, Principal client) implements Rollouts {

    private static final int ID_DIGITS = 10;

    @Override
    public CompletableFuture<RolloutStatus> start(RolloutPlan plan, String user) {
        return session.start(answer -> {
            for (int k = 0; k < plan.changes().size(); k++) {
                Checks.key(plan.changes().get(k).key(), k);
                Checks.allow(client.rights().changeDenial(plan.changes().get(k)), k);
            }
            long now = System.currentTimeMillis();
            RolloutRequest request = new RolloutRequest(
                    plan.changes().stream()
                            .map(each -> KeyMapper.draft(each, Map.of(), now))
                            .toList(),
                    plan.stages().stream().map(RolloutStage::toString).toList(),
                    plan.soak(),
                    plan.tolerated(),
                    authorship(user, plan.message()));
            String id = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong(), ID_DIGITS);
            // The stages need the tags and checks of the members.
            after(
                    session.services().catalog(),
                    answer,
                    () -> submit(id, any -> true, engine -> engine.start(id, request), answer));
        });
    }

    private Attributes authorship(String user, String message) {
        Authorship by = session.keys.authorship(new WriteNote(user, message));
        return by.author()
                .filter(author -> message.isEmpty()) // with a message, the attributes contain the author
                .map(author -> Attributes.NONE.withAuthor(new Attributes.Author(author.name(), author.isVerified())))
                .orElseGet(by::attributes);
    }

    @Override
    public CompletableFuture<RolloutStatus> status(String id) {
        return session.query(answer -> whenReady(answer, () -> answer.succeeded(find(id).status())));
    }

    @Override
    public CompletableFuture<List<RolloutStatus>> list() {
        return session.query(answer -> whenReady(answer, () -> answer.succeeded(listNow())));
    }

    private List<RolloutStatus> listNow() {
        return parts.keys().rollouts().list().stream()
                .map(this::view)
                .filter(RolloutView::isVisible)
                .map(RolloutView::status)
                .toList();
    }

    @Override
    public CompletableFuture<RolloutStatus> abort(String id, String user) {
        return control(
                id,
                state -> state.hasEnded() && state != RolloutStatus.State.COMPLETED,
                engine -> engine.abort(id, authorship(user, "")));
    }

    @Override
    public CompletableFuture<RolloutStatus> resume(String id, OptionalInt tolerated, String user) {
        if (tolerated.orElse(0) < 0) {
            return CompletableFuture.failedFuture(new NodeException(
                    ErrorCode.INVALID, "the number of tolerated members is at least 0, not " + tolerated.getAsInt()));
        }
        return control(id, any -> true, engine -> {
            String author =
                    authorship(user, "").author().map(Attributes.Author::name).orElse("a client");
            parts.log().info("{} at {} resumes the rollout {}", TerminalText.escape(author), client.address(), id);
            return engine.resume(id, tolerated.orElse(-1));
        });
    }

    @Override
    public CompletableFuture<RolloutStatus> promote(String id, String user) {
        return control(id, RolloutStatus.State.COMPLETED::equals, engine -> engine.promote(id, authorship(user, "")));
    }

    private CompletableFuture<RolloutStatus> control(
            String id, Predicate<RolloutStatus.State> hasWorked, Function<RolloutEngine, Preparation> request) {
        return session.start(answer -> whenReady(answer, () -> {
            RolloutView view = find(id);
            if (!view.mayControl()) {
                throw new NodeException(
                        ErrorCode.DENIED, "controlling the rollout " + id + " needs the right to set all its keys");
            }
            RolloutStatus.State state = view.status().state();
            if (state.hasEnded()) {
                throw NodeException.conditionFailed("the rollout " + id + " has already ended: " + state.label(), null);
            }
            submit(id, hasWorked, engine -> checked(request.apply(engine), view), answer);
        }));
    }

    /// A refusal can quote the failure of a member.
    private static Preparation checked(Preparation prepared, RolloutView view) {
        if (prepared instanceof Preparation.Rejected refusal && refusal.kind() == Preparation.Rejected.Kind.INVALID) {
            boolean isHidden = view.status().hiddenKeys() > 0;
            String reason = view.withoutOutput(refusal.reason());
            throw NodeException.conditionFailed(
                    isHidden ? "the state of the rollout does not allow this request" : reason, null);
        }
        return prepared;
    }

    /// @param hasWorked false if another end of the rollout has won against this request
    private void submit(
            String id,
            Predicate<RolloutStatus.State> hasWorked,
            Function<RolloutEngine, Preparation> request,
            Answer<RolloutStatus> answer) {
        RolloutAccess rollouts = parts.keys().rollouts();
        rollouts.submit(request, answer.then(stored -> {
            RolloutProgress rollout = rollouts.status(id)
                    .orElseThrow(() -> new NodeException(
                            ErrorCode.OUTCOME_UNKNOWN,
                            "the node has stored the rollout " + id + " but cannot read it"));
            RolloutStatus status = view(rollout).status();
            if (!hasWorked.test(status.state())) {
                throw new NodeException(
                        ErrorCode.OUTCOME_UNKNOWN,
                        "the node has stored the request, but the state of the rollout " + id + " is "
                                + status.state().label());
            }
            answer.succeeded(status);
        }));
    }

    @Override
    public CompletableFuture<RolloutStatus> awaitChange(RolloutStatus since) {
        return await(since.id(), status -> !status.equals(since));
    }

    @Override
    public CompletableFuture<RolloutStatus> awaitEnd(String id) {
        return await(id, status -> status.state().hasEnded());
    }

    private CompletableFuture<RolloutStatus> await(String id, Predicate<RolloutStatus> condition) {
        Consumer<Answer<RolloutStatus>> check =
                answer -> Optional.of(find(id).status()).filter(condition).ifPresent(answer::succeeded);
        RolloutMonitor monitor = parts.rollouts().monitor();
        return session.start(answer -> whenReady(answer, () -> monitor.await(answer, () -> answer.run(check))));
    }

    @Override
    public CompletableFuture<Gate> openGate(String prefix, String name) {
        return session.start(answer -> {
            Checks.allow(client.rights().watchDenial(prefix));
            answer.succeeded(parts.rollouts().openGate(prefix, name, client));
        });
    }

    private RolloutView view(RolloutProgress rollout) {
        return new RolloutView(rollout, client.rights(), parts.keys().history());
    }

    private RolloutView find(String id) {
        return parts.keys()
                .rollouts()
                .status(id)
                .map(this::view)
                .filter(RolloutView::isVisible)
                .orElseThrow(() -> new NodeException(
                        ErrorCode.NOT_KNOWN,
                        "this node does not know the rollout " + MalformedException.quote(id)
                                + "; 'rumor rollout list' shows the ids"));
    }

    private void whenReady(Answer<?> answer, Runnable action) {
        after(session.ready(), answer, action);
    }

    /// Runs the action on the event loop. The node can stop being ready on the way there.
    private void after(CompletableFuture<?> condition, Answer<?> answer, Runnable action) {
        answer.whenComplete((result, failure) -> condition.cancel(false));
        condition.whenComplete((result, failure) -> {
            if (failure == null) {
                answer.runOnLoop(() -> session.keys.whenReadable("", answer, action));
            } else {
                answer.failed(NodeException.of(failure));
            }
        });
    }
}
