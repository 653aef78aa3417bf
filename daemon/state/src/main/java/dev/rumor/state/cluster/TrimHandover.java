package dev.rumor.state.cluster;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.apply.CommitPlanner;
import dev.rumor.state.apply.LogFollower;
import dev.rumor.state.apply.Phase;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.apply.ReplicaEffect;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.sync.SyncMessage.SaveRequest;
import dev.rumor.state.sync.SyncMessage.Saved;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Holds each trim of the log until a store has the changes of its records. A node that is too small cannot save
/// them, so it asks another member to commit, and trims up to the positions in the answer. An answer serves one trim,
/// because that member can lose its disk.
///
/// A member that cannot save the keys either forwards the request.
@NullMarked
public final class TrimHandover {

    /// An answer can wait for two commits of a slow disk.
    private static final long MAX_TIMEOUT_NANOS = Duration.ofMinutes(1).toNanos();

    /// The limit for the positions in all answers that wait for a commit.
    private static final int MAX_WAITING_POSITIONS = 1 << 16;

    private record WaitingTrim(Effect.Trim trim, long link, long deadline) {}

    private record WaitingAnswer(Saved answer, long link, long commit) {}

    private final ReplicaContext context;
    private final LogFollower follower;
    private final CommitPlanner commits;
    private final MemoryShortage shortage;
    private final ArrayDeque<WaitingAnswer> answers = new ArrayDeque<>();
    private int waitingPositions;

    private @Nullable WaitingTrim waiting;
    private long lastRequest;
    private int turn;

    /// Doubles whenever an answer is late.
    private long timeoutNanos = Duration.ofSeconds(5).toNanos();

    /// The link that has last led to a member that saves the keys. It avoids a new search for each request.
    private @Nullable Long route;

    public TrimHandover(ReplicaContext context, LogFollower follower, CommitPlanner commits, MemoryShortage shortage) {
        this.context = context;
        this.follower = follower;
        this.commits = commits;
        this.shortage = shortage;
    }

    /// The node requests one trim at a time.
    public void trim(Effect.Trim trim) {
        if (shortage.reliesOnOthers()) {
            ask(trim);
        } else {
            trimOwnSaved(trim);
        }
    }

    private void trimOwnSaved(Effect.Trim trim) {
        commits.trim(follower.limit(trim));
    }

    private void ask(Effect.Trim trim) {
        boolean needsDisk = hasDisk();
        Long link = chooseLink(needsDisk, null);
        if (link == null) {
            trimOwnSaved(trim);
            return;
        }
        List<StateRecordId> positions = trim.removable().stream()
                .map(each -> new StateRecordId(each.origin(), each.upTo()))
                .toList();
        waiting = new WaitingTrim(trim, link, context.nanos() + timeoutNanos);
        context.send(link, new SaveRequest(++lastRequest, List.of(), needsDisk, positions).encode());
    }

    private boolean hasDisk() {
        Origin own = context.status().origin();
        return context.members().anyMatch(each -> each.origin().equals(own) && !each.isEphemeral());
    }

    /// @param asking the member from which the request came
    private @Nullable Long chooseLink(boolean needsDisk, @Nullable String asking) {
        Set<String> savers = context.members()
                .filter(each -> !each.details().has(Details.TOO_SMALL)
                        && !each.details().has(Details.DISK))
                .filter(each -> !needsDisk || !each.isEphemeral())
                .map(Member::name)
                .collect(Collectors.toCollection(TreeSet::new));
        Map<Long, String> links = new TreeMap<>(context.links());
        links.values().removeIf(name -> name.equals(asking));
        if (links.values().stream().anyMatch(savers::contains)) {
            links.values().retainAll(savers);
        } else if (route != null && links.containsKey(route)) {
            return route;
        }
        return links.isEmpty() ? null : List.copyOf(links.keySet()).get(Math.floorMod(turn++, links.size()));
    }

    void received(long link, Saved answer) {
        if (!answer.positions().isEmpty()) {
            route = link;
        } else if (route != null && route == link) {
            route = null;
        }
        if (!answer.path().isEmpty()) {
            send(answer.path().getLast(), answer.returned());
        } else if (waiting != null && waiting.link() == link && answer.number() == lastRequest) {
            finish(answer.positions());
        }
    }

    /// @param positions empty if no other member has saved the keys
    private void finish(List<StateRecordId> positions) {
        if (waiting == null) {
            return;
        }
        Effect.Trim trim = waiting.trim();
        waiting = null;
        // A node that has recovered in the meantime needs the records for its own map.
        if (positions.isEmpty() || !context.phase().isTooSmall()) {
            trimOwnSaved(trim);
            return;
        }
        Map<Origin, Long> saved = new TreeMap<>();
        positions.forEach(each -> saved.put(each.origin(), each.number()));
        context.emit(new ReplicaEffect.Trim(trim.limitedTo(origin -> saved.getOrDefault(origin, 0L))));
    }

    /// The numbers in an answer can belong to the other continuation of the log.
    public void branchFound() {
        finish(List.of());
    }

    /// Call this after each event.
    public void proceed() {
        if (waiting != null
                && (context.nanos() >= waiting.deadline() || !context.links().containsKey(waiting.link()))) {
            timeoutNanos =
                    context.nanos() < waiting.deadline() ? timeoutNanos : Math.min(MAX_TIMEOUT_NANOS, 2 * timeoutNanos);
            route = null;
            finish(List.of());
        }
        while (!answers.isEmpty()
                && (!canSave() || commits.isDurable(answers.element().commit()))) {
            WaitingAnswer next = answers.remove();
            Saved answer = next.answer();
            waitingPositions -= answer.positions().size();
            send(next.link(), canSave() ? answer : new Saved(answer.number(), answer.path(), List.of()));
        }
    }

    // --- the requests of other members

    void received(long link, SaveRequest request) {
        if (request.positions().isEmpty() || waitingPositions >= MAX_WAITING_POSITIONS) {
            send(link, request.answer(List.of()));
        } else if (canSave() && (!request.needsDisk() || hasDisk())) {
            Saved answer = request.answer(appliedPart(request.positions()));
            answers.add(new WaitingAnswer(answer, link, commits.requestIfChanged()));
            waitingPositions += answer.positions().size();
        } else {
            forward(link, request);
        }
    }

    private boolean canSave() {
        return !context.phase().isTooSmall() && context.may(Phase.Action.COMMIT) && !commits.hasFault();
    }

    private List<StateRecordId> appliedPart(List<StateRecordId> positions) {
        Set<Origin> members = context.memberOrigins();
        return positions.stream()
                .map(each -> !members.contains(each.origin()) && isAbandoned(each)
                        ? each
                        : new StateRecordId(each.origin(), applied(each.origin())))
                .toList();
    }

    /// The map will never advance in this log of a removed member, so the log would remain forever.
    private boolean isAbandoned(StateRecordId position) {
        return follower.isStopped(position.origin())
                || context.map().applied(position.origin()) == 0
                        && context.map().isForgotten(new WriteVersion(0, position));
    }

    /// See [LogFollower#limit]. Only the map knows the position in a log that this node does not have.
    private long applied(Origin origin) {
        return follower.available(origin) > 0
                ? follower.position(origin)
                : context.map().applied(origin);
    }

    private void forward(long from, SaveRequest request) {
        Long next = request.path().size() < SaveRequest.MAX_PATH
                ? chooseLink(request.needsDisk(), context.links().get(from))
                : null;
        if (next == null) {
            send(from, request.answer(List.of()));
        } else {
            context.send(next, request.forwardedFrom(from).encode());
        }
    }

    private void send(long link, Saved answer) {
        if (context.links().containsKey(link)) {
            context.send(link, answer.encode());
        }
    }
}
