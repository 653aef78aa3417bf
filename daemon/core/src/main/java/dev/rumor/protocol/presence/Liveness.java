package dev.rumor.protocol.presence;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.routing.Paths;
import dev.rumor.protocol.routing.Routing;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Knows which members this node can reach.
@NullMarked
public final class Liveness implements Timed {

    private final Membership membership;
    private final Links links;
    private final Paths paths;
    private final HeartbeatDetection heartbeats;

    /// Unless this is [#heartbeats], their detector never starts.
    private final AbsenceDetection detection;

    private boolean hasStarted;

    /// @param oracle null except in a simulation without the failure detector
    public Liveness(
            Context context,
            Settings settings,
            RandomGenerator random,
            Membership membership,
            Links links,
            Routing routes,
            Paths paths,
            @Nullable FailureOracle oracle) {
        this.membership = membership;
        this.links = links;
        this.paths = paths;
        this.heartbeats = new HeartbeatDetection(context, settings, random, membership, links, routes, paths);
        if (!settings.hasConnections()) {
            this.detection = new NoDetection();
        } else {
            this.detection = oracle == null ? heartbeats : new OracleDetection(oracle, membership, routes, paths);
        }
    }

    /// Call this after the member list was loaded.
    public void start(List<Entry> entries) {
        hasStarted = true;
        heartbeats.start(entries);
    }

    /// See [HeartbeatDetection#connectEarly].
    public void connectEarly(Origin self) {
        detection.connectEarly(self);
    }

    /// Follows the origin, and does the work that an event has caused.
    ///
    /// @param self null while the directory has no origin
    public void finish(@Nullable Origin self) {
        detection.finish(self);
    }

    @Override
    public long alarm() {
        return detection.alarm();
    }

    // --- links

    public void linked(Link link) {
        detection.linked(link);
    }

    public void unlinked(Link link) {
        detection.unlinked(link);
    }

    /// Receives the events for the failure detector, which need not run yet, and has its evidence.
    public HeartbeatDetection heartbeats() {
        return heartbeats;
    }

    public void membersChanged() {
        membership.verdicts().forgetRemovedMembers();
        heartbeats.membersChanged();
    }

    // --- queries

    /// Whether this node has evidence that a path leads to the member at the moment.
    public boolean isReached(Member member) {
        return paths.isReached(member.origin());
    }

    public boolean isOverloaded() {
        return paths.isOverloaded();
    }

    /// Whether a client that waits for all members also waits for this one. A joining member that is connected
    /// counts, even while it remains absent because it flaps.
    public boolean isAwaited(Member member) {
        boolean isPresent = !membership.isAbsent(member) || links.to(member.origin()) != null;
        return member.isActive() || isPresent && !member.details().has(Details.TOO_SMALL);
    }

    public boolean isKnown() {
        return hasStarted && detection.isInformed();
    }

    /// The members with which this node cannot exchange messages, neither directly nor through others. They need
    /// not be absent yet.
    public List<Member> unreachable() {
        return detection.unreachable();
    }

    /// The unreachable members, except those with a link that carries data. A new link makes its member reachable
    /// only after a round trip. The member stores records before that, and a flood can fill a log in this time.
    public List<Member> cutOff() {
        return unreachable().stream().filter(member -> !hasLinkWithData(member)).toList();
    }

    private boolean hasLinkWithData(Member member) {
        Link link = links.to(member.origin());
        return link != null && heartbeats.carriesData(link);
    }
}
