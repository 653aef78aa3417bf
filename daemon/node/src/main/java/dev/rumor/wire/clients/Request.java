package dev.rumor.wire.clients;

import dev.rumor.api.ConsumerConnection;
import dev.rumor.api.EncodedBroadcast;
import dev.rumor.api.JobWatch;
import dev.rumor.api.ServiceChange;
import dev.rumor.api.Session;
import dev.rumor.client.ClientIdentity;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyScope;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.Wait;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.rollouts.RolloutCall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/// A request of a client. Only a request that is no [ClientOperation] has a record of its own.
public sealed interface Request {

    /// The client chooses the id. Every reply to the request repeats it.
    long id();

    /// Whether the request changes data that other clients see. The reports of a reader about itself do not count.
    default boolean isWrite() {
        return switch (this) {
            case Broadcast _, Handled _, Write _, Purge _, Service _ -> true;
            case Revert revert -> !revert.isDryRun();
            case Call<?, ?> call
            when call.arguments() instanceof RolloutCall rollout ->
                rollout.action().isWrite();
            case Call<?, ?> call -> call.operation().isWrite();
            default -> false;
        };
    }

    /// Perform an operation.
    record Call<A, R>(long id, ClientOperation<A, R> operation, A arguments) implements Request {

        /// @param user the name that the client has stated
        public CompletableFuture<R> start(Session session, String user) {
            return operation.call().apply(new ClientOperation.Caller(session, user), arguments);
        }

        /// Whether the next request of the connection must wait for the reply.
        public boolean isLarge() {
            return operation.size() == ClientOperation.Size.LARGE;
        }
    }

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

    /// Return records.
    ///
    /// @param follows whether to continue with new records after the stored ones
    /// @param acceptsSuffixes see `CursorCodec`
    record Read(long id, ReadOptions options, boolean follows, boolean acceptsSuffixes, TrustedOrigins origins)
            implements Request {}

    /// Return the records of a consumer.
    ///
    record Consume(long id, ConsumerOptions options, ConsumerConnection connection) implements Request {}

    /// See `ConsumerSignal` in client.proto.
    record Signal(long id, long takenBytes, boolean reconnects, OptionalLong timeMillis) implements Request {}

    /// Broadcast one record, and wait for its consumers.
    record Handled(long id, String topic, byte[] payload, Duration within) implements Request {}

    /// Purge keys from a cache.
    record CachePurge(long id, String cache, List<String> keys, Duration within) implements Request {}

    /// Write keys.
    record Write(long id, List<KeyChange> changes, String message, Wait waitFor, boolean isRestore) implements Request {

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
    /// @param acceptsSuffixes see `CursorCodec`
    record Watch(
            long id,
            String prefix,
            String after,
            boolean follows,
            boolean isStable,
            String gate,
            boolean sharesOutput,
            boolean acceptsSuffixes,
            Optional<JobWatch> job)
            implements Request {

        public List<String> prefixes() {
            return job.map(JobWatch::prefixes).orElse(List.of(prefix));
        }
    }

    /// The keys that affect the job of this connection. It has no reply.
    record Scope(long id, KeyScope scope) implements Request {}

    /// The result of the gate of this connection. It has no reply.
    record Gate(long id, String cursor, Optional<String> failure, String output, List<String> refused)
            implements Request {}

    /// The state of the program that applies the watch of this connection. It has no reply.
    record Watcher(long id, String name, String problem, boolean isJob, Optional<JobReport> job, ClientProcess process)
            implements Request {}

    /// Write earlier values again.
    record Revert(long id, dev.rumor.client.Revert revert, boolean isDryRun, String message, Wait waitFor)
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

    record Backup(long id) implements Request {}

    /// An invalid request. The connection remains usable.
    record Faulty(Reply.Failed answer) implements Request {
        @Override
        public long id() {
            return answer.id();
        }
    }
}
