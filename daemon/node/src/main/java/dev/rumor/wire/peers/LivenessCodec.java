package dev.rumor.wire.peers;

import static dev.rumor.wire.frame.FieldChecks.checkBase64;
import static dev.rumor.wire.frame.FieldChecks.checkRange;
import static dev.rumor.wire.frame.FieldChecks.decodeAll;
import static dev.rumor.wire.frame.FieldChecks.unknown;

import dev.rumor.proto.peer.v2.Contact;
import dev.rumor.proto.peer.v2.Countdown;
import dev.rumor.proto.peer.v2.Heartbeat;
import dev.rumor.proto.peer.v2.Notice;
import dev.rumor.proto.peer.v2.ReportIds;
import dev.rumor.proto.peer.v2.Reports;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.frame.MalformedException;
import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.NullMarked;

/// Converts the messages of the failure detector. The enums of the schema number their values like those of the core.
@NullMarked
public final class LivenessCodec {

    private static final long MAX_TIME = 1L << 50;

    private LivenessCodec() {}

    static Heartbeat.Builder encode(Message.Heartbeat message) {
        return Heartbeat.newBuilder()
                .setStamp(message.stamp())
                .setEcho(message.echo())
                .setHeldUs(message.heldMicros())
                .setHearingValue(message.hearing().ordinal())
                .setWanted(message.isWanted())
                .setTimeoutMs(message.timeoutMillis())
                .setReports(message.reports())
                .setSlow(message.isSlow());
    }

    static Reports.Builder encode(Message.Reports message, ToIntFunction<Origin> index) {
        Reports.Builder reports = Reports.newBuilder().setAnswer(message.isAnswerRequired());
        for (Report report : message.reports()) {
            var encoded = reports.addReportsBuilder()
                    .setOrigin(index.applyAsInt(report.origin()))
                    .setVersion(report.version())
                    .setPhaseValue(report.phase().ordinal())
                    .setSignature(report.signature());
            if (!report.health().isEmpty()) {
                encoded.setHealth(encode(report.health()));
            }
            for (Report.Contact contact : report.contacts()) {
                encoded.addContacts(Contact.newBuilder()
                        .setMember(index.applyAsInt(contact.member()))
                        .setStateValue(contact.state().ordinal())
                        .setVersion(contact.version())
                        .setHeardMs(contact.heardMillis())
                        .setRoundTripUs(contact.roundTripMicros()));
            }
        }
        for (Message.Countdown each : message.countdowns()) {
            reports.addCountdowns(Countdown.newBuilder()
                    .setMember(index.applyAsInt(each.member()))
                    .setRemainingMs(each.millis()));
        }
        message.suspects().forEach(each -> reports.addSuspects(index.applyAsInt(each)));
        return reports.setRecent(RouteCodec.encodeHashes(message.recent()));
    }

    static ReportIds.Builder encode(Message.ReportIds message) {
        return ReportIds.newBuilder()
                .setPurposeValue(message.purpose().ordinal())
                .setIds(RouteCodec.encodeHashes(message.ids()));
    }

    public static Notice.Builder encode(HealthNotice notice) {
        Notice.Builder encoded = Notice.newBuilder().setUnchecked(notice.isUnchecked());
        notice.items()
                .forEach(item -> encoded.addItemsBuilder()
                        .setKey(item.key())
                        .setStateValue(item.state().ordinal())
                        .setText(item.text()));
        return encoded;
    }

    public static HealthNotice decode(Notice message) throws MalformedException {
        try {
            return new HealthNotice(
                    message.getUnchecked(),
                    decodeAll(
                            message.getItemsList(),
                            item -> new HealthNotice.Item(
                                    item.getKey(),
                                    constant("state", HealthNotice.State.values(), item.getStateValue()),
                                    item.getText())));
        } catch (IllegalArgumentException tooLarge) {
            throw new MalformedException(String.valueOf(tooLarge.getMessage()));
        }
    }

    static Message decode(Heartbeat message) throws MalformedException {
        return new Message.Heartbeat(
                checkTime(message.getStamp()),
                checkTime(message.getEcho()),
                checkTime(message.getHeldUs()),
                constant("hearing", Message.Hearing.values(), message.getHearingValue()),
                message.getWanted(),
                checkDuration(message.getTimeoutMs()),
                message.getReports(),
                message.getSlow());
    }

    static Message decode(Reports message, PeerDecoder frame) throws MalformedException {
        return new Message.Reports(
                decodeAll(message.getReportsList(), each -> report(each, frame)),
                message.getAnswer(),
                decodeAll(
                        message.getCountdownsList(),
                        each -> new Message.Countdown(
                                frame.origin(each.getMember()), checkDuration(each.getRemainingMs()))),
                decodeAll(message.getSuspectsList(), frame::origin),
                message.getRecent().isEmpty() ? List.of() : RouteCodec.decodeHashes(message.getRecent()));
    }

    static Message decode(ReportIds message) throws MalformedException {
        return new Message.ReportIds(
                constant("purpose", Message.ReportIds.Purpose.values(), message.getPurposeValue()),
                message.getIds().isEmpty() ? List.of() : RouteCodec.decodeHashes(message.getIds()));
    }

    private static Report report(dev.rumor.proto.peer.v2.Report message, PeerDecoder frame) throws MalformedException {
        return new Report(
                frame.origin(message.getOrigin()),
                checkRange("a version", message.getVersion(), 1, Member.MAX_VERSION),
                constant("phase", Report.Phase.values(), message.getPhaseValue()),
                decodeAll(message.getContactsList(), each -> contact(each, frame)),
                message.hasHealth() ? decode(message.getHealth()) : HealthNotice.NONE,
                checkBase64("a signature", message.getSignature(), PeerDecoder.MAX_SIGNATURE_CHARACTERS));
    }

    private static Report.Contact contact(Contact message, PeerDecoder frame) throws MalformedException {
        return new Report.Contact(
                frame.origin(message.getMember()),
                constant("state", Report.State.values(), message.getStateValue()),
                checkRange("a version", message.getVersion(), 0, Member.MAX_VERSION),
                checkTime(message.getHeardMs()),
                checkDuration(message.getRoundTripUs()));
    }

    static <E> E constant(String subject, E[] values, int number) throws MalformedException {
        if (number < 0 || number >= values.length) {
            throw unknown(subject, number);
        }
        return values[number];
    }

    private static long checkTime(long time) throws MalformedException {
        return checkRange("a time", time, 0, MAX_TIME);
    }

    private static int checkDuration(int duration) throws MalformedException {
        return (int) checkRange("a duration", Integer.toUnsignedLong(duration), 0, Integer.MAX_VALUE);
    }
}
