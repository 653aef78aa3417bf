package dev.rumor.wire.rollouts;

import dev.rumor.client.DeployPlan;
import dev.rumor.client.DeployResult;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RolloutStage;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.client.wire.Labels;
import dev.rumor.client.wire.RolloutVerb;
import dev.rumor.proto.client.v2.DeploySpec;
import dev.rumor.proto.client.v2.RolloutInfo;
import dev.rumor.proto.client.v2.RolloutReply;
import dev.rumor.proto.client.v2.RolloutRequest;
import dev.rumor.proto.client.v2.RolloutSpec;
import dev.rumor.wire.mapping.ProtobufMapper;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Decodes the requests about rollouts, and encodes their results. An invalid message causes an
/// [IllegalArgumentException] with a sentence for the user.
@NullMarked
public final class RolloutMapper {

    private RolloutMapper() {}

    public static RolloutCall fromProtobuf(RolloutRequest request) {
        RolloutVerb action = Labels.parseInRollout(RolloutVerb.values(), request.getAction(), "action");
        if (request.getTolerated() < 0) {
            throw new IllegalArgumentException("the number of tolerated members must not be negative");
        }
        Optional<DeployPlan> plan = action.hasPlan() ? Optional.of(plan(request)) : Optional.empty();
        OptionalInt tolerated = request.hasTolerated() ? OptionalInt.of(request.getTolerated()) : OptionalInt.empty();
        return new RolloutCall(action, request.getRollout(), plan, tolerated, request.getMessage());
    }

    private static DeployPlan plan(RolloutRequest request) {
        DeploySpec spec = request.getDeployment();
        DeployPlan.Prune prune =
                new DeployPlan.Prune(spec.getPrune(), spec.getForcePrune(), new TreeSet<>(spec.getKeptList()));
        return new DeployPlan(
                plan(request.getPlan(), spec.getServicesList()),
                spec.hasPrune() ? Optional.of(prune) : Optional.empty(),
                Duration.ofMillis(spec.getDeadlineMs()),
                spec.getAllowUntested(),
                spec.getApproveAfterList(),
                spec.getSkipSyntaxCheckList());
    }

    private static RolloutPlan plan(RolloutSpec plan, List<String> services) {
        return new RolloutPlan(
                plan.getChangesList().stream().map(ProtobufMapper::fromProtobuf).toList(),
                plan.getStagesList().stream().map(RolloutStage::parse).toList(),
                Duration.ofMillis(plan.getSoakMs()),
                plan.getTolerated(),
                plan.getMessage(),
                services);
    }

    public static DeployResult result(
            Optional<RolloutReport> rollout,
            List<KeyValue> previous,
            int unchanged,
            boolean isDryRun,
            List<String> warnings) {
        RolloutReply.Builder reply = RolloutReply.newBuilder()
                .setUnchanged(unchanged)
                .setDryRun(isDryRun)
                .addAllWarnings(warnings);
        rollout.map(Wrapping::message).ifPresent(reply::setStatus);
        previous.forEach(value -> reply.addPrevious(ProtobufMapper.toProtobuf(value)));
        return Wrapping.wrap(DeployResult.class, reply.build());
    }

    public static RolloutInfo toProtobuf(RolloutReport report, boolean hasChanges) {
        RolloutInfo.Builder info = Wrapping.message(report).toBuilder();
        if (!hasChanges) {
            info.getPlanBuilder().clearChanges();
        }
        return info.build();
    }
}
