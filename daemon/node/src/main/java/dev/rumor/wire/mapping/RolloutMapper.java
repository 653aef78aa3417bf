package dev.rumor.wire.mapping;

import dev.rumor.client.DeployPlan;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutStage;
import dev.rumor.client.RolloutStatus;
import dev.rumor.client.wire.Labels;
import dev.rumor.client.wire.RolloutVerb;
import dev.rumor.proto.client.v2.RolloutInfo;
import dev.rumor.proto.client.v2.RolloutRequest;
import dev.rumor.proto.client.v2.RolloutSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Decodes the requests about rollouts, and encodes their status. An invalid message causes an
/// [IllegalArgumentException] with a sentence for the user.
@NullMarked
public final class RolloutMapper {

    private RolloutMapper() {}

    public static RolloutCall fromProtobuf(RolloutRequest request) {
        RolloutVerb action = Labels.parseInRollout(RolloutVerb.values(), request.getAction(), "action");
        if (request.getTolerated() < 0) {
            throw new IllegalArgumentException("the number of tolerated members must not be negative");
        }
        Optional<DeployPlan> plan = action.hasPlan() ? Optional.of(DeployMapper.plan(request)) : Optional.empty();
        if (action == RolloutVerb.START && !plan.orElseThrow().attributes().isEmpty()) {
            throw new IllegalArgumentException("a rollout cannot set flags");
        }
        OptionalInt tolerated = request.hasTolerated() ? OptionalInt.of(request.getTolerated()) : OptionalInt.empty();
        List<String> uncheckedSyntax =
                action.hasPlan() ? List.copyOf(request.getDeployment().getSkipSyntaxCheckList()) : List.of();
        return new RolloutCall(action, request.getRollout(), plan, uncheckedSyntax, tolerated, request.getMessage());
    }

    private static RolloutSpec toProtobuf(RolloutPlan plan) {
        return RolloutSpec.newBuilder()
                .addAllChanges(
                        plan.changes().stream().map(ProtobufMapper::toProtobuf).toList())
                .addAllStages(plan.stages().stream().map(RolloutStage::toString).toList())
                .setSoakMs(TimeUnit.MILLISECONDS.convert(plan.soak()))
                .setTolerated(plan.tolerated())
                .setMessage(plan.message())
                .build();
    }

    static RolloutPlan fromProtobuf(RolloutSpec plan) {
        return new RolloutPlan(
                plan.getChangesList().stream().map(ProtobufMapper::fromProtobuf).toList(),
                plan.getStagesList().stream().map(RolloutStage::parse).toList(),
                Duration.ofMillis(plan.getSoakMs()),
                plan.getTolerated(),
                plan.getMessage());
    }

    public static RolloutInfo toProtobuf(RolloutStatus status, boolean hasChanges) {
        List<KeyChange> changes = hasChanges ? status.changes() : List.of();
        RolloutInfo.Builder info = RolloutInfo.newBuilder()
                .setId(status.id())
                .setState(status.state().label())
                .setReason(status.reason())
                .setAuthor(status.author())
                .setAuthorVerified(status.isAuthorVerified())
                .setAdvancingMember(status.advancingMember())
                .setStartedMs(status.started().toEpochMilli())
                .setPlan(toProtobuf(
                        new RolloutPlan(changes, status.stages(), status.soak(), status.tolerated(), status.message())))
                .setHiddenKeys(status.hiddenKeys())
                .setStage(status.stage())
                .setHasGates(status.hasGates());
        status.ended().ifPresent(time -> info.setEndedMs(time.toEpochMilli()));
        for (RolloutStatus.Host host : status.hosts()) {
            info.addHostsBuilder()
                    .setName(host.name())
                    .setStage(host.stage())
                    .setState(host.state().label())
                    .setReason(host.reason());
        }
        return info.build();
    }
}
