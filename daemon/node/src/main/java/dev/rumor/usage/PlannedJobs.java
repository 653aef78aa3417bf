package dev.rumor.usage;

import dev.rumor.state.rollout.RolloutHost.Expected;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Remembers for which jobs this member has answered that a command applies a key. The rollout waits for their test,
/// even if their scopes change. Any thread can use this class.
@NullMarked
final class PlannedJobs {

    private static final int MAX_KEYS = 8_192;

    /// The names of the gates for each key, the oldest answer first.
    private final SequencedMap<String, List<String>> gates = new LinkedHashMap<>();

    /// @param keys those that a job or another command applies
    synchronized void note(List<String> keys, List<CommandUse> jobs) {
        if (jobs.isEmpty()) {
            keys.forEach(gates::remove);
            return;
        }
        Map<String, List<String>> affected = gatesByKey(jobs, job -> job.affected(keys));
        keys.forEach(key -> gates.putLast(key, affected.getOrDefault(key, List.of())));
        while (gates.size() > MAX_KEYS) {
            gates.pollFirstEntry();
        }
    }

    /// Returns the names of the gates for each key. A restart loses the answers. A key then belongs to those of its
    /// jobs that are already gates. Without one, all its jobs take it, unless it has another user, such as a
    /// stopped job.
    ///
    /// @param unused selects the keys without a user
    synchronized Map<String, List<String>> find(
            Expected expected, Supplier<List<CommandUse>> jobs, UnaryOperator<List<String>> unused) {
        Map<String, List<String>> found = new HashMap<>();
        List<String> lost =
                expected.keys().stream().filter(key -> !gates.containsKey(key)).toList();
        if (!lost.isEmpty()) {
            Set<String> withoutUser = new HashSet<>(unused.apply(lost));
            gatesByKey(jobs.get(), job -> job.watched(lost)).forEach((key, all) -> {
                List<String> held =
                        all.stream().filter(expected.gates()::contains).toList();
                found.put(key, held.isEmpty() && withoutUser.contains(key) ? all : held);
            });
        }
        expected.keys().forEach(key -> found.putIfAbsent(key, gates.getOrDefault(key, List.of())));
        return found;
    }

    private static Map<String, List<String>> gatesByKey(
            List<CommandUse> jobs, Function<CommandUse, List<String>> keys) {
        Map<String, List<String>> byKey = new HashMap<>();
        for (CommandUse job : jobs) {
            String gate = CommandUse.gateOfJob(job.command().program());
            keys.apply(job)
                    .forEach(key ->
                            byKey.computeIfAbsent(key, any -> new ArrayList<>()).add(gate));
        }
        return byKey;
    }
}
