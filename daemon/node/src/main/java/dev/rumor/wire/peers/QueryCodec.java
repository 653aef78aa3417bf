package dev.rumor.wire.peers;

import static dev.rumor.wire.frame.FieldChecks.checkBase64;
import static dev.rumor.wire.frame.FieldChecks.checkRange;

import com.google.protobuf.ByteString;
import dev.rumor.proto.peer.v2.Query;
import dev.rumor.proto.peer.v2.QueryAnswer;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.frame.MalformedException;
import org.jspecify.annotations.NullMarked;

/// Converts the messages that carry a question to all members, and their answers.
@NullMarked
final class QueryCodec {

    private QueryCodec() {}

    static Query.Builder encode(Message.Query query) {
        return Query.newBuilder()
                .setId(query.id())
                .setHopsLeft(query.hopsLeft())
                .setTopic(query.topic())
                .setContent(ByteString.copyFrom(query.content().bytes()));
    }

    static QueryAnswer.Builder encode(Message.QueryAnswer answer, PeerEncoder frame) {
        return QueryAnswer.newBuilder()
                .setId(answer.id())
                .setHopsLeft(answer.hopsLeft())
                .setMember(frame.index(answer.member()))
                .setContent(ByteString.copyFrom(answer.content().bytes()))
                .setSignature(answer.signature());
    }

    static Message decode(Query query) throws MalformedException {
        return new Message.Query(
                query.getId(),
                hops(query.getHopsLeft()),
                query.getTopic(),
                content(query.getContent(), Message.Query.MAX_BYTES));
    }

    static Message decode(QueryAnswer answer, PeerDecoder frame) throws MalformedException {
        return new Message.QueryAnswer(
                answer.getId(),
                hops(answer.getHopsLeft()),
                frame.origin(answer.getMember()),
                content(answer.getContent(), Message.QueryAnswer.MAX_BYTES),
                checkBase64("a signature", answer.getSignature(), PeerDecoder.MAX_SIGNATURE_CHARACTERS));
    }

    private static Message.Content content(ByteString content, int maxBytes) throws MalformedException {
        checkRange("the size of the content", content.size(), 0, maxBytes);
        return new Message.Content(content.toByteArray());
    }

    private static int hops(int count) throws MalformedException {
        return (int) checkRange("the number of hops", Integer.toUnsignedLong(count), 0, Message.Relayed.MAX_HOPS);
    }
}
