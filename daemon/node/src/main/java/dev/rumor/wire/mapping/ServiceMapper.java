package dev.rumor.wire.mapping;

import dev.rumor.api.ServiceChange;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.internal.ServiceMessages;
import dev.rumor.proto.client.v2.CheckSpec;
import dev.rumor.proto.client.v2.CheckUpdate;
import dev.rumor.proto.client.v2.Header;
import dev.rumor.proto.client.v2.MaintenanceChange;
import dev.rumor.proto.client.v2.ServiceRequest;
import dev.rumor.proto.client.v2.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Decodes a [ServiceChange].
@NullMarked
public final class ServiceMapper {

    private ServiceMapper() {}

    /// @throws IllegalArgumentException with a sentence for the user, if the request is invalid
    public static ServiceChange fromProtobuf(ServiceRequest request) {
        CheckUpdate update = request.getUpdateCheck();
        MaintenanceChange maintenance = request.getMaintenance();
        return switch (request.getChangeCase()) {
            case REGISTER -> new ServiceChange.Register(fromProtobuf(request.getRegister()));
            case DEREGISTER -> new ServiceChange.Deregister(request.getDeregister());
            case ADD_CHECK -> new ServiceChange.AddCheck(fromProtobuf(request.getAddCheck()));
            case REMOVE_CHECK -> new ServiceChange.RemoveCheck(request.getRemoveCheck());
            case UPDATE_CHECK ->
                new ServiceChange.UpdateCheck(
                        update.getId(), CheckStatus.parse(update.getStatus()), update.getOutput());
            case MAINTENANCE ->
                new ServiceChange.Maintenance(maintenance.getId(), maintenance.getEnabled(), maintenance.getReason());
            case CHANGE_NOT_SET -> throw new IllegalArgumentException("the request has no change that this node knows");
        };
    }

    private static ServiceDefinition fromProtobuf(ServiceSpec spec) {
        return ServiceMessages.decodeWithoutChecks(spec)
                .withChecks(spec.getChecksList().stream()
                        .map(ServiceMapper::fromProtobuf)
                        .toList());
    }

    private static CheckDefinition fromProtobuf(CheckSpec spec) {
        CheckDefinition base = switch (spec.getKindCase()) {
            case HTTP -> CheckDefinition.http(spec.getHttp());
            case TCP -> CheckDefinition.tcp(spec.getTcp());
            case GRPC -> CheckDefinition.grpc(spec.getGrpc());
            case TTL_MS -> CheckDefinition.ttl(Duration.ofMillis(spec.getTtlMs()));
            case KIND_NOT_SET -> throw new IllegalArgumentException("a check needs a URL, an address or a TTL");
        };
        Map<String, List<String>> headers = spec.getHeadersList().stream()
                .collect(Collectors.groupingBy(
                        Header::getName, Collectors.mapping(Header::getValue, Collectors.toList())));
        return withThresholds(base, spec)
                .withId(spec.getId())
                .withName(spec.getName())
                .withServiceId(spec.getServiceId())
                .withNotes(spec.getNotes())
                .withInterval(spec.hasIntervalMs() ? Duration.ofMillis(spec.getIntervalMs()) : base.interval())
                .withTimeout(spec.hasTimeoutMs() ? Duration.ofMillis(spec.getTimeoutMs()) : base.timeout())
                .withInitialStatus(
                        spec.hasInitialStatus() ? CheckStatus.parse(spec.getInitialStatus()) : base.initialStatus())
                .withDeregisterAfter(Duration.ofMillis(spec.getDeregisterAfterMs()))
                .withMethod(spec.hasMethod() ? spec.getMethod() : base.method())
                .withHeaders(headers)
                .withBody(spec.getBody())
                .withSkipVerify(spec.getSkipVerify())
                .withTls(spec.getTls())
                .withTlsServerName(spec.getTlsServerName())
                .withFollowRedirects(spec.getFollowRedirects());
    }

    private static CheckDefinition withThresholds(CheckDefinition check, CheckSpec spec) {
        int critical = spec.hasFailuresBeforeCritical() ? spec.getFailuresBeforeCritical() : 1;
        return check.withSuccessesBeforePassing(spec.hasSuccessesBeforePassing() ? spec.getSuccessesBeforePassing() : 1)
                .withFailuresBeforeCritical(critical)
                .withFailuresBeforeWarning(
                        spec.hasFailuresBeforeWarning() ? spec.getFailuresBeforeWarning() : critical);
    }
}
