package dev.rumor.http;

import io.netty.channel.Channel;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Limits the memory that connections occupy together. Above the limit, it closes the connections with the oldest
/// data. A single connection may exceed the limit.
///
/// Used on the HTTP event loop only.
@NullMarked
final class ByteBudget {

    /// Less data is not counted, because the connection limit already allows for it.
    private static final int MIN_SHARED_BYTES = 1 << 10;

    private static final class Usage {
        private long ownBytes;
        private @Nullable Object shared;
        private long sharedBytes;
    }

    private final long limit;
    private final Runnable onClose;
    private final SequencedMap<Channel, Usage> usages = new LinkedHashMap<>();
    private final Map<Object, Integer> holders = new IdentityHashMap<>();
    private long total;

    ByteBudget(long limit, Runnable onClose) {
        this.limit = limit;
        this.onClose = onClose;
    }

    /// Sets the size of the data that only this connection has.
    void set(Channel channel, long bytes) {
        Usage usage = touch(channel);
        total += bytes - usage.ownBytes;
        usage.ownBytes = bytes;
        if (bytes == 0 && usage.shared == null) {
            usages.remove(channel);
        }
        enforce();
    }

    /// Adds data that other connections can hold too. A connection holds one such object, until [#release].
    void hold(Channel channel, Object shared, long bytes) {
        if (bytes >= MIN_SHARED_BYTES) {
            Usage usage = touch(channel);
            usage.shared = shared;
            usage.sharedBytes = bytes;
            total += holders.merge(shared, 1, Integer::sum) == 1 ? bytes : 0;
            enforce();
        }
    }

    void release(Channel channel) {
        Usage usage = usages.remove(channel);
        if (usage == null) {
            return;
        }
        total -= usage.ownBytes;
        if (usage.shared != null
                && holders.computeIfPresent(usage.shared, (data, count) -> count == 1 ? null : count - 1) == null) {
            total -= usage.sharedBytes;
        }
    }

    private Usage touch(Channel channel) {
        Usage known = usages.get(channel);
        Usage usage = known == null ? new Usage() : known;
        usages.putLast(channel, usage);
        return usage;
    }

    private void enforce() {
        while (total > limit && usages.size() > 1) {
            Channel oldest = usages.firstEntry().getKey();
            release(oldest);
            onClose.run();
            oldest.close();
        }
    }
}
