package dev.rumor.wire.questions;

import com.google.protobuf.ByteString;
import dev.rumor.proto.peer.v2.TurnAnswer;
import dev.rumor.proto.peer.v2.TurnQuery;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.WriteVersion;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Converts `TurnQuery` and `TurnAnswer` of questions.proto, the messages of the deploy queue.
/// Invalid content has an empty result.
@NullMarked
public final class DeployQueueCodec {

    public static final int MAX_ANSWER_BYTES = 1_024;

    public record Claim(String prefix, long ticket) {}

    public record Response(boolean isBusy, Optional<WriteVersion> lastWrite) {}

    private DeployQueueCodec() {}

    public static byte[] encode(Claim claim) {
        return TurnQuery.newBuilder()
                .setPrefix(claim.prefix())
                .setTicket(claim.ticket())
                .build()
                .toByteArray();
    }

    public static Optional<Claim> decodeClaim(byte[] content) {
        return UsageCodec.parse(content, TurnQuery.getDefaultInstance())
                .map(query -> new Claim(query.getPrefix(), query.getTicket()));
    }

    public static byte[] encode(Response response) {
        Encoder write = new Encoder();
        response.lastWrite().ifPresent(write::version);
        return TurnAnswer.newBuilder()
                .setBusy(response.isBusy())
                .setLastWrite(ByteString.copyFrom(write.toBytes()))
                .build()
                .toByteArray();
    }

    public static Optional<Response> decodeResponse(byte[] content) {
        return UsageCodec.parse(content, TurnAnswer.getDefaultInstance()).flatMap(DeployQueueCodec::response);
    }

    private static Optional<Response> response(TurnAnswer answer) {
        Decoder write = new Decoder(answer.getLastWrite().toByteArray());
        try {
            return Optional.of(
                    new Response(answer.getBusy(), write.hasMore() ? Optional.of(write.version()) : Optional.empty()));
        } catch (InvalidStateException invalid) {
            return Optional.empty();
        }
    }
}
