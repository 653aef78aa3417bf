package dev.rumor.state.rollout;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.cluster.ClusterClock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// The soak time of this member, and its contact with the cluster during that time.
///
/// A connection looks intact for some seconds after the network has failed. The soak therefore ends only when other
/// members have answered a request that this member has sent after the soak time.
@NullMarked
final class RolloutSoak {

    private static final long PROBE_NANOS = Duration.ofSeconds(2).toNanos();
    static final long ANSWER_NANOS = Duration.ofSeconds(20).toNanos();

    /// The members of a stage report one after the other, 500 in a second.
    private static final long SPREAD_NANOS = Duration.ofMillis(2).toNanos();

    /// A larger cluster can be a tree, in which the number of connections changes without a failure.
    private final int maxMesh;

    /// After a start, both ends dial, so the first link can close before its replacement opens.
    private final long linksSettleNanos;

    private final ClusterClock clock;
    private final long durationNanos;
    private long beganNanos;
    private boolean isInterrupted;
    private final List<Origin> presentBefore;
    private int neededPeers;

    /// The members of [#presentBefore] that have announced their stop, or have left.
    private int excused;

    private boolean haveAllLeft;
    private boolean hasLostMajority;
    private long nextProbe;
    private long firstProbe = Long.MAX_VALUE;

    RolloutSoak(Rollout rollout, ClusterClock clock, ReplicaContext context, long readyNanos) {
        Status status = context.status();
        this.maxMesh = context.maxMesh();
        this.linksSettleNanos = readyNanos + PROBE_NANOS;
        this.clock = clock;
        this.presentBefore = List.copyOf(Rollout.presentMembers(status));
        this.neededPeers = status.members().size() > maxMesh ? 1 : Math.ceilDiv(clock.linkedMembers(), 2);
        this.durationNanos =
                rollout.definition.soak().toNanos() + (rollout.position(status.origin()) + 1) * SPREAD_NANOS;
        restart(context.nanos());
    }

    void restart(long nanos) {
        beganNanos = nanos;
        nextProbe = nanos + durationNanos;
        firstProbe = Long.MAX_VALUE;
    }

    /// A reload has made a check fail. The time for its recovery begins when that reload has ended.
    void interrupt(long nanos) {
        isInterrupted = true;
        restart(nanos);
    }

    /// Later reloads do not count, because a job that follows instances can reload all the time.
    void followReload(long nanos, boolean isReloading) {
        if (isInterrupted) {
            isInterrupted = isReloading;
            restart(nanos);
        }
    }

    boolean isLate(long nanos) {
        return nanos - beganNanos >= durationNanos + RolloutTally.GRACE_NANOS;
    }

    long beganNanos() {
        return beganNanos;
    }

    long alarm() {
        return nextProbe;
    }

    /// Members that have left the cluster are not missing. After other removals, one must still answer, because a
    /// member that is cut off can evict all others.
    void membersChanged(Status status, Predicate<Origin> hasLeft) {
        Set<Origin> stopped = new TreeSet<>();
        status.members().stream()
                .map(MemberStatus::member)
                .filter(each -> each.details().has(Details.STOPPED))
                .forEach(each -> stopped.add(each.origin()));
        stopped.removeIf(each -> each.equals(status.origin()));
        excused = (int)
                presentBefore.stream().filter(hasLeft.or(stopped::contains)).count();
        haveAllLeft = excused > 0 && presentBefore.stream().allMatch(hasLeft.or(each -> each.equals(status.origin())));
        int members = status.members().size();
        neededPeers = Math.min(neededPeers, members > maxMesh ? 1 : Math.max(1, members / 2));
        hasLostMajority = 2 * Rollout.presentMembers(status).size() < Math.min(presentBefore.size() - excused, members);
    }

    /// Peers that restart are no loss of contact, but only an answer shows that the network still works.
    private int neededNow() {
        return haveAllLeft ? 0 : Math.max(neededLinks(), Math.min(neededPeers, 1));
    }

    private int neededLinks() {
        return excused == 0 ? neededPeers : Math.min(neededPeers, (presentBefore.size() - excused) / 2);
    }

    boolean hasLostContact(long nanos) {
        return hasLostMajority
                || nanos >= linksSettleNanos && clock.linkedMembers() < neededLinks()
                || nanos - ANSWER_NANOS >= firstProbe && !isComplete();
    }

    /// @param areGatesPassing a command that is still applying the values can cut the member off later
    void proceed(long nanos, boolean areGatesPassing) {
        if (!areGatesPassing) {
            firstProbe = Long.MAX_VALUE;
        } else if (nanos >= nextProbe) {
            firstProbe = Math.min(firstProbe, nanos);
            nextProbe = nanos + PROBE_NANOS;
            clock.probe();
        }
    }

    boolean isComplete() {
        return firstProbe != Long.MAX_VALUE && clock.answersSince(firstProbe) >= neededNow();
    }
}
