package dev.rumor.simulation.swarm;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.state.Attributes;
import dev.rumor.state.Change;
import dev.rumor.state.Draft;
import dev.rumor.state.KeyEntry;
import dev.rumor.state.Replica;
import dev.rumor.state.StateEvent;
import dev.rumor.state.StateRecord;
import dev.rumor.state.StateRecordId;
import dev.rumor.state.WriteVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// Clients that write keys on random hosts. At the end, all hosts must have the same values, no deleted key may
/// return, and no acknowledged write may be lost without a report.
final class KeyChecker implements SimulationObserver {

    private static final Duration LIMIT = Duration.ofSeconds(120);

    /// How often a node compares its map with the next member. A rare difference can exist between any two of them.
    private static final Duration COMPARISON = Duration.ofSeconds(30);

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private record Write(WriteVersion version, Change change) {}

    private final Simulation simulation;
    private final SplittableRandom random;
    private final int keys;

    /// Whether acknowledged writes can be lost, or move to another origin.
    private final boolean canLoseWrites;

    private final Map<Long, StateRecord> requested = new HashMap<>();
    private final Map<String, List<Write>> acknowledged = new TreeMap<>();

    /// The keys that a request without an answer has written.
    private final Set<String> uncertain = new HashSet<>();

    /// The reported conflicts as `key id` of the lost write.
    private final Set<String> reported = new HashSet<>();

    private long lastValue;
    private boolean usesNewerFormat;

    KeyChecker(Simulation simulation, SplittableRandom random, boolean canLoseWrites) {
        this.simulation = simulation;
        this.random = random;
        this.keys = 1 + random.nextInt(random.nextBoolean() ? 10 : 100); // a copy of many keys has several parts
        this.canLoseWrites = canLoseWrites;
        simulation.useKeys();
    }

    // --- clients

    /// Half of the writes on hosts with a newer release than 0.2 get a message, which needs the cluster version
    /// 0.3.
    void useNewerFormat() {
        usesNewerFormat = true;
    }

    void write(SimulatedHost host) {
        Map<String, Draft> drafts = new TreeMap<>();
        for (int k = random.nextInt(4) == 0 ? 3 : 1; k > 0; k--) {
            String key = "k" + random.nextInt(keys);
            byte[] value = ("v" + ++lastValue).getBytes(UTF_8);
            drafts.put(key, random.nextInt(3) == 0 ? Draft.delete(key) : Draft.put(key, value));
        }
        boolean hasMessage = usesNewerFormat && !host.runsRelease02() && random.nextBoolean();
        host.write(List.copyOf(drafts.values()), Attributes.NONE.withMessage(hasMessage ? "m" + lastValue : ""));
    }

    @Override
    public void keysWritten(SimulatedHost host, long request, StateRecord record) {
        requested.put(request, record);
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.Reject reject) {
                requested.remove(reject.request());
            } else if (effect instanceof Effect.Acknowledge done && requested.containsKey(done.request())) {
                StateRecord record = requested.remove(done.request());
                WriteVersion version =
                        new WriteVersion(record.timestamp(), new StateRecordId(done.origin(), done.first()));
                for (Change change : record.changes()) {
                    acknowledged
                            .computeIfAbsent(change.key(), any -> new ArrayList<>())
                            .add(new Write(version, change));
                }
            }
        }
    }

    @Override
    public void keysChanged(SimulatedHost host, List<StateEvent> events) {
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Conflict(KeyEntry lost, KeyEntry _)) {
                reported.add(lost.key() + " " + lost.version().id());
            }
        }
    }

    // --- the end

    /// @param canWrite whether the nodes accept records. Deleted keys are removed only after all have written one
    void finish(boolean canWrite) {
        Duration elapsed = Duration.ZERO;
        Duration limit = LIMIT.plus(COMPARISON.multipliedBy(simulation.hosts().size()));
        for (String problem = findProblem(canWrite); !problem.isEmpty(); problem = findProblem(canWrite)) {
            Violation.unless(elapsed.compareTo(limit) < 0, "%d s after the last fault, %s", limit.toSeconds(), problem);
            simulation.run(INTERVAL);
            elapsed = elapsed.plus(INTERVAL);
        }
        if (!canLoseWrites && (canWrite || !simulation.hasSecurity())) {
            requested.values().forEach(record -> record.changes().forEach(change -> uncertain.add(change.key())));
            acknowledged.forEach(this::checkWrites);
        }
    }

    /// Returns the first difference between two maps, or an empty string.
    private String findProblem(boolean canWrite) {
        List<String> expected = null;
        for (SimulatedHost host : simulation.hosts()) {
            Replica replica = host.replica();
            if (replica == null || !replica.isReady()) {
                return host + " has no complete map";
            }
            List<String> values = replica.map().list("").stream()
                    .map(entry -> entry.key() + "=" + new String(entry.value(), UTF_8) + " " + entry.version()
                            + entry.attributes().message())
                    .toList();
            expected = expected == null ? values : expected;
            // With security, a value that only one member has needs a record, and full logs accept none.
            if (!values.equals(expected) && (canWrite || !simulation.hasSecurity())) {
                return host + " has " + values + " instead of " + expected;
            }
            if (canWrite && replica.map().size() != values.size()) {
                return host + " has not removed " + (replica.map().size() - values.size()) + " deleted keys";
            }
        }
        return "";
    }

    private void checkWrites(String key, List<Write> writes) {
        KeyEntry current = simulation.host(0).replica().map().get(key);
        Write newest = writes.getFirst();
        for (Write write : writes) {
            newest = write.version().compareTo(newest.version()) > 0 ? write : newest;
            Violation.unless(!isLostSilently(key, write, writes), "the write %s of %s was lost", write.version(), key);
        }
        if (uncertain.contains(key)) {
            return;
        }
        Violation.unless(
                (current == null) == (newest.change().value() == null)
                        && (current == null || current.version().equals(newest.version())),
                "%s has the value %s, but its last write is %s",
                key,
                current,
                newest);
    }

    private boolean isLostSilently(String key, Write write, List<Write> writes) {
        List<Write> newer = writes.stream()
                .filter(other -> other.version().compareTo(write.version()) > 0)
                .toList();
        return write.change().value() != null
                && !newer.isEmpty()
                && !uncertain.contains(key)
                && !reported.contains(key + " " + write.version().id())
                && newer.stream()
                        .noneMatch(other -> other.version()
                                        .id()
                                        .origin()
                                        .equals(write.version().id().origin())
                                || other.change().seen().covers(write.version()));
    }
}
