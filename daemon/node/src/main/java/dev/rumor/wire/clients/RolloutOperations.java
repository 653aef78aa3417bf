package dev.rumor.wire.clients;

import dev.rumor.api.Rollouts;
import dev.rumor.client.DeployPlan;
import dev.rumor.client.DeployResult;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.client.wire.RolloutVerb;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.DeploySpec;
import dev.rumor.proto.client.v2.RolloutRequest;
import dev.rumor.proto.client.v2.RolloutSpec;
import dev.rumor.wire.clients.ClientOperation.Caller;
import dev.rumor.wire.clients.ClientOperation.Effect;
import dev.rumor.wire.clients.ClientOperation.Size;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.rollouts.RolloutCall;
import dev.rumor.wire.rollouts.RolloutMapper;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/// The operations about rollouts. They share one request, and differ in their replies.
@NullMarked
final class RolloutOperations {

    /// Bounds the memory for decoding. The node has a lower limit.
    private static final int MAX_STAGES = 1024;

    private static final int MAX_SERVICES = 1024;
    private static final int MAX_PATTERNS = 1024;
    private static final int MAX_APPROVALS = 64;
    private static final int MAX_KEPT_KEYS = 1 << 18;

    static final ClientOperation<RolloutCall, List<RolloutReport>> LIST = new ClientOperation<>(
            "rollout",
            "rollouts",
            Size.LARGE,
            Effect.READ,
            request -> has(request, RolloutVerb.LIST),
            RolloutOperations::decode,
            (caller, _) -> caller.session().rollouts().list(),
            (reply, _, all) -> reply.getRolloutBuilder()
                    .addAllIds(all.stream().map(RolloutReport::id).toList()),
            RolloutOperations::addLimits);

    static final ClientOperation<RolloutCall, DeployResult> DEPLOY = new ClientOperation<>(
            "rollout",
            "deployed",
            Size.LARGE,
            Effect.WRITE,
            request -> has(request, RolloutVerb.DEPLOY) || has(request, RolloutVerb.DRY_RUN),
            RolloutOperations::decode,
            RolloutOperations::deploy,
            (reply, _, result) -> reply.setRollout(Wrapping.message(result)),
            RolloutOperations::addLimits);

    static final ClientOperation<RolloutCall, RolloutReport> CONTROL = new ClientOperation<>(
            "rollout",
            "rollout",
            Size.LARGE,
            Effect.WRITE,
            request -> request.hasRollout() || request.hasDeployment(),
            RolloutOperations::decode,
            RolloutOperations::control,
            (reply, call, report) -> reply.getRolloutBuilder()
                    .setStatus(RolloutMapper.toProtobuf(report, call.action() != RolloutVerb.PROGRESS)),
            RolloutOperations::addLimits);

    /// [#CONTROL] takes the remaining actions, so it follows the others.
    static final List<ClientOperation<?, ?>> ALL = List.of(LIST, DEPLOY, CONTROL);

    private RolloutOperations() {}

    private static void addLimits(FieldLimits limits) {
        limits.with(RolloutRequest.getDescriptor(), RolloutRequest.PLAN_FIELD_NUMBER, 1)
                .with(RolloutRequest.getDescriptor(), RolloutRequest.DEPLOYMENT_FIELD_NUMBER, 1)
                .with(DeploySpec.getDescriptor(), DeploySpec.SERVICES_FIELD_NUMBER, MAX_SERVICES)
                .with(DeploySpec.getDescriptor(), DeploySpec.KEPT_FIELD_NUMBER, MAX_KEPT_KEYS)
                .with(DeploySpec.getDescriptor(), DeploySpec.APPROVE_AFTER_FIELD_NUMBER, MAX_APPROVALS)
                .with(DeploySpec.getDescriptor(), DeploySpec.SKIP_SYNTAX_CHECK_FIELD_NUMBER, MAX_PATTERNS)
                .with(RolloutSpec.getDescriptor(), RolloutSpec.CHANGES_FIELD_NUMBER, ClientCodec.MAX_RECORDS)
                .with(RolloutSpec.getDescriptor(), RolloutSpec.STAGES_FIELD_NUMBER, MAX_STAGES);
    }

    /// Clients of release 0.7 send some actions in the field `deployment`.
    private static RolloutRequest content(ClientRequest request) {
        return request.hasDeployment() ? request.getDeployment() : request.getRollout();
    }

    private static boolean has(ClientRequest request, RolloutVerb action) {
        return content(request).getAction().equalsIgnoreCase(action.name());
    }

    private static RolloutCall decode(ClientRequest request) {
        return RolloutMapper.fromProtobuf(content(request));
    }

    private static CompletableFuture<DeployResult> deploy(Caller caller, RolloutCall call) {
        Rollouts rollouts = caller.session().rollouts();
        DeployPlan plan = call.plan().orElseThrow();
        return call.action() == RolloutVerb.DRY_RUN
                ? rollouts.plan(plan, caller.user())
                : rollouts.deploy(plan, caller.user());
    }

    private static CompletableFuture<RolloutReport> control(Caller caller, RolloutCall call) {
        Rollouts rollouts = caller.session().rollouts();
        String user = caller.user();
        return switch (call.action()) {
            case START -> rollouts.start(call.plan().orElseThrow().rollout(), user);
            case STATUS, PROGRESS -> rollouts.status(call.rollout());
            case ABORT -> rollouts.abort(call.rollout(), user);
            case RESUME -> rollouts.resume(call.rollout(), call.tolerated(), user);
            case PROMOTE -> rollouts.promote(call.rollout(), user);
            case APPROVE -> rollouts.approve(call.rollout(), user);
            case UNDO -> rollouts.undo(call.rollout(), caller.note(call.message()));
            case LIST, DEPLOY, DRY_RUN -> throw new IllegalStateException(call.action() + " has its own operation");
        };
    }
}
