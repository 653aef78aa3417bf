package dev.rumor.tcp.peers;

import dev.rumor.host.DropCounter;
import dev.rumor.host.DropReason;
import dev.rumor.net.Sockets;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.tcp.channel.AuthenticationHandler;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.peers.HandshakeFields;
import dev.rumor.wire.peers.Lineage;
import dev.rumor.wire.peers.PeerCodec;
import dev.rumor.wire.records.Format1Stream;
import dev.rumor.wire.records.RecordCodec;
import dev.rumor.wire.records.RunCodec;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.io.IOException;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;

/// Decodes the messages of one peer, and reports changes of its connection.
final class PeerHandler extends SimpleChannelInboundHandler<ByteBuf> {

    /// Receives the events of a connection on the event loop.
    interface Events {
        /// @param bytes size of the frame, including its length field
        void received(PeerConnection connection, Message message, int bytes);

        /// A part of a frame has arrived.
        void receiving(PeerConnection connection);

        void writabilityChanged(PeerConnection connection, boolean writable);

        void closed(PeerConnection connection);
    }

    private final PeerConnection connection;
    private final Events events;
    private final DropCounter drops;
    private final Logger log;

    PeerHandler(PeerConnection connection, Events events, DropCounter drops, Logger log) {
        this.connection = connection;
        this.events = events;
        this.drops = drops;
        this.log = log;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) throws MalformedException {
        connection.dataReceived();
        if (!connection.isClosing()) {
            long start = System.nanoTime();
            connection.limits().frameReceived();
            Message message = PeerCodec.decode(frame.nioBuffer());
            if (message instanceof Message.Runs runs && AuthenticationHandler.identity(context.channel()) != null) {
                verifyHashes(runs);
            }
            if (!connection.isAccepted()) {
                HandshakeFields fields = HandshakeFields.decode(frame.nioBuffer());
                connection.expectedByPeer = fields.expected();
                connection.lineage = Objects.requireNonNullElse(fields.lineage(), Lineage.ORIGINAL);
            }
            events.received(connection, message, Framing.LENGTH_BYTES + frame.readableBytes());
            // The time limit schedules a resume. During the handshake, this would end the pause below too early.
            if (connection.isAccepted()) {
                connection.limits().frameProcessed(System.nanoTime() - start);
            }
            // The hello of a dialled peer says that it has accepted, so any message of any size can follow.
            if (message instanceof Message.Hello && connection.isUndecidedDial()) {
                connection.framing().pause();
            } else if (connection.limits().hasReachedFrameLimit()) {
                connection.framing().pauseWhileOpen();
            }
        }
    }

    /// Runs from the time before the cluster used security have a checksum. The decoder has verified only the
    /// checksum, which a compromised member can compute for a wrong hash. The hash of a migrated run does not
    /// depend on its content, so such a run must not change keys.
    private static void verifyHashes(Message.Runs message) throws MalformedException {
        for (Run run : message.runs()) {
            boolean isMigrated = Format1Stream.isMigrated(run)
                    && RecordCodec.readableRecords(run).size() == 1;
            if (RunCodec.hasChecksum(run) && !isMigrated && !RunCodec.verify(run)) {
                throw new MalformedException("the run " + run + " has a wrong hash");
            }
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (connection.isAccepted() && connection.framing().bufferedBytes() > 0) {
            events.receiving(connection);
        }
        readCompleted();
    }

    private void readCompleted() {
        connection
                .limits()
                .setIncompleteFrame(
                        connection.framing().bufferedBytes(),
                        connection.framing().bufferCapacity());
        connection.limits().resetFrameCount(this::resume);
    }

    /// Decodes the frames that have waited, and continues to read.
    void resume() {
        connection.framing().resume();
        readCompleted();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        events.writabilityChanged(connection, context.channel().isWritable());
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        events.closed(connection);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
        Throwable cause = Sockets.cause(thrown);
        switch (cause) {
            case MalformedException malformed ->
                drops.add(
                        DropReason.INVALID_PEER_MESSAGE,
                        "closed the connection to " + connection + ": protocol error: " + malformed.getMessage());
            case SSLException unknown ->
                drops.add(
                        DropReason.AUTHENTICATION_FAILED,
                        "closed the connection to " + connection + ": " + Sockets.tlsReason(unknown));
            case IOException broken -> log.debug("{}: {}", connection, broken.getMessage());
            default -> log.error("internal error, closing the connection to {}", connection, cause);
        }
        close(context, Sockets.reason(cause));
    }

    private void close(ChannelHandlerContext context, String reason) {
        connection.setCloseReason(reason);
        context.close();
    }
}
