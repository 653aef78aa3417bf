package dev.rumor.maelstrom;

import dev.rumor.wire.frame.MalformedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The logs of the workload kafka. Each log has one owner, which appends all its messages. All nodes receive them
/// in the same order, so the offset of a message is its index.
final class MessageLogs {

    private final Map<String, List<JsonValue>> logs = new HashMap<>();

    static String owner(String log, List<String> members) {
        return members.get(Math.floorMod(log.hashCode(), members.size()));
    }

    void append(String log, JsonValue message) {
        logs.computeIfAbsent(log, any -> new ArrayList<>()).add(message);
    }

    /// The offset of the next message.
    int end(String log) {
        return logs.getOrDefault(log, List.of()).size();
    }

    /// Returns all messages from the given offsets on, for example `{"k1":[[3,"a"],[4,"b"]]}`.
    ///
    /// @param offsets the first offset of each log
    JsonValue poll(JsonValue.Fields offsets) throws MalformedException {
        JsonValue.Fields messages = new JsonValue.Fields();
        for (String log : offsets.values().keySet()) {
            int first = Math.clamp(offsets.number(log), 0, end(log));
            if (first < end(log)) {
                messages.put(log, JsonValue.of(IntStream.range(first, end(log)).mapToObj(k -> pair(log, k))));
            }
        }
        return messages;
    }

    private JsonValue pair(String log, int offset) {
        return JsonValue.of(Stream.of(JsonValue.of(offset), logs.get(log).get(offset)));
    }
}
