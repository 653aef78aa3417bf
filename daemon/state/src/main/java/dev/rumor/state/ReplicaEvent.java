package dev.rumor.state;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.message.Message;
import dev.rumor.state.apply.Commit;
import dev.rumor.state.entry.LoggedRecord;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The input of a [Replica].
@NullMarked
public sealed interface ReplicaEvent {

    /// The node is about to handle this event.
    record Occurred(Event event) implements ReplicaEvent {}

    /// The host has performed this effect of the node. It leaves an [Effect.Trim] to the replica.
    record Performed(Effect effect) implements ReplicaEvent {}

    /// Replaces [Performed] if the host knows that these records do not change the map.
    record BroadcastsDelivered(Effect.Deliver deliver) implements ReplicaEvent {}

    /// @param upTo the last record that was read, even if it does not change the map. If this is the last record
    ///     before the read, the replica tries again later
    /// @param records the records that change the map
    record RecordsRead(long read, long upTo, List<LoggedRecord> records) implements ReplicaEvent {}

    /// The log does not contain the next records up to this number.
    record RecordsMissing(long read, long upTo) implements ReplicaEvent {}

    /// The oldest unfinished commit has ended.
    record Committed(Commit.Result result) implements ReplicaEvent {}

    enum Signal implements ReplicaEvent {
        /// The time of [Replica#alarm] may have come.
        ALARM,
        /// A gate of a rollout has a new result.
        GATES_CHANGED,
        /// The host needs the result of a commit that contains the current state.
        COMMIT_NEEDED,
        /// This is the last event. The host should finish the resulting commit before the process ends.
        STOP
    }

    /// Whether the replica needs this event of the node.
    static boolean concerns(Event event) {
        return switch (event) {
            case Event.Started _, Event.Stored _, Event.Disconnected _, Event.SeedsReached _ -> true;
            case Event.LeaveRequested _, Event.StopRequested _ -> true;
            case Event.Received received ->
                received.message() instanceof Message.Hello || received.message() instanceof Message.Refusal;
            default -> false;
        };
    }

    /// Whether the replica needs this effect of the node.
    static boolean concerns(Effect effect) {
        return switch (effect) {
            case Effect.Ready _, Effect.Accept _, Effect.Deliver _, Effect.Skip _, Effect.Trim _ -> true;
            case Effect.MoveRecords _, Effect.Forget _, Effect.SaveEntry _, Effect.ReceiveState _ -> true;
            case Effect.Complete _ -> true;
            default -> false;
        };
    }
}
