package dev.rumor.wire.clients;

import dev.rumor.proto.client.v2.GateReport;
import dev.rumor.proto.client.v2.WatchRequest;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Decodes the watches of clients, and the reports of their gates.
@NullMarked
final class WatchCodec {

    private WatchCodec() {}

    static Request decode(long id, GateReport report) {
        return new Request.Gate(
                id,
                report.getCursor(),
                report.hasFailure() ? Optional.of(report.getFailure()) : Optional.empty(),
                report.getOutput());
    }

    static Request decode(long id, WatchRequest watch) {
        if (!watch.getGate().isEmpty() && (watch.getStable() || !watch.getFollow())) {
            return ClientCodec.invalid(id, "a gate must follow the staged values", 0);
        }
        return new Request.Watch(
                id,
                watch.getPrefix(),
                watch.getAfter(),
                watch.getFollow(),
                watch.getStable(),
                watch.getGate(),
                watch.getShareOutput(),
                watch.getCursorSuffixes());
    }
}
