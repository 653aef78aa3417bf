package dev.rumor.trial.history;

import dev.rumor.trial.history.Anomaly.Kind;
import dev.rumor.trial.history.Operation.Change;
import dev.rumor.trial.history.Operation.Outcome;
import dev.rumor.trial.history.Operation.Read;
import dev.rumor.trial.history.Operation.Watched;
import dev.rumor.trial.history.Operation.Write;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the anomalies in the rounds of one trial.
///
/// All daemons use the clock of one machine, so a write replaces each write that has ended before its start. Of two
/// overlapping writes, either can win. A slow machine causes more overlaps, but no anomaly.
final class RoundChecker {

    /// The timestamps of the daemons have a resolution of a millisecond.
    private static final Duration CLOCK_RESOLUTION = Duration.ofMillis(2);

    /// The writes of all rounds, by value.
    private final Map<String, Write> written = new HashMap<>();

    /// The map that all daemons had at the end of the previous round.
    private Map<String, String> initial = Map.of();

    private Round round;

    /// Starts the next round, and checks the answers that its clients have received.
    List<Anomaly> checkAnswers(List<Operation> operations) {
        round = new Round(operations);
        round.all(Write.class)
                .filter(write -> write.value() != null)
                .forEach(write -> written.put(write.value(), write));
        List<Anomaly> anomalies = new ArrayList<>();
        round.all(Read.class).forEach(read -> anomalies.addAll(check(read)));
        round.all(Watched.class)
                .forEach(each -> checkWritten(each.key(), each.value(), each.start(), History.line(each))
                        .ifPresent(anomalies::add));
        return anomalies;
    }

    /// Ends the round, and checks the map on which all daemons have agreed.
    List<Anomaly> checkMap(Map<String, String> map) {
        List<Anomaly> anomalies = new ArrayList<>();
        for (String key : keys(map)) {
            String value = map.get(key);
            String source = "after healing, " + key + " is " + describe(value);
            checkWritten(key, value, Instant.MAX, source)
                    .or(() -> checkDurable(key, value, source))
                    .ifPresent(anomalies::add);
        }
        initial = map;
        return anomalies;
    }

    private List<Anomaly> check(Read read) {
        String source = History.line(read);
        if (round.isWithoutCluster(read) && (read.isList() || read.values().isEmpty() && !round.hasRemovedKey(read))) {
            return List.of(
                    new Anomaly(Kind.ANSWER_WITHOUT_CLUSTER, Objects.toString(read.key(), ""), read.end(), source));
        }
        List<Anomaly> anomalies = new ArrayList<>();
        for (String key : read.isList() ? keys(read.values()) : Set.of(read.key())) {
            String value = read.values().get(key);
            String answer = read.isList() ? source + ", " + key + " is " + describe(value) : source;
            checkWritten(key, value, read.end(), answer)
                    .or(() -> checkFresh(read, key, answer))
                    .ifPresent(anomalies::add);
        }
        return anomalies;
    }

    private Collection<String> keys(Map<String, String> map) {
        Set<String> keys = new TreeSet<>(map.keySet());
        keys.addAll(initial.keySet());
        round.writtenKeys().forEach(keys::add);
        return keys;
    }

    private Optional<Anomaly> checkWritten(String key, String value, Instant seen, String source) {
        if (value == null) {
            return Optional.empty();
        }
        Write write = written.get(value);
        if (write == null || !write.key().equals(key) || write.start().isAfter(seen)) {
            return Optional.of(new Anomaly(Kind.UNWRITTEN_VALUE, key, seen, source));
        }
        return write.outcome() == Outcome.REFUSED
                ? Optional.of(new Anomaly(Kind.REFUSED_WRITE_VISIBLE, key, seen, source + "; " + History.line(write)))
                : Optional.empty();
    }

    private Optional<Anomaly> checkFresh(Read read, String key, String source) {
        Optional<Write> promised = latest(key, write -> round.isPromised(write, read));
        return isPossible(key, read.values().get(key), read.end(), promised)
                ? Optional.empty()
                : Optional.of(new Anomaly(Kind.STALE_READ, key, read.end(), source + expectation(key, promised)));
    }

    private Optional<Anomaly> checkDurable(String key, String value, String source) {
        Optional<Write> durable = latest(key, round::isDurable);
        if (isPossible(key, value, Instant.MAX, durable)) {
            return Optional.empty();
        }
        boolean wasDeleted = durable.map(Write::removesKey).orElse(!initial.containsKey(key));
        Kind kind = wasDeleted ? Kind.DELETED_KEY_RETURNED : Kind.LOST_WRITE;
        return Optional.of(new Anomaly(kind, key, source + expectation(key, durable)));
    }

    private Optional<Write> latest(String key, Predicate<Write> condition) {
        return round.writes(key).filter(condition).max(Comparator.comparing(Write::start));
    }

    /// Whether the key can have this value after it has received the required write.
    private boolean isPossible(String key, String value, Instant seen, Optional<Write> required) {
        if (required.isEmpty() && Objects.equals(value, initial.get(key))) {
            return true;
        }
        Stream<Write> causes = round.writes(key)
                .filter(write ->
                        write.outcome() != Outcome.REFUSED && !write.start().isAfter(seen))
                .filter(write -> value == null ? write.removesKey() : value.equals(write.value()));
        return causes.anyMatch(cause -> required.isEmpty() || !replaces(required.get(), cause));
    }

    private static boolean replaces(Write later, Write earlier) {
        return earlier.isAcknowledged() && earlier.end().plus(CLOCK_RESOLUTION).isBefore(later.start());
    }

    private String expectation(String key, Optional<Write> required) {
        return required.map(write -> "; the required write is " + History.line(write))
                .orElse("; at the start of the round, the key was " + describe(initial.get(key)) + " on all daemons");
    }

    /// Compares the maps of the daemons with each other.
    static List<Anomaly> checkEqual(Map<String, Map<String, String>> mapsByDaemon) {
        Set<String> keys = new TreeSet<>();
        mapsByDaemon.values().forEach(map -> keys.addAll(map.keySet()));
        List<Anomaly> anomalies = new ArrayList<>();
        for (String key : keys) {
            Map<String, String> values = new TreeMap<>();
            mapsByDaemon.forEach((daemon, map) -> values.put(daemon, describe(map.get(key))));
            if (Set.copyOf(values.values()).size() > 1) {
                anomalies.add(new Anomaly(Kind.MAPS_DIFFER, key, key + " is " + values));
            }
        }
        return anomalies;
    }

    static List<Anomaly> checkExpired(Map<String, String> map, List<Operation> operations) {
        return new Round(operations)
                .all(Write.class)
                .filter(write ->
                        write.change() == Change.SHORT_TTL && write.value().equals(map.get(write.key())))
                .map(write -> new Anomaly(Kind.VALUE_NOT_EXPIRED, write.key(), History.line(write)))
                .toList();
    }

    static List<Anomaly> checkView(String watcher, Map<String, String> view, Map<String, String> map) {
        return Stream.concat(view.keySet().stream(), map.keySet().stream())
                .distinct()
                .sorted()
                .filter(key -> !Objects.equals(view.get(key), map.get(key)))
                .map(key -> new Anomaly(
                        Kind.WATCHER_DIFFERS,
                        key,
                        watcher,
                        Instant.MAX,
                        "%s is %s for %s, and %s in the map"
                                .formatted(key, describe(view.get(key)), watcher, describe(map.get(key)))))
                .toList();
    }

    private static String describe(String value) {
        return value == null ? "absent" : value;
    }
}
