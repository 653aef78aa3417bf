package dev.rumor.tcp.channel;

import io.netty.channel.ChannelHandler;
import org.jspecify.annotations.NullMarked;

/// A handler that applies changed credentials and rights to its connection. [Channels] closes a connection without
/// such a handler if its credentials are revoked.
@NullMarked
public interface RightsListener extends ChannelHandler {

    void updateRights();
}
