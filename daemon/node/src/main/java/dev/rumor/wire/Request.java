package dev.rumor.wire;

import dev.rumor.api.EncodedBroadcast;
import dev.rumor.client.ClientIdentity;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RecordId;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.Wait;
import dev.rumor.client.protocol.RolloutCall;
import dev.rumor.client.protocol.ServiceChange;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;

/// A request of a client. The metrics use the names of these records as labels.
public sealed interface Request {

    /// The client chooses the id. Every reply to the request repeats it.
    long id();

    /// Broadcast these records, either all or none.
    ///
    /// @param draft the encoded records
    /// @param largestPayloadBytes the size of the largest payload, to check `--max-payload`
    /// @param largestIndex the index of the record with the largest payload
    /// @param topics the topic of each record, to check the rights of the client
    /// @param stopsAfterFailure whether to refuse the records if the previous request of this kind has failed
    record Broadcast(
            long id,
            Run.Draft draft,
            List<String> topics,
            int largestPayloadBytes,
            int largestIndex,
            Wait waitFor,
            boolean stopsAfterFailure)
            implements Request {

        /// @param previous see [EncodedBroadcast]
        public EncodedBroadcast encoded(Future<?> previous) {
            return new EncodedBroadcast(draft, topics, largestPayloadBytes, largestIndex, previous);
        }
    }

    /// Return which members have stored a record.
    record Receipts(long id, Origin origin, long number) implements Request {

        public RecordId record() {
            return new RecordId(origin.toString(), number);
        }
    }

    /// Return records.
    ///
    /// @param from a cursor, `start` or `now`
    /// @param topic if present, only records of this topic
    /// @param limit the maximum number of records; [Long#MAX_VALUE] for no limit
    /// @param follows whether to continue with new records after the stored ones
    /// @param acceptsSuffixes see [CursorCodec]
    record Read(long id, String from, Optional<String> topic, long limit, boolean follows, boolean acceptsSuffixes)
            implements Request {}

    /// Write keys.
    record Write(
            long id,
            List<KeyChange> changes,
            Map<String, KeyAttributes> attributes,
            String message,
            Wait waitFor,
            boolean isRestore)
            implements Request {

        /// The size of all keys and values, and of the message.
        public long size() {
            long sum = message.length();
            for (KeyChange change : changes) {
                sum += change.key().length() + (change.value() == null ? 0 : change.value().length);
            }
            return sum;
        }
    }

    /// Return the current value of a key, or its latest writes.
    ///
    /// @param after wait for all changes up to this cursor; may be empty
    record Get(long id, String key, String after, boolean needsHistory, boolean isStable) implements Request {}

    /// Return the keys with a prefix, and then their changes.
    ///
    /// @param after the last cursor that the client has received; may be empty
    /// @param follows whether to continue with new changes
    /// @param isStable whether to ignore rollouts
    /// @param gate the name of the watch as a gate of rollouts; empty if it is none
    /// @param acceptsSuffixes see [CursorCodec]
    record Watch(
            long id,
            String prefix,
            String after,
            boolean follows,
            boolean isStable,
            String gate,
            boolean sharesOutput,
            boolean acceptsSuffixes)
            implements Request {}

    record Rollout(long id, RolloutCall call) implements Request {}

    /// The result of the gate of this connection. It has no reply.
    record Gate(long id, String cursor, Optional<String> failure, String output) implements Request {}

    /// The state of the program that applies the watch of this connection. It has no reply.
    record Watcher(long id, String name, String problem) implements Request {}

    /// Return one page of earlier values.
    record History(long id, HistoryQuery query) implements Request {}

    /// Write earlier values again.
    record Revert(
            long id,
            dev.rumor.client.Revert revert,
            boolean skipsUnknown,
            boolean isDryRun,
            String message,
            Wait waitFor)
            implements Request {}

    /// Remove the earlier values of a key on all members.
    record Purge(long id, String key, boolean deleteBroadcasts, String message, Wait waitFor) implements Request {}

    /// Change an instance or a check of this member.
    record Service(long id, ServiceChange change) implements Request {}

    /// List instances or members.
    ///
    /// @param service empty for all services
    /// @param follows whether to repeat the list after each change
    record Catalog(long id, String service, boolean listsMembers, boolean follows) implements Request {}

    /// @param client the release of the client, as it has stated it
    /// @param user the unverified author of later writes; empty to keep the current one
    /// @param identity for later reads; [ClientIdentity#UNNAMED] keeps the current one
    record Versions(long id, String client, String user, ClientIdentity identity) implements Request {}

    record Usage(long id, String key, boolean isPrefix) implements Request {}

    record Forget(long id, String key, boolean isPrefix, String client, String host) implements Request {}

    record Schemas(long id) implements Request {}

    record SetSchema(long id, SchemaRule rule, String message, Wait waitFor) implements Request {}

    record DeleteSchema(long id, String pattern, String message, Wait waitFor) implements Request {}

    record Members(long id) implements Request {}

    record Diagnosis(long id, String member) implements Request {}

    record Doctor(long id) implements Request {}

    record Backup(long id) implements Request {}

    record Status(long id) implements Request {}

    /// Leave the cluster permanently.
    ///
    /// @param within the time limit for the other members to store the records of this node
    record Leave(long id, Duration within) implements Request {}

    /// Remove a member that will not return.
    ///
    /// @param force whether to evict the member even if this node cannot reach a majority of the members
    /// @param approval the signature of an admin in Base64; may be empty
    /// @param isPreview whether to return only the origin of the member
    record Evict(long id, String name, boolean force, String approval, boolean isPreview) implements Request {}

    /// An invalid request. The connection remains usable.
    record Faulty(Reply.Failed answer) implements Request {
        @Override
        public long id() {
            return answer.id();
        }
    }
}
