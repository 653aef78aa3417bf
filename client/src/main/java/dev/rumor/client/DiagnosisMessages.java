package dev.rumor.client;

import dev.rumor.client.Finding.Severity;
import dev.rumor.client.MemberDiagnosis.BrokenLink;
import dev.rumor.client.MemberDiagnosis.Change;
import dev.rumor.client.MemberDiagnosis.Observer;
import dev.rumor.client.wire.Labels;
import dev.rumor.proto.client.v2.DiagnosisReply;
import dev.rumor.proto.client.v2.DoctorReply;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Decodes the diagnosis of a member, and the report of the doctor.
@NullMarked
final class DiagnosisMessages {

    private DiagnosisMessages() {}

    static MemberDiagnosis fromProtobuf(DiagnosisReply reply) {
        return new MemberDiagnosis(
                StatusMessages.fromProtobuf(reply.getMember()),
                reply.getSuspected(),
                reply.getRecentAbsences(),
                Duration.ofMillis(reply.getHeldAbsentMs()),
                reply.getObserversList().stream()
                        .map(each ->
                                observer(each.getName(), each.getState(), each.getHeardMs(), each.getRoundTripUs()))
                        .toList(),
                reply.getChangesList().stream()
                        .map(each -> new Change(Instant.ofEpochMilli(each.getTimeMs()), each.getKind()))
                        .toList(),
                reply.getBrokenLinksList().stream()
                        .map(each -> new BrokenLink(each.getOne(), each.getOther()))
                        .toList(),
                List.copyOf(reply.getFlappingMembersList()));
    }

    /// @param heardMillis since 1970; 0 if never
    /// @param roundTripMicros 0 if it is unknown
    private static Observer observer(String name, String state, long heardMillis, int roundTripMicros) {
        return new Observer(
                name,
                state,
                heardMillis > 0 ? Optional.of(Instant.ofEpochMilli(heardMillis)) : Optional.empty(),
                roundTripMicros > 0 ? Optional.of(Duration.of(roundTripMicros, ChronoUnit.MICROS)) : Optional.empty());
    }

    static DoctorReport fromProtobuf(DoctorReply reply) {
        List<Finding> findings = reply.getFindingsList().stream()
                .map(each -> new Finding(
                        Labels.parse(each.getSeverity(), Severity.UNKNOWN),
                        each.getKind(),
                        each.getMember(),
                        each.getMessage(),
                        each.getRemedy()))
                .toList();
        return new DoctorReport(findings, reply.getMembers(), reply.getAnswered());
    }
}
