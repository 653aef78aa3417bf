package dev.rumor.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HttpConnectionLimitsTest {

    private static final ApiResponse.Full LARGE = ApiResponse.text("x".repeat(150));

    private final List<HttpDropReason> drops = new ArrayList<>();
    private final HttpConnectionLimits limits =
            new HttpConnectionLimits(new HttpConnectionLimits.Limits(10, 2, 1, 200), drops::add);

    /// Opens a connection whose client does not read.
    private EmbeddedChannel openChannel() {
        EmbeddedChannel channel = new EmbeddedChannel(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
                ReferenceCountUtil.release(message);
            }
        });
        limits.add(channel);
        return channel;
    }

    private void respond(EmbeddedChannel channel, ApiResponse.Full response) {
        limits.setUnsentBytes(channel, response.body().length);
    }

    @Test
    void theConnectionWithTheOldestUnsentDataIsClosedAtTheLimit() {
        EmbeddedChannel first = openChannel();
        EmbeddedChannel second = openChannel();
        respond(first, LARGE);
        assertThat(first.isOpen()).isTrue();
        respond(second, LARGE);
        assertThat(first.isOpen()).isFalse();
        assertThat(second.isOpen()).isTrue();
        assertThat(drops).containsExactly(HttpDropReason.MEMORY_LIMIT);
    }

    @Test
    void aSingleResponseMayExceedTheLimit() {
        EmbeddedChannel alone = openChannel();
        respond(alone, ApiResponse.text("x".repeat(1_000)));
        assertThat(alone.isOpen()).isTrue();
        assertThat(drops).isEmpty();
    }

    @Test
    void aFinishedRequestMakesRoomForAnother() {
        EmbeddedChannel first = openChannel();
        EmbeddedChannel second = openChannel();
        EmbeddedChannel third = openChannel();
        assertThat(limits.tryStartRequest(first)).isTrue();
        assertThat(limits.tryStartRequest(second)).isTrue();
        assertThat(limits.tryStartRequest(third)).isFalse();
        limits.markIdle(first);
        assertThat(limits.tryStartRequest(third)).isTrue();
    }

    @Test
    void anotherHostCanUseOnlyHalfOfTheConnections() {
        EmbeddedChannel other = connectFrom("192.0.2.1");
        EmbeddedChannel idle = connectFrom("192.0.2.2");
        for (int k = 0; k < 5; k++) {
            limits.markBusy(connectFrom("192.0.2.2"));
        }
        assertThat(idle.isOpen()).isFalse();
        assertThat(connectFrom("192.0.2.2").isOpen()).isFalse();
        assertThat(connectFrom("192.0.2.3").isOpen()).isTrue();
        assertThat(other.isOpen()).isTrue();
    }

    private EmbeddedChannel connectFrom(String host) {
        EmbeddedChannel channel = new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(host, 1);
            }
        };
        limits.add(channel);
        return channel;
    }
}
