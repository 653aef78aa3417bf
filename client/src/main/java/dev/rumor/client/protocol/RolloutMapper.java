package dev.rumor.client.protocol;

import dev.rumor.client.DeployPlan;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutStage;
import dev.rumor.client.RolloutStatus;
import dev.rumor.client.Wait;
import dev.rumor.proto.client.v2.RolloutInfo;
import dev.rumor.proto.client.v2.RolloutRequest;
import dev.rumor.proto.client.v2.RolloutSpec;
import dev.rumor.proto.client.v2.WriteRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Converts rollouts to the messages of client.proto, and back. An invalid message causes an
/// [IllegalArgumentException] with a sentence for the user.
@NullMarked
public final class RolloutMapper {

    private RolloutMapper() {}

    public static RolloutRequest toProtobuf(RolloutCall call) {
        RolloutRequest.Builder request = RolloutRequest.newBuilder()
                .setAction(label(call.action()))
                .setRollout(call.rollout())
                .setMessage(call.message());
        call.plan().ifPresent(plan -> request.setPlan(toProtobuf(plan.rollout(), plan.attributes())));
        call.plan()
                .map(plan -> DeployMapper.toProtobuf(plan, call.uncheckedSyntax()))
                .filter(spec -> spec.getSerializedSize() > 0)
                .ifPresent(request::setDeployment);
        call.tolerated().ifPresent(request::setTolerated);
        return request.build();
    }

    public static RolloutCall fromProtobuf(RolloutRequest request) {
        RolloutCall.Action action = parse(RolloutCall.Action.values(), request.getAction(), "action");
        if (request.getTolerated() < 0) {
            throw new IllegalArgumentException("the number of tolerated members must not be negative");
        }
        Optional<DeployPlan> plan = action.hasPlan() ? Optional.of(DeployMapper.plan(request)) : Optional.empty();
        if (action == RolloutCall.Action.START
                && !plan.orElseThrow().attributes().isEmpty()) {
            throw new IllegalArgumentException("a rollout cannot set flags");
        }
        OptionalInt tolerated = request.hasTolerated() ? OptionalInt.of(request.getTolerated()) : OptionalInt.empty();
        List<String> uncheckedSyntax =
                action.hasPlan() ? List.copyOf(request.getDeployment().getSkipSyntaxCheckList()) : List.of();
        return new RolloutCall(action, request.getRollout(), plan, uncheckedSyntax, tolerated, request.getMessage());
    }

    private static RolloutSpec toProtobuf(RolloutPlan plan, Map<String, KeyAttributes> attributes) {
        WriteRequest write = ProtobufMapper.toProtobuf(plan.changes(), attributes, Wait.local());
        return RolloutSpec.newBuilder()
                .addAllChanges(write.getChangesList())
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
                        new RolloutPlan(changes, status.stages(), status.soak(), status.tolerated(), status.message()),
                        Map.of()))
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

    /// @param knownChanges used if the message has none
    public static RolloutStatus fromProtobuf(RolloutInfo info, List<KeyChange> knownChanges) {
        RolloutPlan plan = fromProtobuf(info.getPlan());
        return new RolloutStatus(
                info.getId(),
                parse(RolloutStatus.State.values(), info.getState(), "state"),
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
                info.getHostsList().stream().map(RolloutMapper::host).toList(),
                info.getHasGates());
    }

    private static RolloutStatus.Host host(RolloutInfo.Host host) {
        RolloutStatus.HostState state = parse(RolloutStatus.HostState.values(), host.getState(), "state of a host");
        return new RolloutStatus.Host(host.getName(), host.getStage(), state, host.getReason());
    }

    private static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static <T extends Enum<T>> T parse(T[] values, String label, String field) {
        for (T each : values) {
            if (label(each).equals(label)) {
                return each;
            }
        }
        throw new IllegalArgumentException("in a rollout, the " + field + " must be one of "
                + Stream.of(values).map(RolloutMapper::label).collect(Collectors.joining(", ")));
    }
}
