package dev.rumor.wire.mapping;

import dev.rumor.client.MemberDiagnosis;
import dev.rumor.client.MemberDiagnosis.BrokenLink;
import dev.rumor.client.MemberDiagnosis.Change;
import dev.rumor.client.MemberDiagnosis.Observer;
import dev.rumor.proto.client.v2.DiagnosisReply;
import dev.rumor.proto.client.v2.MembersReply;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Encodes a [MemberDiagnosis].
@NullMarked
public final class DiagnosisMapper {

    private DiagnosisMapper() {}

    public static DiagnosisReply toProtobuf(MemberDiagnosis diagnosis) {
        MembersReply members = ProtobufMapper.membersToProtobuf(List.of(diagnosis.member()));
        DiagnosisReply.Builder reply = DiagnosisReply.newBuilder()
                .setMember(members.getMembers(0))
                .setSuspected(diagnosis.suspected())
                .setRecentAbsences(diagnosis.recentAbsences())
                .setHeldAbsentMs(diagnosis.heldAbsent().toMillis())
                .addAllFlappingMembers(diagnosis.flappingMembers());
        for (Observer each : diagnosis.observers()) {
            Duration roundTrip = each.roundTrip().orElse(Duration.ZERO);
            reply.addObserversBuilder()
                    .setName(each.name())
                    .setState(each.state())
                    .setHeardMs(each.lastHeard().orElse(Instant.EPOCH).toEpochMilli())
                    .setRoundTripUs((int) (roundTrip.toNanos() / 1_000));
        }
        for (Change each : diagnosis.changes()) {
            reply.addChangesBuilder().setTimeMs(each.time().toEpochMilli()).setKind(each.kind());
        }
        for (BrokenLink each : diagnosis.brokenLinks()) {
            reply.addBrokenLinksBuilder().setOne(each.one()).setOther(each.other());
        }
        return reply.build();
    }

    /// @param heardMillis since 1970; 0 if never
    /// @param roundTripMicros 0 if it is unknown
    public static Observer observer(String name, String state, long heardMillis, int roundTripMicros) {
        return new Observer(
                name,
                state,
                heardMillis > 0 ? Optional.of(Instant.ofEpochMilli(heardMillis)) : Optional.empty(),
                roundTripMicros > 0 ? Optional.of(Duration.of(roundTripMicros, ChronoUnit.MICROS)) : Optional.empty());
    }
}
