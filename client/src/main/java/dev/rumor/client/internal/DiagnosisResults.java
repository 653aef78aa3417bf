package dev.rumor.client.internal;

import dev.rumor.client.DoctorReport;
import dev.rumor.client.Finding;
import dev.rumor.client.Member;
import dev.rumor.client.MemberDiagnosis;
import dev.rumor.proto.client.v2.DiagnosisReply;
import dev.rumor.proto.client.v2.DoctorReply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
/// Creates the diagnoses of members and the reports of the doctor.

@NullMarked
public final class DiagnosisResults {

    private DiagnosisResults() {}

    /// @param heardMillis since 1970; 0 if never
    /// @param roundTripMicros 0 if it is unknown
    public static MemberDiagnosis.Observer observer(String name, String state, long heardMillis, int roundTripMicros) {
        var message = DiagnosisReply.Observer.newBuilder()
                .setName(name)
                .setState(state)
                .setHeardMs(heardMillis)
                .setRoundTripUs(roundTripMicros);
        return Wrapping.wrap(MemberDiagnosis.Observer.class, message.build());
    }

    public static MemberDiagnosis.Change change(Instant time, String kind) {
        var message = DiagnosisReply.Change.newBuilder()
                .setTimeMs(time.toEpochMilli())
                .setKind(kind);
        return Wrapping.wrap(MemberDiagnosis.Change.class, message.build());
    }

    public static MemberDiagnosis.BrokenLink brokenLink(String one, String other) {
        var message = DiagnosisReply.BrokenLink.newBuilder().setOne(one).setOther(other);
        return Wrapping.wrap(MemberDiagnosis.BrokenLink.class, message.build());
    }

    public static MemberDiagnosis diagnosis(
            Member member,
            boolean suspected,
            int recentAbsences,
            Duration heldAbsent,
            List<MemberDiagnosis.Observer> observers,
            List<MemberDiagnosis.Change> changes,
            List<MemberDiagnosis.BrokenLink> brokenLinks,
            List<String> flappingMembers) {
        var message = DiagnosisReply.newBuilder()
                .setMember(Wrapping.message(member))
                .setSuspected(suspected)
                .setRecentAbsences(recentAbsences)
                .setHeldAbsentMs(heldAbsent.toMillis())
                .addAllObservers(Wrapping.messages(observers))
                .addAllChanges(Wrapping.messages(changes))
                .addAllBrokenLinks(Wrapping.messages(brokenLinks))
                .addAllFlappingMembers(flappingMembers);
        return Wrapping.wrap(MemberDiagnosis.class, message.build());
    }

    public static Finding finding(
            Finding.Severity severity, String kind, String member, String message, String remedy) {
        var built = DoctorReply.Finding.newBuilder()
                .setSeverity(severity.label())
                .setKind(kind)
                .setMember(member)
                .setMessage(message)
                .setRemedy(remedy);
        return Wrapping.wrap(Finding.class, built.build());
    }

    public static DoctorReport report(List<Finding> findings, int members, int answered) {
        var message = DoctorReply.newBuilder()
                .addAllFindings(Wrapping.messages(findings))
                .setMembers(members)
                .setAnswered(answered);
        return Wrapping.wrap(DoctorReport.class, message.build());
    }
}
