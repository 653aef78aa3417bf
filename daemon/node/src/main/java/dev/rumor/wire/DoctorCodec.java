package dev.rumor.wire;

import static dev.rumor.wire.PeerDecoder.checkBase64;
import static dev.rumor.wire.PeerDecoder.checkNumber;
import static dev.rumor.wire.PeerDecoder.checkRange;
import static dev.rumor.wire.PeerDecoder.decodeAll;

import dev.rumor.proto.peer.v2.DoctorAnswer;
import dev.rumor.proto.peer.v2.DoctorQuery;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Overdue;
import dev.rumor.protocol.message.Message.StatedFinding;
import org.jspecify.annotations.NullMarked;

/// Converts the messages with which nodes collect the findings of `rumor doctor`.
@NullMarked
final class DoctorCodec {

    private DoctorCodec() {}

    static DoctorQuery.Builder encode(Message.DoctorQuery query, PeerEncoder frame) {
        DoctorQuery.Builder encoded = DoctorQuery.newBuilder().setId(query.id()).setHopsLeft(query.hopsLeft());
        for (Overdue each : query.overdue()) {
            encoded.addOverdueBuilder().setOrigin(frame.index(each.origin())).setUpTo(each.upTo());
        }
        return encoded;
    }

    static DoctorAnswer.Builder encode(Message.DoctorAnswer answer, PeerEncoder frame) {
        DoctorAnswer.Builder encoded = DoctorAnswer.newBuilder()
                .setId(answer.id())
                .setHopsLeft(answer.hopsLeft())
                .setMember(frame.index(answer.member()))
                .setWallMs(answer.wallMillis())
                .setOverdue(answer.overdue())
                .setSignature(answer.signature());
        for (StatedFinding each : answer.findings()) {
            encoded.addFindingsBuilder()
                    .setSeverity(each.severity())
                    .setKind(each.kind())
                    .setMember(each.member())
                    .setMessage(each.message())
                    .setRemedy(each.remedy());
        }
        return encoded;
    }

    static Message decode(DoctorQuery query, PeerDecoder frame) throws MalformedException {
        return new Message.DoctorQuery(
                query.getId(),
                hops(query.getHopsLeft()),
                decodeAll(
                        query.getOverdueList(),
                        each -> new Overdue(frame.origin(each.getOrigin()), checkNumber(each.getUpTo()))));
    }

    static Message decode(DoctorAnswer answer, PeerDecoder frame) throws MalformedException {
        return new Message.DoctorAnswer(
                answer.getId(),
                hops(answer.getHopsLeft()),
                frame.origin(answer.getMember()),
                checkRange("a time", answer.getWallMs(), 0, PeerDecoder.MAX_MILLIS),
                checkNumber(answer.getOverdue()),
                decodeAll(answer.getFindingsList(), DoctorCodec::finding),
                checkBase64("a signature", answer.getSignature(), PeerDecoder.MAX_SIGNATURE_CHARACTERS));
    }

    private static StatedFinding finding(DoctorAnswer.Finding finding) throws MalformedException {
        return new StatedFinding(
                text(finding.getSeverity()),
                text(finding.getKind()),
                text(finding.getMember()),
                text(finding.getMessage()),
                text(finding.getRemedy()));
    }

    private static int hops(int count) throws MalformedException {
        return (int) checkRange("the number of hops", Integer.toUnsignedLong(count), 0, Message.Relayed.MAX_HOPS);
    }

    private static String text(String text) throws MalformedException {
        MalformedException.check(
                text.length() <= StatedFinding.MAX_CHARACTERS && MalformedException.isPrintable(text),
                "a text of a finding has at most " + StatedFinding.MAX_CHARACTERS + " printable characters",
                text);
        return text;
    }
}
