package dev.rumor.simulation.leases;

import dev.rumor.protocol.leases.LeasedEntry;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.StateMap;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The entries of all hosts and the records of the waits, as the real map of one daemon has them.
final class Registry {

    private static final String RECORDS = "wait/";

    /// @param id differs each time that a host creates the entry
    /// @param silenceMillis 0 if no process of the entry can hold a lease
    record Value(long id, long term, long silenceMillis) {
        byte[] encode() {
            return ByteBuffer.allocate(24)
                    .putLong(id)
                    .putLong(term)
                    .putLong(silenceMillis)
                    .array();
        }

        boolean isLeased() {
            return silenceMillis > 0;
        }
    }

    record Known(String key, Origin writer, Kind kind, Value value, long hash) {
        static Known of(KeyEntry entry) {
            ByteBuffer bytes = ByteBuffer.wrap(entry.value());
            Value value = new Value(bytes.getLong(), bytes.getLong(), bytes.getLong());
            Kind kind = entry.key().endsWith(Kind.CACHE.name()) ? Kind.CACHE : Kind.WATCH;
            long hash = Hash.combine(Hash.combine(Hash.of(entry.writer()), kind.ordinal()), value.id);
            hash = Hash.combine(Hash.combine(hash, value.term), value.silenceMillis);
            return new Known(entry.key(), entry.writer(), kind, value, hash);
        }
    }

    private final Map<String, Known> entries = new TreeMap<>();
    private @Nullable List<LeasedEntry> leased;

    /// Replaced at each change, so that processes can share it.
    private BitSet records = new BitSet();

    static String key(String host, Kind kind) {
        return SystemKeys.ownedBy(host, "programs/" + kind);
    }

    static Draft record(int wait) {
        return Draft.put(RECORDS + wait, new byte[1]);
    }

    static @Nullable StateRecordId findRecord(StateMap map, int wait) {
        KeyEntry entry = map.get(RECORDS + wait);
        return entry == null ? null : entry.id();
    }

    void load(StateMap map) {
        entries.clear();
        leased = null;
        records = new BitSet();
        map.listSystem(SystemKeys.OWNED).forEach(this::put);
        map.stream(RECORDS).forEach(this::put);
    }

    void update(StateMap map, List<StateEvent> events) {
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Changed changed) {
                put(changed.after());
            } else if (event instanceof StateEvent.Reset) {
                load(map);
            }
        }
    }

    private void put(KeyEntry entry) {
        if (entry.key().startsWith(RECORDS)) {
            records = (BitSet) records.clone();
            records.set(Integer.parseInt(entry.key().substring(RECORDS.length())), entry.isVisible());
        } else if (entry.key().contains("/programs/")) {
            entries.compute(entry.key(), (_, _) -> entry.isVisible() ? Known.of(entry) : null);
            leased = null;
        }
    }

    /// The numbers of the waits whose records the map has.
    BitSet records() {
        return records;
    }

    @Nullable
    Known get(String key) {
        return entries.get(key);
    }

    Collection<Known> all() {
        return entries.values();
    }

    long hash() {
        return entries.values().stream().mapToLong(Known::hash).sum();
    }

    List<LeasedEntry> leased() {
        if (leased == null) {
            leased = entries.values().stream()
                    .filter(each -> each.value.isLeased())
                    .map(each -> new LeasedEntry(each.writer, each.hash, each.value.term, each.value.silenceMillis))
                    .toList();
        }
        return leased;
    }
}
