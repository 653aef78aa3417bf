package dev.rumor.wire.frame;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class FramingTest {
    private final Framing.Decoder decoder =
            new Framing.Decoder(Framing.MAX_FRAME_BEFORE_HELLO_BYTES, NoBackpressure.unlimited());
    private final EmbeddedChannel channel = new EmbeddedChannel(decoder);

    @Test
    void framesCanBeSplitAtAnyByte() {
        byte[] bytes = concatenated(frame(1, 2, 3), frame(4), frame(5, 6));
        for (int split = 0; split <= bytes.length; split++) {
            EmbeddedChannel fresh = new EmbeddedChannel(new Framing.Decoder(3, NoBackpressure.unlimited()));
            fresh.writeInbound(Unpooled.copiedBuffer(bytes, 0, split));
            fresh.writeInbound(Unpooled.copiedBuffer(bytes, split, bytes.length - split));
            assertThat(readFrame(fresh)).containsExactly(1, 2, 3);
            assertThat(readFrame(fresh)).containsExactly(4);
            assertThat(readFrame(fresh)).containsExactly(5, 6);
            assertThat(fresh.finish()).isFalse();
        }
    }

    @Test
    void framesCanArriveByteByByte() {
        for (byte each : concatenated(frame(1, 2, 3), frame(4))) {
            channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {each}));
        }
        assertThat(readFrame(channel)).containsExactly(1, 2, 3);
        assertThat(readFrame(channel)).containsExactly(4);
    }

    @Test
    void framesThatFollowASplitFrameAreNotCopied() {
        ByteBuf second = Unpooled.copiedBuffer(new byte[] {3}, frame(4, 5));
        channel.writeInbound(Unpooled.copiedBuffer(length(3), new byte[] {1, 2}), second);
        second.setByte(second.writerIndex() - 1, 6);
        assertThat(readFrame(channel)).containsExactly(1, 2, 3);
        assertThat(readFrame(channel)).containsExactly(4, 6);
        assertThat(second.refCnt()).isZero();
    }

    @Test
    void aHandlerCanPauseAfterASplitFrame() {
        channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object frame) {
                decoder.pause();
                context.pipeline().remove(this);
                context.fireChannelRead(frame);
            }
        });
        channel.writeInbound(
                Unpooled.copiedBuffer(length(3), new byte[] {1}),
                Unpooled.copiedBuffer(new byte[] {2, 3}, frame(4), length(1)));
        assertThat(readFrame(channel)).containsExactly(1, 2, 3);
        assertThat(channel.inboundMessages()).isEmpty();
        decoder.resume();
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {5}));
        assertThat(readFrame(channel)).containsExactly(4);
        assertThat(readFrame(channel)).containsExactly(5);
    }

    @Test
    void aFrameThatIsTooLargeIsRefusedByItsLength() {
        assertRefused(length(0x8000_0000), "the length of a frame must be 1 to 4096 bytes, not 2147483648");
    }

    @Test
    void anEmptyFrameIsRefused() {
        assertRefused(length(0), "the length of a frame must be 1 to 4096 bytes, not 0");
    }

    @Test
    void beforeHelloAFrameAboveFourKibibytesIsRefused() {
        assertRefused(length(4097), "the length of a frame must be 1 to 4096 bytes, not 4097");
    }

    @Test
    void bytesAfterAnInvalidLengthAreDiscarded() {
        assertRefused(length(0), "the length of a frame must be 1 to 4096 bytes, not 0");
        ByteBuf rest = Unpooled.wrappedBuffer(frame(1, 2, 3));
        channel.writeInbound(rest);
        assertThat(channel.inboundMessages()).isEmpty();
        assertThat(rest.refCnt()).isZero();
    }

    @Test
    void theLimitCanChangeBetweenTwoFramesOfOnePacket() {
        channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object frame) {
                decoder.setMaxFrameBytes(Framing.MAX_FRAME_BYTES);
                context.fireChannelRead(frame);
            }
        });
        channel.writeInbound(Unpooled.wrappedBuffer(frame(1), frame(new int[5000])));
        assertThat(readFrame(channel)).containsExactly(1);
        assertThat(readFrame(channel)).hasSize(5000);
    }

    @Test
    void theLargestValidFrameIsDecoded() {
        decoder.setMaxFrameBytes(Framing.MAX_FRAME_BYTES);
        channel.writeInbound(Unpooled.wrappedBuffer(length(Framing.MAX_FRAME_BYTES)));
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[Framing.MAX_FRAME_BYTES]));
        assertThat(readFrame(channel)).hasSize(Framing.MAX_FRAME_BYTES);
    }

    @Test
    void theReceiverReleasesTheFrame() {
        ByteBuf bytes = Unpooled.copiedBuffer(frame(1, 2, 3));
        channel.writeInbound(bytes);
        ByteBuf frame = channel.readInbound();
        assertThat(frame.refCnt()).isPositive();
        frame.release();
        assertThat(bytes.refCnt()).isZero();
    }

    @Test
    void aPausedDecoderNeitherDecodesNorReads() {
        decoder.pause();
        channel.writeInbound(Unpooled.wrappedBuffer(concatenated(frame(1, 2), frame(3))));
        assertThat(channel.<ByteBuf>readInbound()).isNull();
        assertThat(channel.config().isAutoRead()).isFalse();
        assertThat(decoder.bufferedBytes()).isEqualTo(2 * Framing.LENGTH_BYTES + 3);
        assertThat(decoder.bufferCapacity()).isGreaterThanOrEqualTo(decoder.bufferedBytes());
        decoder.resume();
        assertThat(readFrame(channel)).containsExactly(1, 2);
        assertThat(readFrame(channel)).containsExactly(3);
        assertThat(channel.config().isAutoRead()).isTrue();
        assertThat(decoder.bufferedBytes()).isZero();
    }

    @Test
    void aDecoderCannotExceedTheLimitOfTheProtocol() {
        assertThatThrownBy(() -> decoder.setMaxFrameBytes(Framing.MAX_FRAME_BYTES + 1))
                .hasMessage("the maximum size of a frame must be 1 to 9437184 bytes, not 9437185");
    }

    private void assertRefused(byte[] bytes, String message) {
        assertThatThrownBy(() -> channel.writeInbound(Unpooled.wrappedBuffer(bytes)))
                .isInstanceOf(DecoderException.class)
                .cause()
                .isInstanceOf(MalformedException.class)
                .hasMessage(message);
    }

    private static byte[] readFrame(EmbeddedChannel channel) {
        ByteBuf frame = channel.readInbound();
        byte[] bytes = ByteBufUtil.getBytes(frame);
        frame.release();
        return bytes;
    }

    private static byte[] frame(int... content) {
        ByteBuffer buffer = ByteBuffer.allocate(Framing.LENGTH_BYTES + content.length);
        buffer.putInt(content.length);
        Arrays.stream(content).forEach(each -> buffer.put((byte) each));
        return buffer.array();
    }

    private static byte[] length(int length) {
        return ByteBuffer.allocate(Framing.LENGTH_BYTES).putInt(length).array();
    }

    private static byte[] concatenated(byte[]... parts) {
        return ByteBufUtil.getBytes(Unpooled.wrappedBuffer(List.of(parts).toArray(byte[][]::new)));
    }
}
