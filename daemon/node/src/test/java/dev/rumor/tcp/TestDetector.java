package dev.rumor.tcp;

import dev.rumor.host.DropCounter;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import java.util.function.Consumer;

/// Creates a [ProtocolDetector] for the tests of the subpackages.
public final class TestDetector {

    private TestDetector() {}

    public static ChannelHandler withoutSecurity(
            Consumer<Channel> peers, Consumer<Channel> clients, DropCounter drops) {
        return new ProtocolDetector(null, any -> {}, peers, clients, any -> {}, drops);
    }
}
