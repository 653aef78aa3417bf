package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.acceptance.Program;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A running `rumor watch --json`.
///
/// @param nodes the hosts to which it connects
record Watcher(Program command, List<Host> nodes) {

    long resets() {
        return command.outputLines().stream()
                .filter(line -> line.startsWith("{\"reset\""))
                .count();
    }

    /// Whether the last cursor includes these records.
    boolean hasPassed(List<String> ids) {
        Map<String, String> cursor = command.outputLines().reversed().stream()
                .filter(line -> line.startsWith("{\"cursor\"") && line.endsWith("}"))
                .findFirst()
                .map(JsonMapper.shared()::readTree)
                .map(Watcher::cursor)
                .orElse(Map.of());
        return ids.stream().allMatch(id -> includes(cursor, id));
    }

    /// Applies the events. A reset must not hide a missed change, so the keys before it must contain each
    /// acknowledged change up to the last cursor.
    ///
    /// @param history all changes of each key, in order
    Map<String, String> keys(Map<String, List<Writer.Change>> history) {
        Map<String, String> keys = new TreeMap<>();
        Map<String, String> cursor = Map.of();
        for (JsonNode event : SecuredCluster.events(command)) {
            if (event.has("reset")) {
                assertNoChangeIsMissing(keys, cursor, history);
                keys.clear();
                cursor = Map.of();
            } else if (event.has("cursor")) {
                cursor = cursor(event);
            } else if (event.has("deleted")) {
                keys.remove(event.get("key").asString());
            } else if (event.has("key")) {
                keys.put(event.get("key").asString(), event.get("value").asString());
            }
        }
        assertNoChangeIsMissing(keys, cursor, history);
        return keys;
    }

    /// A key may also have a later value, because changes precede their cursor.
    private void assertNoChangeIsMissing(
            Map<String, String> keys, Map<String, String> cursor, Map<String, List<Writer.Change>> history) {
        history.forEach((key, changes) -> {
            int last = changes.size() - 1;
            while (last >= 0 && !includes(cursor, changes.get(last).id())) {
                last--;
            }
            if (last >= 0) {
                assertThat(changes.subList(last, changes.size()))
                        .map(Writer.Change::value)
                        .as("%s at the cursor %s of the watcher of %s", key, cursor, nodes)
                        .contains(keys.get(key));
            }
        });
    }

    /// The last number of each origin.
    private static Map<String, String> cursor(JsonNode event) {
        String[] parts = event.get("cursor").asString().split("/");
        Map<String, String> numbers = new HashMap<>();
        for (int k = 1; k + 1 < parts.length; k += 2) {
            numbers.put(parts[k], parts[k + 1]);
        }
        return numbers;
    }

    /// All numbers have the same length, so they sort as text.
    private static boolean includes(Map<String, String> cursor, String id) {
        if (id == null) {
            return false;
        }
        String[] parts = id.split("/");
        return cursor.getOrDefault(parts[0], "").compareTo(parts[1]) >= 0;
    }
}
