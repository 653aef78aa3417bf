package dev.rumor.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.apply.LocalWrites;
import dev.rumor.state.deletions.Bucket;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.map.StoredMap;
import dev.rumor.state.map.UnsavedKeys;
import dev.rumor.state.store.MemoryRowStore;
import dev.rumor.state.store.RowStore;
import dev.rumor.state.sync.DeletionSync;
import dev.rumor.state.sync.MapSync;
import dev.rumor.state.sync.SyncMessage;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/// A map, and the log of the records that this node has written.
public final class TestNode {

    /// A record in a log.
    public record Logged(StateRecordId id, long clock, StateRecord record) {}

    public static final Limits LIMITS = new Limits(10_000, 10 << 20, 1_000);

    private static final int BUCKET_SIZE = 288;

    public final Origin origin;
    public StateMap map;
    public LocalWrites writes;
    public final List<Logged> log = new ArrayList<>();

    /// All events, in order.
    public final List<StateEvent> events = new ArrayList<>();

    public long now = 1_000_000;

    public TestNode(String name) {
        origin = new Origin(name, 1);
        use(new StateMap());
    }

    /// Continues with this map, for example that of a replica.
    public void use(StateMap next) {
        map = next;
        writes = new LocalWrites(next, LIMITS);
    }

    private static RowStore save(StateMap map) {
        RowStore store = new MemoryRowStore();
        new StoredMap(store).write(map.snapshot(), UnsavedKeys.all(), map.progress());
        return store;
    }

    /// The stored rows of a map, with hexadecimal values.
    public static List<String> rows(StateMap map) {
        RowStore store = save(map);
        List<String> rows = new ArrayList<>();
        for (RowStore.Table table : RowStore.Table.values()) {
            store.scan(
                    table,
                    "",
                    (key, value) ->
                            rows.add(table + " " + key + "=" + HexFormat.of().formatHex(value)));
        }
        return rows;
    }

    /// Returns the map that a node has after a commit and a restart.
    public static StateMap restart(StateMap map) {
        return load(save(map));
    }

    private static StateMap load(RowStore store) {
        StoredMap.Loaded loaded = new StoredMap(store).load(_ -> Long.MAX_VALUE);
        assertThat(loaded.isComplete()).isTrue();
        return new StateMap(loaded.map());
    }

    /// Returns the map as a release before 0.5 has stored it, without the deletions of its removed tombstones.
    public static StateMap withoutDeletions(StateMap map) {
        RowStore store = save(map);
        store.put(RowStore.Table.NOTES, "deletions", null);
        map.deletions()
                .buckets()
                .keySet()
                .forEach(index -> store.put(RowStore.Table.NOTES, "deletions/" + index, null));
        return load(store);
    }

    public Logged put(String key, String value) {
        return write(Draft.put(key, value.getBytes(UTF_8)));
    }

    public Logged delete(String key) {
        return write(Draft.delete(key));
    }

    public Logged write(Draft... drafts) {
        StateRecord record = ((Preparation.Ready) writes.prepare(List.of(drafts), Attributes.NONE, now)).record();
        Logged logged = append(record);
        writes.finish(record);
        return logged;
    }

    public Logged append(StateRecord record) {
        // Like those of a real node, the numbers grow with time, also if a node does not write.
        long number = log.isEmpty() ? now : Math.max(now, log.getLast().id().number() + 1);
        Logged logged = new Logged(new StateRecordId(origin, number), now << Run.CLOCK_COUNTER_BITS, record);
        log.add(logged);
        receive(logged);
        return logged;
    }

    public void receive(Logged... records) {
        for (Logged each : records) {
            events.addAll(map.apply(each.id(), each.clock(), each.record()));
        }
    }

    /// Applies all records of the other nodes that this one has not applied yet.
    public void receiveAll(TestNode... others) {
        for (TestNode other : others) {
            other.log.forEach(this::receive);
        }
    }

    /// Copies what the map of the other node has and this one lacks. Returns the number of answers.
    public int syncFrom(TestNode other) {
        return sync(map, other.map, events);
    }

    public static int sync(StateMap map, StateMap other, List<StateEvent> events) {
        return sync(new MapSync(map, 7, false), other, events);
    }

    public static int sync(MapSync sync, StateMap other, List<StateEvent> events) {
        try {
            int answers = 0;
            for (SyncMessage next = sync.start(SyncMessage.ProgressMode.ALWAYS); next != null; answers++) {
                next = exchange(sync, next, other, events);
            }
            return answers;
        } catch (InvalidStateException e) {
            throw new AssertionError(e);
        }
    }

    /// Passes a request and its answer through their encodings, and returns the next request.
    public static SyncMessage exchange(MapSync sync, SyncMessage request, StateMap other, List<StateEvent> events)
            throws InvalidStateException {
        SyncMessage answer = SyncMessage.decode(answer(request.encode(), other).encode());
        return answer instanceof SyncMessage.DeletionsAnswer deletions
                ? sync.received(deletions, events)
                : sync.received((SyncMessage.Answer) answer, events);
    }

    /// All nodes have the same clock.
    public static SyncMessage answer(byte[] request, StateMap map) throws InvalidStateException {
        SyncMessage decoded = SyncMessage.decode(request);
        if (decoded instanceof SyncMessage.Time time) {
            return new SyncMessage.Time(time.number(), true, time.wallMillis(), 0, 0);
        }
        return decoded instanceof SyncMessage.DeletionsRequest deletions
                ? DeletionSync.answer(deletions, map.deletions())
                : MapSync.answer((SyncMessage.Request) decoded, map);
    }

    /// Returns null if the key does not exist.
    public String get(String key) {
        return text(map.get(key));
    }

    public static String text(KeyEntry entry) {
        return entry == null || !entry.isVisible() ? null : new String(entry.value(), UTF_8);
    }

    /// The visible values as `key=value`.
    public List<String> values() {
        return map.stream("").toList().stream()
                .map(entry -> entry.key() + "=" + text(entry))
                .toList();
    }

    /// The conflicts as `lost < winner`.
    public List<String> conflicts() {
        return events.stream()
                .filter(StateEvent.Conflict.class::isInstance)
                .map(StateEvent.Conflict.class::cast)
                .map(event -> text(event.lost()) + " < " + text(event.winner()))
                .toList();
    }

    /// Returns the changes since the last call as `key: before -> after`.
    public List<String> takeChanges() {
        List<String> changes = events.stream()
                .filter(StateEvent.Changed.class::isInstance)
                .map(StateEvent.Changed.class::cast)
                .map(event -> event.after().key() + ": " + text(event.before()) + " -> " + text(event.after()))
                .toList();
        events.clear();
        return changes;
    }

    public void removeTombstones() {
        map.removeTombstones(_ -> true);
    }

    public void forgetDeletions() {
        forgetDeletions(map);
    }

    /// Removes the tombstones, and lets other deletions of the same time displace them from their buckets.
    public static void forgetDeletions(StateMap map) {
        map.removeTombstones(_ -> true);
        for (int index : map.deletions().buckets().keySet()) {
            Encoder full = new Encoder();
            for (int k = 0; k < BUCKET_SIZE; k++) {
                full.fixed(Long.MIN_VALUE + ((long) index << 48) + k)
                        .fixed(map.removedTimestamp())
                        .bytes(new byte[1]);
            }
            try {
                map.mergeDeletions(Map.of(index, Bucket.decode(index, full.toBytes())), List.of(), map.progress());
            } catch (InvalidStateException e) {
                throw new AssertionError(e);
            }
        }
    }
}
