package dev.rumor.state.cluster;

import dev.rumor.protocol.log.Run;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.apply.ReplicaEffect;
import dev.rumor.state.entry.KeyEntry;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// Reports that the node has forgotten deletions early, and the writes that may therefore have restored a key.
@NullMarked
public final class DeletionWarnings {

    /// The limit of the deletions is meant to suffice for this time.
    public static final Duration EXPECTED = Duration.ofDays(30);

    private static final Duration SHOWN = Duration.ofDays(1);

    /// The times are milliseconds since 1970, or 0.
    ///
    /// @param lateWrites their number since the last whole day without one
    /// @param lateMillis when the last one has arrived
    /// @param shortenedMillis when the limit has begun to drop deletions early
    public record Saved(long lateWrites, long lateMillis, long shortenedMillis) {
        public static final Saved NONE = new Saved(0, 0, 0);
    }

    private final ReplicaContext context;
    private final LongSupplier millis;
    private Saved saved;

    /// Whether the node is getting its first, emptied or lost map. It lacks old keys although nobody has deleted them.
    private boolean isFilling;

    public DeletionWarnings(ReplicaContext context, LongSupplier millis, Saved saved) {
        this.context = context;
        this.millis = millis;
        this.saved = saved;
        this.isFilling = context.map().versionVector().isEmpty();
    }

    public Saved saved() {
        return saved;
    }

    public boolean isFilling() {
        return isFilling;
    }

    public void startFilling() {
        isFilling = true;
    }

    public void finishFilling() {
        update();
        isFilling = false;
    }

    /// Call this after each change of the map.
    public void reportLateWrites() {
        for (KeyEntry write : context.map().takeLateWrites()) {
            if (!isFilling) {
                context.emit(new ReplicaEffect.LateWrite(write.id(), write.key()));
                context.history().markLate(write);
                saved = new Saved(recentLateWrites() + 1, millis.getAsLong(), saved.shortenedMillis());
            }
        }
    }

    /// Call this every few seconds. After one mass deletion, each further one displaces a young deletion for a month.
    /// So only the beginning counts, and a member that joins later does not repeat the warning.
    public void update() {
        boolean isShort = remembered().compareTo(EXPECTED) < 0;
        if (isShort && saved.shortenedMillis() == 0) {
            setShortened(millis.getAsLong() - (isFilling ? EXPECTED.toMillis() : 0));
        } else if (!isShort && !isWithin(EXPECTED, saved.shortenedMillis())) {
            setShortened(0);
        }
    }

    private void setShortened(long time) {
        saved = new Saved(saved.lateWrites(), saved.lateMillis(), time);
    }

    /// 0 if the last one has arrived more than a day ago.
    public long recentLateWrites() {
        return isWithin(SHOWN, saved.lateMillis()) ? saved.lateWrites() : 0;
    }

    public boolean isRecentlyShortened() {
        return isWithin(SHOWN, saved.shortenedMillis());
    }

    /// For how long the limit lets the node remember the deletions of clients; at most [#EXPECTED].
    public Duration remembered() {
        long dropped = context.map().deletions().droppedAtLimit() >>> Run.CLOCK_COUNTER_BITS;
        return dropped == 0
                ? EXPECTED
                : Duration.ofMillis(Math.clamp(millis.getAsLong() - dropped, 0, EXPECTED.toMillis()));
    }

    /// A clock that was far ahead must not prolong a warning.
    private boolean isWithin(Duration span, long time) {
        return time != 0 && Math.abs(millis.getAsLong() - time) < span.toMillis();
    }
}
