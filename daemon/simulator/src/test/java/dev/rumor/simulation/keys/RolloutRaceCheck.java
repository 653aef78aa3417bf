package dev.rumor.simulation.keys;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Checks the final values against the requests of the clients. An abort or a plain write wins against the final
/// write of a rollout, and only a completed rollout leaves its values behind.
final class RolloutRaceCheck {

    /// A value that a client has requested, in a plain write or in a rollout.
    ///
    /// @param rollout empty for a plain write
    /// @param plain the timestamp of the last plain write of the key that this value knows
    /// @param earlier the rollouts of the key that this value knows since that write
    private record Value(String key, byte[] bytes, String rollout, long plain, Set<String> earlier) {}

    private final Simulation simulation;
    private final KeyHistory history;
    private final Holders holders;
    private final List<Value> staged = new ArrayList<>();
    private final Map<Long, String> aborts = new TreeMap<>();

    RolloutRaceCheck(Simulation simulation) {
        this.simulation = simulation;
        this.history = new KeyHistory(simulation, true);
        this.holders = new Holders(simulation, history);
        List.of(history, holders).forEach(simulation::observe);
    }

    void started(SimulatedHost host, String id, List<Draft> changes) {
        StateMap map = host.replica().map();
        for (Draft change : changes) {
            KeyEntry entry = map.find(change.key());
            long plain = entry == null || entry.isTombstone() && map.deletions().covers(entry)
                    ? Math.max(
                            map.deletions().timestampOf(change.key()),
                            map.deletions().horizon().any())
                    : entry.version().timestamp();
            Set<String> earlier = new HashSet<>();
            for (Value value : staged) {
                if (entry != null
                        && value.key.equals(change.key())
                        && value.rollout.equals(entry.attributes().rollout())) {
                    plain = value.plain;
                    earlier.addAll(value.earlier);
                    earlier.add(value.rollout);
                }
            }
            staged.add(new Value(change.key(), change.value(), id, plain, earlier));
        }
    }

    void aborted(String id, long request) {
        aborts.put(request, id);
    }

    /// Whether any node has made the final write of this rollout.
    boolean hasFinalWrite(String id) {
        return finalWrites(id).findAny().isPresent();
    }

    private Stream<KeyWrite> finalWrites(String id) {
        return history.all().stream()
                .filter(write -> !SystemKeys.contains(write.key()))
                .filter(write -> write.change.attributes().rollout().equals(id));
    }

    /// Returns the first wrong result, or an empty string. All maps must be equal.
    String findProblem(List<String> keys) {
        Map<String, Phase> phases = RolloutConvergence.phases(simulation.host(0));
        for (Map.Entry<Long, String> abort : aborts.entrySet()) {
            Phase phase = phases.get(abort.getValue());
            if ((phase == Phase.COMPLETED || phase == Phase.PAUSED)
                    && history.ofRequest(abort.getKey()).stream().anyMatch(this::counts)) {
                return abort.getValue() + " is " + phase + " after an abort";
            }
        }
        for (String key : keys) {
            List<String> problems =
                    explanations(key).map(value -> findProblem(value, phases)).toList();
            if (!problems.contains("")) {
                return key + " has a wrong value: " + problems + "; the rollouts are " + phases;
            }
        }
        return "";
    }

    /// The requests that give the key its current value. Only an absent key has several of them.
    private Stream<Value> explanations(String key) {
        KeyEntry entry = simulation.host(0).replica().map().get(key);
        List<Value> values = new ArrayList<>(staged);
        values.add(new Value(key, null, "", 0, Set.of()));
        history.of(key).stream()
                .filter(KeyWrite::isPlain)
                .map(write -> new Value(key, write.change.value(), "", write.version.timestamp(), Set.of()))
                .forEach(values::add);
        return values.stream()
                .filter(value -> value.key.equals(key))
                .filter(value -> Arrays.equals(value.bytes, entry == null ? null : entry.value()));
    }

    private String findProblem(Value current, Map<String, Phase> phases) {
        if (!current.rollout.isEmpty() && !mayBeStable(current.rollout, phases)) {
            return current.rollout + " is stable but not completed";
        }
        for (KeyWrite write : history.of(current.key)) {
            if (write.isPlain() && write.version.timestamp() > current.plain && counts(write)) {
                return "the plain write " + write + " was lost";
            }
        }
        for (Value other : staged) {
            if (other.key.equals(current.key)
                    && !Arrays.equals(other.bytes, current.bytes)
                    && phases.get(other.rollout) == Phase.COMPLETED
                    && !canFollow(current, other)) {
                return other.rollout + " is completed but not stable";
            }
        }
        return "";
    }

    /// Without its plan, no node knows a rollout or the values that it has replaced.
    private boolean mayBeStable(String id, Map<String, Phase> phases) {
        return phases.containsKey(id)
                ? phases.get(id) == Phase.COMPLETED
                : hasFinalWrite(id)
                        && history.of(SystemKeys.of("rollout/" + id)).stream().allMatch(holders::isDestroyed);
    }

    /// A plain write that was made before the final write has raced with it, and must end the whole rollout.
    private boolean canFollow(Value current, Value completed) {
        if (current.plain <= completed.plain) {
            // Two rollouts that delete a key do not conflict, so a later one can follow either of them.
            return staged.stream()
                    .filter(each -> each.key.equals(current.key) && current.earlier.contains(each.rollout))
                    .anyMatch(each -> Arrays.equals(each.bytes, completed.bytes));
        }
        int finalWrite = finalWrites(completed.rollout).findFirst().orElseThrow().index;
        return history.of(current.key).stream()
                .noneMatch(write ->
                        write.isPlain() && write.version.timestamp() == current.plain && write.index < finalWrite);
    }

    private boolean counts(KeyWrite write) {
        return write.isAcknowledged && !holders.isDestroyed(write);
    }
}
