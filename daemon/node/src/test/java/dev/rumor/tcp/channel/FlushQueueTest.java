package dev.rumor.tcp.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class FlushQueueTest {

    @Test
    void aChannelIsFlushedOncePerIteration() {
        Counter counter = new Counter();
        EmbeddedChannel channel = new EmbeddedChannel(counter);
        FlushQueue flush = new FlushQueue(channel.eventLoop());
        for (int k = 0; k < 10; k++) {
            flush.add(channel);
        }
        assertThat(counter.flushes).isZero();
        channel.runPendingTasks();
        assertThat(counter.flushes).isEqualTo(1);
        flush.add(channel);
        channel.runPendingTasks();
        assertThat(counter.flushes).isEqualTo(2);
        channel.finishAndReleaseAll();
    }

    private static final class Counter extends ChannelOutboundHandlerAdapter {
        private int flushes;

        @Override
        public void flush(ChannelHandlerContext context) {
            flushes++;
            context.flush();
        }
    }
}
