package dev.rumor.protocol.routing;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.links.Links;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Tries the members that can be the parent of this node, two at a time, and remembers those that have failed.
///
/// A timeout causes a new handshake, which makes an overloaded cluster still slower. All times therefore double with
/// each timeout, and shrink again after a quiet time.
@NullMarked
final class Candidates {

    /// How long a connection can take, and how long a parent can be silent.
    private static final long TIMEOUT_NANOS = Duration.ofSeconds(1).toNanos();

    /// How long a connection can take if this node has a parent.
    private static final long SLOW_NANOS = Duration.ofSeconds(5).toNanos();

    private static final int MAX_PATIENCE = 4;

    /// A failed candidate is tried again after this time, or after two timeouts if this node needs a link.
    private static final long RETRY_NANOS = Duration.ofSeconds(30).toNanos();

    private final Context context;
    private final Links links;

    private List<String> preferences = List.of();

    /// The candidates to which the host connects, and until when this can take.
    private final Map<String, Long> dialled = new LinkedHashMap<>();

    /// The candidates that could not be reached, and when to try them again.
    private final Map<String, Long> failed = new LinkedHashMap<>();

    private int patience = 1;
    private long patienceChangedAt;

    Candidates(Context context, Links links) {
        this.context = context;
        this.links = links;
    }

    /// @param names see [Ranking#candidates]
    void prefer(List<String> names) {
        preferences = names;
    }

    /// Returns the two best candidates that have not failed. Their time to connect begins.
    ///
    /// @param isUrgent whether this node has no parent. Otherwise, a slow handshake is cheaper than another one
    List<String> best(boolean needsLink, boolean isUrgent) {
        failed.values().removeIf(until -> context.now() >= until);
        if (needsLink && failed.keySet().containsAll(preferences)) {
            failed.replaceAll((name, until) -> Math.min(until, context.now() + 2 * timeoutNanos()));
        }
        List<String> best =
                preferences.stream().filter(name -> !hasFailed(name)).limit(2).toList();
        dialled.keySet().retainAll(best);
        best.forEach(name -> dialled.merge(name, context.now() + (isUrgent ? timeoutNanos() : SLOW_NANOS), Math::min));
        return best;
    }

    /// This node cancels its dials. They have not failed, so the next search tries the same candidates.
    List<String> none() {
        dialled.clear();
        return List.of();
    }

    /// The link has ended. The member probably restarts, or the next link works.
    void lost(String name) {
        dialled.remove(name);
        failed.put(name, context.now() + timeoutNanos());
    }

    void timedOut(String name) {
        dialled.remove(name);
        failed.put(name, context.now() + RETRY_NANOS);
        if (context.now() >= patienceChangedAt + timeoutNanos()) {
            patience = Math.min(MAX_PATIENCE, 2 * patience);
            patienceChangedAt = context.now();
        }
    }

    /// A member that has returned deserves a new attempt at once.
    void forgive(String name) {
        failed.remove(name);
    }

    boolean hasFailed(String name) {
        return failed.containsKey(name);
    }

    long timeoutNanos() {
        return patience * TIMEOUT_NANOS;
    }

    /// @param lateNanos a late node has slow handshakes, so this time does not count
    void expire(long lateNanos) {
        if (patience > 1 && context.now() >= patienceChangedAt + RETRY_NANOS) {
            patience /= 2;
            patienceChangedAt = context.now();
        }
        dialled.replaceAll((name, until) -> links.to(name) != null ? context.now() + SLOW_NANOS : until + lateNanos);
        for (Map.Entry<String, Long> each : List.copyOf(dialled.entrySet())) {
            if (context.now() >= each.getValue()) {
                timedOut(each.getKey());
            }
        }
    }
}
