package dev.rumor.protocol.routing;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.members.Membership;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Delays the connections of the tree while the whole fleet starts.
///
/// The links of the failure detector spread their handshakes evenly, and detours on them already form a tree. The
/// links to parents meet at a few members, and would only delay the others.
@NullMarked
final class FleetStart {

    /// A single member that starts reaches the others within this time.
    private static final long QUICK_NANOS = Duration.ofSeconds(3).toNanos();

    /// The rest of the fleet may not start at all.
    private static final long PAUSE_NANOS = Duration.ofSeconds(10).toNanos();

    /// An overloaded fleet makes long pauses while its first members find each other.
    private static final long MINORITY_PAUSE_NANOS = Duration.ofSeconds(30).toNanos();

    /// After a slow start, the members spread their connections over this time.
    private static final long SPREAD_NANOS = Duration.ofSeconds(10).toNanos();

    private final Context context;
    private final Settings settings;
    private final Membership membership;
    private final Paths paths;
    private final long begin;

    private int mostReached;
    private long grownAt;
    private long overAt = Context.NEVER;

    FleetStart(Context context, Settings settings, Membership membership, Paths paths) {
        this.context = context;
        this.settings = settings;
        this.membership = membership;
        this.paths = paths;
        this.begin = context.now();
        this.grownAt = begin;
    }

    boolean isOver() {
        if (overAt == Context.NEVER) {
            overAt = findEnd();
        }
        return context.now() >= overAt;
    }

    private long findEnd() {
        long now = context.now();
        if (now < begin + QUICK_NANOS && 2 * paths.reachable() > membership.memberCount()) {
            return now;
        }
        if (paths.reachable() > mostReached) {
            mostReached = paths.reachable();
            grownAt = now;
        }
        long pause = 2 * mostReached > membership.memberCount() ? PAUSE_NANOS : MINORITY_PAUSE_NANOS;
        boolean isComplete = mostReached >= membership.memberCount() || mostReached > 1 && now >= grownAt + pause;
        boolean canConnect = isComplete && !paths.isOverloaded();
        return canConnect ? now + Math.floorMod(Hash.of(settings.name()), SPREAD_NANOS) : Context.NEVER;
    }
}
