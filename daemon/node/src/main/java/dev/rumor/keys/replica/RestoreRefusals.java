package dev.rumor.keys.replica;

import dev.rumor.client.Finding;
import dev.rumor.client.Finding.Severity;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.host.feature.HostedLineage.Explanation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The peers that a restore has recently kept apart from this node. Any thread can read them.
@NullMarked
public final class RestoreRefusals {

    enum Kind {
        /// This node is on the restored side.
        OLD_PEER,
        /// A restored node has met this one. It can be a rehearsal, which must not disturb its original.
        RESTORED_PEER,
        /// A restored node answers in place of a seed or a member.
        REPLACED
    }

    private record Refusal(String peer, Kind kind, Explanation reason, long sinceMillis, long lastNanos) {}

    /// A refused node dials again after about 30 seconds at the latest.
    private static final long KEEP_NANOS = Duration.ofSeconds(75).toNanos();

    private static final int MAX_PER_KIND = 8;

    private final Map<String, Refusal> refusals = new ConcurrentSkipListMap<>();
    private final LongSupplier nanos;

    RestoreRefusals(LongSupplier nanos) {
        this.nanos = nanos;
    }

    void add(String peer, Kind kind, Explanation reason) {
        refusals.values().removeIf(this::hasExpired);
        Refusal last = refusals.get(peer + " " + kind);
        if (last != null || recent().filter(each -> each.kind == kind).count() < MAX_PER_KIND) {
            long since = last == null ? System.currentTimeMillis() : last.sinceMillis;
            refusals.put(peer + " " + kind, new Refusal(peer, kind, reason, since, nanos.getAsLong()));
        }
    }

    void remove(String peer) {
        refusals.values().removeIf(each -> each.peer.equals(peer));
    }

    void clear() {
        refusals.clear();
    }

    private boolean hasExpired(Refusal refusal) {
        return nanos.getAsLong() - refusal.lastNanos > KEEP_NANOS;
    }

    private Stream<Refusal> recent() {
        return refusals.values().stream().filter(each -> !hasExpired(each));
    }

    /// Since when this node knows that it is an old host, in milliseconds since 1970; otherwise 0.
    long replacedSince() {
        return refusals.isEmpty()
                ? 0
                : recent().filter(each -> each.kind == Kind.REPLACED)
                        .mapToLong(Refusal::sinceMillis)
                        .min()
                        .orElse(0);
    }

    /// @param name of this node
    public List<Finding> findings(String name, boolean isOutOfContact) {
        return recent().filter(each -> each.kind != Kind.RESTORED_PEER || isOutOfContact)
                .map(each -> {
                    Severity severity = each.kind == Kind.OLD_PEER ? Severity.WARNING : Severity.CRITICAL;
                    return DiagnosisResults.finding(
                            severity, "restore", name, each.reason.problem(), each.reason.remedy());
                })
                .distinct()
                .toList();
    }
}
