package dev.rumor.api;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.Handling;
import dev.rumor.client.RecordId;
import dev.rumor.client.consumers.Attempt;
import dev.rumor.client.consumers.ConsumerAck;
import dev.rumor.client.consumers.SentRecord;
import dev.rumor.client.security.TrustedOrigins;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/// The requests of a [Session] about consumers. A host is the name of a member, `*` for all, or empty for this node.
@NullMarked
public interface Consumers {

    /// Creates, changes or continues a consumer of this node, and ends its previous stream. Each process has a
    /// temporary
    /// consumer of its own.
    CompletableFuture<ConsumerStream> open(ConsumerOptions options, ConsumerConnection connection);

    /// Fails if a handler cannot trust these origins. [#open] includes this check.
    CompletableFuture<Boolean> checkOrigins(TrustedOrigins origins);

    /// See `keys` of `ReadReply` in client.proto.
    CompletableFuture<List<String>> keysOf(RecordBatch batch);

    /// Applies the entries in their order, up to the first one that fails. The stream may have ended since it
    /// has delivered their records. The number of its last record stands for a whole gap. A repeated entry is
    /// ignored.
    ///
    /// Fails with [ErrorCode#NOT_KNOWN] if the newest stream has not delivered a record, and with
    /// [ErrorCode#CONDITION_FAILED] if an earlier record of its origin is not acknowledged.
    ///
    /// @param process of the newest stream. A durable consumer also accepts 0
    /// @param connection unless it is 0, the request also fails with [ErrorCode#CONDITION_FAILED] if the
    ///     consumer does not exist, or its newest stream has another number
    /// @return whether the position is on the disk; always false without `awaitsSave`
    CompletableFuture<Boolean> acknowledge(
            String name, long process, long connection, List<ConsumerAck> batch, boolean awaitsSave);

    /// Stores an attempt, and waits for the disk. The parameters and the errors are those of [#acknowledge].
    ///
    /// @param connection 0 unless the attempt begins
    CompletableFuture<Attempt.Answer> attempt(String name, long process, long connection, Attempt attempt);

    /// See [dev.rumor.client.RumorClient#purge].
    CompletableFuture<Handling> purge(String cache, List<String> keys, Duration within);

    /// Needs the right to read or write the topic. A write of keys has no consumers.
    CompletableFuture<Handling> handling(RecordId id);

    /// Waits like [Session#broadcastHandled] for a stored record. For a write of keys, it waits like [Jobs#await].
    ///
    /// @param sent describes the record if the log has deleted it
    CompletableFuture<Handling> await(RecordId id, Optional<SentRecord> sent, Duration within);

    /// Returns the consumers of this client, and those of the topics that it may read or write.
    CompletableFuture<List<ConsumerStatus>> list(String host);

    /// Returns the members that have removed the consumer, and fails if one can still have it. Only an admin can remove
    /// the consumer of another client.
    ///
    /// @param name can also be [dev.rumor.client.JobStatus#PREFIX] and the name of a stopped job
    CompletableFuture<List<String>> remove(String name, String host);

    /// Ends the findings about the failed and lost records of a consumer, with the rights and the result of [#remove].
    CompletableFuture<List<String>> dismiss(String name, String host);

    /// Asks for a lease for the newest stream of a consumer or of a watch with a name, and is a sign of life. The
    /// node grants it when the process has confirmed all that the node has now, or refuses it after 1.5 seconds. A
    /// newer request, or the end of the stream, cancels the future. Pass the result on to no other stream.
    ///
    /// @param timeMillis when the process has sent the request, on its own clock
    CompletableFuture<Renewal> renew(long process, long timeMillis);

    /// A process ends in good order, and gives up its lease. Its random id is its proof.
    CompletableFuture<Boolean> endProcess(long process);
}
