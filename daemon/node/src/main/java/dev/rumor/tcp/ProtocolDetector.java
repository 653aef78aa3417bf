package dev.rumor.tcp;

import dev.rumor.client.ErrorCode;
import dev.rumor.host.DropCounter;
import dev.rumor.host.DropReason;
import dev.rumor.net.Sockets;
import dev.rumor.protocol.message.Message;
import dev.rumor.security.Identity;
import dev.rumor.security.NodeSecurity;
import dev.rumor.security.RefusalException;
import dev.rumor.tcp.channel.AuthenticationHandler;
import dev.rumor.tcp.channel.Channels;
import dev.rumor.tcp.channel.HandshakeThread;
import dev.rumor.tcp.clients.ClientConnections;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.peers.PeerCodec;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import javax.net.ssl.SSLException;

/// Determines from the first four bytes of an accepted connection whether it belongs to a peer or a client, and
/// passes it on. Other connections are refused. If the node uses encryption, this happens after the handshake.
final class ProtocolDetector extends ByteToMessageDecoder {

    private static final Set<String> HTTP_METHODS = Set.of("GET ", "POST", "HEAD", "PUT ", "OPTI", "DELE", "PATC");
    private static final String HTTP_RESPONSE = """
        HTTP/1.1 400 Bad Request\r
        Content-Type: text/plain\r
        Content-Length: %d\r
        Connection: close\r
        \r
        %s\
        """;
    private static final String NEEDS_SECRET = "this node uses encryption: use --secret-file or --tls-cert";
    private static final String NEEDS_TOKEN =
            "this node needs credentials: use --token-file, or run the command on its host as a user who can read its"
                    + " data directory (set RUMOR_DATA_DIR if it is not the default)";

    /// The first byte of a TLS connection.
    private static final int TLS_HANDSHAKE = 22;

    /// A node does not send its name without encryption.
    private static final String UNKNOWN_NAME = "unknown";

    private static final String HTTP_BODY =
            "This port is for Rumor nodes and clients, not for HTTP. Set --http to serve HTTP on another port.\n";

    /// Null if the connection needs no encryption, or is encrypted already.
    private final NodeSecurity security;

    private final Consumer<Channel> onPreface;
    private final Consumer<Channel> peers;
    private final Consumer<Channel> clients;
    private final LongConsumer refusedProcesses;
    private final DropCounter drops;
    private boolean refused;

    /// @param security null if the node does not use encryption
    /// @param onPreface called when the first four bytes are valid
    ProtocolDetector(
            NodeSecurity security,
            Consumer<Channel> onPreface,
            Consumer<Channel> peers,
            Consumer<Channel> clients,
            LongConsumer refusedProcesses,
            DropCounter drops) {
        this.security = security;
        this.onPreface = onPreface;
        this.peers = peers;
        this.clients = clients;
        this.refusedProcesses = refusedProcesses;
        this.drops = drops;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (refused) {
            in.skipBytes(in.readableBytes());
            return;
        }
        if (in.readableBytes() < Framing.PREFACE_BYTES) {
            return;
        }
        if (security != null && in.getByte(in.readerIndex()) == TLS_HANDSHAKE) {
            ChannelPipeline pipeline = context.pipeline();
            onPreface.accept(context.channel());
            AuthenticationHandler.addTo(
                    context.channel(), security, true, HandshakeThread.ofAccepted(context.channel()));
            pipeline.addLast(new ProtocolDetector(null, onPreface, peers, clients, refusedProcesses, drops));
            pipeline.remove(this); // passes the first bytes to the next handler
            return;
        }
        String preface = in.readSlice(Framing.PREFACE_BYTES).toString(StandardCharsets.ISO_8859_1);
        boolean isKnown = preface.equals(Framing.PEER_PREFACE) || preface.equals(Framing.CLIENT_PREFACE);
        Identity other = AuthenticationHandler.identity(context.channel());
        if (isKnown && other != null && other.isPeer() != preface.equals(Framing.PEER_PREFACE)) {
            in.skipBytes(in.readableBytes());
            exceptionCaught(
                    context, new SSLException("its credentials are for a " + (other.isPeer() ? "node" : "client")));
        } else if (isKnown && security == null) {
            passTo(preface.equals(Framing.PEER_PREFACE) ? peers : clients, context);
        } else {
            in.skipBytes(in.readableBytes());
            refused = true;
            if (isKnown) {
                refuseWithoutEncryption(context.channel(), preface);
            } else {
                refuse(context, preface);
            }
        }
    }

    private void passTo(Consumer<Channel> receiver, ChannelHandlerContext context) {
        onPreface.accept(context.channel());
        receiver.accept(context.channel());
        context.pipeline().remove(this);
    }

    private void refuseWithoutEncryption(Channel channel, String preface) {
        drops.add(
                DropReason.AUTHENTICATION_FAILED,
                "refused " + Sockets.text(channel.remoteAddress()) + ": it does not use encryption");
        Channels.closeWithMessage(
                channel,
                preface.equals(Framing.CLIENT_PREFACE)
                        ? ClientConnections.failure(ErrorCode.DENIED, NEEDS_TOKEN)
                        : Unpooled.wrappedBuffer(PeerCodec.encode(new Message.Refusal(
                                Message.Refusal.Reason.WRONG_PROTOCOL, NEEDS_SECRET, UNKNOWN_NAME))));
    }

    private void refuse(ChannelHandlerContext context, String preface) {
        Channel channel = context.channel();
        String remote = Sockets.text(channel.remoteAddress());
        if (HTTP_METHODS.contains(preface)) {
            drops.add(
                    DropReason.UNEXPECTED_HTTP,
                    "refused an HTTP request from " + remote + ": this port is for nodes and clients, see --http");
            String response = HTTP_RESPONSE.formatted(HTTP_BODY.length(), HTTP_BODY);
            Channels.closeWithMessage(channel, Unpooled.copiedBuffer(response, StandardCharsets.US_ASCII));
        } else {
            String printable = preface.replaceAll("[^ -~]", "?");
            drops.add(
                    DropReason.UNKNOWN_PROTOCOL,
                    "closed the connection to " + remote + ": unknown protocol, first bytes '" + printable + "'");
            context.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
        Throwable cause = Sockets.cause(thrown);
        if (cause instanceof SSLException && !refused) {
            drops.add(
                    DropReason.AUTHENTICATION_FAILED,
                    "refused " + Sockets.text(context.channel().remoteAddress()) + ": " + Sockets.tlsReason(cause));
        }
        if (cause instanceof RefusalException refusal && refusal.process() != 0) {
            refusedProcesses.accept(refusal.process());
        }
        refused = true;
        context.close();
    }
}
