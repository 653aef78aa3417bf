package dev.rumor.client.internal;

import dev.rumor.client.AccessEntry;
import dev.rumor.client.AccessResult;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.Author;
import dev.rumor.client.CacheStats;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.Handling;
import dev.rumor.client.HistoryEntry;
import dev.rumor.client.HistoryPage;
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
import dev.rumor.client.security.AccessList;
import dev.rumor.client.security.AccessStatement;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The fields of the results that have no message of their own, or that a node must create without encoding them.
/// The public classes describe the fields.
@NullMarked
public final class Contents {

    private Contents() {}

    /// The content of the result `R`.
    public interface Of<R> {
        @SuppressWarnings("unchecked") // the constructor is that of `R`
        default R result() {
            return (R) Wrapping.create(getClass(), this);
        }
    }

    public record OfHandling(RecordId id, List<ConsumerResult> consumers) implements Of<Handling> {}

    public record OfCacheStats(long hits, long misses, long bypassed, long unconfirmed, long size)
            implements Of<CacheStats> {}

    public record OfAcknowledgement(RecordId first, int count, boolean reached, Optional<Receipts> receipts)
            implements Of<Acknowledgement> {}

    public record OfReceipts(int stored, int active, List<String> missing) implements Of<Receipts> {}

    public record OfReceivedRecord(RecordId id, String topic, byte[] payload, Instant time, String originKey)
            implements Of<ReceivedRecord> {}

    public record OfKeyValue(
            String key,
            byte @Nullable [] value,
            RecordId id,
            Instant time,
            Optional<Instant> expires,
            boolean whileUp,
            KeyAttributes attributes)
            implements Of<KeyValue> {}

    public record OfKeyUsage(String key, boolean isPrefix, List<KeyUsage.Host> hosts) implements Of<KeyUsage> {
        public OfKeyUsage {
            hosts = List.copyOf(hosts);
        }
    }

    public record OfSkipped(List<String> keys, int count, boolean hasUnnamed) implements Of<RevertReport.Skipped> {
        public OfSkipped {
            keys = List.copyOf(keys);
        }
    }

    public record OfRevertReport(
            RevertPlan plan, RevertReport.Skipped skipped, Optional<Acknowledgement> acknowledgement)
            implements Of<RevertReport> {}

    public record OfSchemaReport(
            Acknowledgement acknowledgement,
            int checked,
            int unchecked,
            int invalid,
            List<SchemaReport.Violation> violations)
            implements Of<SchemaReport> {
        public OfSchemaReport {
            violations = List.copyOf(violations);
        }
    }

    public record OfPurged(Acknowledgement acknowledgement, List<String> remainsIn) implements Of<Purged> {
        public OfPurged {
            remainsIn = List.copyOf(remainsIn);
        }
    }

    public record OfHistoryEntry(
            KeyValue value, Optional<Author> author, String message, boolean followsGap, boolean isLost)
            implements Of<HistoryEntry> {}

    public record OfHistoryPage(List<HistoryEntry> entries, String next, Optional<Instant> begins)
            implements Of<HistoryPage> {
        public OfHistoryPage {
            entries = List.copyOf(entries);
        }
    }

    public record OfAccessEntry(
            String name,
            String id,
            String source,
            String rights,
            String state,
            Optional<String> signer,
            Optional<Instant> time,
            Optional<Instant> expires) {
        /// Sorted by name, and then by time.
        public static List<AccessEntry> results(List<AccessList.Row> rows) {
            return rows.stream()
                    .map(OfAccessEntry::of)
                    .sorted(Comparator.comparing(OfAccessEntry::name)
                            .thenComparing(each -> each.time.orElse(Instant.MAX)))
                    .map(each -> Wrapping.wrap(AccessEntry.class, each))
                    .toList();
        }

        private static OfAccessEntry of(AccessList.Row row) {
            boolean isGrant = row.statement().filter(each -> !each.isOfFile()).isPresent();
            String source = isGrant ? AccessList.GRANT : AccessList.FILE;
            Optional<Instant> expires = row.statement().flatMap(AccessStatement::expires);
            return new OfAccessEntry(
                    row.name(), row.id(), source, row.rights(), row.state(), row.signer(), row.time(), expires);
        }
    }

    public record OfAccessResult(int members, Map<String, String> missing, boolean isRefused)
            implements Of<AccessResult> {
        public OfAccessResult {
            missing = Collections.unmodifiableMap(new TreeMap<>(missing));
        }
    }

    public record OfCheckState(
            String id, String name, String kind, CheckStatus status, String notes, String output, String serviceId)
            implements Of<CheckState> {}

    public record OfCatalogMember(
            String name,
            String origin,
            String address,
            int port,
            String version,
            Map<String, String> tags,
            boolean isAbsent,
            List<CheckState> checks,
            Instant written)
            implements Of<CatalogMember> {}

    public record OfServiceInstance(
            CatalogMember member,
            ServiceDefinition definition,
            List<CheckState> checks,
            CheckStatus status,
            Instant written)
            implements Of<ServiceInstance> {}
}
