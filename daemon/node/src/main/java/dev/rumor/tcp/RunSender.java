package dev.rumor.tcp;

import dev.rumor.host.feature.FeatureHost;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.tcp.channel.Channels;
import dev.rumor.tcp.peers.KeyPacing;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Reads records from the store, and sends them to peers. Call the methods on the event loop.
@NullMarked
final class RunSender {

    private final FeatureHost host;
    private final Channels channels;
    private final KeyPacing pacing;

    RunSender(FeatureHost host, Channels channels, KeyPacing pacing) {
        this.host = host;
        this.channels = channels;
        this.pacing = pacing;
    }

    /// New records go to the peers before the tasks that pass them to local subscribers.
    void scheduleFlush(List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.SendRuns) {
                channels.flushQueue().schedule();
            }
        }
    }

    /// Reports the runs as sent when they are in the send buffers. If a buffer is full, the node gets
    /// [Event.SendBufferFull] first, and sends no more.
    void send(Effect.SendRuns send) {
        host.store()
                .read(
                        send.origin(),
                        send.after().number(),
                        send.upTo().number(),
                        send.maxBytes(),
                        runs -> send(send, runs));
    }

    private void send(Effect.SendRuns send, List<Run> runs) {
        if (runs.isEmpty()) {
            host.tryPost(() -> host.handle(new Event.NotSent(send.reference())));
        } else {
            host.send(send.links(), new Message.Runs(send.delivery(), runs));
            Event sent = new Event.Sent(send.reference(), runs.getLast().end());
            // Until this event, the node collects new runs for the next message.
            long pause = pacing.sent(send, runs, host.now());
            if (pause > 0) {
                host.loop().schedule(() -> host.handle(sent), pause, TimeUnit.NANOSECONDS);
            } else {
                host.tryPost(() -> host.handle(sent));
            }
        }
    }
}
