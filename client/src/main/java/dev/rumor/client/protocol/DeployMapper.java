package dev.rumor.client.protocol;

import dev.rumor.client.Author;
import dev.rumor.client.DeployPlan;
import dev.rumor.client.DeployReport;
import dev.rumor.client.DeployResult;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RolloutAction;
import dev.rumor.client.RolloutDetails;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RolloutReport.Coverage;
import dev.rumor.client.RolloutReport.Role;
import dev.rumor.proto.client.v2.DeploySpec;
import dev.rumor.proto.client.v2.RolloutInfo;
import dev.rumor.proto.client.v2.RolloutReply;
import dev.rumor.proto.client.v2.RolloutRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Converts the parts that deployments add to the messages of [RolloutMapper].
@NullMarked
public final class DeployMapper {

    private DeployMapper() {}

    static DeploySpec toProtobuf(DeployPlan plan, List<String> uncheckedSyntax) {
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

    public static DeployReport result(RolloutReply reply, boolean isDryRun) {
        DeployResult result = new DeployResult(
                reply.hasStatus() ? Optional.of(report(reply.getStatus(), List.of())) : Optional.empty(),
                reply.getPreviousList().stream()
                        .map(ProtobufMapper::fromProtobuf)
                        .toList(),
                reply.getUnchanged(),
                isDryRun);
        return new DeployReport(result, reply.getWarningsList());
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

    /// @param knownChanges used if the message has none
    public static RolloutReport report(RolloutInfo info, List<KeyChange> knownChanges) {
        Map<String, Coverage> coverage = new HashMap<>();
        info.getCoverageMap().forEach((key, label) -> coverage.put(key, parse(label, Coverage.UNKNOWN)));
        Map<String, Role> roles = new HashMap<>();
        info.getHostsList().stream()
                .filter(host -> !host.getRole().isEmpty())
                .forEach(host -> roles.put(host.getName(), parse(host.getRole(), Role.UNKNOWN)));
        return new RolloutReport(
                RolloutMapper.fromProtobuf(info, knownChanges),
                coverage,
                info.getUntestedKeys(),
                roles,
                info.getServicesList(),
                info.hasDeployment() ? Optional.of(deployment(info.getDeployment())) : Optional.empty(),
                info.getWaitingFor(),
                info.getAwaitsApproval(),
                Duration.ofMillis(info.getRemainingMs()));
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

    /// Like [#report].
    public static RolloutDetails details(RolloutInfo info, List<KeyChange> knownChanges) {
        return new RolloutDetails(
                report(info, knownChanges),
                info.getActionsList().stream().flatMap(DeployMapper::action).toList());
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

    /// @param unknown stands for the labels of later releases
    static <T extends Enum<T>> T parse(String label, T unknown) {
        return Stream.of(unknown.getDeclaringClass().getEnumConstants())
                .filter(each -> each.name().equalsIgnoreCase(label))
                .findFirst()
                .orElse(unknown);
    }
}
