package dev.rumor.wire.mapping;

import dev.rumor.client.Health;
import dev.rumor.client.MemberFault;
import dev.rumor.proto.client.v2.FaultReport;
import dev.rumor.proto.client.v2.HealthReport;
import dev.rumor.proto.client.v2.KeyUsage;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Encodes [Health].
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

    public static FaultReport toProtobuf(MemberFault fault) {
        FaultReport.Builder report = FaultReport.newBuilder()
                .setMember(fault.member())
                .setDisk(fault.disk())
                .setTooSmall(fault.tooSmall());
        fault.behind().ifPresent(time -> report.setBehindMs(time.toMillis()));
        return report.build();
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
}
