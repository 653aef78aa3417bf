package dev.rumor.client.internal;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorException;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.TaggedAddress;
import dev.rumor.client.wire.OlderServices;
import dev.rumor.client.wire.RequestLimits;
import dev.rumor.proto.client.v2.AddressSpec;
import dev.rumor.proto.client.v2.CheckSpec;
import dev.rumor.proto.client.v2.CheckUpdate;
import dev.rumor.proto.client.v2.Header;
import dev.rumor.proto.client.v2.MaintenanceChange;
import dev.rumor.proto.client.v2.ServiceSpec;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Converts the definitions of instances and checks.
///
/// The catalogue uses the same messages.
@NullMarked
public final class ServiceMessages {

    private ServiceMessages() {}

    public static ServiceSpec toProtobuf(ServiceDefinition service) {
        ServiceSpec.Builder spec = encodeWithoutChecks(service);
        service.checks().forEach(check -> spec.addChecks(toProtobuf(check)));
        return spec.build();
    }

    public static ServiceSpec.Builder encodeWithoutChecks(ServiceDefinition service) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        service.taggedAddresses()
                .forEach((name, each) -> spec.putTaggedAddresses(
                        name,
                        AddressSpec.newBuilder()
                                .setAddress(each.address())
                                .setPort(each.port())
                                .build()));
        return spec.setName(service.name())
                .setId(service.id())
                .setAddress(service.address())
                .setPort(service.port())
                .addAllTags(OlderServices.firstTags(service.tags()))
                .addAllMoreTags(OlderServices.moreTags(service.tags()))
                .putAllMeta(service.meta())
                .setWeight(service.weight())
                .setWarningWeight(service.warningWeight())
                .setTagOverride(service.tagOverride());
    }

    public static ServiceDefinition decodeWithoutChecks(ServiceSpec spec) {
        ServiceDefinition base = ServiceDefinition.of(spec.getName(), spec.getPort());
        Map<String, TaggedAddress> addresses = new HashMap<>();
        spec.getTaggedAddressesMap()
                .forEach((name, each) -> addresses.put(name, new TaggedAddress(each.getAddress(), each.getPort())));
        return base.withId(spec.getId())
                .withAddress(spec.getAddress())
                .withTaggedAddresses(addresses)
                .withTags(OlderServices.allTags(spec.getTagsList(), spec.getMoreTagsList()))
                .withMeta(spec.getMetaMap())
                .withWeight(spec.hasWeight() ? spec.getWeight() : base.weight())
                .withWarningWeight(spec.hasWarningWeight() ? spec.getWarningWeight() : base.warningWeight())
                .withTagOverride(spec.getTagOverride());
    }

    public static CheckSpec toProtobuf(CheckDefinition check) {
        CheckSpec.Builder spec = switch (check.kind()) {
            case HTTP -> CheckSpec.newBuilder().setHttp(check.target());
            case TCP -> CheckSpec.newBuilder().setTcp(check.target());
            case GRPC -> CheckSpec.newBuilder().setGrpc(check.target());
            case SCRIPT -> throw RumorException.of(ErrorCode.INVALID, RequestLimits.NO_SCRIPTS);
            case TTL -> CheckSpec.newBuilder().setTtlMs(check.ttl().toMillis());
        };
        check.headers().forEach((name, values) -> {
            values.forEach(
                    value -> spec.addHeaders(Header.newBuilder().setName(name).setValue(value)));
        });
        return spec.setId(check.id())
                .setName(check.name())
                .setServiceId(check.serviceId())
                .setNotes(check.notes())
                .setIntervalMs(check.interval().toMillis())
                .setTimeoutMs(check.timeout().toMillis())
                .setInitialStatus(check.initialStatus().label())
                .setDeregisterAfterMs(check.deregisterAfter().toMillis())
                .setMethod(check.method())
                .setBody(check.body())
                .setSkipVerify(check.skipVerify())
                .setTls(check.usesTls())
                .setTlsServerName(check.tlsServerName())
                .setFollowRedirects(check.followsRedirects())
                .setSuccessesBeforePassing(check.successesBeforePassing())
                .setFailuresBeforeWarning(check.failuresBeforeWarning())
                .setFailuresBeforeCritical(check.failuresBeforeCritical())
                .build();
    }

    public static CheckUpdate update(String id, CheckStatus status, String output) {
        return CheckUpdate.newBuilder()
                .setId(id)
                .setStatus(status.label())
                .setOutput(output)
                .build();
    }

    public static MaintenanceChange maintenance(String id, boolean isEnabled, String reason) {
        return MaintenanceChange.newBuilder()
                .setId(id)
                .setEnabled(isEnabled)
                .setReason(reason)
                .build();
    }
}
