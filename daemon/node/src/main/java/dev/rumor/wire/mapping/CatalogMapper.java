package dev.rumor.wire.mapping;

import dev.rumor.api.CatalogBatch;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckState;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.internal.ServiceMessages;
import dev.rumor.proto.client.v2.CatalogReply;
import dev.rumor.proto.client.v2.CheckInfo;
import dev.rumor.proto.client.v2.InstanceInfo;
import dev.rumor.proto.client.v2.MemberInfo;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Encodes a [CatalogBatch].
@NullMarked
public final class CatalogMapper {

    private CatalogMapper() {}

    public static CatalogReply toProtobuf(CatalogBatch batch) {
        CatalogReply.Builder reply = CatalogReply.newBuilder();
        batch.instances().forEach(each -> reply.addInstances(toProtobuf(each)));
        batch.members().forEach(each -> reply.addMembers(toProtobuf(each)));
        return reply.setComplete(batch.isComplete()).setEnd(batch.isLast()).build();
    }

    private static InstanceInfo toProtobuf(ServiceInstance instance) {
        return InstanceInfo.newBuilder()
                .setMember(toProtobuf(instance.member()))
                .setService(ServiceMessages.encodeWithoutChecks(instance.definition()))
                .addAllChecks(toProtobuf(instance.checks()))
                .setStatus(instance.status().label())
                .setWrittenMs(instance.written().toEpochMilli())
                .build();
    }

    private static MemberInfo toProtobuf(CatalogMember member) {
        return MemberInfo.newBuilder()
                .setName(member.name())
                .setOrigin(member.origin())
                .setAddress(member.address())
                .setPort(member.port())
                .setVersion(member.version())
                .putAllTags(member.tags())
                .setAbsent(member.isAbsent())
                .addAllChecks(toProtobuf(member.checks()))
                .setWrittenMs(member.written().toEpochMilli())
                .build();
    }

    private static List<CheckInfo> toProtobuf(List<CheckState> checks) {
        return checks.stream()
                .map(check -> CheckInfo.newBuilder()
                        .setId(check.id())
                        .setName(check.name())
                        .setKind(check.kind())
                        .setStatus(check.status().label())
                        .setNotes(check.notes())
                        .setOutput(check.output())
                        .setServiceId(check.serviceId())
                        .build())
                .toList();
    }
}
