package dev.rumor.state.cluster;

import dev.rumor.protocol.log.Run;
import dev.rumor.state.apply.LocalWrites;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.map.ExpiryTime;
import dev.rumor.state.sync.SyncMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The time at which values expire: the median of the clocks of this node and of the connected members. A wrong
/// clock therefore neither shortens nor extends a lifetime.
///
/// If the clocks form two equal groups, nobody knows which is right, and a jump would end values early. A node then
/// keeps its time, and a new node takes that of its cluster.
///
/// A node measures each clock with a request and its answer (Cristian, "Probabilistic Clock Synchronization",
/// 1989).
///
/// The clock can be set while the node is stopped. After a restart, the time is therefore *unconfirmed* until a
/// member agrees with it. Such a time only hides the stored values, because a deletion would spread to all
/// members.
///
/// The timestamps of writes come from the same time, see [#writeMillis].
@NullMarked
public final class ClusterClock {

    /// Smaller differences are ignored, because the delay of the messages can cause them.
    private static final long TOLERANCE_MILLIS = 1_000;

    /// From this difference on, a clock counts as wrong.
    public static final long WARN_MILLIS = 5_000;

    /// Clocks drift slowly, and a node reports a step of its own clock at once.
    private static final long REFRESH_MILLIS = Duration.ofSeconds(30).toMillis();

    /// How long clients wait for the confirmation if the clock was wrong before the restart. This also covers the
    /// age of the saved time and the tolerance of [#startCorrection].
    private static final long START_MILLIS = 2 * TOLERANCE_MILLIS;

    /// In an overloaded cluster, late messages look like wrong clocks. Each announcement causes more such messages, so
    /// further changes within this time wait for [#update].
    private static final long ANNOUNCEMENT_MILLIS = 5_000;

    /// The pause after a late answer, as a multiple of its round trip.
    private static final long RETRY_FACTOR = 5;

    private static final class Peer {
        private final String name;
        private boolean hasSample;

        /// Whether an answer has confirmed the sample.
        private boolean isMeasured;

        /// Whether the last answer had a time from before its request. No delay can cause that.
        private boolean isBehind;

        /// The wall clock of the member minus the monotonic clock of this node.
        private long base;

        private long correction;

        /// Whether this node takes the time of this member if there is no majority.
        private boolean isLeading;

        /// When this node has sent the last request that the member has answered.
        private long answered = Long.MIN_VALUE;

        /// After an answer that was too late to be a measurement, the next request waits until this time.
        private long nextRetry = Long.MIN_VALUE;

        private Peer(String name) {
            this.name = name;
        }
    }

    private final ReplicaContext context;
    private final TreeMap<Long, Peer> peers = new TreeMap<>();
    private final TimestampFloor floor;

    /// The wall clock of this node minus its monotonic clock.
    private long ownBase;

    /// The time of the cluster minus the wall clock of this node. It remains while no member is connected.
    private long correction;

    private boolean hasChanged;
    private long nextAnnouncement = Long.MIN_VALUE;
    private long nextRefresh;
    private long lastRefreshed;

    /// The saved time of the cluster minus the monotonic clock at the start.
    private final long savedBase;

    /// No value from before the start has a later time, by the clock of this node or of the cluster.
    private final long startMillis;

    private boolean isConfirmed;

    /// Whether a negative correction has other evidence than requests, which may only have been late.
    private boolean isAhead;

    /// See [#alarm].
    private long waitUntil = Long.MAX_VALUE;

    public ClusterClock(ReplicaContext context, ClusterNotes saved) {
        this.context = context;
        this.correction = startCorrection(saved, context.wallMillis());
        this.ownBase = context.wallMillis() - monotonic();
        this.savedBase = saved.reachedMillis() - monotonic();
        this.startMillis = context.wallMillis() + Math.max(0, correction);
        this.isConfirmed = saved.reachedMillis() == 0;
        this.floor = new TimestampFloor(saved.leadEndMillis(), context.wallMillis(), monotonic());
        if (saved.clockCorrectionMillis() != 0) {
            waitUntil = context.nanos() + START_MILLIS * 1_000_000;
        }
    }

    /// The time of the cluster does not go back. If it seems to, a fast clock was repaired.
    private static long startCorrection(ClusterNotes saved, long wall) {
        long correction = saved.clockCorrectionMillis();
        long needed = saved.reachedMillis() - wall;
        return correction < 0 && needed > correction + TOLERANCE_MILLIS ? 0 : correction;
    }

    private long monotonic() {
        return context.nanos() / 1_000_000;
    }

    /// Milliseconds since 1970.
    public long millis() {
        long wall = context.wallMillis();
        if (Math.abs(wall - monotonic() - ownBase) > TOLERANCE_MILLIS) {
            hasChanged = true;
            recompute();
        }
        return wall + correction;
    }

    /// The time for the timestamp of a write. An unconfirmed correction would falsify a clock that was repaired.
    /// One that only late messages have caused would let an earlier write of another member win.
    public long writeMillis() {
        long corrected = isConfirmed ? millis() : context.wallMillis();
        return Math.max(correction >= 0 || isAhead ? corrected : context.wallMillis(), floor.at(monotonic()));
    }

    public void mapChanged() {
        floor.raise(context.map().latestTimestamp() >> Run.CLOCK_COUNTER_BITS, monotonic());
    }

    long leadEndMillis() {
        return floor.leadEnd();
    }

    long correction() {
        return correction;
    }

    /// The time for the lifetimes in the map.
    public ExpiryTime expiryTime() {
        long now = millis();
        waitUntil = isConfirmed || context.nanos() >= waitUntil ? Long.MAX_VALUE : waitUntil;
        return isConfirmed ? ExpiryTime.confirmed(now) : new ExpiryTime(now, certainMillis(), startMillis);
    }

    private long certainMillis() {
        return Math.min(millis(), savedBase + monotonic());
    }

    /// A time that the cluster has reached, for the next start. The repair of a fast clock cannot cause a time that
    /// is too late.
    long reachedMillis() {
        return isConfirmed || correction < 0 ? millis() : certainMillis();
    }

    /// Whether expired values would return if the clock was repaired before a start with this saved time.
    boolean isOutdated(long savedMillis) {
        return correction < 0 && millis() - savedMillis >= TOLERANCE_MILLIS;
    }

    /// No member will confirm the time.
    void trustOwnTime() {
        isConfirmed = true;
    }

    /// Whether clients wait for the confirmation. Only [#expiryTime] ends the wait, so the map has that time then.
    public boolean isAwaited() {
        return waitUntil != Long.MAX_VALUE;
    }

    /// When clients stop waiting, in the time of [ReplicaContext#nanos], or [Long#MAX_VALUE].
    public long alarm() {
        return waitUntil;
    }

    private void recompute() {
        long step = context.wallMillis() - monotonic() - ownBase;
        ownBase += step;
        long next = nextCorrection(Math.abs(step) > TOLERANCE_MILLIS ? correction - step : correction);
        next = Math.abs(next) < TOLERANCE_MILLIS ? 0 : next;
        if (next == 0 && correction != 0 || Math.abs(next - correction) >= TOLERANCE_MILLIS / 2) {
            correction = next;
            hasChanged = true;
        }
        isAhead = correction < 0
                && (isAhead
                        || step > TOLERANCE_MILLIS
                        || peers.values().stream().anyMatch(peer -> peer.isBehind));
    }

    /// @param steady the correction with which the time continues without a jump
    private long nextCorrection(long steady) {
        SortedMap<String, Long> byName = offsets();
        if (steady > 0 || !isConfirmed) {
            // A delayed request shows a time that has passed. Expired values would return if a slow clock saved this
            // time, or if they are only hidden.
            peers.values().stream()
                    .filter(peer -> !peer.isMeasured)
                    .forEach(peer -> byName.computeIfPresent(peer.name, (any, offset) -> Math.max(offset, steady)));
        }
        List<Long> offsets = new ArrayList<>(byName.values());
        if (offsets.isEmpty()) { // a step towards the time of the cluster is a repair
            return Math.clamp(steady, Math.min(0, correction), Math.max(0, correction));
        }
        offsets.add(0L);
        offsets.sort(null);
        long lower = offsets.get((offsets.size() - 1) / 2);
        long upper = offsets.get(offsets.size() / 2);
        if (upper - lower <= 2 * TOLERANCE_MILLIS) {
            return upper;
        }
        long preferred = peers.values().stream()
                .filter(peer -> peer.isLeading && peer.hasSample)
                .mapToLong(peer -> peer.base + peer.correction - ownBase)
                .max()
                .orElse(steady);
        return Math.clamp(preferred, lower, upper);
    }

    /// How far the clock of each connected member is ahead of the clock of this node, in milliseconds.
    SortedMap<String, Long> offsets() {
        long own = context.wallMillis() - monotonic();
        SortedMap<String, Long> offsets = new TreeMap<>();
        for (Peer peer : peers.values()) {
            if (peer.hasSample) {
                offsets.put(peer.name, peer.base - own);
            }
        }
        return offsets;
    }

    /// Returns why a value would not have this lifetime on all members, or an empty string. Members that are not
    /// connected to the same others can find different medians.
    public String findProblem(long ttlMillis) {
        long own = millis() - monotonic();
        for (Peer peer : peers.values()) {
            long difference = Math.abs(peer.base + peer.correction - own);
            if (peer.isMeasured && difference > Math.max(2 * TOLERANCE_MILLIS, ttlMillis / 10)) {
                return "this node and '" + peer.name + "' disagree about the time by " + difference / 1_000
                        + " s, so the value would not last as long as requested; synchronise the clocks";
            }
        }
        return "";
    }

    // --- measurements

    /// Call this only for a member that knows the messages of this class.
    void linked(long link, String member) {
        peers.put(link, new Peer(member));
        send(link, monotonic(), false);
    }

    /// The correction remains until the next sample, so that a stopping cluster does not change it.
    void unlinked(long link) {
        peers.remove(link);
    }

    /// Sends a request to all connected members, see [#answersSince].
    public void probe() {
        peers.keySet().forEach(link -> send(link, monotonic(), false));
    }

    /// The number of connected members that have answered a request from this time or later.
    public int answersSince(long nanos) {
        return (int) peers.values().stream()
                .filter(peer -> peer.answered >= nanos / 1_000_000)
                .map(peer -> peer.name)
                .distinct()
                .count();
    }

    public int linkedMembers() {
        return (int) peers.values().stream().map(peer -> peer.name).distinct().count();
    }

    private void send(long link, long number, boolean isAnswer) {
        context.send(
                link,
                new SyncMessage.Time(number, isAnswer, context.wallMillis(), correction, floor.at(monotonic()))
                        .encode());
    }

    /// @param isNew whether this node still waits for its first synchronisation
    /// @param isPeerNew the same for the member; of two new nodes, the later one leads
    void received(long link, SyncMessage.Time time, boolean isNew, boolean isPeerNew) {
        Peer peer = peers.get(link);
        if (peer == null) {
            return;
        }
        long base = time.wallMillis() - monotonic();
        long roundTrip = monotonic() - time.number();
        if (time.isAnswer() && roundTrip >= 0) {
            peer.answered = Math.max(peer.answered, time.number());
            peer.isBehind = time.wallMillis() < context.wallMillis() - roundTrip - TOLERANCE_MILLIS / 2;
        }
        if (!time.isAnswer()) {
            // The first request arrives before any record, so a new member never applies one with its own clock.
            peer.base = peer.hasSample ? peer.base : base;
            peer.hasSample = true;
            send(link, time.number(), true);
            if (peer.isMeasured && Math.abs(base - peer.base) > TOLERANCE_MILLIS) {
                peer.isMeasured = false;
                send(link, monotonic(), false);
            }
        } else if (roundTrip >= 0 && roundTrip <= TOLERANCE_MILLIS) {
            peer.base = base + roundTrip / 2;
            peer.hasSample = true;
            peer.isMeasured = true;
        } else {
            peer.nextRetry = monotonic() + Math.min(REFRESH_MILLIS, RETRY_FACTOR * roundTrip);
        }
        peer.correction = time.correctionMillis();
        peer.isLeading = isNew && (!isPeerNew || peer.base > ownBase);
        recompute();
        isConfirmed |= agrees(peer);
        // A record does not show how long it has travelled, so the other members need this floor too.
        if (Math.min(time.floorMillis(), LocalWrites.MAX_MILLIS) > writeMillis() + TOLERANCE_MILLIS) {
            hasChanged = true;
        }
        floor.raise(time.floorMillis(), monotonic());
        if (monotonic() >= nextAnnouncement) {
            announceChange();
        }
    }

    private boolean agrees(Peer peer) {
        return Math.abs(peer.base + peer.correction - ownBase - correction) <= 2 * TOLERANCE_MILLIS;
    }

    private void announceChange() {
        if (hasChanged) {
            hasChanged = false;
            nextAnnouncement = monotonic() + ANNOUNCEMENT_MILLIS;
            probe();
        }
    }

    /// Repeats measurements and warns about wrong clocks. Call this every few seconds.
    void update() {
        long now = millis();
        if (peers.values().stream().anyMatch(peer -> peer.isMeasured && agrees(peer))) {
            floor.measureLead(now, monotonic());
        }
        announceChange();
        if (monotonic() >= nextRefresh && !peers.isEmpty()) {
            nextRefresh = monotonic() + REFRESH_MILLIS;
            lastRefreshed = Objects.requireNonNullElse(peers.higherKey(lastRefreshed), peers.firstKey());
            send(lastRefreshed, monotonic(), false);
        }
        for (Map.Entry<Long, Peer> each : peers.entrySet()) {
            Peer peer = each.getValue();
            long offset = peer.base - ownBase;
            if (!peer.isMeasured && monotonic() >= peer.nextRetry) {
                send(each.getKey(), monotonic(), false);
            } else if (peer.isMeasured && Math.abs(offset) >= WARN_MILLIS) {
                context.warn("the clock of '" + peer.name + "' is " + Math.round(Math.abs(offset) / 1e3) + " s "
                        + (offset > 0 ? "ahead of" : "behind") + " the clock of this node; synchronise the clocks");
            }
        }
    }
}
