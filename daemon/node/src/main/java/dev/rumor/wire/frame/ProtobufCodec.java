package dev.rumor.wire.frame;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/// Encodes and decodes protobuf messages, for peers and for clients.
public final class ProtobufCodec {
    /// The maximum depth of nested messages. It prevents a stack overflow, and valid messages need less.
    private static final int MAX_DEPTH = 16;

    private ProtobufCodec() {}

    /// Encodes a message with its length prefix.
    ///
    /// @throws IllegalArgumentException if the message is larger than [Framing#MAX_FRAME_BYTES]
    public static byte[] encodeFrame(MessageLite message) {
        int length = message.getSerializedSize();
        if (length > Framing.MAX_FRAME_BYTES) {
            throw new IllegalArgumentException(
                    "a frame must have at most " + Framing.MAX_FRAME_BYTES + " bytes, not " + length);
        }
        byte[] frame = new byte[Framing.LENGTH_BYTES + length];
        ByteBuffer.wrap(frame).putInt(length);
        write(message, frame, Framing.LENGTH_BYTES);
        return frame;
    }

    /// Encodes a message into the array, from `offset` to the end of the array.
    public static void write(MessageLite message, byte[] target, int offset) {
        try {
            CodedOutputStream out = CodedOutputStream.newInstance(target, offset, target.length - offset);
            message.writeTo(out);
            out.checkNoSpaceLeft();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to an array failed", e);
        }
    }

    /// Decodes a frame and ignores unknown fields. The result shares the bytes of the frame. Do not use it after
    /// the buffer has changed.
    @SuppressWarnings("unchecked") // a message has the parser of its own class
    public static <M extends Message> M parse(ByteBuffer frame, FieldLimits limits, M defaultInstance)
            throws MalformedException {
        ByteString bytes = UnsafeByteOperations.unsafeWrap(frame);
        Descriptor type = defaultInstance.getDescriptorForType();
        try {
            limits.check(bytes.newCodedInput(), type);
            return (M) parse(bytes, defaultInstance.getParserForType());
        } catch (IOException e) {
            throw new MalformedException("the frame is not a valid " + type.getName() + ": " + e.getMessage());
        }
    }

    public static <M extends Message> M parse(ByteString bytes, Parser<M> parser)
            throws InvalidProtocolBufferException {
        CodedInputStream in = bytes.newCodedInput();
        in.enableAliasing(true);
        in.setRecursionLimit(MAX_DEPTH);
        M message = DiscardUnknownFieldsParser.wrap(parser).parseFrom(in);
        in.checkLastTagWas(0);
        return message;
    }

    /// Parses and converts the content of a question, an answer or an entry. Invalid content has an empty result.
    public static <M extends Message, T> Optional<T> tryParse(
            byte[] content, FieldLimits limits, M defaultInstance, FieldChecks.Decoder<M, T> conversion) {
        try {
            return Optional.of(conversion.decode(parse(ByteBuffer.wrap(content), limits, defaultInstance)));
        } catch (MalformedException | IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }
}
