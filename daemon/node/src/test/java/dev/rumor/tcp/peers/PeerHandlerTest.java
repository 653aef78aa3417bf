package dev.rumor.tcp.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.host.DropCounter;
import dev.rumor.net.RateLimitedLog;
import dev.rumor.protocol.message.Message;
import dev.rumor.tcp.channel.ConnectionLimits;
import dev.rumor.tcp.peers.PeerConnection.Silence;
import dev.rumor.wire.frame.NoBackpressure;
import dev.rumor.wire.peers.PeerCodec;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

class PeerHandlerTest {

    private final List<String> events = new ArrayList<>();
    private final DropCounter drops = new DropCounter(new RateLimitedLog(message -> {}, System::nanoTime));
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final PeerConnection connection =
            new PeerConnection(1, channel, null, new ConnectionLimits(1, 1 << 20, drops), NoBackpressure.unlimited());

    PeerHandlerTest() {
        channel.pipeline()
                .addLast(
                        connection.framing(),
                        new PeerHandler(connection, new EventCollector(), drops, NOPLogger.NOP_LOGGER));
    }

    @Test
    void aSilentPeerIsPingedAndThenClosed() {
        assertThat(connection.checkSilence()).isEqualTo(Silence.WAIT);
        assertThat(connection.checkSilence())
                .as("the peer has connected, so it pings first")
                .isEqualTo(Silence.WAIT);
        assertThat(connection.checkSilence()).isEqualTo(Silence.LAST_PING);
        assertThat(connection.isSilent()).isTrue();
        channel.writeInbound(Unpooled.wrappedBuffer(PeerCodec.encode(new Message.Ping(7))));
        assertThat(connection.isSilent()).isFalse();
        assertThat(connection.checkSilence()).isEqualTo(Silence.WAIT);
        channel.close();
    }

    @Test
    void aPeerFromWhichThisNodeDoesNotReadIsPingedButNotClosed() {
        channel.config().setAutoRead(false);
        for (int k = 0; k < 10; k++) {
            assertThat(connection.checkSilence()).isEqualTo(Silence.PING);
        }
        channel.close();
    }

    @Test
    void onlyCompleteFramesAreDecoded() {
        byte[] frame = PeerCodec.encode(new Message.Ping(7));
        channel.writeInbound(Unpooled.wrappedBuffer(frame, 0, 3));
        assertThat(events).isEmpty();
        channel.writeInbound(Unpooled.wrappedBuffer(frame, 3, frame.length - 3));
        assertThat(events).containsExactly("Ping[number=7]");
        channel.close();
    }

    @Test
    void messagesOnAClosingConnectionAreIgnored() {
        connection.setCloseReason("enough");
        channel.writeInbound(Unpooled.wrappedBuffer(PeerCodec.encode(new Message.Ping(7))));
        assertThat(events).isEmpty();
        channel.close();
    }

    @Test
    void theLastMessagesOfAPeerArriveAlthoughItsConnectionHasUsedItsTime() {
        connection.accept("peer");
        connection.limits().frameProcessed(ConnectionLimits.MAX_TIME_PER_ITERATION.toNanos());
        channel.pipeline()
                .fireChannelRead(Unpooled.wrappedBuffer(
                        PeerCodec.encode(new Message.Ping(1)),
                        PeerCodec.encode(new Message.Ping(2)),
                        PeerCodec.encode(new Message.Ping(3))));
        assertThat(events).containsExactly("Ping[number=1]");
        channel.close();
        assertThat(events).containsExactly("Ping[number=1]", "Ping[number=2]", "Ping[number=3]", "closed");
    }

    private final class EventCollector implements PeerHandler.Events {
        @Override
        public void received(PeerConnection from, Message message, int bytes) {
            events.add(message.toString());
        }

        @Override
        public void receiving(PeerConnection connection) {}

        @Override
        public void writabilityChanged(PeerConnection to, boolean writable) {
            events.add(writable ? "writable" : "not writable");
        }

        @Override
        public void closed(PeerConnection from) {
            events.add("closed");
        }
    }
}
