package dev.rumor.client.internal;

import dev.rumor.client.AccessEntry;
import dev.rumor.client.AccessResult;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.Author;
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

    public record OfHandling(RecordId id, List<ConsumerResult> consumers) {
        public Handling result() {
            return Wrapping.wrap(Handling.class, this);
        }
    }

    public record OfAcknowledgement(RecordId first, int count, boolean reached, Optional<Receipts> receipts) {
        public Acknowledgement result() {
            return Wrapping.wrap(Acknowledgement.class, this);
        }
    }

    public record OfReceipts(int stored, int active, List<String> missing) {
        public Receipts result() {
            return Wrapping.wrap(Receipts.class, this);
        }
    }

    public record OfReceivedRecord(RecordId id, String topic, byte[] payload, Instant time, String originKey) {
        public ReceivedRecord result() {
            return Wrapping.wrap(ReceivedRecord.class, this);
        }
    }

    public record OfKeyValue(
            String key,
            byte @Nullable [] value,
            RecordId id,
            Instant time,
            Optional<Instant> expires,
            boolean whileUp,
            KeyAttributes attributes) {
        public KeyValue result() {
            return Wrapping.wrap(KeyValue.class, this);
        }
    }

    public record OfKeyUsage(String key, boolean isPrefix, List<KeyUsage.Host> hosts) {
        public OfKeyUsage {
            hosts = List.copyOf(hosts);
        }

        public KeyUsage result() {
            return Wrapping.wrap(KeyUsage.class, this);
        }
    }

    public record OfSkipped(List<String> keys, int count, boolean hasUnnamed) {
        public OfSkipped {
            keys = List.copyOf(keys);
        }

        public RevertReport.Skipped result() {
            return Wrapping.wrap(RevertReport.Skipped.class, this);
        }
    }

    public record OfRevertReport(
            RevertPlan plan, RevertReport.Skipped skipped, Optional<Acknowledgement> acknowledgement) {
        public RevertReport result() {
            return Wrapping.wrap(RevertReport.class, this);
        }
    }

    public record OfSchemaReport(
            Acknowledgement acknowledgement,
            int checked,
            int unchecked,
            int invalid,
            List<SchemaReport.Violation> violations) {
        public OfSchemaReport {
            violations = List.copyOf(violations);
        }

        public SchemaReport result() {
            return Wrapping.wrap(SchemaReport.class, this);
        }
    }

    public record OfPurged(Acknowledgement acknowledgement, List<String> remainsIn) {
        public OfPurged {
            remainsIn = List.copyOf(remainsIn);
        }

        public Purged result() {
            return Wrapping.wrap(Purged.class, this);
        }
    }

    public record OfHistoryEntry(
            KeyValue value, Optional<Author> author, String message, boolean followsGap, boolean isLost) {
        public HistoryEntry result() {
            return Wrapping.wrap(HistoryEntry.class, this);
        }
    }

    public record OfHistoryPage(List<HistoryEntry> entries, String next, Optional<Instant> begins) {
        public OfHistoryPage {
            entries = List.copyOf(entries);
        }

        public HistoryPage result() {
            return Wrapping.wrap(HistoryPage.class, this);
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

    public record OfAccessResult(int members, Map<String, String> missing, boolean isRefused) {
        public OfAccessResult {
            missing = Collections.unmodifiableMap(new TreeMap<>(missing));
        }

        public AccessResult result() {
            return Wrapping.wrap(AccessResult.class, this);
        }
    }

    public record OfCheckState(
            String id, String name, String kind, CheckStatus status, String notes, String output, String serviceId) {
        public CheckState result() {
            return Wrapping.wrap(CheckState.class, this);
        }
    }

    public record OfCatalogMember(
            String name,
            String origin,
            String address,
            int port,
            String version,
            Map<String, String> tags,
            boolean isAbsent,
            List<CheckState> checks,
            Instant written) {
        public CatalogMember result() {
            return Wrapping.wrap(CatalogMember.class, this);
        }
    }

    public record OfServiceInstance(
            CatalogMember member,
            ServiceDefinition definition,
            List<CheckState> checks,
            CheckStatus status,
            Instant written) {
        public ServiceInstance result() {
            return Wrapping.wrap(ServiceInstance.class, this);
        }
    }
}
