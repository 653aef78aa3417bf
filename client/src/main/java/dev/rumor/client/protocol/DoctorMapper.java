package dev.rumor.client.protocol;

import dev.rumor.client.DoctorReport;
import dev.rumor.client.Finding;
import dev.rumor.client.Finding.Severity;
import dev.rumor.proto.client.v2.DoctorReply;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Converts a [DoctorReport] to the client protocol and back.
@NullMarked
public final class DoctorMapper {

    /// The longest time for which a node waits for the answers of the members.
    public static final Duration MAX_WAIT = Duration.ofSeconds(5);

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

    public static DoctorReport fromProtobuf(DoctorReply reply) {
        List<Finding> findings = reply.getFindingsList().stream()
                .map(each -> new Finding(
                        severity(each.getSeverity()),
                        each.getKind(),
                        each.getMember(),
                        each.getMessage(),
                        each.getRemedy()))
                .toList();
        return new DoctorReport(findings, reply.getMembers(), reply.getAnswered());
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
