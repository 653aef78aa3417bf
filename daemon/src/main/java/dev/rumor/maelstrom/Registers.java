package dev.rumor.maelstrom;

import dev.rumor.state.apply.LocalWrites;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.map.StateMap;
import dev.rumor.wire.frame.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The registers of the workload txn-rw-register, and the committed offsets of the workload kafka. They are in the
/// same replicated map as the keys of the daemon. The values, and the keys of registers, are JSON texts.
final class Registers {

    private static final Limits UNLIMITED = new Limits(Integer.MAX_VALUE, Long.MAX_VALUE, Integer.MAX_VALUE);

    static final JsonValue NULL = new JsonValue.Raw("null");

    /// Only the detection of conflicts needs [Change#seen], and Maelstrom does not ask for conflicts.
    private static final Writes NOTHING = new Writes(0, List.of());

    private final StateMap map = new StateMap();
    private final LocalWrites localWrites = new LocalWrites(map, UNLIMITED);

    /// @param operations the requested operations, with the values that were read
    /// @param write empty if the transaction only reads
    record Transaction(JsonValue operations, Optional<Operation.Write> write) {}

    /// Reads this node's current values, and prepares a record with all writes. A transaction sees its own writes.
    ///
    /// @param operations for example `[["r",1,null],["w",1,6]]`
    Transaction execute(List<JsonValue> operations, long wallMillis) throws MalformedException, MaelstromError {
        TreeMap<String, JsonValue> writes = new TreeMap<>();
        List<JsonValue> results = new ArrayList<>();
        for (JsonValue operation : operations) {
            if (!(operation instanceof JsonValue.Array(List<JsonValue> parts)) || parts.size() != 3) {
                throw new MalformedException("each operation of 'txn' must be an array of 3 values");
            }
            String type = JsonValue.textOf("the type of an operation", parts.getFirst());
            String key = parts.get(1).canonical().write();
            switch (type) {
                case "r" -> {
                    JsonValue value = writes.containsKey(key) ? writes.get(key) : read(key);
                    results.add(JsonValue.of(Stream.of(parts.getFirst(), parts.get(1), value)));
                }
                case "w" -> {
                    writes.put(key, parts.get(2));
                    results.add(operation);
                }
                default ->
                    throw new MaelstromError(
                            MaelstromError.NOT_SUPPORTED, "the operation '" + type + "' is not supported");
            }
        }
        return new Transaction(
                JsonValue.of(results.stream()),
                writes.isEmpty() ? Optional.empty() : Optional.of(prepare(writes, wallMillis)));
    }

    /// Returns `null` in JSON if the register has no value.
    JsonValue read(String key) {
        KeyEntry entry = map.get(key);
        return entry == null ? NULL : new JsonValue.Raw(new String(entry.value(), StandardCharsets.UTF_8));
    }

    /// Prepares a record with new values by key.
    Operation.Write prepare(Map<String, JsonValue> writes, long wallMillis) throws MalformedException {
        List<Draft> drafts = new ArrayList<>();
        writes.forEach((key, value) -> drafts.add(Draft.put(key, encode(value))));
        return switch (localWrites.prepare(drafts, Attributes.NONE, wallMillis)) {
            case Preparation.Ready(StateRecord record) -> {
                localWrites.finish(record); // only conditional writes depend on the time of this call
                yield new Operation.Write(new JsonValue.Fields(writes), record.timestamp());
            }
            case Preparation.Rejected(var _, String reason) -> throw new MalformedException(reason);
            case Preparation.ConditionFailed failed -> throw new IllegalStateException(failed.toString());
        };
    }

    /// @param clock see [dev.rumor.protocol.log.Run#clock]
    void apply(StateRecordId id, long clock, Operation.Write write) {
        List<Change> changes = new ArrayList<>();
        new TreeMap<>(write.values().values())
                .forEach((key, value) -> changes.add(new Change(key, encode(value), Lifetime.PERMANENT, NOTHING)));
        map.apply(id, clock, new StateRecord(write.timestamp(), changes));
    }

    private static byte[] encode(JsonValue value) {
        return value.write().getBytes(StandardCharsets.UTF_8);
    }
}
