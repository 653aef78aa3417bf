package dev.rumor.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/// Finds out which side has closed a connection. A close by this side says nothing about the program on the other one.
@NullMarked
public final class CloseDetector extends ChannelDuplexHandler {

    private boolean isReset;
    private boolean isClosedHere;

    private CloseDetector() {}

    /// The result is meaningful on the event loop of the channel.
    public static CloseDetector addTo(Channel channel) {
        CloseDetector detector = new CloseDetector();
        channel.pipeline().addFirst(detector);
        return detector;
    }

    public boolean isClosedByOtherSide(Channel channel) {
        return !channel.isActive() && (isReset || !isClosedHere);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        isReset |= cause instanceof IOException && !isClosedHere;
        context.fireExceptionCaught(cause);
    }

    /// The transport calls no handler when it closes a channel after the end of its input.
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        isClosedHere |= context.channel().isActive();
        context.close(promise);
    }
}
