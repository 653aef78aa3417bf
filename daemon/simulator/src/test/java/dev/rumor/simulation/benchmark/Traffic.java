package dev.rumor.simulation.benchmark;

import dev.rumor.protocol.message.Message;
import java.util.Arrays;
import java.util.List;

/// The messages that one member has sent or received, by type.
public final class Traffic {

    static final List<Class<?>> TYPES = List.of(Message.class.getPermittedSubclasses());

    private static final ClassValue<Integer> INDEXES = new ClassValue<>() {
        @Override
        protected Integer computeValue(Class<?> type) {
            return TYPES.indexOf(type);
        }
    };

    private final long[] messages = new long[TYPES.size()];
    private final long[] bytes = new long[TYPES.size()];

    void add(Message message, int size) {
        int index = INDEXES.get(message.getClass());
        messages[index]++;
        bytes[index] += size;
    }

    Traffic copy() {
        Traffic copy = new Traffic();
        System.arraycopy(messages, 0, copy.messages, 0, messages.length);
        System.arraycopy(bytes, 0, copy.bytes, 0, bytes.length);
        return copy;
    }

    public long messages() {
        return Arrays.stream(messages).sum();
    }

    public long messages(Class<?> type) {
        return messages[INDEXES.get(type)];
    }

    public long bytes() {
        return Arrays.stream(bytes).sum();
    }

    public long bytes(Class<?> type) {
        return bytes[INDEXES.get(type)];
    }
}
