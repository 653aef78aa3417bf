package dev.rumor.client;

import dev.rumor.proto.client.v2.HealthReport;
import dev.rumor.proto.client.v2.KeyUsage;
import dev.rumor.proto.client.v2.Limits;
import dev.rumor.proto.client.v2.Log;
import dev.rumor.proto.client.v2.MembersReply;
import dev.rumor.proto.client.v2.StatusReply;
import dev.rumor.proto.client.v2.VersionsReply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Decodes the replies about the node and the members of its cluster.
@NullMarked
final class StatusMessages {

    private StatusMessages() {}

    static List<Member> fromProtobuf(MembersReply reply) {
        return reply.getMembersList().stream().map(StatusMessages::fromProtobuf).toList();
    }

    static Member fromProtobuf(dev.rumor.proto.client.v2.Member member) {
        return new Member(
                member.getName(),
                member.getState(),
                member.getReachability(),
                member.getEphemeral(),
                Instant.ofEpochMilli(member.getJoinedMs()),
                List.copyOf(member.getAddressesList()),
                member.getVersion());
    }

    static Versions fromProtobuf(VersionsReply reply) {
        return new Versions(reply.getDaemon(), reply.getCluster(), List.copyOf(reply.getHeldBackByList()));
    }

    static Status fromProtobuf(StatusReply reply) {
        return new Status(
                reply.getName(),
                reply.getCluster(),
                reply.getOrigin(),
                reply.getRecords(),
                reply.getBytes(),
                reply.getLogsList().stream().map(StatusMessages::fromProtobuf).toList(),
                reply.getMembers(),
                reply.getConnected(),
                fromProtobuf(reply.getLimits()),
                reply.getVersion(),
                reply.getEphemeral());
    }

    private static Status.Log fromProtobuf(Log log) {
        return new Status.Log(log.getOrigin(), log.getBegin(), log.getStored(), log.getCommitted());
    }

    private static Status.Limits fromProtobuf(Limits limits) {
        return new Status.Limits(limits.getMaxPayload(), limits.getRetainBytes(), limits.getRetainHard());
    }

    /// Empty for a daemon of release 0.2.
    static Optional<Health> health(StatusReply reply) {
        if (!reply.hasHealth()) {
            return Optional.empty();
        }
        HealthReport report = reply.getHealth();
        return Optional.of(new Health(
                report.getSynchronised(),
                report.hasOutOfContactMs()
                        ? Optional.of(Duration.ofMillis(report.getOutOfContactMs()))
                        : Optional.empty(),
                durations(report.getClockOffsetsMsMap()),
                durations(report.getAbsentForMsMap()),
                fromProtobuf(report.getKeys())));
    }

    static List<MemberFault> faults(StatusReply reply) {
        return reply.getFaultsList().stream()
                .map(each -> new MemberFault(
                        each.getMember(),
                        each.getDisk(),
                        each.getTooSmall(),
                        each.hasBehindMs() ? Optional.of(Duration.ofMillis(each.getBehindMs())) : Optional.empty()))
                .toList();
    }

    private static Health.Keys fromProtobuf(KeyUsage keys) {
        return new Health.Keys(
                keys.getCount(),
                keys.getMaxCount(),
                keys.getBytes(),
                keys.getMaxBytes(),
                keys.getMemory(),
                keys.getCapacity(),
                keys.getLimitedBy(),
                keys.getProblem());
    }

    /// @param millis by the name of the member
    private static Map<String, Duration> durations(Map<String, Long> millis) {
        Map<String, Duration> durations = new TreeMap<>();
        millis.forEach((name, each) -> durations.put(name, Duration.ofMillis(each)));
        return durations;
    }
}
