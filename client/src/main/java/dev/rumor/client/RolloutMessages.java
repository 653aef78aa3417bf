package dev.rumor.client;

import dev.rumor.client.RolloutReport.Coverage;
import dev.rumor.client.RolloutReport.Role;
import dev.rumor.client.wire.Labels;
import dev.rumor.client.wire.RolloutVerb;
import dev.rumor.proto.client.v2.DeploySpec;
import dev.rumor.proto.client.v2.RolloutInfo;
import dev.rumor.proto.client.v2.RolloutReply;
import dev.rumor.proto.client.v2.RolloutRequest;
import dev.rumor.proto.client.v2.RolloutSpec;
import dev.rumor.proto.client.v2.WriteRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Encodes the requests about rollouts and deployments, and decodes their replies. An invalid message causes an
/// [IllegalArgumentException] with a sentence for the user.
@NullMarked
final class RolloutMessages {

    private RolloutMessages() {}

    static RolloutRequest.Builder request(RolloutVerb verb, String id) {
        return RolloutRequest.newBuilder().setAction(Labels.label(verb)).setRollout(Arguments.required(id, "id"));
    }

    static RolloutRequest.Builder request(RolloutVerb verb, DeployPlan plan, List<String> uncheckedSyntax) {
        RolloutRequest.Builder request = request(verb, "").setPlan(toProtobuf(plan.rollout(), plan.attributes()));
        DeploySpec deployment = toProtobuf(plan, uncheckedSyntax);
        return deployment.getSerializedSize() > 0 ? request.setDeployment(deployment) : request;
    }

    private static RolloutSpec toProtobuf(RolloutPlan plan, Map<String, KeyAttributes> attributes) {
        WriteRequest write = KeyMessages.toProtobuf(plan.changes(), attributes, Wait.local());
        return RolloutSpec.newBuilder()
                .addAllChanges(write.getChangesList())
                .addAllStages(plan.stages().stream().map(RolloutStage::toString).toList())
                .setSoakMs(TimeUnit.MILLISECONDS.convert(plan.soak()))
                .setTolerated(plan.tolerated())
                .setMessage(plan.message())
                .build();
    }

    private static DeploySpec toProtobuf(DeployPlan plan, List<String> uncheckedSyntax) {
        DeploySpec.Builder spec = DeploySpec.newBuilder()
                .addAllServices(plan.services())
                .setDeadlineMs(TimeUnit.MILLISECONDS.convert(plan.deadline()))
                .setAllowUntested(plan.allowsUntested())
                .addAllApproveAfter(plan.approvals())
                .addAllSkipSyntaxCheck(uncheckedSyntax);
        plan.prune()
                .ifPresent(prune -> spec.setPrune(prune.prefix())
                        .setForcePrune(prune.isForced())
                        .addAllKept(prune.kept()));
        return spec.build();
    }

    static DeployReport result(RolloutReply reply, boolean isDryRun) {
        DeployResult result = new DeployResult(
                reply.hasStatus() ? Optional.of(report(reply.getStatus(), List.of())) : Optional.empty(),
                reply.getPreviousList().stream().map(KeyMessages::fromProtobuf).toList(),
                reply.getUnchanged(),
                isDryRun);
        return new DeployReport(result, reply.getWarningsList());
    }

    /// @param knownChanges used if the message has none
    static RolloutReport report(RolloutInfo info, List<KeyChange> knownChanges) {
        Map<String, Coverage> coverage = new HashMap<>();
        info.getCoverageMap().forEach((key, label) -> coverage.put(key, Labels.parse(label, Coverage.UNKNOWN)));
        Map<String, Role> roles = new HashMap<>();
        info.getHostsList().stream()
                .filter(host -> !host.getRole().isEmpty())
                .forEach(host -> roles.put(host.getName(), Labels.parse(host.getRole(), Role.UNKNOWN)));
        return new RolloutReport(
                fromProtobuf(info, knownChanges),
                coverage,
                info.getUntestedKeys(),
                roles,
                info.getServicesList(),
                info.hasDeployment() ? Optional.of(deployment(info.getDeployment())) : Optional.empty(),
                info.getWaitingFor(),
                info.getAwaitsApproval(),
                Duration.ofMillis(info.getRemainingMs()));
    }

    /// Like [#report].
    static RolloutDetails details(RolloutInfo info, List<KeyChange> knownChanges) {
        return new RolloutDetails(
                report(info, knownChanges),
                info.getActionsList().stream().flatMap(RolloutMessages::action).toList());
    }

    /// Empty for an action of a later release.
    private static Stream<RolloutAction> action(RolloutInfo.Action info) {
        Optional<Author> author =
                info.hasAuthor() ? Optional.of(new Author(info.getAuthor(), info.getVerified())) : Optional.empty();
        return Stream.of(RolloutAction.Kind.values())
                .filter(kind -> kind.label().equals(info.getAction()))
                .map(kind -> new RolloutAction(kind, author, Instant.ofEpochMilli(info.getTimeMs())));
    }

    private static RolloutReport.Deployment deployment(RolloutInfo.Deployment info) {
        return new RolloutReport.Deployment(
                info.getAllowUntested(), Instant.ofEpochMilli(info.getDeadlineMs()), info.getApproveAfterList());
    }

    /// @param knownChanges used if the message has none
    static RolloutStatus fromProtobuf(RolloutInfo info, List<KeyChange> knownChanges) {
        RolloutPlan plan = fromProtobuf(info.getPlan());
        return new RolloutStatus(
                info.getId(),
                Labels.parseInRollout(RolloutStatus.State.values(), info.getState(), "state"),
                info.getReason(),
                info.getAuthor(),
                info.getAuthorVerified(),
                plan.message(),
                info.getAdvancingMember(),
                Instant.ofEpochMilli(info.getStartedMs()),
                info.hasEndedMs() ? Optional.of(Instant.ofEpochMilli(info.getEndedMs())) : Optional.empty(),
                plan.changes().isEmpty() ? knownChanges : plan.changes(),
                info.getHiddenKeys(),
                plan.stages(),
                info.getStage(),
                plan.soak(),
                plan.tolerated(),
                info.getHostsList().stream().map(RolloutMessages::host).toList(),
                info.getHasGates());
    }

    private static RolloutStatus.Host host(RolloutInfo.Host host) {
        RolloutStatus.HostState state =
                Labels.parseInRollout(RolloutStatus.HostState.values(), host.getState(), "state of a host");
        return new RolloutStatus.Host(host.getName(), host.getStage(), state, host.getReason());
    }

    private static RolloutPlan fromProtobuf(RolloutSpec plan) {
        return new RolloutPlan(
                plan.getChangesList().stream().map(KeyMessages::fromProtobuf).toList(),
                plan.getStagesList().stream().map(RolloutStage::parse).toList(),
                Duration.ofMillis(plan.getSoakMs()),
                plan.getTolerated(),
                plan.getMessage());
    }
}
