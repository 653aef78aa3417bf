package dev.rumor.wire;

import dev.rumor.client.protocol.RolloutMapper;
import dev.rumor.proto.client.v2.DeploySpec;
import dev.rumor.proto.client.v2.GateReport;
import dev.rumor.proto.client.v2.RolloutRequest;
import dev.rumor.proto.client.v2.RolloutSpec;
import dev.rumor.proto.client.v2.WatchRequest;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Decodes the requests of clients that concern rollouts and their gates.
@NullMarked
final class RolloutRequestCodec {

    /// Bounds the memory for decoding. The node has a lower limit.
    private static final int MAX_STAGES = 1024;

    private static final int MAX_SERVICES = 1024;
    private static final int MAX_PATTERNS = 1024;
    private static final int MAX_APPROVALS = 64;
    private static final int MAX_KEPT_KEYS = 1 << 18;

    private RolloutRequestCodec() {}

    static FieldLimits addLimits(FieldLimits limits) {
        return limits.with(RolloutRequest.getDescriptor(), RolloutRequest.PLAN_FIELD_NUMBER, 1)
                .with(RolloutRequest.getDescriptor(), RolloutRequest.DEPLOYMENT_FIELD_NUMBER, 1)
                .with(DeploySpec.getDescriptor(), DeploySpec.SERVICES_FIELD_NUMBER, MAX_SERVICES)
                .with(DeploySpec.getDescriptor(), DeploySpec.KEPT_FIELD_NUMBER, MAX_KEPT_KEYS)
                .with(DeploySpec.getDescriptor(), DeploySpec.APPROVE_AFTER_FIELD_NUMBER, MAX_APPROVALS)
                .with(DeploySpec.getDescriptor(), DeploySpec.SKIP_SYNTAX_CHECK_FIELD_NUMBER, MAX_PATTERNS)
                .with(RolloutSpec.getDescriptor(), RolloutSpec.CHANGES_FIELD_NUMBER, ClientCodec.MAX_RECORDS)
                .with(RolloutSpec.getDescriptor(), RolloutSpec.STAGES_FIELD_NUMBER, MAX_STAGES);
    }

    static Request decode(long id, RolloutRequest request) {
        try {
            return new Request.Rollout(id, RolloutMapper.fromProtobuf(request));
        } catch (IllegalArgumentException invalid) {
            return ClientCodec.invalid(id, String.valueOf(invalid.getMessage()), 0);
        }
    }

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
