package dev.rumor.wire.frame;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.ReferenceCountUtil;
import java.util.List;
import java.util.function.LongPredicate;

/// Splits the bytes of a connection into frames. Peers and clients use the same format. The side that opened the
/// connection sends a preface, and then both sides send frames. Each frame starts with its length (4 bytes,
/// unsigned, big endian).
///
/// This class has no encoder. `PeerCodec` and `ClientCodec` add the length, so that several connections can send
/// the same array.
public final class Framing {

    /// The first bytes that a peer sends, in ASCII.
    public static final String PEER_PREFACE = "RUMP";

    /// The first bytes that a client sends, in ASCII.
    public static final String CLIENT_PREFACE = "RUMC";

    public static final int PREFACE_BYTES = 4;

    public static final int LENGTH_BYTES = 4;

    /// The maximum size of a frame without its length. This limit is part of the protocol.
    public static final int MAX_FRAME_BYTES = 9 << 20;

    /// The maximum size of a frame between peers before the hello message.
    public static final int MAX_FRAME_BEFORE_HELLO_BYTES = 4096;

    private Framing() {}

    /// Passes each frame to the next handler, as a slice without the length. The next handler must release the
    /// slice. The decoder checks the length as soon as it arrives, so it never buffers a frame that is too
    /// large. A handler can change the limit for the next frame.
    ///
    /// An invalid length causes a `DecoderException` with a [MalformedException] as its cause. The decoder then
    /// discards all further bytes, because the start of the next frame is unknown.
    ///
    /// A paused decoder keeps the received bytes in its buffer, because separate frames would need up to ten
    /// times as much memory.
    public static final class Decoder extends ByteToMessageDecoder {
        private final Backpressure backpressure;
        private int maxFrameBytes;
        private boolean discards;
        private boolean paused;
        private boolean resumesAtEnd;
        private boolean waitsForBackpressure;
        private LongPredicate isExempt = _ -> false;
        private ChannelHandlerContext context;

        /// The number of bytes that the buffered frame lacks; 0 if this is unknown.
        private int missingBytes;

        /// @param maxFrameBytes the maximum size of a frame, 1 to [#MAX_FRAME_BYTES]
        /// @param backpressure pauses all connections that share it
        public Decoder(int maxFrameBytes, Backpressure backpressure) {
            this.backpressure = backpressure;
            setMaxFrameBytes(maxFrameBytes);
        }

        /// Changes the limit for the following frames. Call this method on the event loop of the channel.
        public void setMaxFrameBytes(int bytes) {
            if (bytes < 1 || bytes > MAX_FRAME_BYTES) {
                throw new IllegalArgumentException(
                        "the maximum size of a frame must be 1 to " + MAX_FRAME_BYTES + " bytes, not " + bytes);
            }
            maxFrameBytes = bytes;
        }

        /// Ignores all further bytes, including the buffered ones.
        public void discard() {
            discards = true;
        }

        /// Stops reading and decoding until [#resume] is called.
        public void pause() {
            paused = true;
            resumesAtEnd = false;
            context.channel().config().setAutoRead(false);
        }

        /// Like [#pause], but an orderly end of the connection also ends this pause.
        public void pauseWhileOpen() {
            if (context.channel().isActive()) {
                pause();
                resumesAtEnd = true;
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext ignored) throws Exception {
            paused &= !resumesAtEnd;
            super.channelInactive(context);
        }

        /// @param byLength selects the frames that do not wait for the [Backpressure]
        public void exempt(LongPredicate byLength) {
            isExempt = byLength;
        }

        public boolean isPaused() {
            return paused;
        }

        /// Decodes the buffered bytes and then continues to read, unless a handler pauses the decoder again.
        public void resume() {
            paused = false;
            if (!waitsForBackpressure) {
                decodeBuffer();
            }
        }

        private void decodeBuffer() {
            try {
                channelRead(context, Unpooled.EMPTY_BUFFER);
            } catch (Exception e) {
                context.fireExceptionCaught(e);
            }
            if (!paused && !waitsForBackpressure) {
                context.channel().config().setAutoRead(true);
            }
        }

        private void awaitBackpressure() {
            waitsForBackpressure = true;
            context.channel().config().setAutoRead(false);
            backpressure.onResume(() -> {
                waitsForBackpressure = false;
                if (!paused && !context.isRemoved()) {
                    decodeBuffer();
                    context.fireChannelReadComplete();
                }
            });
        }

        /// The number of received bytes that the decoder has not decoded yet.
        public int bufferedBytes() {
            return actualReadableBytes();
        }

        /// The memory that the buffer occupies, in bytes.
        public int bufferCapacity() {
            return internalBuffer().capacity();
        }

        /// The superclass copies all new bytes to the end of an incomplete frame. This method first passes only the
        /// missing bytes to the superclass, so that the following frames are not copied.
        @Override
        public void channelRead(ChannelHandlerContext ignored, Object message) throws Exception {
            try {
                if (missingBytes > 0 && message instanceof ByteBuf in) {
                    discardDecodedBytes();
                    if (in.readableBytes() > missingBytes) {
                        super.channelRead(context, in.readRetainedSlice(missingBytes));
                    }
                }
            } catch (Exception | Error e) {
                ReferenceCountUtil.release(message);
                throw e;
            }
            super.channelRead(context, message);
        }

        /// If the buffer has to grow for the missing bytes, it should not copy the frames that are already decoded.
        private void discardDecodedBytes() {
            ByteBuf buffer = internalBuffer();
            if (buffer.writableBytes() < missingBytes && buffer.refCnt() == 1 && !buffer.isReadOnly()) {
                buffer.discardReadBytes();
            }
        }

        /// Does not call the superclass while the decoder is paused, because the superclass reads until a frame
        /// is complete.
        @Override
        public void channelReadComplete(ChannelHandlerContext ignored) throws Exception {
            if (!paused && !waitsForBackpressure) {
                super.channelReadComplete(context);
            } else {
                context.fireChannelReadComplete();
            }
        }

        @Override
        public void handlerAdded(ChannelHandlerContext added) {
            context = added;
        }

        @Override
        protected void decode(ChannelHandlerContext ignored, ByteBuf in, List<Object> out) throws MalformedException {
            missingBytes = 0;
            if (discards) {
                in.skipBytes(in.readableBytes());
                return;
            }
            if (paused || waitsForBackpressure || in.readableBytes() < LENGTH_BYTES) {
                return;
            }
            long length = in.getUnsignedInt(in.readerIndex());
            if (backpressure.isPaused() && !isExempt.test(length)) {
                awaitBackpressure();
                return;
            }
            if (length == 0 || length > maxFrameBytes) {
                discards = true;
                in.skipBytes(in.readableBytes());
                throw new MalformedException(
                        "the length of a frame must be 1 to " + maxFrameBytes + " bytes, not " + length);
            }
            missingBytes = Math.max(0, LENGTH_BYTES + (int) length - in.readableBytes());
            if (missingBytes == 0) {
                in.skipBytes(LENGTH_BYTES);
                out.add(in.readRetainedSlice((int) length));
            }
        }
    }
}
