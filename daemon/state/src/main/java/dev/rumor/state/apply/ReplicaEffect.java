package dev.rumor.state.apply;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The output of a replica. The host performs all effects of an event in their order, before it passes the next
/// event.
@NullMarked
public sealed interface ReplicaEffect {

    /// Read the records that follow `after`, and answer with an event that repeats the number of the read.
    record Read(long read, Origin origin, long after, long upTo) implements ReplicaEffect {}

    /// Write this record to the log, after all records that were prepared or appended before.
    record Append(StateRecord record) implements ReplicaEffect {}

    /// Send a [dev.rumor.protocol.message.Message.StateSync] to another member.
    record Send(long link, byte[] message) implements ReplicaEffect {}

    /// Pass this event to the node after its current one.
    record Post(Event event) implements ReplicaEffect {}

    /// Pass this event to the node before the one that the replica has just seen.
    record Precede(Event event) implements ReplicaEffect {}

    /// The map or the staged values have changed. This is the last effect of its event.
    record Changed(List<StateEvent> events) implements ReplicaEffect {}

    /// The replica has emptied the map, see [Phase#EMPTIED]. It was not readable before, and reports no changes.
    record Cleared() implements ReplicaEffect {}

    /// The map has applied this record, or had copied its changes before.
    record Applied(StateRecordId id, String topic, StateRecord record) implements ReplicaEffect {}

    /// This write may have restored a deleted key. Unlike a [Warn], it must always reach the log.
    record LateWrite(StateRecordId id, String key) implements ReplicaEffect {}

    /// Pass this commit to [StoredKeys#commit] after the earlier ones, and answer with its result.
    record Save(Commit commit) implements ReplicaEffect {}

    /// Remove these records from the log.
    record Trim(Effect.Trim trim) implements ReplicaEffect {}

    record Warn(Kind kind, String text) implements ReplicaEffect {
        public enum Kind {
            GENERAL,
            /// The map of another member was not copied, or only in part, because the member may be compromised.
            COPY_REFUSED,
            /// This node cannot decode changes of keys, and probably needs an upgrade. The replica repeats this
            /// every few seconds while a log is stopped.
            UNDECODABLE
        }
    }
}
