package dev.rumor.trial.history;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// An answer or a state that Rumor must never produce.
///
/// @param key the name of the key, or an empty string if the anomaly concerns no key
/// @param watcher the name of the watcher, or an empty string if the anomaly concerns no watcher
/// @param time when the client received the wrong answer; [Instant#MAX] for a wrong state after the round
record Anomaly(Kind kind, String key, String watcher, Instant time, String text) {

    private static final int MAX_EXPLAINING_OPERATIONS = 30;

    enum Kind {
        DAEMON_EXITED,
        MEMBER_NOT_ACTIVE,
        WRITES_REFUSED,
        MAPS_DIFFER,
        VALUE_NOT_EXPIRED,
        WATCHER_DIFFERS,
        LOST_WRITE,
        DELETED_KEY_RETURNED,
        STALE_READ,
        ANSWER_WITHOUT_CLUSTER,
        UNWRITTEN_VALUE,
        REFUSED_WRITE_VISIBLE
    }

    Anomaly(Kind kind, String key, String text) {
        this(kind, key, Instant.MAX, text);
    }

    Anomaly(Kind kind, String key, Instant time, String text) {
        this(kind, key, "", time, text);
    }

    /// The description, followed by the faults and by the last operations on the key.
    List<String> explain(List<Operation> round) {
        List<Operation> relevant = round.stream()
                .filter(each -> !each.start().isAfter(time) && isRelevant(each))
                .toList();
        List<Operation> last = relevant.reversed().stream()
                .filter(each -> !(each instanceof Operation.Fault))
                .limit(MAX_EXPLAINING_OPERATIONS)
                .toList();
        Stream<String> history = relevant.stream()
                .filter(each -> each instanceof Operation.Fault || last.contains(each))
                .map(each -> "    " + History.line(each));
        return Stream.concat(Stream.of(toString()), history).toList();
    }

    private boolean isRelevant(Operation operation) {
        return switch (operation) {
            case Operation.Moved moved -> moved.watcher().equals(watcher);
            case Operation.Watched watched -> watched.watcher().equals(watcher) && key.equals(watched.key());
            case Operation.Write write -> key.equals(write.key());
            case Operation.Read read -> key.equals(read.key());
            case Operation.Fault _ -> true;
        };
    }

    @Override
    public String toString() {
        return Operation.label(kind) + ": " + text;
    }
}
