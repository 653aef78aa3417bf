package dev.rumor.trial.history;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Member;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Wait;
import dev.rumor.client.Wait.Quorum;
import dev.rumor.trial.history.Operation.Change;
import dev.rumor.trial.history.Operation.Outcome;
import dev.rumor.trial.history.Operation.Read;
import dev.rumor.trial.history.Operation.Write;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/// Sends the requests of one thread, and adds them to the history. It never repeats a request.
final class Client implements AutoCloseable {

    private static final Duration SHORT_TTL = Duration.ofSeconds(3);
    private static final Duration LONG_TTL = Duration.ofDays(30);

    private final Cluster cluster;
    private final History history;
    private final Duration timeout;
    private final Map<String, RumorClient> connections = new HashMap<>();

    /// @param timeout for an answer, and additionally for the confirmations of other members
    Client(Cluster cluster, History history, Duration timeout) {
        this.cluster = cluster;
        this.history = history;
        this.timeout = timeout;
    }

    Write write(String daemon, String key, Change change, int size, Quorum quorum) {
        String value = change == Change.DELETE ? null : Values.newLabel(size);
        List<KeyChange> changes = List.of(
                switch (change) {
                    case DELETE -> KeyChange.delete(key);
                    case SET -> KeyChange.set(key, Values.bytes(value));
                    case SHORT_TTL -> KeyChange.set(key, Values.bytes(value)).ttl(SHORT_TTL);
                    case LONG_TTL -> KeyChange.set(key, Values.bytes(value)).ttl(LONG_TTL);
                });
        Wait wait = quorum == Quorum.LOCAL ? Wait.local() : new Wait(quorum, 0, timeout);
        String group = "writes, wait " + Operation.label(quorum);
        Instant start = history.now();
        Outcome outcome;
        String detail;
        try {
            Acknowledgement result = request(daemon, connection -> connection.write(changes, wait));
            outcome = result.reached() ? Outcome.CONFIRMED : Outcome.STORED;
            detail = result.first() + (result.reached() ? "" : ", missing " + result.missing());
            history.count(group, result.reached() ? "confirmed" : "not confirmed");
            history.count("stored changes", Operation.label(change));
        } catch (RumorException e) {
            outcome = e.code() == ErrorCode.OUTCOME_UNKNOWN ? Outcome.UNKNOWN : Outcome.REFUSED;
            detail = e.getMessage();
            history.count(group, Operation.label(e.code()));
        }
        Write write = new Write(start, history.now(), daemon, key, change, value, quorum, outcome, detail);
        history.add(write);
        return write;
    }

    void get(String daemon, String key) {
        read(daemon, key, connection -> connection.get(key).stream().toList());
    }

    /// Empty if the request has failed.
    Optional<Map<String, String>> list(String daemon) {
        return read(daemon, null, connection -> connection.list(""));
    }

    private Optional<Map<String, String>> read(String daemon, String key, Function<RumorClient, List<KeyValue>> call) {
        String group = key == null ? "reads, list" : "reads, get";
        Instant start = history.now();
        try {
            Map<String, String> values = new TreeMap<>();
            request(daemon, call).forEach(each -> values.put(each.key(), Values.label(each)));
            history.add(new Read(start, history.now(), daemon, key, values));
            history.count(group, "answered");
            return Optional.of(values);
        } catch (RumorException e) {
            history.count(group, e.kind() == RumorException.Kind.TIMED_OUT ? "timed out" : Operation.label(e.code()));
            return Optional.empty();
        }
    }

    /// Empty if the request has failed.
    Optional<List<Member>> members(String daemon) {
        try {
            return Optional.of(request(daemon, RumorClient::members));
        } catch (RumorException e) {
            return Optional.empty();
        }
    }

    private <T> T request(String daemon, Function<RumorClient, T> call) {
        RumorClient connection =
                connections.computeIfAbsent(daemon, name -> RumorClient.connect(cluster.address(name), timeout));
        try {
            return call.apply(connection);
        } catch (RumorException e) {
            connections.remove(daemon).close();
            throw e;
        }
    }

    @Override
    public void close() {
        connections.values().forEach(RumorClient::close);
    }
}
