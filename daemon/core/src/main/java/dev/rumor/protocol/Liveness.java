package dev.rumor.protocol;

import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.protocol.liveness.Connectivity;
import dev.rumor.protocol.liveness.Observations;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Knows which members this node can reach. Chooses the [AbsenceDetection] that the cluster version allows.
@NullMarked
final class Liveness implements Timed {

    private final Settings settings;
    private final Membership membership;
    private final Links links;
    private final Paths paths;
    private final HeartbeatDetection heartbeats;

    /// Changes at most once, to [#heartbeats].
    private AbsenceDetection current;

    private boolean hasStarted;

    Liveness(
            Context context,
            Settings settings,
            RandomGenerator random,
            Membership membership,
            Links links,
            Routing routes,
            Paths paths) {
        this.settings = settings;
        this.membership = membership;
        this.links = links;
        this.paths = paths;
        this.heartbeats = new HeartbeatDetection(context, settings, random, membership, links, routes, paths);
        this.current = new AnnouncedAbsences(context, membership, links, routes);
    }

    private static boolean allowsHeartbeats(ClusterVersion version) {
        return !version.isBefore(ClusterVersion.V0_4);
    }

    /// Call this after the member list was loaded.
    void start(List<Entry> entries) {
        hasStarted = true;
        heartbeats.start(entries);
    }

    /// See [HeartbeatDetection#connectEarly].
    void connectEarly(ClusterVersion version, Origin self) {
        if (allowsHeartbeats(version)) {
            heartbeats.connectEarly(self);
        }
    }

    /// Follows the cluster version and the origin, and does the work that an event has caused.
    ///
    /// @param self null while the directory has no origin
    void finish(ClusterVersion version, @Nullable Origin self) {
        if (!settings.hasConnections()) {
            return;
        }
        if (current != heartbeats && allowsHeartbeats(version)) {
            current = heartbeats;
            heartbeats.takeOver();
        }
        current.finish(self);
    }

    @Override
    public long alarm() {
        return current.alarm();
    }

    // --- links

    void linked(Link link) {
        current.linked(link);
    }

    void unlinked(Link link) {
        current.unlinked(link);
    }

    void disconnected(Link link) {
        current.disconnected(link);
    }

    void visitFailed(Member member) {
        current.visitFailed(member);
    }

    // --- events for the failure detector, which need not run yet

    /// Call this before each event.
    void checkClock(boolean isAlarm) {
        heartbeats.checkClock(isAlarm);
    }

    void membersChanged() {
        membership.verdicts().forgetRemovedMembers();
        heartbeats.membersChanged();
    }

    void received(Link link, Message.Heartbeat heartbeat) {
        heartbeats.received(link, heartbeat);
    }

    void received(Link link, Message.Reports reports) {
        heartbeats.received(link, reports);
    }

    void announce(HealthNotice notice) {
        heartbeats.announce(notice);
    }

    void stop(boolean isHostStopping) {
        heartbeats.stop(isHostStopping);
    }

    // --- queries

    /// Whether this node has evidence that a path leads to the member at the moment.
    boolean isReached(Member member) {
        return paths.isReached(member.origin());
    }

    boolean isOverloaded() {
        return paths.isOverloaded();
    }

    /// Whether a client that waits for all members also waits for this one. A joining member that is connected
    /// counts, even while it remains absent because it flaps.
    boolean isAwaited(Member member) {
        Link link = links.to(member.name());
        boolean isPresent = !membership.isAbsent(member) || link != null && link.isTo(member.origin());
        return member.isActive() || isPresent && !member.details().has(Details.TOO_SMALL);
    }

    boolean isKnown() {
        return hasStarted && current.isInformed();
    }

    /// The members with which this node cannot exchange messages, neither directly nor through others. They need
    /// not be absent yet.
    List<Member> unreachable() {
        return current.unreachable();
    }

    Observations observations(Origin member) {
        return heartbeats.observations(member);
    }

    Connectivity connectivity() {
        return heartbeats.connectivity();
    }
}
