package dev.rumor.client.protocol;

import dev.rumor.client.Health;
import dev.rumor.client.MemberFault;
import dev.rumor.proto.client.v2.FaultReport;
import dev.rumor.proto.client.v2.HealthReport;
import dev.rumor.proto.client.v2.KeyUsage;
import dev.rumor.proto.client.v2.StatusReply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Converts [Health] to protobuf, and back.
@NullMarked
public final class HealthMapper {

    private HealthMapper() {}

    public static HealthReport toProtobuf(Health health) {
        HealthReport.Builder report =
                HealthReport.newBuilder().setSynchronised(health.synchronised()).setKeys(toProtobuf(health.keys()));
        health.outOfContact().ifPresent(time -> report.setOutOfContactMs(time.toMillis()));
        health.clockOffsets().forEach((name, time) -> report.putClockOffsetsMs(name, time.toMillis()));
        health.absentFor().forEach((name, time) -> report.putAbsentForMs(name, time.toMillis()));
        return report.build();
    }

    /// Empty for a daemon of release 0.2.
    public static Optional<Health> fromProtobuf(StatusReply reply) {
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

    public static FaultReport toProtobuf(MemberFault fault) {
        FaultReport.Builder report = FaultReport.newBuilder()
                .setMember(fault.member())
                .setDisk(fault.disk())
                .setTooSmall(fault.tooSmall());
        fault.behind().ifPresent(time -> report.setBehindMs(time.toMillis()));
        return report.build();
    }

    public static List<MemberFault> faults(StatusReply reply) {
        return reply.getFaultsList().stream()
                .map(each -> new MemberFault(
                        each.getMember(),
                        each.getDisk(),
                        each.getTooSmall(),
                        each.hasBehindMs() ? Optional.of(Duration.ofMillis(each.getBehindMs())) : Optional.empty()))
                .toList();
    }

    /// @param millis by the name of the member
    public static Map<String, Duration> durations(Map<String, Long> millis) {
        Map<String, Duration> durations = new TreeMap<>();
        millis.forEach((name, each) -> durations.put(name, Duration.ofMillis(each)));
        return durations;
    }

    private static KeyUsage toProtobuf(Health.Keys keys) {
        return KeyUsage.newBuilder()
                .setCount(keys.count())
                .setMaxCount(keys.maxCount())
                .setBytes(keys.bytes())
                .setMaxBytes(keys.maxBytes())
                .setMemory(keys.memory())
                .setCapacity(keys.capacity())
                .setLimitedBy(keys.limitedBy())
                .setProblem(keys.problem())
                .build();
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
}
