package dev.rumor.wire.questions;

import dev.rumor.proto.peer.v2.LeasesAnswer;
import dev.rumor.proto.peer.v2.LeasesQuery;
import dev.rumor.protocol.leases.Ballot;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.frame.ProtobufCodec;
import dev.rumor.wire.records.OriginCodec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Converts the question about leases in questions.proto, and its answer. Invalid content has an empty result.
@NullMarked
public final class BallotCodec {

    private static final int MAX_LOGS = 65_536;

    private static final FieldLimits LIMITS = new FieldLimits(LeasesQuery.getDescriptor())
            .with(LeasesQuery.getDescriptor(), LeasesQuery.SUSPECTS_FIELD_NUMBER, Ballot.MAX_ITEMS)
            .with(LeasesAnswer.getDescriptor(), LeasesAnswer.RECORDS_FIELD_NUMBER, MAX_LOGS)
            .with(LeasesAnswer.getDescriptor(), LeasesAnswer.ENDED_FIELD_NUMBER, Ballot.MAX_ITEMS)
            .with(LeasesAnswer.getDescriptor(), LeasesAnswer.UNCONFIRMED_FIELD_NUMBER, Ballot.MAX_ITEMS);

    private BallotCodec() {}

    public static byte[] encode(Ballot.Request request) {
        return LeasesQuery.newBuilder()
                .setMember(request.member().toString())
                .setNumber(request.number())
                .setNewcomer(request.isNew())
                .setRemovalsHash(request.removalsHash())
                .addAllSuspects(request.suspects())
                .build()
                .toByteArray();
    }

    public static Optional<Ballot.Request> decodeRequest(byte[] content) {
        return ProtobufCodec.tryParse(
                content,
                LIMITS,
                LeasesQuery.getDefaultInstance(),
                query -> new Ballot.Request(
                        OriginCodec.decode(query.getMember()),
                        query.getNumber(),
                        query.getNewcomer(),
                        query.getRemovalsHash(),
                        List.copyOf(query.getSuspectsList())));
    }

    /// A vote whose records do not fit into an answer does not agree.
    public static byte[] encode(Ballot.Vote vote) {
        LeasesAnswer.Builder answer = LeasesAnswer.newBuilder()
                .setAgrees(vote.agrees())
                .addAllEnded(vote.ended())
                .setRemovalsHash(vote.removalsHash());
        vote.records().forEach((origin, number) -> answer.putRecords(origin.toString(), number));
        vote.unconfirmed().forEach(each -> answer.addUnconfirmed(each.toString()));
        if (answer.build().getSerializedSize() > Message.QueryAnswer.MAX_BYTES) {
            answer.clearAgrees().clearRecords();
        }
        return answer.build().toByteArray();
    }

    public static Optional<Ballot.Vote> decodeVote(byte[] content) {
        return ProtobufCodec.tryParse(content, LIMITS, LeasesAnswer.getDefaultInstance(), answer -> {
            Map<Origin, Long> records = new LinkedHashMap<>();
            for (Map.Entry<String, Long> each : answer.getRecordsMap().entrySet()) {
                records.put(OriginCodec.decode(each.getKey()), each.getValue());
            }
            List<Origin> unconfirmed = new ArrayList<>();
            for (String each : answer.getUnconfirmedList()) {
                unconfirmed.add(OriginCodec.decode(each));
            }
            return new Ballot.Vote(
                    answer.getAgrees(),
                    records,
                    List.copyOf(answer.getEndedList()),
                    answer.getRemovalsHash(),
                    unconfirmed);
        });
    }
}
