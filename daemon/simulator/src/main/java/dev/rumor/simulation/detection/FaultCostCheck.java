package dev.rumor.simulation.detection;

import dev.rumor.protocol.message.Message;
import java.time.Duration;
import java.util.function.Consumer;

/// Limits the bytes that the average member sends for reports, offers and inquiries, whatever the faults are. A fault
/// can change the reports of all members, so the limit grows with their number.
final class FaultCostCheck {

    private static final int MAX_BYTES_PER_SECOND_AND_MEMBER = 400;
    private static final Duration PERIOD = Duration.ofSeconds(16);

    private final int members;
    private final Consumer<String> violations;
    private long bytes;
    private long periodStart;

    FaultCostCheck(int members, Consumer<String> violations) {
        this.members = members;
        this.violations = violations;
    }

    void sent(Message message, int messageBytes) {
        if (message instanceof Message.Reports || message instanceof Message.ReportIds) {
            bytes += messageBytes;
        }
    }

    void check(long now) {
        if (now - periodStart < PERIOD.toNanos()) {
            return;
        }
        long rate = Math.round(bytes * 1e9 / (now - periodStart) / members);
        long limit = (long) MAX_BYTES_PER_SECOND_AND_MEMBER * members;
        if (rate > limit) {
            violations.accept("a member sends " + rate + " bytes of reports per second, but the limit is " + limit);
        }
        bytes = 0;
        periodStart = now;
    }
}
