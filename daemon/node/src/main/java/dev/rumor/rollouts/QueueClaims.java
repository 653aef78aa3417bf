package dev.rumor.rollouts;

import dev.rumor.wire.questions.DeployQueueCodec.Claim;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// The deployments that this member is starting. Each one is noted here before it asks the members, so of two
/// concurrent ones, at least one finds the other.
@NullMarked
final class QueueClaims {

    /// A member whose disk hangs must not block the deployments of the others for longer.
    static final Duration MAX_HOLD = Duration.ofSeconds(30);

    private final LongSupplier clock;
    private final Set<Claim> asking = new HashSet<>();

    /// When each claim has got the first place of the deploy queue.
    private final Map<Claim, Long> held = new HashMap<>();

    /// @param clock monotonic nanoseconds
    QueueClaims(LongSupplier clock) {
        this.clock = clock;
    }

    void add(Claim claim) {
        asking.add(claim);
    }

    /// Returns whether the claim may go first. The own claims that it passes have to ask again.
    boolean admit(Claim other) {
        if (held.keySet().stream().anyMatch(own -> isHeld(own) && compete(own, other))
                || asking.stream().anyMatch(own -> compete(own, other) && own.ticket() < other.ticket())) {
            return false;
        }
        asking.removeIf(own -> compete(own, other));
        return true;
    }

    private static boolean compete(Claim one, Claim other) {
        return !one.equals(other)
                && (one.prefix().startsWith(other.prefix()) || other.prefix().startsWith(one.prefix()));
    }

    /// Call this when the members have admitted the claim. Returns false if another one has passed it.
    boolean hold(Claim claim) {
        boolean isFirst = asking.remove(claim);
        if (isFirst) {
            held.put(claim, clock.getAsLong());
        }
        return isFirst;
    }

    boolean isHeld(Claim claim) {
        Long since = held.get(claim);
        return since != null && clock.getAsLong() - since < MAX_HOLD.toNanos();
    }

    void remove(Claim claim) {
        asking.remove(claim);
        held.remove(claim);
    }
}
