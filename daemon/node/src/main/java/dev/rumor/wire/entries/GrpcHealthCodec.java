package dev.rumor.wire.entries;

import com.google.protobuf.Int32Value;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.StringValue;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;

/// The messages of `grpc.health.v1`. Each has only the field 1, so protobuf's wrappers have the same encoding.
@NullMarked
public final class GrpcHealthCodec {

    private GrpcHealthCodec() {}

    public static byte[] request(String service) {
        return StringValue.of(service).toByteArray();
    }

    /// Empty if the response is malformed.
    public static OptionalInt servingStatus(byte[] response) {
        try {
            return OptionalInt.of(Int32Value.parseFrom(response).getValue());
        } catch (InvalidProtocolBufferException e) {
            return OptionalInt.empty();
        }
    }
}
