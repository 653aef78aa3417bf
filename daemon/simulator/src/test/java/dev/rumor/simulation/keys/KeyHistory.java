package dev.rumor.simulation.keys;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.entry.WriteVersion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// All writes of keys that any node has ever put into a record. Each value of a client is unique.
final class KeyHistory implements SimulationObserver {

    private record Prepared(SimulatedHost host, long timestamp) {}

    /// @param replaced the write that the node had for each key
    private record Request(long number, Map<String, KeyWrite> replaced) {}

    private record RunWrites(Origin origin, Position previous, List<KeyWrite> writes) {}

    private static final String ROLLOUTS = SystemKeys.of("rollout/");

    private final Simulation simulation;
    private final boolean ofRollouts;
    private final List<KeyWrite> all = new ArrayList<>();
    private final Map<String, List<KeyWrite>> byKey = new TreeMap<>();
    private final Map<Long, List<KeyWrite>> byRequest = new HashMap<>();
    private final Map<Position, RunWrites> byRunEnd = new HashMap<>();
    private final Map<Prepared, Request> prepared = new HashMap<>();

    /// @param ofRollouts whether to collect the writes of the [RolloutWorkload], or those of the [KeyWriters]
    KeyHistory(Simulation simulation, boolean ofRollouts) {
        this.simulation = simulation;
        this.ofRollouts = ofRollouts;
    }

    boolean collects(String key) {
        return SystemKeys.contains(key)
                ? ofRollouts && key.startsWith(ROLLOUTS)
                : key.startsWith(KeyWriters.PREFIX) != ofRollouts;
    }

    List<KeyWrite> all() {
        return all;
    }

    Set<String> keys() {
        return byKey.keySet();
    }

    List<KeyWrite> of(String key) {
        return byKey.getOrDefault(key, List.of());
    }

    List<KeyWrite> ofRequest(long request) {
        return byRequest.getOrDefault(request, List.of());
    }

    List<KeyWrite> of(Run run) {
        return byRunEnd.get(run.end()).writes;
    }

    /// Calls the action for the writes in the runs between two positions of a log.
    void forEach(Position after, Position upTo, Consumer<KeyWrite> action) {
        for (Position end = upTo; end.number() > after.number(); end = byRunEnd.get(end).previous) {
            byRunEnd.get(end).writes.forEach(action);
        }
    }

    /// The ends of the runs with which a copy of the directory has passed the number of this write.
    Stream<Position> bypassing(KeyWrite write) {
        StateRecordId id = write.version.id();
        return byRunEnd.entrySet().stream()
                .filter(run -> run.getValue().origin.equals(id.origin())
                        && run.getValue().previous.number() < id.number()
                        && run.getKey().number() >= id.number()
                        && !run.getValue().writes.contains(write))
                .map(Map.Entry::getKey);
    }

    /// Returns the write that has created this entry of a map.
    KeyWrite find(KeyEntry entry) {
        for (KeyWrite write : of(entry.key()).reversed()) {
            if (write.has(entry.version())
                    && (entry.value() == null || Arrays.equals(entry.value(), write.change.value()))) {
                return write;
            }
        }
        throw new Violation("nobody has written " + entry);
    }

    // --- events of the simulation

    @Override
    public void keysWritten(SimulatedHost host, long request, StateRecord record) {
        Map<String, KeyWrite> replaced = new HashMap<>();
        for (Change change : record.changes()) {
            KeyEntry entry = host.replica().map().find(change.key());
            if (entry != null && collects(change.key())) {
                Violation.unless(
                        record.timestamp() > entry.version().timestamp(),
                        "a write on %s cannot replace %s",
                        host,
                        entry);
                replaced.put(change.key(), find(entry).original);
            }
        }
        prepared.put(new Prepared(host, record.timestamp()), new Request(request, replaced));
    }

    @Override
    public void processEnded(SimulatedHost host, String reason) {
        prepared.keySet().removeIf(each -> each.host == host);
    }

    @Override
    public void recordsEncoded(SimulatedHost host, Run run) {
        int first = all.size();
        for (int k = 0; k < run.count(); k++) {
            byte[] content = simulation.encoder().content(run, k);
            if (content != null) {
                add(host, new StateRecordId(run.origin(), run.first() + k), decode(content));
            }
        }
        byRunEnd.put(
                run.end(), new RunWrites(run.origin(), run.previous(), List.copyOf(all.subList(first, all.size()))));
    }

    private static StateRecord decode(byte[] content) {
        try {
            return StateRecord.decode(content);
        } catch (InvalidStateException e) {
            throw new IllegalStateException(e);
        }
    }

    private void add(SimulatedHost host, StateRecordId id, StateRecord record) {
        Request request = prepared.remove(new Prepared(host, record.timestamp()));
        for (Change change : record.changes()) {
            if (!collects(change.key())) {
                continue;
            }
            KeyWrite write = new KeyWrite(all.size(), change, new WriteVersion(record.timestamp(), id), host);
            if (request != null) {
                write.original = write;
                write.replaced = request.replaced.get(change.key());
                byRequest
                        .computeIfAbsent(request.number, _ -> new ArrayList<>())
                        .add(write);
            } else if (!write.isDeletion() && write.isPlain()) {
                write.original = of(change.key()).stream()
                        .filter(each -> Arrays.equals(each.change.value(), change.value()))
                        .findFirst()
                        .orElseThrow(() -> new Violation("no client has requested " + write));
            }
            all.add(write);
            byKey.computeIfAbsent(change.key(), _ -> new ArrayList<>()).add(write);
        }
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.Acknowledge done) {
                ofRequest(done.request()).forEach(write -> write.isAcknowledged = true);
            }
        }
    }

    @Override
    public void keysChanged(SimulatedHost host, List<StateEvent> events) {
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Conflict(KeyEntry lost, KeyEntry _)
                    && !SystemKeys.contains(lost.key())
                    && collects(lost.key())) {
                KeyWrite original = find(lost).original;
                if (original != null) {
                    original.isReported = true;
                }
            }
        }
    }
}
