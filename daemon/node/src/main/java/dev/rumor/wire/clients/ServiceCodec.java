package dev.rumor.wire.clients;

import dev.rumor.client.ServiceLimits;
import dev.rumor.proto.client.v2.CatalogRequest;
import dev.rumor.proto.client.v2.CheckSpec;
import dev.rumor.proto.client.v2.ServiceRequest;
import dev.rumor.proto.client.v2.ServiceSpec;
import dev.rumor.wire.frame.FieldLimits;
import org.jspecify.annotations.NullMarked;

/// Decodes the requests of clients about services.
@NullMarked
final class ServiceCodec {

    private static final int MAX_HEADER_LINES = 1024;

    private ServiceCodec() {}

    /// Protobuf merges the occurrences of a single message, so these need a limit too.
    static FieldLimits addLimits(FieldLimits limits) {
        return limits.with(ServiceRequest.getDescriptor(), ServiceRequest.REGISTER_FIELD_NUMBER, 1)
                .with(ServiceRequest.getDescriptor(), ServiceRequest.ADD_CHECK_FIELD_NUMBER, 1)
                .with(ServiceSpec.getDescriptor(), ServiceSpec.TAGS_FIELD_NUMBER, ServiceLimits.MAX_TAGS)
                .with(ServiceSpec.getDescriptor(), ServiceSpec.MORE_TAGS_FIELD_NUMBER, ServiceLimits.MAX_TAGS)
                .with(
                        ServiceSpec.getDescriptor(),
                        ServiceSpec.TAGGED_ADDRESSES_FIELD_NUMBER,
                        ServiceLimits.MAX_TAGGED_ADDRESSES)
                .with(ServiceSpec.getDescriptor(), ServiceSpec.META_FIELD_NUMBER, ServiceLimits.MAX_PAIRS)
                .with(ServiceSpec.getDescriptor(), ServiceSpec.CHECKS_FIELD_NUMBER, ServiceLimits.MAX_CHECKS)
                .with(CheckSpec.getDescriptor(), CheckSpec.HEADERS_FIELD_NUMBER, MAX_HEADER_LINES);
    }

    static Request decode(long id, CatalogRequest request) {
        String service = request.getService();
        if (service.length() > ServiceLimits.MAX_NAME) {
            return ClientCodec.invalid(
                    id, "the name of a service has at most " + ServiceLimits.MAX_NAME + " characters", 0);
        }
        return request.getMembers() && !service.isEmpty()
                ? ClientCodec.invalid(id, "a request for the members cannot name a service", 0)
                : new Request.Catalog(id, service, request.getMembers(), request.getFollow());
    }
}
