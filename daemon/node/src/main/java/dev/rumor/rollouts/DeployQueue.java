package dev.rumor.rollouts;

import dev.rumor.api.NodeException;
import dev.rumor.client.DeployPlan;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.shared.ReaderText;
import dev.rumor.client.text.Quantity;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.net.Loops;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question.Topic;
import dev.rumor.state.entry.Change;
import dev.rumor.usage.OpenQuestions;
import dev.rumor.wire.questions.DeployQueueCodec;
import dev.rumor.wire.questions.DeployQueueCodec.Claim;
import dev.rumor.wire.questions.DeployQueueCodec.Response;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Lets the deployments of a folder start one after the other, on all members that reach each other.
///
/// A deployment writes only the keys that differ, so two that compare with the same stable values would leave a
/// mixture. A deployment holds the first place of the queue from the comparison until the rollout is stored. It gets
/// that place only when this node has the rollouts of all earlier deployments. This class belongs to the event loop.
@NullMarked
public final class DeployQueue {

    private static final Duration MAX_WAIT = Duration.ofSeconds(10);
    private static final long MAX_PAUSE_MILLIS = 500;

    private final MemberQueries queries;
    private final OpenQuestions questions;
    private final KeyValues keys;
    private final ScheduledExecutorService loop;
    private final QueueClaims claims = new QueueClaims(System::nanoTime);
    private final Set<Place> open = new HashSet<>();

    DeployQueue(MemberQueries queries, OpenQuestions questions, KeyValues keys, ScheduledExecutorService loop) {
        this.queries = queries;
        this.questions = questions;
        this.keys = keys;
        this.loop = loop;
        queries.serve(
                Topic.TURN,
                (content, reply) ->
                        DeployQueueCodec.decodeClaim(content).map(this::respond).ifPresent(reply));
    }

    private byte[] respond(Claim claim) {
        return DeployQueueCodec.encode(
                new Response(!claims.admit(claim), keys.rollouts().lastOwnWrite(claim.prefix())));
    }

    /// @param request when it ends, the deployment leaves the queue
    public Place request(DeployPlan plan, CompletableFuture<?> request) {
        Claim claim = new Claim(topFolder(plan), ThreadLocalRandom.current().nextLong());
        Place place = new Place(
                claim,
                plan.allowsUntested() ? Integer.MAX_VALUE : plan.rollout().tolerated());
        open.add(place);
        request.whenComplete((result, failure) -> Loops.post(loop, place::end));
        place.ask();
        return place;
    }

    /// Wider than the common prefix, because the client leaves the unchanged keys out of a large plan.
    private static String topFolder(DeployPlan plan) {
        return Stream.concat(
                        plan.changes().stream().map(KeyChange::key),
                        plan.prune().map(DeployPlan.Prune::prefix).stream())
                .map(key -> key.substring(0, key.indexOf('/') + 1))
                .filter(folder -> folder.length() <= Change.MAX_KEY_BYTES)
                .reduce((one, other) -> one.equals(other) ? one : "")
                .orElse("");
    }

    /// A node notices only after some seconds that it is cut off, so most members must answer.
    static Optional<String> findSilence(List<String> silent, int answered, int tolerated) {
        return silent.size() > Math.max(0, tolerated) && silent.size() >= answered
                ? Optional.of(silent.size() + " of " + (silent.size() + answered) + " members did not answer ("
                        + ReaderText.abridge(silent) + ")")
                : Optional.empty();
    }

    /// The timers of the waiting deployments can end with the event loop.
    void close() {
        List.copyOf(open).forEach(each -> each.begun.completeExceptionally(NodeException.stopped()));
    }

    public final class Place {
        private final Claim claim;
        private final int tolerated;
        private final long requestNanos = System.nanoTime();
        private final CompletableFuture<Boolean> begun = new CompletableFuture<>();

        private Place(Claim claim, int tolerated) {
            this.claim = claim;
            this.tolerated = tolerated;
        }

        public CompletableFuture<Boolean> begun() {
            return begun;
        }

        /// @throws NodeException if another deployment can have started since this one got the first place
        public void requireHeld() {
            if (!claims.isHeld(claim)) {
                throw new NodeException(
                        ErrorCode.OVERLOADED,
                        "this node has not prepared the deployment within " + Quantity.format(QueueClaims.MAX_HOLD)
                                + "; try again, or use another node");
            }
        }

        private void ask() {
            if (begun.isDone()) {
                return;
            }
            claims.add(claim);
            try {
                questions.ask(
                        Topic.TURN, DeployQueueCodec.encode(claim), DeployQueueCodec.MAX_ANSWER_BYTES, this::answered);
            } catch (NodeException overloaded) {
                begun.completeExceptionally(overloaded);
            }
        }

        private void answered(Map<String, byte[]> answers) {
            Map<String, Response> responses = new TreeMap<>();
            answers.forEach((name, answer) ->
                    DeployQueueCodec.decodeResponse(answer).ifPresent(each -> responses.put(name, each)));
            Optional<String> obstacle = findObstacle(responses);
            if (obstacle.isEmpty() && claims.hold(claim)) {
                begun.complete(true);
                return;
            }
            claims.remove(claim);
            if (!begun.isDone() && System.nanoTime() - requestNanos < MAX_WAIT.toNanos()) {
                loop.schedule(this::ask, ThreadLocalRandom.current().nextLong(MAX_PAUSE_MILLIS), TimeUnit.MILLISECONDS);
            } else {
                begun.completeExceptionally(new NodeException(
                        ErrorCode.NOT_READY,
                        "the deployment could not start within " + Quantity.format(MAX_WAIT) + ", because "
                                + obstacle.orElse("another one is starting") + "; try again"));
            }
        }

        private Optional<String> findObstacle(Map<String, Response> responses) {
            for (Map.Entry<String, Response> each : responses.entrySet()) {
                if (each.getValue().isBusy()) {
                    return Optional.of(each.getKey() + " is starting another one");
                } else if (!each.getValue()
                        .lastWrite()
                        .map(keys.map()::hasApplied)
                        .orElse(true)) {
                    return Optional.of("this node has not received the last rollout of " + each.getKey());
                }
            }
            List<String> silent = queries.members().stream()
                    .filter(MemberQueries::canAnswer)
                    .map(each -> each.member().name())
                    .filter(name -> !responses.containsKey(name))
                    .toList();
            return findSilence(silent, responses.size(), tolerated);
        }

        private void end() {
            begun.cancel(false);
            claims.remove(claim);
            open.remove(this);
        }
    }
}
