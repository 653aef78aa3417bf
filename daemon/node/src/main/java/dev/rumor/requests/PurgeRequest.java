package dev.rumor.requests;

import dev.rumor.api.NodeException;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Purged;
import dev.rumor.client.Wait;
import dev.rumor.client.internal.Contents;
import dev.rumor.host.TypedQuestion;
import dev.rumor.keys.history.Authorship;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.keys.replica.PurgeSteps.Result;
import dev.rumor.keys.replica.PurgeSteps.Step;
import dev.rumor.keys.replica.PurgeSteps.Task;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.cluster.NameList;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.history.Purges;
import dev.rumor.state.rollout.RolloutProgress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Leads the members through the [Step]s of one purge. It belongs to the event loop.
@NullMarked
final class PurgeRequest {

    private static final String OPTION = "--delete-broadcasts (HTTP: delete_broadcasts, Java: deleteBroadcasts)";
    private static final int MAX_NAMES = 10;

    private final KeyRequests requests;
    private final KeyValues keys;
    private final MemberQueries queries;
    private final String key;
    private final Wait wait;
    private final long id = ThreadLocalRandom.current().nextLong();
    private final long startNanos = System.nanoTime();

    PurgeRequest(KeyRequests requests, String key, Wait wait) {
        this.requests = requests;
        this.keys = requests.parts().keys();
        this.queries = requests.parts().queries();
        this.key = key;
        this.wait = wait.isLocal() ? Purged.DEFAULT_WAIT : wait;
    }

    /// Succeeds when the purge is stored. A failure has changed nothing.
    void store(boolean deletesBroadcasts, Authorship by, Answer<Acknowledgement> answer) {
        refuseValuesInUse();
        Task check = new Task(Step.CHECK, id, Purges.keptOf(keys.map().find(key)), 0, key);
        poll(check, new TreeMap<>(), answer, results -> {
            refuseAfterCheck(results, deletesBroadcasts);
            requests.whenWritable(answer, () -> {
                refuseValuesInUse();
                if (Purges.keptOf(keys.map().find(key)) != check.kept()) {
                    throw refusal(ErrorCode.CONDITION_FAILED, "'" + key + "' has changed meanwhile; repeat the purge");
                }
                answer.onCancel(keys.purge(key, deletesBroadcasts, by, answer));
            });
        });
    }

    private void refuseAfterCheck(Map<String, Result> results, boolean deletesBroadcasts) {
        boolean hasValues = results.containsValue(Result.HAS_VALUES) || results.containsValue(Result.BEHIND_BROADCASTS);
        // A member that has not finished its check can have broadcasts, or the only earlier value.
        List<String> unknown = askedMembers()
                .filter(name -> results.getOrDefault(name, Result.DISK_FAILED) == Result.DISK_FAILED)
                .toList();
        if (!unknown.isEmpty() && (!hasValues || !deletesBroadcasts && wait.quorum() == Wait.Quorum.ALL)) {
            throw refusal(
                    ErrorCode.NOT_READY,
                    NameList.first(MAX_NAMES, unknown)
                            + " could not read the record log in time; check the disk, or raise --within");
        } else if (!hasValues) {
            refuseIfPointless();
        }
        List<String> blocked = results.keySet().stream()
                .filter(name -> results.get(name) == Result.BEHIND_BROADCASTS
                        || results.get(name) == Result.COPIES_BEHIND_BROADCASTS)
                .toList();
        if (!blocked.isEmpty() && !deletesBroadcasts) {
            throw refusal(
                    ErrorCode.CONDITION_FAILED,
                    "the values follow broadcasts in the record log of " + NameList.first(MAX_NAMES, blocked)
                            + "; to delete these broadcasts too, even if a reader lacks them, add " + OPTION);
        }
    }

    private void refuseValuesInUse() {
        for (RolloutProgress rollout : keys.rollouts().list()) {
            if (!rollout.phase().hasEnded()
                    && rollout.values().stream().anyMatch(each -> each.key().equals(key))) {
                throw refusal(
                        ErrorCode.CONDITION_FAILED,
                        "an open rollout has values of '" + key + "'; wait for its end, or run 'rumor rollout abort "
                                + rollout.id() + "'");
            }
        }
        KeyEntry current = keys.map().find(key);
        if (current != null && !current.isTombstone() && !current.isVisible()) {
            throw refusal(
                    ErrorCode.CONDITION_FAILED, "the value of '" + key + "' is only hidden; delete the key first");
        }
    }

    /// After a mistyped key, or with the secret as the current value, the user must not believe that it is gone.
    private void refuseIfPointless() {
        KeyEntry current = keys.map().find(key);
        long earlierPurge = keys.history().purges().timestamp(key);
        boolean isRepeated = earlierPurge > (current == null ? 0 : current.timestamp());
        if (isRepeated || current != null && current.isTombstone()) {
            return;
        }
        throw current == null
                ? refusal(ErrorCode.NOT_KNOWN, "no reachable member knows a value of '" + key + "'; check its spelling")
                : refusal(
                        ErrorCode.CONDITION_FAILED,
                        "no reachable member knows another value of '" + key + "' than the current one, which would"
                                + " remain; replace or delete the key first");
    }

    private static NodeException refusal(ErrorCode code, String reason) {
        return new NodeException(code, "nothing was purged: " + reason);
    }

    /// Succeeds when enough members have erased the values.
    void confirm(Acknowledgement stored, Answer<Purged> answer) {
        Purges purges = keys.history().purges();
        if (purges.timestamp(key) == 0) {
            throw new NodeException(ErrorCode.NOT_READY, "this node has not applied it");
        }
        Task erase = new Task(Step.ERASE, id, purges.kept(key), purges.timestamp(key), key);
        Task verify = new Task(Step.VERIFY, id, erase.kept(), erase.purge(), key);
        poll(
                erase,
                new TreeMap<>(),
                answer,
                _ -> poll(verify, new TreeMap<>(), answer, results -> {
                    List<MemberStatus> members = queries.members();
                    Map<String, String> reasons = new TreeMap<>();
                    for (MemberStatus each : members) {
                        Result result = results.get(each.member().name());
                        if (result != Result.CLEAN) {
                            reasons.put(each.member().name(), reason(each, result));
                        }
                    }
                    if (members.size() - reasons.size() < required(members.size())) {
                        List<String> causes = reasons.keySet().stream()
                                .map(name -> name + " " + reasons.get(name))
                                .toList();
                        throw new NodeException(
                                ErrorCode.OUTCOME_UNKNOWN,
                                "only " + (members.size() - reasons.size()) + " of " + required(members.size())
                                        + " members have confirmed it"
                                        + (causes.isEmpty() ? "" : ": " + NameList.first(MAX_NAMES, causes)));
                    }
                    List<String> places = reasons.keySet().stream()
                            .map(name -> "member " + name)
                            .toList();
                    answer.succeeded(new Contents.OfPurged(stored, places).result());
                }));
    }

    private int required(int members) {
        return switch (wait.quorum()) {
            case LOCAL, ALL -> members;
            case MAJORITY -> members / 2 + 1;
            case COUNT -> wait.members();
        };
    }

    private static String reason(MemberStatus member, @Nullable Result result) {
        return switch (result) {
            case BEHIND_BROADCASTS -> "has earlier broadcasts, which need " + OPTION;
            case HAS_FORMER_DATA -> "has a copy in its data directory (delete former-*)";
            case DISK_FAILED -> "has a full or faulty disk";
            case null, default ->
                !MemberQueries.canAnswer(member)
                        ? "is absent (start or evict it)"
                        : canConfirm(member) ? "has not finished in time (raise --within)" : "needs an upgrade to 0.8";
        };
    }

    private Stream<String> askedMembers() {
        return queries.members().stream()
                .filter(PurgeRequest::canConfirm)
                .map(each -> each.member().name());
    }

    private static boolean canConfirm(MemberStatus member) {
        return MemberQueries.canAnswer(member)
                && !ClusterVersion.supportedBy(member.member().software()).isBefore(ClusterVersion.V0_8);
    }

    /// Asks until each member that can answer has a result. Each step gets a third of the time, so that a member that
    /// hangs does not keep the others from the next step.
    private void poll(Task task, Map<String, Result> results, Answer<?> answer, Consumer<Map<String, Result>> next) {
        Set<String> awaited =
                askedMembers().filter(name -> !results.containsKey(name)).collect(Collectors.toSet());
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        if (awaited.isEmpty()
                || millis > wait.within().toMillis() * (task.step().ordinal() + 1) / 3) {
            next.accept(results);
            return;
        }
        queries.ask(new TypedQuestion<>(
                Question.Topic.PURGE, awaited::contains, task::encode, Result::decode, results::put, () -> {}));
        answer.runOnLoopAfter(Math.clamp(millis / 8, 20, 1_000), () -> poll(task, results, answer, next));
    }
}
