package dev.rumor.client.protocol;

import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.RumorException;
import dev.rumor.client.ServiceInstance;
import dev.rumor.proto.client.v2.CatalogReply;
import dev.rumor.proto.client.v2.CheckInfo;
import dev.rumor.proto.client.v2.InstanceInfo;
import dev.rumor.proto.client.v2.MemberInfo;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Converts a [CatalogBatch] to the messages of client.proto, and back.
@NullMarked
public final class CatalogMapper {

    private CatalogMapper() {}

    public static CatalogReply toProtobuf(CatalogBatch batch) {
        CatalogReply.Builder reply = CatalogReply.newBuilder();
        batch.instances().forEach(each -> reply.addInstances(toProtobuf(each)));
        batch.members().forEach(each -> reply.addMembers(toProtobuf(each)));
        return reply.setComplete(batch.isComplete()).setEnd(batch.isLast()).build();
    }

    /// @throws RumorException if the reply is invalid
    public static CatalogBatch fromProtobuf(CatalogReply reply) {
        try {
            return new CatalogBatch(
                    reply.getInstancesList().stream()
                            .map(CatalogMapper::instance)
                            .toList(),
                    reply.getMembersList().stream().map(CatalogMapper::member).toList(),
                    reply.getComplete(),
                    reply.getEnd());
        } catch (IllegalArgumentException invalid) {
            throw RumorException.failed("the node sent an invalid catalogue: " + invalid.getMessage());
        }
    }

    private static InstanceInfo toProtobuf(ServiceInstance instance) {
        return InstanceInfo.newBuilder()
                .setMember(toProtobuf(instance.member()))
                .setService(ServiceMapper.toProtobuf(instance.definition()))
                .addAllChecks(toProtobuf(instance.checks()))
                .setStatus(instance.status().label())
                .setWrittenMs(instance.written().toEpochMilli())
                .build();
    }

    private static ServiceInstance instance(InstanceInfo info) {
        return new ServiceInstance(
                member(info.getMember()),
                ServiceMapper.fromProtobuf(info.getService()),
                checks(info.getChecksList()),
                CheckStatus.parse(info.getStatus()),
                Instant.ofEpochMilli(info.getWrittenMs()));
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

    private static CatalogMember member(MemberInfo info) {
        return new CatalogMember(
                info.getName(),
                info.getOrigin(),
                info.getAddress(),
                info.getPort(),
                info.getVersion(),
                Collections.unmodifiableMap(new TreeMap<>(info.getTagsMap())),
                info.getAbsent(),
                checks(info.getChecksList()),
                Instant.ofEpochMilli(info.getWrittenMs()));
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

    private static List<CheckState> checks(List<CheckInfo> checks) {
        return checks.stream()
                .map(info -> new CheckState(
                        info.getId(),
                        info.getName(),
                        info.getKind(),
                        CheckStatus.parse(info.getStatus()),
                        info.getNotes(),
                        info.getOutput(),
                        info.getServiceId()))
                .toList();
    }
}
