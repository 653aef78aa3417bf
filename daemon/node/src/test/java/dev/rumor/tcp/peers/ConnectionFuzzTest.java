package dev.rumor.tcp.peers;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rumor.host.DropCounter;
import dev.rumor.net.RateLimitedLog;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.tcp.TestDetector;
import dev.rumor.tcp.channel.ConnectionLimits;
import dev.rumor.wire.FuzzedNode;
import dev.rumor.wire.clients.ClientCodec;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.frame.NoBackpressure;
import dev.rumor.wire.peers.FrameGenerator;
import dev.rumor.wire.peers.PeerCodec;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/// Sends random data, in random pieces, on accepted connections. Each connection is served or refused, every
/// buffer is released, and the node continues to work.
class ConnectionFuzzTest implements PeerHandler.Events {

    private static final int CONNECTIONS = 8_000;
    private static final int MAX_FRAMES = 12;
    private static final int[] LENGTHS = {0, 1, 4096, 4097, Framing.MAX_FRAME_BYTES, Integer.MAX_VALUE, -1};
    private static final byte[] HELLO = PeerCodec.encode(
            new Message.Hello("rumor", 2, new Origin("web-1", 9), 7, 5, true, 3, "0.7.0", ClusterVersion.LOWEST, null));

    private final UnpooledByteBufAllocator buffers = new UnpooledByteBufAllocator(false);
    private final ListAppender<ILoggingEvent> errors = new ListAppender<>();
    private final Logger log = new LoggerContext().getLogger("fuzz");
    private final DropCounter drops = new DropCounter(new RateLimitedLog(warning -> {}, System::nanoTime));
    private final ConnectionLimits limits = new ConnectionLimits(1, 1 << 20, drops);
    private final FuzzedNode node = new FuzzedNode();
    private SplittableRandom random;
    private Framing.Decoder framing;
    private int messages;
    private int requests;
    private int refused;

    ConnectionFuzzTest() {
        errors.start();
        log.addAppender(errors);
        log.setLevel(Level.ERROR);
    }

    @Test
    void randomInputCausesNoErrors() {
        SplittableRandom random = new SplittableRandom(20_261_120);
        FrameGenerator peers = FrameGenerator.forPeers(1);
        FrameGenerator clients = FrameGenerator.forClients(2);
        for (int k = 0; k < CONNECTIONS; k++) {
            byte[] bytes = k % 2 == 0
                    ? bytes(Framing.PEER_PREFACE, HELLO, peers, random)
                    : bytes(Framing.CLIENT_PREFACE, new byte[0], clients, random);
            connect(bytes, random);
        }
        assertThat(messages).isGreaterThan(CONNECTIONS / 2);
        assertThat(requests).isGreaterThan(CONNECTIONS / 2);
        assertThat(refused).isGreaterThan(CONNECTIONS / 4);
    }

    @MethodSource("connections")
    @FuzzTest
    void arbitraryInputCausesNoErrors(byte[] bytes) {
        connect(bytes, new SplittableRandom(bytes.length));
    }

    static Stream<byte[]> connections() {
        SplittableRandom random = new SplittableRandom(1);
        return Stream.of(
                "GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII),
                bytes(Framing.PEER_PREFACE, HELLO, FrameGenerator.forPeers(1), random),
                bytes(Framing.CLIENT_PREFACE, new byte[0], FrameGenerator.forClients(1), random));
    }

    /// Returns a preface and frames. Some prefaces and some lengths are wrong.
    private static byte[] bytes(String preface, byte[] firstFrame, FrameGenerator frames, SplittableRandom random) {
        ByteBuf bytes = Unpooled.buffer();
        if (random.nextInt(20) == 0) {
            bytes.writeInt(random.nextInt());
        } else {
            bytes.writeCharSequence(preface, StandardCharsets.US_ASCII);
        }
        bytes.writeBytes(firstFrame);
        for (int k = random.nextInt(MAX_FRAMES); k >= 0; k--) {
            byte[] frame = frames.next();
            bytes.writeInt(random.nextInt(20) == 0 ? LENGTHS[random.nextInt(LENGTHS.length)] : frame.length);
            bytes.writeBytes(frame);
        }
        return ByteBufUtil.getBytes(bytes);
    }

    private void connect(byte[] bytes, SplittableRandom source) {
        random = source;
        framing = new Framing.Decoder(Framing.MAX_FRAME_BYTES, NoBackpressure.unlimited());
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.config().setAllocator(buffers);
        channel.pipeline().addLast(TestDetector.withoutSecurity(this::peer, this::client, drops));
        for (int at = 0; at < bytes.length && channel.isOpen(); ) {
            int piece = Math.min(1 + random.nextInt(random.nextBoolean() ? 8 : 4096), bytes.length - at);
            ByteBuf arrived = random.nextBoolean() ? buffers.heapBuffer(piece) : buffers.directBuffer(piece);
            channel.writeInbound(arrived.writeBytes(bytes, at, piece));
            at += piece;
            if (framing.isPaused() && random.nextBoolean()) {
                framing.resume();
            }
        }
        refused += channel.isOpen() ? 0 : 1;
        channel.finishAndReleaseAll();
        assertThat(errors.list).isEmpty();
        assertThat(buffers.metric().usedHeapMemory() + buffers.metric().usedDirectMemory())
                .as("bytes not released")
                .isZero();
    }

    private void peer(Channel channel) {
        PeerConnection connection = new PeerConnection(1, channel, null, limits, NoBackpressure.unlimited());
        framing = connection.framing();
        channel.pipeline().addLast(framing, new PeerHandler(connection, this, drops, log));
    }

    private void client(Channel channel) {
        channel.pipeline().addLast(framing, new Client());
    }

    @Override
    public void received(PeerConnection connection, Message message, int bytes) {
        messages++;
        pauseSometimes();
        node.receive(message);
        if (message instanceof Message.Hello hello) {
            connection.accept(hello.origin().name());
        }
    }

    /// Simulates connections that have reached their frame limit.
    private void pauseSometimes() {
        if (random.nextInt(8) == 0) {
            framing.pause();
        }
    }

    @Override
    public void receiving(PeerConnection connection) {}

    @Override
    public void writabilityChanged(PeerConnection connection, boolean writable) {}

    @Override
    public void closed(PeerConnection connection) {}

    private final class Client extends SimpleChannelInboundHandler<ByteBuf> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) throws MalformedException {
            assertThat(ClientCodec.decodeRequest(frame.nioBuffer())).isNotNull();
            requests++;
            pauseSometimes();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
            Throwable cause = thrown instanceof DecoderException ? thrown.getCause() : thrown;
            if (!(cause instanceof MalformedException)) {
                log.error("uncaught", cause);
            }
            context.close();
        }
    }
}
