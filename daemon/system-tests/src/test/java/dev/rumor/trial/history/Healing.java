package dev.rumor.trial.history;

import dev.rumor.client.Member;
import dev.rumor.client.Wait.Quorum;
import dev.rumor.trial.history.Anomaly.Kind;
import dev.rumor.trial.history.Operation.Change;
import dev.rumor.trial.history.Operation.Outcome;
import dev.rumor.trial.history.Operation.Write;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/// Waits until a cluster without faults and load has recovered. A condition that is still false at the time limit
/// is an anomaly. The default limit is so long that only a cluster that hangs exceeds it.
final class Healing {

    private static final int POLL_MILLIS = 500;
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(2);

    private final Cluster cluster;
    private final History history;
    private final Duration limit;
    private Map<String, String> map;

    Healing(Cluster cluster, History history, Duration limit) {
        this.cluster = cluster;
        this.history = history;
        this.limit = limit;
    }

    static String probeKey(String daemon) {
        return "probe/" + daemon;
    }

    /// Returns the anomalies of the first condition that does not become true.
    List<Anomaly> await(List<MovingWatcher> watchers) {
        List<Function<Client, List<Anomaly>>> conditions = new ArrayList<>();
        conditions.add(this::checkMembers);
        cluster.names().forEach(daemon -> conditions.add(client -> checkWrite(client, daemon)));
        conditions.add(this::checkMaps);
        conditions.add(_ -> checkViews(watchers));
        for (Function<Client, List<Anomaly>> condition : conditions) {
            List<Anomaly> anomalies = poll(condition);
            if (!anomalies.isEmpty()) {
                return anomalies;
            }
        }
        return cluster.exits();
    }

    /// The map of all daemons; empty unless they have agreed on it.
    Optional<Map<String, String>> map() {
        return Optional.ofNullable(map);
    }

    /// The timeout of the requests grows, so that they succeed on a slow machine too.
    private List<Anomaly> poll(Function<Client, List<Anomaly>> condition) {
        Instant start = history.now();
        while (cluster.exits().isEmpty()) {
            Duration waited = Duration.between(start, history.now());
            try (Client client = new Client(cluster, history, MIN_TIMEOUT.plus(waited.dividedBy(4)))) {
                List<Anomaly> anomalies = condition.apply(client);
                if (anomalies.isEmpty() || waited.compareTo(limit) > 0) {
                    return anomalies;
                }
            }
            Threads.pause(POLL_MILLIS);
        }
        return cluster.exits();
    }

    private List<Anomaly> checkMembers(Client client) {
        List<Anomaly> anomalies = new ArrayList<>();
        for (String daemon : cluster.names()) {
            List<Member> members = client.members(daemon).orElse(List.of());
            if (members.stream().filter(each -> each.state().equals("active")).count()
                    != cluster.names().size()) {
                anomalies.add(new Anomaly(Kind.MEMBER_NOT_ACTIVE, "", daemon + " lists " + members));
            }
        }
        return anomalies;
    }

    /// When all members have confirmed this write, no earlier write of the daemon is still on its way.
    private List<Anomaly> checkWrite(Client client, String daemon) {
        Write write = client.write(daemon, probeKey(daemon), Change.SET, Values.MAX_BYTES, Quorum.ALL);
        return write.outcome() == Outcome.CONFIRMED
                ? List.of()
                : List.of(new Anomaly(Kind.WRITES_REFUSED, write.key(), History.line(write)));
    }

    private List<Anomaly> checkMaps(Client client) {
        Map<String, Map<String, String>> maps = new TreeMap<>();
        for (String daemon : cluster.names()) {
            client.list(daemon).ifPresent(values -> maps.put(daemon, values));
            if (!maps.containsKey(daemon)) {
                return List.of(new Anomaly(Kind.MAPS_DIFFER, "", daemon + " does not list its keys"));
            }
        }
        Map<String, String> first = maps.get(cluster.names().getFirst());
        List<Anomaly> anomalies = new ArrayList<>(RoundChecker.checkEqual(maps));
        anomalies.addAll(RoundChecker.checkExpired(first, history.round()));
        map = anomalies.isEmpty() ? first : null;
        return anomalies;
    }

    private List<Anomaly> checkViews(List<MovingWatcher> watchers) {
        return watchers.stream()
                .flatMap(watcher -> RoundChecker.checkView(watcher.name(), watcher.view(), map).stream())
                .toList();
    }
}
