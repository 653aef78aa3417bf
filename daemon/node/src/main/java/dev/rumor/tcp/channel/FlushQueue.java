package dev.rumor.tcp.channel;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.LinkedHashSet;
import java.util.Set;

/// Flushes each channel once at the end of an event loop iteration. All messages of an iteration then share a
/// system call, which is the most expensive part of sending. A single message is not delayed.
public final class FlushQueue {

    private final EventLoop loop;
    private final Set<Channel> channels = new LinkedHashSet<>();

    private boolean isScheduled;

    FlushQueue(EventLoop loop) {
        this.loop = loop;
    }

    /// The event loop first reads from all channels that have data, and then runs its tasks.
    public void add(Channel channel) {
        schedule();
        channels.add(channel);
    }

    /// The next flush precedes all tasks that are added after this call.
    public void schedule() {
        if (!isScheduled) {
            isScheduled = true;
            loop.execute(this::flush);
        }
    }

    private void flush() {
        Channel[] written = channels.toArray(Channel[]::new);
        channels.clear();
        isScheduled = false;
        for (Channel each : written) {
            each.flush();
        }
    }
}
