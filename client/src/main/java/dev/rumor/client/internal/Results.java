package dev.rumor.client.internal;

import dev.rumor.client.AccessEntry;
import dev.rumor.client.AccessResult;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.Author;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.Handling;
import dev.rumor.client.HistoryEntry;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.JobStatus;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Purged;
import dev.rumor.client.Receipts;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.RevertPlan;
import dev.rumor.client.RevertReport;
import dev.rumor.client.SchemaReport;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.proto.client.v2.ConsumersReply;
import dev.rumor.proto.client.v2.HandlingReply;
import dev.rumor.proto.client.v2.JobsReply;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Creates the results of the public API for the other modules. Their constructors are not public, so that they can
/// gain fields.
@NullMarked
public interface Results {

    Results RESULTS = Wrapping.hidden("ResultFactory", Results.class);

    Handling handling(RecordId id, List<ConsumerResult> consumers);

    Acknowledgement acknowledgement(RecordId first, int count, boolean reached, Optional<Receipts> receipts);

    Receipts receipts(int stored, int active, List<String> missing);

    ReceivedRecord record(RecordId id, String topic, byte[] payload, Instant time);

    default ConsumerResult result(String host, String name, ConsumerResult.State state, String description) {
        return Wrapping.wrap(
                ConsumerResult.class,
                HandlingReply.Result.newBuilder()
                        .setHost(host)
                        .setName(name)
                        .setState(state.label())
                        .setDescription(description)
                        .build());
    }

    default ConsumerStatus.LastFailure failure(RecordId id, String reason, Instant time) {
        return Wrapping.wrap(
                ConsumerStatus.LastFailure.class,
                ConsumersReply.LastFailure.newBuilder()
                        .setOrigin(id.origin())
                        .setNumber(id.number())
                        .setReason(reason)
                        .setTimeMs(time.toEpochMilli())
                        .build());
    }

    default JobStatus.Change change(RecordId id, Instant time, String message, boolean isStaged) {
        return Wrapping.wrap(
                JobStatus.Change.class,
                JobsReply.Change.newBuilder()
                        .setOrigin(id.origin())
                        .setNumber(id.number())
                        .setTimeMs(time.toEpochMilli())
                        .setMessage(message)
                        .setStaged(isStaged)
                        .build());
    }

    KeyUsage usage(String key, boolean isPrefix, List<KeyUsage.Host> hosts);

    RevertReport.Skipped skipped(List<String> keys, int count, boolean hasUnnamed);

    RevertReport revertReport(RevertPlan plan, RevertReport.Skipped skipped, Optional<Acknowledgement> acknowledgement);

    SchemaReport schemaReport(
            Acknowledgement acknowledgement,
            int checked,
            int unchecked,
            int invalid,
            List<SchemaReport.Violation> violations);

    Purged purged(Acknowledgement acknowledgement, List<String> remainsIn);

    HistoryEntry historyEntry(
            KeyValue value, Optional<Author> author, String message, boolean followsGap, boolean isLost);

    HistoryPage historyPage(List<HistoryEntry> entries, String next, Optional<Instant> begins);

    KeyValue value(
            String key,
            byte[] value,
            RecordId id,
            Instant time,
            Optional<Instant> expires,
            boolean whileUp,
            KeyAttributes attributes);

    AccessEntry accessEntry(
            String name,
            String id,
            String source,
            String rights,
            String state,
            Optional<String> signer,
            Optional<Instant> time,
            Optional<Instant> expires);

    AccessResult accessResult(int members, Map<String, String> missing, boolean isRefused);

    CheckState check(
            String id, String name, String kind, CheckStatus status, String notes, String output, String serviceId);

    CatalogMember catalogMember(
            String name,
            String origin,
            String address,
            int port,
            String version,
            Map<String, String> tags,
            boolean isAbsent,
            List<CheckState> checks,
            Instant written);

    ServiceInstance instance(
            CatalogMember member,
            ServiceDefinition definition,
            List<CheckState> checks,
            CheckStatus status,
            Instant written);
}
