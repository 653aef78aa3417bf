package dev.rumor.wire.mapping;

import dev.rumor.client.DoctorReport;
import dev.rumor.client.Finding;
import dev.rumor.client.Finding.Severity;
import dev.rumor.proto.client.v2.DoctorReply;
import org.jspecify.annotations.NullMarked;

/// Encodes a [DoctorReport].
@NullMarked
public final class DoctorMapper {

    private DoctorMapper() {}

    public static DoctorReply toProtobuf(DoctorReport report) {
        DoctorReply.Builder reply =
                DoctorReply.newBuilder().setMembers(report.members()).setAnswered(report.answered());
        for (Finding each : report.findings()) {
            reply.addFindingsBuilder()
                    .setSeverity(each.severity().label())
                    .setKind(each.kind())
                    .setMember(each.member())
                    .setMessage(each.message())
                    .setRemedy(each.remedy());
        }
        return reply.build();
    }

    /// A severity of a later release must not count as harmless.
    public static Severity severity(String label) {
        return switch (label) {
            case "warning" -> Severity.WARNING;
            case "critical" -> Severity.CRITICAL;
            default -> Severity.UNKNOWN;
        };
    }
}
