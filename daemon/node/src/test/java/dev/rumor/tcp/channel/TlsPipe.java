package dev.rumor.tcp.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.security.NodeSecurity;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.frame.NoBackpressure;
import dev.rumor.wire.peers.FrameGenerator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Sends generated frames through an authenticated TLS connection in memory, with the handlers of a node.
public final class TlsPipe {

    private static final int BATCH_FRAMES = 256;

    private final EmbeddedChannel sender = new EmbeddedChannel();
    final EmbeddedChannel receiver = new EmbeddedChannel();
    private final FrameGenerator generator;

    /// @param directory for the secret file
    public TlsPipe(FrameGenerator generator, Path directory) throws IOException {
        this.generator = generator;
        NodeSecurity security = securityWithSecret(directory);
        for (EmbeddedChannel each : List.of(sender, receiver)) {
            each.freezeTime();
            // A pool would count as retained memory.
            each.config().setAllocator(new UnpooledByteBufAllocator(false));
            AuthenticationHandler.addTo(each, security, each == receiver, Runnable::run);
        }
        receiver.pipeline().addLast(new Framing.Decoder(Framing.MAX_FRAME_BYTES, NoBackpressure.unlimited()));
        while (!sender.outboundMessages().isEmpty()) {
            transfer(sender, receiver);
            transfer(receiver, sender);
        }
        assertThat(AuthenticationHandler.identity(receiver)).isNotNull();
    }

    static NodeSecurity securityWithSecret(Path directory) throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), ClusterSecrets.generate());
        return NodeSecurity.open(new NodeSecurity.Options(
                "n1",
                "rumor",
                new NodeSecurity.Secret(secret),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of()));
    }

    static void transfer(EmbeddedChannel from, EmbeddedChannel to) {
        for (ByteBuf data = from.readOutbound(); data != null; data = from.readOutbound()) {
            to.writeInbound(data);
        }
    }

    /// The next frame that has arrived.
    public byte[] next() {
        if (receiver.inboundMessages().isEmpty()) {
            ByteBuf batch = Unpooled.buffer();
            for (int k = 0; k < BATCH_FRAMES; k++) {
                byte[] frame = generator.next();
                // An empty frame would end the connection before it reaches the decoder.
                if (frame.length > 0) {
                    batch.writeInt(frame.length).writeBytes(frame);
                }
            }
            sender.writeOutbound(batch);
            transfer(sender, receiver);
        }
        ByteBuf frame = receiver.readInbound();
        byte[] bytes = ByteBufUtil.getBytes(frame);
        frame.release();
        return bytes;
    }
}
