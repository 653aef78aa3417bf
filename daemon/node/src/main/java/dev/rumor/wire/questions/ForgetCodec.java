package dev.rumor.wire.questions;

import dev.rumor.proto.peer.v2.ForgetQuery;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Converts `ForgetQuery` of questions.proto, and its answer. Invalid content has an empty result.
@NullMarked
public final class ForgetCodec {

    public record Order(String key, boolean isPrefix, String client, String host, String writable) {

        public boolean concerns(String member) {
            return host.isEmpty() || host.equals(member);
        }
    }

    /// The ordinal is part of the protocol.
    public enum Result {
        NO_READS,
        FORGOTTEN,
        WATCHING,
        DENIED
    }

    private ForgetCodec() {}

    public static byte[] encode(Order order) {
        return ForgetQuery.newBuilder()
                .setKey(order.key())
                .setPrefix(order.isPrefix())
                .setClient(order.client())
                .setHost(order.host())
                .setWritable(order.writable())
                .build()
                .toByteArray();
    }

    public static Optional<Order> decodeOrder(byte[] content) {
        return UsageCodec.parse(content, ForgetQuery.getDefaultInstance())
                .map(query -> new Order(
                        query.getKey(), query.getPrefix(), query.getClient(), query.getHost(), query.getWritable()));
    }

    public static byte[] encode(Result result) {
        return new byte[] {(byte) result.ordinal()};
    }

    public static Optional<Result> decodeResult(byte[] content) {
        boolean isValid = content.length == 1 && content[0] >= 0 && content[0] < Result.values().length;
        return isValid ? Optional.of(Result.values()[content[0]]) : Optional.empty();
    }
}
