package dev.rumor.wire.mapping;

import dev.rumor.client.DeployPlan;
import dev.rumor.client.DeployReport;
import dev.rumor.client.DeployResult;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.RolloutAction;
import dev.rumor.client.RolloutDetails;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RolloutReport.Role;
import dev.rumor.proto.client.v2.DeploySpec;
import dev.rumor.proto.client.v2.RolloutInfo;
import dev.rumor.proto.client.v2.RolloutReply;
import dev.rumor.proto.client.v2.RolloutRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Converts the parts that deployments add to the messages of [RolloutMapper].
@NullMarked
public final class DeployMapper {

    private DeployMapper() {}

    static DeployPlan plan(RolloutRequest request) {
        Map<String, KeyAttributes> attributes = new HashMap<>();
        request.getPlan().getChangesList().stream()
                .filter(change -> change.getFlags() != 0)
                .forEach(change -> attributes.put(change.getKey(), KeyAttributes.NONE.withFlags(change.getFlags())));
        DeploySpec spec = request.getDeployment();
        DeployPlan.Prune prune =
                new DeployPlan.Prune(spec.getPrune(), spec.getForcePrune(), new TreeSet<>(spec.getKeptList()));
        return new DeployPlan(
                RolloutMapper.fromProtobuf(request.getPlan()),
                attributes,
                spec.getServicesList(),
                spec.hasPrune() ? Optional.of(prune) : Optional.empty(),
                Duration.ofMillis(spec.getDeadlineMs()),
                spec.getAllowUntested(),
                spec.getApproveAfterList());
    }

    public static RolloutReply toProtobuf(DeployReport deployed) {
        DeployResult result = deployed.result();
        RolloutReply.Builder reply = RolloutReply.newBuilder().setUnchanged(result.unchanged());
        result.rollout().ifPresent(report -> reply.setStatus(toProtobuf(report, true)));
        result.previous().forEach(value -> reply.addPrevious(ProtobufMapper.toProtobuf(value)));
        return reply.addAllWarnings(deployed.warnings()).build();
    }

    public static RolloutInfo toProtobuf(RolloutReport report, boolean hasChanges) {
        RolloutInfo.Builder info = RolloutMapper.toProtobuf(report.status(), hasChanges).toBuilder()
                .setUntestedKeys(report.untestedKeys())
                .addAllServices(report.services())
                .setWaitingFor(report.waitingFor())
                .setAwaitsApproval(report.awaitsApproval())
                .setRemainingMs(report.remaining().toMillis());
        new TreeMap<>(report.coverage()).forEach((key, coverage) -> info.putCoverage(key, coverage.label()));
        for (RolloutInfo.Host.Builder host : info.getHostsBuilderList()) {
            Optional.ofNullable(report.roles().get(host.getName()))
                    .map(Role::label)
                    .ifPresent(host::setRole);
        }
        report.deployment()
                .ifPresent(deployment -> info.getDeploymentBuilder()
                        .setAllowUntested(deployment.allowsUntested())
                        .setDeadlineMs(deployment.deadline().toEpochMilli())
                        .addAllApproveAfter(deployment.approvals()));
        return info.build();
    }

    public static RolloutInfo toProtobuf(RolloutDetails details, boolean hasChanges) {
        RolloutInfo.Builder info = toProtobuf(details.report(), hasChanges).toBuilder();
        for (RolloutAction each : details.actions()) {
            RolloutInfo.Action.Builder action = info.addActionsBuilder()
                    .setAction(each.kind().label())
                    .setTimeMs(each.time().toEpochMilli());
            each.author().ifPresent(author -> action.setAuthor(author.name()).setVerified(author.isVerified()));
        }
        return info.build();
    }
}
