package dev.rumor.requests;

import dev.rumor.api.NodeException;
import dev.rumor.client.DeployPlan;
import dev.rumor.client.DeployResult;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RolloutStage;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.security.Rights;
import dev.rumor.client.text.KeyPattern;
import dev.rumor.client.text.Quantity;
import dev.rumor.host.KeyMapper;
import dev.rumor.rollouts.DeployQueue;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.rollout.RolloutEngine;
import dev.rumor.state.rollout.RolloutProgress;
import dev.rumor.state.rollout.RolloutRequest;
import dev.rumor.state.rollout.UntestableKeyException;
import dev.rumor.state.usage.Use;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The steps from one plan to its rollout: the rights, the comparison of a deployment, the rules for values, the
/// question about the users, and the record.
@NullMarked
final class RolloutStart {

    private static final int ID_DIGITS = 10;

    private final RolloutRequests requests;
    private final NodeRequests parts;
    private final RolloutEngine rollouts;
    private final DeployPlan plan;
    private final Attributes by;
    private final Predicate<String> skipsSyntax;

    /// Null for a dry run and a plain rollout.
    private DeployQueue.@Nullable Place place;

    RolloutStart(RolloutRequests requests, DeployPlan plan, String user) {
        this.requests = requests;
        this.parts = requests.parts();
        this.rollouts = parts.keys().rollouts();
        this.plan = CopiedValues.of(plan);
        this.by = requests.authorship(user, plan.rollout().message());
        this.skipsSyntax = Checks.parse(() -> KeyPattern.anyOf(plan.uncheckedSyntax()));
    }

    /// Starts a plain rollout, which uses only [DeployPlan#rollout].
    void start(Answer<RolloutReport> answer) {
        if (plan.changes().stream().anyMatch(change -> change.flags() != 0)) {
            throw new NodeException(ErrorCode.INVALID, "a rollout cannot set flags");
        }
        Rights rights = rights();
        check(change -> rights.changeDenial(change.key(), change.expected().isPresent()));
        whenReady(
                answer,
                () -> prepare(plan.changes(), null, answer, request -> submit(request, answer, answer::succeeded)));
    }

    private void whenReady(Answer<?> answer, Runnable action) {
        requests.whenReady(answer, () -> requests.session().keys.whenCheckable(plan.changes(), answer, action));
    }

    void deploy(boolean isDryRun, Answer<DeployResult> answer) {
        Function<String, Optional<String>> denial =
                isDryRun ? key -> rights().denial(Rights.Action.GET, key) : rights()::deployDenial;
        check(change -> denial.apply(change.key()));
        plan.prune().ifPresent(prune -> Checks.allow(denial.apply(prune.prefix())));
        whenReady(answer, () -> {
            requests.requireContact("a deployment");
            if (isDryRun) {
                compare(true, answer);
            } else {
                place = parts.rollouts().deployQueue().request(plan, answer);
                requests.after(place.begun(), answer, () -> compare(false, answer));
            }
        });
    }

    private void compare(boolean isDryRun, Answer<DeployResult> answer) {
        requests.requireContact("a deployment");
        List<String> open = openRollouts();
        // A large prefix must not delay the event loop.
        CompletableFuture<DeployDiff> diff = CompletableFuture.supplyAsync(
                () -> new DeployDiff(plan, parts.keys().map()), Thread::startVirtualThread);
        requests.after(diff, answer, () -> {
            if (openRollouts().containsAll(open)) {
                deploy(diff.resultNow(), isDryRun, answer);
            } else {
                compare(isDryRun, answer); // the comparison can have missed the final write
            }
        });
    }

    private List<String> openRollouts() {
        return rollouts.list().stream()
                .filter(each -> !each.phase().hasEnded())
                .map(RolloutProgress::id)
                .toList();
    }

    private void deploy(DeployDiff diff, boolean isDryRun, Answer<DeployResult> answer) {
        refuseDuringRollout(diff);
        if (diff.changes().isEmpty()) {
            answer.succeeded(diff.result(Optional.empty(), isDryRun, List.of()));
            return;
        }
        List<Integer> approvals = plan.approvals().stream()
                .map(number -> number - 1)
                .distinct()
                .sorted()
                .toList();
        // Otherwise, the right `deploy` could avoid each test by naming a service that does not use the keys.
        boolean guardsOtherServices = !plan.rollout().services().isEmpty()
                && diff.changes().stream().anyMatch(each -> !rights().allows(Rights.Action.SET, each.key()));
        RolloutRequest.Deployment terms =
                new RolloutRequest.Deployment(plan.allowsUntested(), plan.deadline(), approvals, guardsOtherServices);
        prepare(diff.changes(), terms, answer, request -> {
            if (!isDryRun || mayDeploy(diff)) {
                requireCare(request);
            }
            checkReaders(request, answer, warnings -> {
                Consumer<RolloutReport> succeed =
                        report -> answer.succeeded(diff.result(Optional.of(report), isDryRun, warnings));
                if (isDryRun) {
                    succeed.accept(preview(request));
                } else {
                    Objects.requireNonNull(place).requireHeld();
                    refuseDuringRollout(diff); // a plain rollout does not enter the deploy queue
                    submit(request, answer, succeed);
                }
            });
        });
    }

    /// @param next gets the warnings, on the event loop
    private void checkReaders(RolloutRequest request, Answer<?> answer, Consumer<List<String>> next) {
        DeployReaders readers = new DeployReaders(requests.session());
        Optional<UntestableKeyException> problem = rollouts.findUntestableKey(request);
        if (problem.isPresent()) {
            readers.refusal(problem.get()).thenAccept(answer::failed);
        } else {
            CompletableFuture<List<String>> warnings = readers.warnings(request);
            requests.after(warnings, answer, () -> next.accept(warnings.resultNow()));
        }
    }

    // --- checks

    private Rights rights() {
        return requests.client().rights();
    }

    private void check(Function<KeyChange, Optional<String>> denial) {
        for (int k = 0; k < plan.changes().size(); k++) {
            Checks.key(plan.changes().get(k).key(), k);
            Checks.allow(denial.apply(plan.changes().get(k)), k);
        }
        plan.rollout().services().forEach(name -> Checks.parse(() -> ServiceLimits.serviceName(name)));
    }

    /// The dry run of such a client predicts its own deployment. Any other client previews the deployment of a client
    /// with unknown rights.
    private boolean mayDeploy(DeployDiff diff) {
        return diff.changes().stream()
                .allMatch(each -> rights().deployDenial(each.key()).isEmpty());
    }

    /// A key that is unchanged now would get another value after the deployment has succeeded.
    private void refuseDuringRollout(DeployDiff diff) {
        for (RolloutProgress other : rollouts.list()) {
            Optional<String> key = other.values().stream()
                    .map(KeyEntry::key)
                    .filter(diff::covers)
                    .findFirst();
            if (!other.phase().hasEnded() && key.isPresent()) {
                throw new NodeException(
                        ErrorCode.CONDITION_FAILED,
                        "the rollout " + other.id() + " is already changing '" + key.get()
                                + "'; wait for its end, or abort it");
            }
        }
    }

    /// Without this check, the right `deploy` could change all hosts at once, as `set` can.
    private void requireCare(RolloutRequest request) {
        Optional<String> denial = request.changes().stream()
                .flatMap(each -> rights().denial(Rights.Action.SET, each.key()).stream())
                .findFirst();
        Checks.allow(denial.flatMap(
                text -> findShortcut(request).map(shortcut -> text + ", which it needs for " + shortcut)));
    }

    private Optional<String> findShortcut(RolloutRequest request) {
        if (plan.allowsUntested()) {
            return Optional.of("untested values");
        } else if (request.tolerated() > 0) {
            return Optional.of("tolerating silent members");
        } else if (request.soak().compareTo(RolloutPlan.DEFAULT_SOAK) < 0) {
            return Optional.of("a soak time below " + Quantity.format(RolloutPlan.DEFAULT_SOAK));
        } else if (rollouts.hasWeakerStages(request, List.of(RolloutPlan.DEFAULT_STAGES.split(",")))) {
            return Optional.of("weaker stages than " + RolloutPlan.DEFAULT_STAGES);
        }
        return Optional.empty();
    }

    // --- the request for the engine

    /// @param terms null for a plain rollout
    /// @param next runs on the event loop
    private void prepare(
            List<KeyChange> changes,
            RolloutRequest.@Nullable Deployment terms,
            Answer<?> answer,
            Consumer<RolloutRequest> next) {
        ClientSession session = requests.session();
        // The stages need the tags and checks of the members.
        Consumer<Map<String, List<Use>>> answered = uses ->
                requests.after(session.services().catalog(), answer, () -> next.accept(request(changes, uses, terms)));
        List<String> keys = changes.stream().map(KeyChange::key).toList();
        CompletableFuture<Boolean> validated = new SchemaRequests(session).check(changes, terms != null, skipsSyntax);
        requests.after(validated, answer, () -> parts.rollouts().users().ask(keys, answered));
    }

    private RolloutRequest request(
            List<KeyChange> changes, Map<String, List<Use>> uses, RolloutRequest.@Nullable Deployment terms) {
        RolloutPlan rollout = plan.rollout();
        List<Draft> drafts = changes.stream()
                .map(change -> KeyMapper.draft(change, false, System.currentTimeMillis()))
                .toList();
        List<String> stages =
                rollout.stages().stream().map(RolloutStage::toString).toList();
        return new RolloutRequest(
                drafts,
                stages,
                rollout.soak(),
                rollout.tolerated(),
                by,
                uses,
                plan.rollout().services(),
                terms);
    }

    private RolloutReport preview(RolloutRequest request) {
        RolloutEngine.Preview preview = rollouts.preview(request);
        if (preview.refusal() instanceof Preparation.Rejected rejected) {
            throw KeyMapper.failure(rejected);
        } else if (preview.refusal() instanceof Preparation.ConditionFailed failed) {
            throw KeyMapper.failure(failed);
        }
        return requests.view(Objects.requireNonNull(preview.plan())).report(List.of());
    }

    private void submit(RolloutRequest request, Answer<?> answer, Consumer<RolloutReport> succeed) {
        String id = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong(), ID_DIGITS);
        parts.keys()
                .rolloutAccess()
                .submit(
                        engine -> engine.start(id, request),
                        answer.then(written -> succeed.accept(requests.report(requests.stored(id)))));
    }
}
