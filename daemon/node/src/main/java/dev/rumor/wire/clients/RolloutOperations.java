package dev.rumor.wire.clients;

import dev.rumor.api.Rollouts;
import dev.rumor.client.DeployPlan;
import dev.rumor.client.DeployReport;
import dev.rumor.client.RolloutDetails;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.wire.RolloutVerb;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.DeploySpec;
import dev.rumor.proto.client.v2.RolloutRequest;
import dev.rumor.proto.client.v2.RolloutSpec;
import dev.rumor.wire.clients.ClientOperation.Caller;
import dev.rumor.wire.clients.ClientOperation.Effect;
import dev.rumor.wire.clients.ClientOperation.Size;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.mapping.DeployMapper;
import dev.rumor.wire.mapping.RolloutCall;
import dev.rumor.wire.mapping.RolloutMapper;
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

    static final ClientOperation<RolloutCall, List<RolloutDetails>> LIST = new ClientOperation<>(
            "rollout",
            "rollouts",
            Size.LARGE,
            Effect.READ,
            request -> has(request, RolloutVerb.LIST),
            RolloutOperations::decode,
            (caller, _) -> caller.session().rollouts().list(),
            (reply, _, all) -> reply.getRolloutBuilder()
                    .addAllIds(all.stream().map(each -> each.report().id()).toList()),
            RolloutOperations::addLimits);

    static final ClientOperation<RolloutCall, DeployReport> DEPLOY = new ClientOperation<>(
            "rollout",
            "deployed",
            Size.LARGE,
            Effect.WRITE,
            request -> has(request, RolloutVerb.DEPLOY) || has(request, RolloutVerb.DRY_RUN),
            RolloutOperations::decode,
            RolloutOperations::deploy,
            (reply, _, report) -> reply.setRollout(DeployMapper.toProtobuf(report)),
            RolloutOperations::addLimits);

    static final ClientOperation<RolloutCall, RolloutDetails> CONTROL = new ClientOperation<>(
            "rollout",
            "rollout",
            Size.LARGE,
            Effect.WRITE,
            request -> request.hasRollout() || request.hasDeployment(),
            RolloutOperations::decode,
            RolloutOperations::control,
            (reply, call, report) -> reply.getRolloutBuilder()
                    .setStatus(DeployMapper.toProtobuf(report, call.action() != RolloutVerb.PROGRESS)),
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

    private static RolloutRequest content(ClientRequest request) {
        return request.hasDeployment() ? request.getDeployment() : request.getRollout();
    }

    private static boolean has(ClientRequest request, RolloutVerb action) {
        return content(request).getAction().equalsIgnoreCase(action.name());
    }

    private static RolloutCall decode(ClientRequest request) {
        return RolloutMapper.fromProtobuf(content(request));
    }

    private static CompletableFuture<DeployReport> deploy(Caller caller, RolloutCall call) {
        Rollouts rollouts = caller.session().rollouts();
        DeployPlan plan = call.plan().orElseThrow();
        return call.action() == RolloutVerb.DRY_RUN
                ? rollouts.plan(plan, call.uncheckedSyntax(), caller.user())
                : rollouts.deploy(plan, call.uncheckedSyntax(), caller.user());
    }

    private static CompletableFuture<RolloutDetails> control(Caller caller, RolloutCall call) {
        Rollouts rollouts = caller.session().rollouts();
        String user = caller.user();
        return switch (call.action()) {
            case START -> {
                DeployPlan plan = call.plan().orElseThrow();
                CompletableFuture<RolloutReport> start = rollouts.start(plan.rollout(), plan.services(), user);
                CompletableFuture<RolloutDetails> result = start.thenApply(RolloutDetails::of);
                result.whenComplete((_, _) -> start.cancel(false)); // the client can leave during the planning
                yield result;
            }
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
