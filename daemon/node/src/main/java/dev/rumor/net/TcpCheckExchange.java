package dev.rumor.net;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import io.netty.channel.ChannelPipeline;
import org.jspecify.annotations.NullMarked;
/// Passes as soon as the connection exists.

@NullMarked
public final class TcpCheckExchange extends CheckExchange {

    public TcpCheckExchange(CheckDefinition check) {
        super(check);
    }

    @Override
    void begin(ChannelPipeline pipeline) {
        finish(CheckStatus.PASSING, check.usesTls() ? "connected with TLS" : "connected");
    }
}
