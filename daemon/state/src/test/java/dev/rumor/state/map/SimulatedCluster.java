package dev.rumor.state.map;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.TestNode;
import dev.rumor.state.TestNode.Logged;
import dev.rumor.state.apply.LocalWrites;
import dev.rumor.state.deletions.Deletion;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// A cluster whose nodes write, copy each other's records, restart, join, leave and return at random. Their
/// clocks differ by hours.
final class SimulatedCluster {

    private static final long HOUR = 3_600_000;
    private static final long END = 1_000 * HOUR;
    private static final Limits LIMITS = new Limits(1_000, 1 << 20, 1_000);

    private final class Node {
        Origin origin = newOrigin();
        long skew = random.nextLong(-5 * HOUR, 5 * HOUR);
        StateMap map = new StateMap();
        LocalWrites writes = new LocalWrites(map, LIMITS);

        /// The number of records that this node has of each log.
        TreeMap<Origin, Integer> received = new TreeMap<>();

        /// This node does not receive the records of this member at the moment.
        Origin blocked;

        /// Records that are not on disk yet.
        final ArrayDeque<StateRecord> unwritten = new ArrayDeque<>();

        Snapshot savedSnapshot = new StateMap().snapshot();
        TreeMap<Origin, Integer> savedReceived = new TreeMap<>();

        long now() {
            return time + skew;
        }

        int received(Origin log) {
            return received.getOrDefault(log, 0);
        }

        void receive(Origin log, int count) {
            for (int k = received(log); k < count; k++) {
                Logged each = logs.get(log).get(k);
                check(map.apply(each.id(), each.clock(), each.record()));
            }
            received.merge(log, count, Math::max);
        }

        void save() {
            savedSnapshot = map.snapshot();
            savedReceived = new TreeMap<>(received);
        }

        void restart() {
            unwritten.clear();
            map = TestNode.restart(new StateMap(savedSnapshot));
            describeMembers(this);
            TreeMap<Origin, Integer> stored = received;
            received = new TreeMap<>(savedReceived);
            stored.forEach(this::receive);
            writes = new LocalWrites(map, LIMITS);
        }

        void copyState(Node other) {
            List<StateEvent> events = new ArrayList<>();
            TestNode.sync(map, other.map, events);
            check(events);
            other.received.forEach((log, count) -> received.merge(log, count, Math::max));
        }

        void prepare(List<Draft> drafts) {
            if (writes.prepare(drafts, Attributes.NONE, now()) instanceof Preparation.Ready ready) {
                knowledge.put(ready.record(), map.versionVector());
                unwritten.add(ready.record());
            }
        }

        /// Writes the oldest prepared record to the log.
        void write() {
            StateRecord record = unwritten.poll();
            if (record == null) {
                return;
            }
            List<Logged> log = logs.computeIfAbsent(origin, any -> new ArrayList<>());
            long number = Math.max(time, log.isEmpty() ? 0 : log.getLast().id().number() + 1);
            StateRecordId id = new StateRecordId(origin, number);
            log.add(new Logged(id, now() << Run.CLOCK_COUNTER_BITS, record));
            known.put(id, knowledge.getOrDefault(record, new TreeMap<>()));
            receive(origin, log.size());
            writes.finish(record);
        }

        void removeTombstones() {
            map.removeTombstones(map::hasPredecessorsOf);
        }
    }

    private final Random random;
    private final int keys;
    private final TreeMap<Origin, List<Logged>> logs = new TreeMap<>();
    private final List<Node> members = new ArrayList<>();
    private final List<Node> removed = new ArrayList<>();
    private final TreeSet<Origin> removedOrigins = new TreeSet<>();
    private final Map<StateRecord, SortedMap<Origin, Long>> knowledge = new IdentityHashMap<>();

    /// What the writer of a record had received before.
    private final Map<StateRecordId, SortedMap<Origin, Long>> known = new TreeMap<>();

    /// The reported conflicts as `key id`.
    private final Set<String> lost = new HashSet<>();

    private long time = 100 * HOUR;
    private int lastOrigin;

    SimulatedCluster(long seed) {
        random = new Random(seed);
        keys = 1 + random.nextInt(4);
        int size = 2 + random.nextInt(3);
        for (int k = 0; k < size; k++) {
            members.add(new Node());
        }
        describeMembers();
    }

    private Origin newOrigin() {
        return new Origin("n" + random.nextInt(10), ++lastOrigin);
    }

    /// Each reported conflict must be one: the winner did not know the lost write.
    private void check(List<StateEvent> events) {
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Conflict(KeyEntry loser, KeyEntry winner)) {
                StateRecordId id = loser.version().id();
                lost.add(loser.key() + " " + id);
                if (winner.id().equals(Deletion.UNKNOWN_ID)) {
                    assertThat(logs.values().stream()
                                    .flatMap(List::stream)
                                    .filter(each -> each.record().timestamp() >= loser.timestamp()
                                            && !each.id().equals(id)
                                            && each.record().changes().stream()
                                                    .anyMatch(change ->
                                                            change.key().equals(loser.key()))))
                            .as("all later writes knew %s", loser)
                            .anyMatch(each -> known.get(each.id()).getOrDefault(id.origin(), 0L) < id.number());
                    continue;
                }
                long seen = known.get(winner.version().id()).getOrDefault(id.origin(), 0L);
                assertThat(seen).as("%s knew %s", winner, loser).isLessThan(id.number());
                assertThat(id.origin()).isNotEqualTo(winner.version().id().origin());
            }
        }
    }

    // --- members

    private void describeMembers() {
        members.forEach(this::describeMembers);
    }

    private void describeMembers(Node node) {
        members.forEach(member -> check(node.map.setPresence(member.origin, WriterState.REACHABLE)));
        for (Origin origin : removedOrigins) {
            check(node.map.setPresence(origin, isComplete(origin) ? WriterState.COMPLETE : WriterState.REMOVED));
        }
    }

    private boolean isComplete(Origin log) {
        int count = members.getFirst().received(log);
        for (Node member : members) {
            if (member.received(log) != count) {
                return false;
            }
        }
        return true;
    }

    private void join() {
        Node source = randomMember();
        Node node = new Node();
        members.add(node);
        node.copyState(source);
        describeMembers();
    }

    private void remove() {
        Node node = randomMember();
        members.remove(node);
        removed.add(node);
        removedOrigins.add(node.origin);
        describeMembers();
    }

    /// A removed member returns as a new one, and first sends the records that the others lack.
    private void returnRemoved() {
        Node node = removed.remove(random.nextInt(removed.size()));
        Node source = randomMember();
        node.unwritten.clear();
        node.origin = newOrigin();
        members.add(node);
        describeMembers();
        node.copyState(source);
        node.writes = new LocalWrites(node.map, LIMITS);
    }

    // --- random steps

    private Node randomMember() {
        return members.get(random.nextInt(members.size()));
    }

    void run(int steps) {
        for (int k = 0; k < steps; k++) {
            time += random.nextInt(3) == 0 ? random.nextLong(HOUR / 10) : random.nextInt(10);
            int step = random.nextInt(100);
            Node node = randomMember();
            if (random.nextInt(20) == 0) {
                node.blocked = randomMember().origin;
            }
            if (step < 20) {
                node.prepare(randomDrafts());
            } else if (step < 45) {
                node.write();
            } else if (step < 70) {
                receiveSome(node, randomMember());
            } else if (step < 85) {
                node.removeTombstones();
            } else {
                rareStep(node, random.nextInt(12));
            }
        }
    }

    private void rareStep(Node node, int step) {
        switch (step) {
            case 0 -> join();
            case 1, 2 -> {
                if (members.size() > 2) {
                    remove();
                }
            }
            case 3 -> {
                if (!removed.isEmpty()) {
                    returnRemoved();
                }
            }
            case 4 -> node.skew = random.nextLong(-5 * HOUR, 5 * HOUR);
            case 5 -> node.save();
            case 6 -> node.restart();
            case 7, 8, 9 -> node.copyState(randomMember());
            case 10 -> check(node.map.expire(ExpiryTime.confirmed(node.now())));
            default -> check(node.map.setPresence(randomMember().origin, WriterState.UNREACHABLE));
        }
    }

    private List<Draft> randomDrafts() {
        TreeMap<String, Draft> drafts = new TreeMap<>();
        for (int k = random.nextInt(4) == 0 ? 3 : 1; k > 0; k--) {
            String key = "k" + random.nextInt(keys);
            byte[] value = Long.toString(random.nextLong(), 36).getBytes(UTF_8);
            drafts.put(
                    key,
                    switch (random.nextInt(12)) {
                        case 0, 1, 2, 3 -> Draft.delete(key);
                        case 4 -> Draft.put(key, value).with(Lifetime.WHILE_UP);
                        case 5 -> Draft.put(key, value).with(Lifetime.until(time + random.nextLong(HOUR)));
                        default -> Draft.put(key, value);
                    });
        }
        return List.copyOf(drafts.values());
    }

    private void receiveSome(Node node, Node source) {
        List<Origin> available = source.received.keySet().stream()
                .filter(log -> source.received(log) > node.received(log) && !log.equals(node.blocked))
                .toList();
        if (!available.isEmpty()) {
            Origin log = available.get(random.nextInt(available.size()));
            int missing = source.received(log) - node.received(log);
            node.receive(log, node.received(log) + 1 + random.nextInt(missing));
            describeMembers();
        }
    }

    // --- the end

    /// Delivers all records, and gives all members the time to remove their tombstones.
    void settle() {
        for (int round = 0; round < 4; round++) {
            for (Node node : members) {
                check(node.map.expire(ExpiryTime.confirmed(END)));
                node.removeTombstones();
                while (!node.unwritten.isEmpty()) {
                    node.write();
                }
            }
            for (Node node : members) {
                members.forEach(source -> source.received.forEach(node::receive));
            }
            describeMembers();
        }
        members.forEach(node -> node.map.removeTombstones(_ -> true));
    }

    void checkResult() {
        TreeMap<String, KeyEntry> expected = new TreeMap<>();
        List<KeyEntry> writes = availableWrites();
        for (KeyEntry write : writes) {
            expected.merge(write.key(), write, (a, b) -> a.version().compareTo(b.version()) > 0 ? a : b);
        }
        expected.values()
                .removeIf(entry -> entry.isTombstone()
                        || entry.lifetime().expiresMillis() <= END
                        || entry.lifetime().isWhileUp()
                                && removedOrigins.contains(entry.version().id().origin()));
        List<String> values =
                expected.values().stream().map(SimulatedCluster::describe).toList();
        for (Node node : members) {
            assertThat(node.map.stream("").toList().stream()
                            .map(SimulatedCluster::describe)
                            .toList())
                    .isEqualTo(values);
            assertThat(node.map.entries().size()).as("no tombstones").isEqualTo(values.size());
        }
        for (KeyEntry write : writes) {
            assertThat(!write.isTombstone() && write.lifetime().isPermanent() && isLostSilently(write, writes))
                    .as("%s %s was lost and not reported", write.key(), write.version())
                    .isFalse();
        }
    }

    private static String describe(KeyEntry entry) {
        return entry.key() + " " + entry.version() + " " + new String(entry.value(), UTF_8);
    }

    /// All writes that any member has received.
    private List<KeyEntry> availableWrites() {
        List<KeyEntry> writes = new ArrayList<>();
        members.getFirst().received.forEach((log, count) -> {
            for (Logged each : count == 0 ? List.<Logged>of() : logs.get(log).subList(0, count)) {
                WriteVersion version = new WriteVersion(each.record().timestamp(), each.id());
                for (Change change : each.record().changes()) {
                    writes.add(new KeyEntry(
                            change.key(),
                            version,
                            0,
                            change.value(),
                            change.lifetime(),
                            false,
                            change.seen(),
                            Attributes.NONE));
                }
            }
        });
        return writes;
    }

    private boolean isLostSilently(KeyEntry write, List<KeyEntry> writes) {
        List<KeyEntry> newer = writes.stream()
                .filter(other ->
                        other.key().equals(write.key()) && other.version().compareTo(write.version()) > 0)
                .toList();
        StateRecordId id = write.version().id();
        return !newer.isEmpty()
                && !lost.contains(write.key() + " " + id)
                && newer.stream()
                        .noneMatch(other -> other.version().id().origin().equals(id.origin())
                                || other.writes().covers(write.version())
                                || Arrays.equals(other.value(), write.value()));
    }
}
