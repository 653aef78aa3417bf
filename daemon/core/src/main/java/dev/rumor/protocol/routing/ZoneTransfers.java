package dev.rumor.protocol.routing;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Knows whether records are crossing a slow link between two zones. The members behind this link see the records in
/// the vectors of other zones long before they arrive, and each of them would fetch a copy of its own.
@NullMarked
public final class ZoneTransfers {

    /// How long records usually take to arrive from another zone, including a change of their way.
    public static final long PATIENCE_NANOS = Duration.ofSeconds(2).toNanos();

    /// A transfer is slow after this time, and causes a notice each time that it passes again.
    private static final long NOTICE_NANOS = Duration.ofMillis(500).toNanos();

    /// How long a zone usually takes to catch up.
    private static final long CATCH_UP_NANOS = Duration.ofSeconds(30).toNanos();

    private final Context context;
    private final Paths paths;
    private final Routing routes;

    private long busyUntil = Long.MIN_VALUE;
    private long nextNotice = Long.MIN_VALUE;

    public ZoneTransfers(Context context, Paths paths, Routing routes) {
        this.context = context;
        this.paths = paths;
        this.routes = routes;
    }

    /// A part of a message has arrived.
    public void receiving(Link link) {
        if (context.now() - link.partsSince() >= NOTICE_NANOS && paths.isInOtherZone(link.origin())) {
            busy(link, true);
        }
    }

    /// The peer has sent a notice. Only a tree passes it on, because the links of a mesh form cycles.
    public void noticed(Link link) {
        busy(link, routes.isForwarding());
    }

    private void busy(Link from, boolean isPassedOn) {
        busyUntil = context.now() + PATIENCE_NANOS;
        if (isPassedOn && context.now() >= nextNotice) {
            nextNotice = context.now() + NOTICE_NANOS;
            context.send(
                    routes.forwardLinks().stream().filter(each -> each != from).toList(), new Message.InTransit());
        }
    }

    /// The links of a tree change while a zone catches up, and would carry the old records back to their own zone.
    /// A wrong clock makes each record seem old, so the rule applies only shortly after a change of the link.
    ///
    /// The zone lacks a record whose origin was cut off from it. A peer that has it offers it after the change.
    public boolean wouldReturn(Run run, Link link, boolean isOffered) {
        long ageMillis = context.wallMillis() - (run.clock() >>> Run.CLOCK_COUNTER_BITS);
        return routes.isForwarding()
                && context.now() < link.route().changedAt() + (isOffered ? CATCH_UP_NANOS : PATIENCE_NANOS)
                && ageMillis > PATIENCE_NANOS / 1_000_000
                && paths.leadsIntoZoneOf(link, run.origin());
    }

    public boolean isBusy() {
        return context.now() < busyUntil;
    }

    public boolean crossesZones(Link link) {
        return paths.isInOtherZone(link.origin());
    }
}
