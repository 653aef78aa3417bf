package dev.rumor.metrics;

import dev.rumor.protocol.message.Message.Refusal.Reason;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.LongSupplier;

/// Counts dropped or refused records, broadcasts, requests and connections by reason.
final class DropMetrics {

    private static final String NAME = "drops";
    private static final String DESCRIPTION =
            "Records, writes, requests and connections that were dropped or refused, by reason. broadcast_refused"
                    + " includes changes of keys, and slow_peer counts pauses in sending.";

    private final MeterFactory meters;
    private final Map<Reason, EventCounter> refusedPeers = new EnumMap<>(Reason.class);

    /// Received records that were not stored, mostly because the log was full. The node fetches them later.
    final EventCounter records;

    final EventCounter broadcasts;

    /// Times that sending to a peer paused because its send buffer was full.
    final EventCounter slowPeers;

    final EventCounter forged;
    final EventCounter unconfirmed;

    DropMetrics(MeterFactory meters) {
        this.meters = meters;
        records = counter("record_discarded");
        broadcasts = counter("broadcast_refused");
        slowPeers = counter("slow_peer");
        forged = counter("forged_message");
        unconfirmed = counter("unconfirmed_message");
        for (Reason reason : Reason.values()) {
            refusedPeers.put(reason, counter("refused_" + MeterFactory.label(reason)));
        }
    }

    /// Peers that this node refused.
    EventCounter refusedPeers(Reason reason) {
        return refusedPeers.get(reason);
    }

    private EventCounter counter(String reason) {
        return meters.counter(NAME, DESCRIPTION, "reason", reason);
    }

    void addCounter(String reason, LongSupplier count) {
        meters.counter(NAME, "", DESCRIPTION, count, "reason", reason);
    }
}
