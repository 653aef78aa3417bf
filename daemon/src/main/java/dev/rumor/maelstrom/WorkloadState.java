package dev.rumor.maelstrom;

import dev.rumor.state.entry.StateRecordId;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/// The result of all operations: the messages, the set, the counter, the registers and the logs. Values with the
/// same canonical JSON are equal.
final class WorkloadState {

    /// Distinct values in order of arrival. The JSON array is kept, so that a read does not encode all values
    /// again.
    private static final class Values {
        private final Set<String> texts = new HashSet<>();
        private final StringBuilder array = new StringBuilder("[");

        void add(JsonValue value) {
            String text = value.canonical().write();
            if (texts.add(text)) {
                array.append(texts.size() == 1 ? "" : ",").append(text);
            }
        }

        JsonValue.Raw toJson() {
            return new JsonValue.Raw(array + "]");
        }
    }

    private final Values messages = new Values();
    private final Values elements = new Values();
    private final Registers registers = new Registers();
    private final MessageLogs logs = new MessageLogs();
    private BigInteger counter = BigInteger.ZERO;

    private final Set<Workload> workloads = new TreeSet<>();

    /// @param clock see [dev.rumor.protocol.log.Run#clock]
    void apply(StateRecordId id, long clock, Operation operation) {
        switch (operation) {
            case Operation.Broadcast(JsonValue value) -> {
                workloads.add(Workload.BROADCAST);
                messages.add(value);
            }
            case Operation.Add(JsonValue element) -> {
                workloads.add(Workload.G_SET);
                elements.add(element);
            }
            case Operation.Count(BigInteger delta) -> {
                workloads.add(Workload.PN_COUNTER);
                counter = counter.add(delta);
            }
            case Operation.Write write -> {
                workloads.add(Workload.TXN_RW_REGISTER);
                registers.apply(id, clock, write);
            }
            case Operation.Append(String log, JsonValue message) -> {
                workloads.add(Workload.KAFKA);
                logs.append(log, message);
            }
        }
    }

    /// The workloads to which the operations belong. `PN_COUNTER` stands for both counters.
    Set<Workload> workloads() {
        return workloads;
    }

    JsonValue.Raw messages() {
        return messages.toJson();
    }

    JsonValue.Raw elements() {
        return elements.toJson();
    }

    JsonValue.Raw counter() {
        return new JsonValue.Raw(counter.toString());
    }

    Registers registers() {
        return registers;
    }

    MessageLogs logs() {
        return logs;
    }
}
