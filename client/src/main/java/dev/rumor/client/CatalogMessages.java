package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.ServiceMessages;
import dev.rumor.proto.client.v2.CatalogReply;
import dev.rumor.proto.client.v2.CheckInfo;
import dev.rumor.proto.client.v2.InstanceInfo;
import dev.rumor.proto.client.v2.MemberInfo;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Decodes instances and members. An invalid message causes an [IllegalArgumentException].
@NullMarked
final class CatalogMessages {

    private CatalogMessages() {}

    static List<ServiceInstance> instances(CatalogReply reply) {
        return reply.getInstancesList().stream().map(CatalogMessages::instance).toList();
    }

    static List<CatalogMember> members(CatalogReply reply) {
        return reply.getMembersList().stream().map(CatalogMessages::member).toList();
    }

    private static ServiceInstance instance(InstanceInfo info) {
        return new ServiceInstance(new Contents.OfServiceInstance(
                member(info.getMember()),
                ServiceMessages.decodeWithoutChecks(info.getService()),
                checks(info.getChecksList()),
                CheckStatus.parse(info.getStatus()),
                Instant.ofEpochMilli(info.getWrittenMs())));
    }

    private static CatalogMember member(MemberInfo info) {
        return new CatalogMember(new Contents.OfCatalogMember(
                info.getName(),
                info.getOrigin(),
                info.getAddress(),
                info.getPort(),
                info.getVersion(),
                Collections.unmodifiableMap(new TreeMap<>(info.getTagsMap())),
                info.getAbsent(),
                checks(info.getChecksList()),
                Instant.ofEpochMilli(info.getWrittenMs())));
    }

    private static List<CheckState> checks(List<CheckInfo> checks) {
        return checks.stream()
                .map(info -> new CheckState(new Contents.OfCheckState(
                        info.getId(),
                        info.getName(),
                        info.getKind(),
                        CheckStatus.parse(info.getStatus()),
                        info.getNotes(),
                        info.getOutput(),
                        info.getServiceId())))
                .toList();
    }
}
