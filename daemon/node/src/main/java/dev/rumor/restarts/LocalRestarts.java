package dev.rumor.restarts;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.consumers.RestartRequest;
import dev.rumor.wire.questions.JobCodec;
import dev.rumor.wire.questions.Turn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The restarts of the jobs of this node. It is empty while no job has a turn or waits for one.
final class LocalRestarts {
    private final RestartHost node;
    private final SortedMap<Long, Restart> restarts = new TreeMap<>();

    /// Until when the jobs of each service skip their turns.
    private final Map<String, Long> skips = new HashMap<>();

    private final RestartLoops loops = new RestartLoops();

    LocalRestarts(RestartHost node) {
        this.node = node;
    }

    /// Call this before the first request, with the entry that an earlier process has written.
    void restore(List<Turn> stored) {
        stored.stream()
                .filter(each -> each.isHeld() && !each.equals(Turn.UNKNOWN))
                .forEach(each -> restart(each.job()).restore(each));
    }

    private Restart restart(long job) {
        return restarts.computeIfAbsent(job, _ -> new Restart(job, this, node));
    }

    /// @param mayRegister whether the client may register a service
    RestartRequest.Reply request(long job, RestartRequest request, Predicate<String> mayRegister) {
        if (restarts.size() >= JobCodec.MAX_JOBS && !restarts.containsKey(job)) {
            throw new NodeException(
                    ErrorCode.QUOTA, "the limit is " + JobCodec.MAX_JOBS + " jobs that have a turn or wait for one");
        }
        forget(request.job());
        RestartRequest.Reply reply = restart(job).request(request, mayRegister);
        restarts.values().removeIf(Restart::hasEnded);
        return reply;
    }

    /// Call this several times in each second, unless it [is empty][#isEmpty].
    void proceed() {
        restarts.values().forEach(Restart::proceed);
        restarts.values().removeIf(Restart::hasEnded);
    }

    /// See [Restart#forget].
    void forget(String name) {
        all().filter(each -> each.name().equals(Restart.printable(name))).forEach(Restart::forget);
    }

    boolean isEmpty() {
        return restarts.isEmpty();
    }

    /// Also ends the turns of the jobs that are gone.
    void skip(String service) {
        skips.keySet().removeIf(each -> !skips(each));
        skips.put(service, node.nanos() + RestartRequest.SKIP_TIME.toNanos());
        restarts.values()
                .removeIf(each -> each.isAbandoned()
                        && each.turns(false).anyMatch(turn -> turn.service().equals(service)));
    }

    boolean skips(String service) {
        Long end = skips.get(service);
        return end != null && node.nanos() - end < 0;
    }

    RestartLoops loops() {
        return loops;
    }

    Stream<Restart> others(Restart own) {
        return all().filter(each -> each != own);
    }

    Stream<Restart> all() {
        return restarts.values().stream();
    }

    /// For the entry of this member.
    List<Turn> turns() {
        return all().flatMap(each -> each.turns(false)).toList();
    }

    /// For the question of another host.
    List<Turn> answer(String service) {
        return all().flatMap(each -> each.turns(true))
                .filter(each -> each.service().equals(service))
                .toList();
    }

    /// The hosts as one job of this node sees them: the claims of the other jobs count.
    List<TurnRule.Host> view(String service, long job) {
        List<Turn> own = restarts.entrySet().stream()
                .flatMap(each -> each.getValue().turns(each.getKey() != job))
                .filter(each -> each.service().equals(service))
                .toList();
        List<TurnRule.Host> hosts = new ArrayList<>();
        Set<String> healthy = Set.of();
        for (TurnRule.Host each : node.hosts(service)) {
            if (each.name().equals(node.name())) {
                healthy = each.healthy();
            } else {
                hosts.add(each);
            }
        }
        hosts.add(new TurnRule.Host(node.name(), false, healthy, own));
        return hosts;
    }

    /// The name of the job for each instance that must be out of discovery.
    Map<String, String> drained() {
        Map<String, String> jobs = new TreeMap<>();
        all().forEach(each -> each.drained().forEach(id -> jobs.put(id, each.name())));
        return jobs;
    }
}
