package dev.rumor.wire.clients;

import dev.rumor.api.BackupPart;
import dev.rumor.api.CatalogBatch;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.RecordBatch;
import dev.rumor.api.Renewal;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Handling;
import dev.rumor.client.KeyValue;
import dev.rumor.client.LocalHost;
import dev.rumor.client.RevertReport;
import dev.rumor.client.Wait;
import dev.rumor.client.text.ValueRefusal;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.Failure.Code;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// An answer to a client.
public sealed interface Reply {

    /// The id of the request.
    long id();

    /// A [ClientOperation] has succeeded.
    record Result<A, R>(Request.Call<A, R> call, R value) implements Reply {

        @Override
        public long id() {
            return call.id();
        }

        void encode(ClientReply.Builder reply) {
            call.operation().encoder().encode(reply, call.arguments(), value);
        }
    }

    /// The request has failed.
    ///
    /// @param text a message for users
    /// @param record for a broadcast, the index of the record that caused the failure
    /// @param error the cause, more exactly than `code`
    record Failed(long id, Code code, String text, int record, ErrorCode error, Optional<ValueRefusal> refusal)
            implements Reply {

        public Failed(long id, Code code, String text, int record, ErrorCode error) {
            this(id, code, text, record, error, Optional.empty());
        }

        public static Failed of(long id, ErrorCode error, String text, int record) {
            Code code = switch (error) {
                case INVALID, TOO_LARGE, DENIED -> Code.CODE_INVALID;
                case NOT_KNOWN -> Code.CODE_UNKNOWN;
                case CONDITION_FAILED -> Code.CODE_CONDITION_FAILED;
                case NEEDS_UPGRADE, QUOTA, NOT_READY, OVERLOADED, STOPPED, UNREACHABLE, OUTCOME_UNKNOWN ->
                    Code.CODE_REFUSED;
            };
            return new Failed(id, code, text, record, error);
        }

        /// The daemon closes the connection, and may have performed its unanswered requests.
        public static Failed ofInvalidFrame(String text) {
            return new Failed(0, Code.CODE_INVALID, text, 0, ErrorCode.OUTCOME_UNKNOWN);
        }

        public Failed with(Optional<ValueRefusal> ofValue) {
            return new Failed(id, code, text, record, error, ofValue);
        }
    }

    /// The node has stored the records.
    ///
    /// @param waitFor the wait of the broadcast request
    record Accepted(long id, Acknowledgement acknowledgement, Wait waitFor) implements Reply {}

    /// The next part of a backup.
    record Backup(long id, BackupPart part) implements Reply {}

    /// The node has written the keys.
    ///
    /// @param waitFor the wait of the request
    record Written(long id, Acknowledgement acknowledgement, Wait waitFor) implements Reply {}

    record Purged(long id, dev.rumor.client.Purged result, Wait waitFor) implements Reply {}

    /// The current value of a key.
    record Value(long id, Optional<KeyValue> value) implements Reply {}

    /// The latest writes of a key, the newest first.
    record History(long id, List<KeyValue> writes) implements Reply {}

    /// The result of a revert or of its dry run.
    record Reverted(long id, RevertReport result, Wait waitFor) implements Reply {}

    /// Precedes the result of a large revert.
    record RevertProgress(long id, dev.rumor.client.RevertProgress step) implements Reply {}

    /// A part of the answer to a watch.
    record Keys(long id, KeyBatch batch, Optional<Duration> outOfContact) implements Reply {}

    /// @param existed after a removal: whether the instance or the check existed
    record Service(long id, boolean existed) implements Reply {}

    /// A part of a list of instances or members.
    record Catalog(long id, CatalogBatch batch) implements Reply {}

    /// A part of the answer to a read.
    record Records(long id, RecordBatch batch, Optional<Duration> outOfContact, List<String> keys) implements Reply {}

    /// The node has stored a record, and has waited for its consumers.
    record Handled(long id, Handling handling) implements Reply {}

    /// The answer to a [Request.Signal] with a time.
    record Lease(long id, Renewal renewal) implements Reply {}

    record Versions(long id, dev.rumor.client.Versions versions, LocalHost host, boolean signsRecords)
            implements Reply {}
}
