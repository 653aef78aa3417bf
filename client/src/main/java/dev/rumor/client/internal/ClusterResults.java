package dev.rumor.client.internal;

import dev.rumor.client.Health;
import dev.rumor.client.Member;
import dev.rumor.client.MemberFault;
import dev.rumor.client.Status;
import dev.rumor.client.Versions;
import dev.rumor.proto.client.v2.FaultReport;
import dev.rumor.proto.client.v2.HealthReport;
import dev.rumor.proto.client.v2.StatusReply;
import dev.rumor.proto.client.v2.VersionsReply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
/// Creates the results about a node and its members.

@NullMarked
public final class ClusterResults {

    private ClusterResults() {}

    public static Status.Log log(String origin, long begin, long stored, long committed) {
        var message = dev.rumor.proto.client.v2.Log.newBuilder()
                .setOrigin(origin)
                .setBegin(begin)
                .setStored(stored)
                .setCommitted(committed);
        return Wrapping.wrap(Status.Log.class, message.build());
    }

    public static Status.Limits limits(long maxPayload, long retainBytes, long retainHard) {
        var message = dev.rumor.proto.client.v2.Limits.newBuilder()
                .setMaxPayload(maxPayload)
                .setRetainBytes(retainBytes)
                .setRetainHard(retainHard);
        return Wrapping.wrap(Status.Limits.class, message.build());
    }

    public static Status status(
            String name,
            String cluster,
            String origin,
            long records,
            long bytes,
            List<Status.Log> logs,
            int members,
            int connected,
            Status.Limits limits,
            String version,
            boolean ephemeral,
            Health health,
            List<MemberFault> faults,
            List<String> awaitedSeeds) {
        var message = StatusReply.newBuilder()
                .setName(name)
                .setCluster(cluster)
                .setOrigin(origin)
                .setRecords(records)
                .setBytes(bytes)
                .addAllLogs(Wrapping.messages(logs))
                .setMembers(members)
                .setConnected(connected)
                .setLimits(Wrapping.message(limits))
                .setVersion(version)
                .setEphemeral(ephemeral)
                .setHealth(Wrapping.message(health))
                .addAllFaults(Wrapping.messages(faults))
                .addAllAwaitedSeeds(awaitedSeeds);
        return Wrapping.wrap(Status.class, message.build());
    }

    public static Health.Keys keys(
            long count,
            long maxCount,
            long bytes,
            long maxBytes,
            long memory,
            long capacity,
            String limitedBy,
            String problem) {
        var message = dev.rumor.proto.client.v2.KeyUsage.newBuilder()
                .setCount(count)
                .setMaxCount(maxCount)
                .setBytes(bytes)
                .setMaxBytes(maxBytes)
                .setMemory(memory)
                .setCapacity(capacity)
                .setLimitedBy(limitedBy)
                .setProblem(problem);
        return Wrapping.wrap(Health.Keys.class, message.build());
    }

    public static Health health(
            boolean synchronised,
            Optional<Duration> outOfContact,
            Map<String, Duration> clockOffsets,
            Map<String, Duration> absentFor,
            Health.Keys keys) {
        var message = HealthReport.newBuilder().setSynchronised(synchronised).setKeys(Wrapping.message(keys));
        outOfContact.map(Duration::toMillis).ifPresent(message::setOutOfContactMs);
        clockOffsets.forEach((name, time) -> message.putClockOffsetsMs(name, time.toMillis()));
        absentFor.forEach((name, time) -> message.putAbsentForMs(name, time.toMillis()));
        return Wrapping.wrap(Health.class, message.build());
    }

    public static MemberFault fault(String member, String disk, boolean tooSmall, Optional<Duration> behind) {
        var message = FaultReport.newBuilder().setMember(member).setDisk(disk).setTooSmall(tooSmall);
        behind.map(Duration::toMillis).ifPresent(message::setBehindMs);
        return Wrapping.wrap(MemberFault.class, message.build());
    }

    public static Member member(
            String name,
            String state,
            String reachability,
            boolean ephemeral,
            Instant joined,
            List<String> addresses,
            String version) {
        var message = dev.rumor.proto.client.v2.Member.newBuilder()
                .setName(name)
                .setState(state)
                .setReachability(reachability)
                .setEphemeral(ephemeral)
                .setJoinedMs(joined.toEpochMilli())
                .addAllAddresses(addresses)
                .setVersion(version);
        return Wrapping.wrap(Member.class, message.build());
    }

    public static Versions versions(String daemon, String cluster, List<String> heldBackBy) {
        var message =
                VersionsReply.newBuilder().setDaemon(daemon).setCluster(cluster).addAllHeldBackBy(heldBackBy);
        return Wrapping.wrap(Versions.class, message.build());
    }
}
