package dev.rumor.client;

import dev.rumor.client.wire.Labels;
import dev.rumor.client.wire.RolloutVerb;
import dev.rumor.proto.client.v2.DeploySpec;
import dev.rumor.proto.client.v2.RolloutRequest;
import dev.rumor.proto.client.v2.RolloutSpec;
import dev.rumor.proto.client.v2.WriteRequest;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Encodes the requests about rollouts and deployments.
@NullMarked
final class RolloutMessages {

    private RolloutMessages() {}

    static RolloutRequest.Builder request(RolloutVerb verb, String id) {
        return RolloutRequest.newBuilder().setAction(Labels.label(verb)).setRollout(Arguments.required(id, "id"));
    }

    static RolloutRequest.Builder request(RolloutVerb verb, DeployPlan plan) {
        RolloutRequest.Builder request = request(verb, "").setPlan(toProtobuf(plan.rollout()));
        DeploySpec deployment = toProtobuf(plan);
        return deployment.getSerializedSize() > 0 ? request.setDeployment(deployment) : request;
    }

    private static RolloutSpec toProtobuf(RolloutPlan plan) {
        WriteRequest write = KeyMessages.toProtobuf(plan.changes(), Wait.local());
        return RolloutSpec.newBuilder()
                .addAllChanges(write.getChangesList())
                .addAllStages(plan.stages().stream().map(RolloutStage::toString).toList())
                .setSoakMs(TimeUnit.MILLISECONDS.convert(plan.soak()))
                .setTolerated(plan.tolerated())
                .setMessage(plan.message())
                .build();
    }

    private static DeploySpec toProtobuf(DeployPlan plan) {
        DeploySpec.Builder spec = DeploySpec.newBuilder()
                .addAllServices(plan.rollout().services())
                .setDeadlineMs(TimeUnit.MILLISECONDS.convert(plan.deadline()))
                .setAllowUntested(plan.allowsUntested())
                .addAllApproveAfter(plan.approvals())
                .addAllSkipSyntaxCheck(plan.uncheckedSyntax());
        plan.prune()
                .ifPresent(prune -> spec.setPrune(prune.prefix())
                        .setForcePrune(prune.isForced())
                        .addAllKept(prune.kept()));
        return spec.build();
    }
}
