package dev.rumor.metrics;

import dev.rumor.protocol.message.Message;
import dev.rumor.wire.clients.FrameLabels;
import dev.rumor.wire.clients.Reply;
import dev.rumor.wire.clients.Request;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/// Counts frames and their bytes by direction and kind. The kinds are the permitted subclasses of [Message] for peers,
/// and the [FrameLabels] for clients.
final class FrameMetrics {

    private record FrameCounter(EventCounter frames, EventCounter bytes) {
        private void add(int frameCount, int frameBytes) {
            frames.add(frameCount);
            bytes.add((long) frameBytes * frameCount);
        }
    }

    final EventCounter fromOtherZones;
    final EventCounter toOtherZones;

    private final Map<Class<?>, FrameCounter> messagesReceived;
    private final Map<Class<?>, FrameCounter> messagesSent;
    private final Map<String, FrameCounter> requestsReceived;
    private final Map<String, FrameCounter> repliesSent;

    FrameMetrics(MeterFactory meters) {
        List<Class<?>> messages = List.of(Message.class.getPermittedSubclasses());
        messagesReceived = counters(meters, messages, FrameMetrics::label, "peer", "in");
        messagesSent = counters(meters, messages, FrameMetrics::label, "peer", "out");
        requestsReceived = counters(meters, FrameLabels.ofRequests(), label -> label, "client", "in");
        repliesSent = counters(meters, FrameLabels.ofReplies(), label -> label, "client", "out");
        fromOtherZones = crossZoneBytes(meters, "in");
        toOtherZones = crossZoneBytes(meters, "out");
    }

    /// The zone is not a label, because each peer could add any number of values.
    private static EventCounter crossZoneBytes(MeterFactory meters, String direction) {
        EventCounter bytes = new EventCounter();
        String description = "Bytes of the messages exchanged with members in other zones, including length prefixes.";
        meters.counter("cross.zone", "bytes", description, bytes, "direction", direction);
        return bytes;
    }

    private static <K> Map<K, FrameCounter> counters(
            MeterFactory meters, List<K> kinds, Function<K, String> label, String party, String direction) {
        Map<K, FrameCounter> counters = new HashMap<>();
        for (K kind : kinds) {
            String[] tags = {"party", party, "direction", direction, "kind", label.apply(kind)};
            EventCounter bytes = new EventCounter();
            meters.counter(
                    "frame",
                    "bytes",
                    "Bytes of the messages exchanged with peers and clients, by kind, including length prefixes.",
                    bytes,
                    tags);
            EventCounter frames = meters.counter("frames", "Messages exchanged with peers and clients, by kind.", tags);
            counters.put(kind, new FrameCounter(frames, bytes));
        }
        return counters;
    }

    private static String label(Class<?> message) {
        return message.getSimpleName().replaceAll("(?<=[a-z])(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
    }

    void messageReceived(Message message, int bytes) {
        messagesReceived.get(message.getClass()).add(1, bytes);
    }

    void messageSent(Message message, int bytes, int links) {
        messagesSent.get(message.getClass()).add(links, bytes);
    }

    void requestReceived(Request request, int bytes) {
        requestsReceived.get(FrameLabels.of(request)).add(1, bytes);
    }

    void replySent(Reply reply, int bytes) {
        repliesSent.get(FrameLabels.of(reply)).add(1, bytes);
    }
}
