package dev.rumor.client;

import com.google.protobuf.ByteString;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.WatchReply;
import org.jspecify.annotations.NullMarked;

/// The replies of a [FakeDaemon] to a watch. The values have no lifetime and no attributes.
@NullMarked
public final class WatchReplies {

    private WatchReplies() {}

    public static ClientReply.Builder of(KeyEvent... events) {
        WatchReply.Builder watch = WatchReply.newBuilder();
        for (KeyEvent each : events) {
            if (each instanceof KeyEvent.Changed changed) {
                fill(watch.addEventsBuilder().getValueBuilder(), changed.value());
            } else if (each instanceof KeyEvent.Conflict conflict) {
                var event = watch.addEventsBuilder();
                fill(event.getValueBuilder(), conflict.winner());
                fill(event.getLostBuilder(), conflict.lost());
            } else if (each instanceof KeyEvent.Live live) {
                watch.setCursor(live.cursor());
            } else if (each instanceof KeyEvent.Reset) {
                watch.setReset(true);
            } else {
                throw new IllegalArgumentException("the fake daemon cannot send " + each);
            }
        }
        return ClientReply.newBuilder().setWatch(watch);
    }

    /// The reply that ends the watch.
    public static ClientReply.Builder last(KeyEvent... events) {
        ClientReply.Builder reply = of(events);
        reply.getWatchBuilder().setEnd(true);
        return reply;
    }

    private static void fill(dev.rumor.proto.client.v2.KeyValue.Builder sent, KeyValue value) {
        sent.setKey(value.key()).setTimeMs(value.time().toEpochMilli());
        sent.setOrigin(value.id().origin()).setNumber(value.id().number());
        if (value.value() != null) {
            sent.setValue(ByteString.copyFrom(value.value()));
        }
    }
}
