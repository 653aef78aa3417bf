package dev.rumor.wire.questions;

import com.google.protobuf.Message;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.frame.ProtobufCodec;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Parses the content of a question or an answer. Invalid content has an empty result.
@NullMarked
final class ContentParser {

    interface Conversion<M, T> {
        T apply(M message) throws MalformedException;
    }

    private ContentParser() {}

    /// @param type the default instance of the message
    @SuppressWarnings("unchecked") // a message has the parser of its own class
    static <M extends Message, T> Optional<T> parse(
            byte[] content, FieldLimits limits, M type, Conversion<M, T> conversion) {
        try {
            return Optional.of(conversion.apply((M) ProtobufCodec.parse(
                    ByteBuffer.wrap(content), type.getParserForType(), limits, type.getDescriptorForType())));
        } catch (MalformedException invalid) {
            return Optional.empty();
        }
    }
}
