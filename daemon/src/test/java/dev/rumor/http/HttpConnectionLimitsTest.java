package dev.rumor.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HttpConnectionLimitsTest {

    private static final ApiResponse.Full LARGE = ApiResponse.text("x".repeat(150));

    private final List<HttpDropReason> drops = new ArrayList<>();
    private final Map<Channel, HttpConnectionLimits.Slot> slots = new HashMap<>();
    private final HttpConnectionLimits limits = new HttpConnectionLimits(new HttpLimits(10, 2, 200), drops::add);

    /// Opens a connection whose client does not read.
    private EmbeddedChannel openChannel() {
        EmbeddedChannel channel = new EmbeddedChannel(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
                ReferenceCountUtil.release(message);
            }
        });
        slots.put(channel, limits.add(channel));
        return channel;
    }

    private void respond(EmbeddedChannel channel, ApiResponse.Full response) {
        limits.unsent().set(channel, response.body().length);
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
        assertThat(slots.get(first).tryStartRequest()).isTrue();
        for (int k = 1; k < 8; k++) {
            assertThat(slots.get(openChannel()).tryStartRequest()).isTrue();
        }
        EmbeddedChannel last = openChannel();
        assertThat(slots.get(last).tryStartRequest()).isFalse();
        slots.get(first).markIdle();
        assertThat(slots.get(last).tryStartRequest()).isTrue();
    }

    @Test
    void sharedDataCountsOnce() {
        ByteBudget budget = new ByteBudget(3_000, () -> {});
        Object batch = new Object();
        List<EmbeddedChannel> holders = List.of(openChannel(), openChannel());
        holders.forEach(each -> budget.hold(each, batch, 2_000));
        assertThat(holders).allMatch(Channel::isOpen);
        EmbeddedChannel other = openChannel();
        budget.hold(other, new Object(), 2_000);
        assertThat(holders).noneMatch(Channel::isOpen);
        assertThat(other.isOpen()).isTrue();
    }

    @Test
    void theDefaultsFitTheHeapAndTheFileLimit() {
        int connections = HttpLimits.defaultConnections(1 << 20, 4L << 30, true);
        assertThat(connections / 2).as("the share of one host").isGreaterThanOrEqualTo(10_000);
        assertThat(HttpLimits.defaultStreams(connections)).isGreaterThanOrEqualTo(10_000);
        assertThat(HttpLimits.defaultConnections(1024, 4L << 30, false)).isEqualTo(768);
        assertThat(HttpLimits.defaultConnections(1 << 20, 48 << 20, false)).isEqualTo(1024);
    }

    @Test
    void anotherHostCanUseOnlyHalfOfTheConnections() {
        EmbeddedChannel other = connectFrom("192.0.2.1");
        EmbeddedChannel idle = connectFrom("192.0.2.2");
        for (int k = 0; k < 5; k++) {
            slots.get(connectFrom("192.0.2.2")).markBusy();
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
        slots.put(channel, limits.add(channel));
        return channel;
    }
}
