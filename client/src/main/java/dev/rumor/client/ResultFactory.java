package dev.rumor.client;

import dev.rumor.client.internal.Results;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Gives [Results] access to the constructors of this package.
@NullMarked
final class ResultFactory implements Results {

    @Override
    public Handling handling(RecordId id, List<ConsumerResult> consumers) {
        return new Handling(id, consumers);
    }

    @Override
    public Acknowledgement acknowledgement(RecordId first, int count, boolean reached, Optional<Receipts> receipts) {
        return new Acknowledgement(first, count, reached, receipts);
    }

    @Override
    public Receipts receipts(int stored, int active, List<String> missing) {
        return new Receipts(stored, active, missing);
    }

    @Override
    public ReceivedRecord record(RecordId id, String topic, byte[] payload, Instant time) {
        return new ReceivedRecord(id, topic, payload, time, "");
    }

    @Override
    public KeyUsage usage(String key, boolean isPrefix, List<KeyUsage.Host> hosts) {
        return new KeyUsage(key, isPrefix, hosts);
    }

    @Override
    public RevertReport.Skipped skipped(List<String> keys, int count, boolean hasUnnamed) {
        return new RevertReport.Skipped(keys, count, hasUnnamed);
    }

    @Override
    public RevertReport revertReport(
            RevertPlan plan, RevertReport.Skipped skipped, Optional<Acknowledgement> acknowledgement) {
        return new RevertReport(plan, skipped, acknowledgement);
    }

    @Override
    public SchemaReport schemaReport(
            Acknowledgement acknowledgement,
            int checked,
            int unchecked,
            int invalid,
            List<SchemaReport.Violation> violations) {
        return new SchemaReport(acknowledgement, checked, unchecked, invalid, violations);
    }

    @Override
    public Purged purged(Acknowledgement acknowledgement, List<String> remainsIn) {
        return new Purged(acknowledgement, remainsIn);
    }

    @Override
    public HistoryEntry historyEntry(
            KeyValue value, Optional<Author> author, String message, boolean followsGap, boolean isLost) {
        return new HistoryEntry(value, author, message, followsGap, isLost);
    }

    @Override
    public HistoryPage historyPage(List<HistoryEntry> entries, String next, Optional<Instant> begins) {
        return new HistoryPage(entries, next, begins);
    }

    @Override
    public KeyValue value(
            String key,
            byte[] value,
            RecordId id,
            Instant time,
            Optional<Instant> expires,
            boolean whileUp,
            KeyAttributes attributes) {
        return new KeyValue(key, value, id, time, expires, whileUp, attributes);
    }

    @Override
    public AccessEntry accessEntry(
            String name,
            String id,
            String source,
            String rights,
            String state,
            Optional<String> signer,
            Optional<Instant> time,
            Optional<Instant> expires) {
        return new AccessEntry(name, id, source, rights, state, signer, time, expires);
    }

    @Override
    public AccessResult accessResult(int members, Map<String, String> missing, boolean isRefused) {
        return new AccessResult(members, missing, isRefused);
    }

    @Override
    public CheckState check(
            String id, String name, String kind, CheckStatus status, String notes, String output, String serviceId) {
        return new CheckState(id, name, kind, status, notes, output, serviceId);
    }

    @Override
    public CatalogMember catalogMember(
            String name,
            String origin,
            String address,
            int port,
            String version,
            Map<String, String> tags,
            boolean isAbsent,
            List<CheckState> checks,
            Instant written) {
        return new CatalogMember(name, origin, address, port, version, tags, isAbsent, checks, written);
    }

    @Override
    public ServiceInstance instance(
            CatalogMember member,
            ServiceDefinition definition,
            List<CheckState> checks,
            CheckStatus status,
            Instant written) {
        return new ServiceInstance(member, definition, checks, status, written);
    }
}
