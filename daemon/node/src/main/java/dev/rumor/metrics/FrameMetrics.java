package dev.rumor.metrics;

import dev.rumor.protocol.message.Message;
import dev.rumor.wire.Reply;
import dev.rumor.wire.Request;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/// Counts frames and their bytes by direction and type. The types are the permitted subclasses of the sealed
/// message interfaces, so new types are counted automatically.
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
    private final Map<Class<?>, FrameCounter> requestsReceived;
    private final Map<Class<?>, FrameCounter> repliesSent;

    FrameMetrics(MeterFactory meters) {
        messagesReceived = counters(meters, Message.class, "peer", "in");
        messagesSent = counters(meters, Message.class, "peer", "out");
        requestsReceived = counters(meters, Request.class, "client", "in");
        repliesSent = counters(meters, Reply.class, "client", "out");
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

    private static Map<Class<?>, FrameCounter> counters(
            MeterFactory meters, Class<?> sealedType, String party, String direction) {
        Map<Class<?>, FrameCounter> counters = new HashMap<>();
        for (Class<?> type : sealedType.getPermittedSubclasses()) {
            String[] tags = {"party", party, "direction", direction, "kind", snakeCase(type.getSimpleName())};
            EventCounter bytes = new EventCounter();
            meters.counter(
                    "frame",
                    "bytes",
                    "Bytes of the messages exchanged with peers and clients, by kind, including length prefixes.",
                    bytes,
                    tags);
            EventCounter frames = meters.counter("frames", "Messages exchanged with peers and clients, by kind.", tags);
            counters.put(type, new FrameCounter(frames, bytes));
        }
        return counters;
    }

    private static String snakeCase(String name) {
        return name.replaceAll("(?<=[a-z])(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
    }

    void messageReceived(Message message, int bytes) {
        messagesReceived.get(message.getClass()).add(1, bytes);
    }

    void messageSent(Message message, int bytes, int links) {
        messagesSent.get(message.getClass()).add(links, bytes);
    }

    void requestReceived(Request request, int bytes) {
        requestsReceived.get(request.getClass()).add(1, bytes);
    }

    void replySent(Reply reply, int bytes) {
        repliesSent.get(reply.getClass()).add(1, bytes);
    }
}
