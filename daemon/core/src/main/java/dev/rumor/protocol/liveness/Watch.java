package dev.rumor.protocol.liveness;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message.Hearing;
import dev.rumor.protocol.message.Message.Heartbeat;
import org.jspecify.annotations.Nullable;

/// The heartbeats between this node and one member.
///
/// A watch goes up only with a round trip that has begun after it went down, because a paused process first reads
/// old heartbeats. It stays up while any bytes arrive and the member still hears this node, so a heartbeat can wait
/// behind data.
final class Watch {

    final Origin member;

    /// Null while there is no link.
    private @Nullable Peer peer;

    /// Whether this node needs the watch because of [Rings].
    private boolean isNeighbour;

    /// Whether this node keeps the watch because no shorter links may lead to the member.
    private boolean isBridge;

    /// The version of the graph in which this bridge was last found necessary.
    private int necessaryIn = -1;

    private boolean isWantedByPeer;

    /// The round trip in the last report of this node.
    private int reportedMicros;

    final HashComparison hashes = new HashComparison();

    private final Clock clock;
    private final Timing timing;
    private boolean isUp;
    private boolean wasUp;

    /// When the watch was created, or has gone up or down.
    private long changedAt;

    /// The silence before this time does not count, because this node was late itself.
    private long excusedUntil = Long.MIN_VALUE;

    /// A watch that has never been up does not fail before this time, see [#await].
    private long awaitedUntil;

    /// The longer one of the times that both ends tolerate, because their settings can differ.
    private long silence;

    /// Whether the last heartbeat of the member has said that it receives nothing from this node.
    private boolean isPeerDeaf;

    private boolean isPeerSlow;
    private long peerStamp;
    private long peerStampAt;
    private int roundTripMicros;

    Watch(Origin member, Clock clock, Timing timing) {
        this.member = member;
        this.clock = clock;
        this.timing = timing;
        this.changedAt = clock.now();
        this.silence = timing.silence();
        this.awaitedUntil = changedAt + silence;
    }

    /// The new link can lead to another process, whose stamps have another beginning.
    void use(@Nullable Peer link) {
        peer = link;
        peerStamp = 0;
        isPeerSlow = false;
        isPeerDeaf = false;
        isWantedByPeer &= link != null;
    }

    /// @param start when the process has started
    /// @param timeout the member waits half of this time for the next data
    Heartbeat heartbeat(long start, long timeout, long reportsHash, boolean isSlow) {
        Hearing hearing = isUp ? Hearing.BOTH_WAYS : isSilent() ? Hearing.NOTHING : Hearing.ONE_WAY;
        return new Heartbeat(
                stamp(clock.now(), start),
                peerStamp,
                peerStamp == 0 ? 0 : (clock.now() - peerStampAt) / 1_000,
                hearing,
                isWanted(),
                (int) (timeout / 1_000_000),
                reportsHash,
                isSlow);
    }

    private static long stamp(long time, long start) {
        return (time - start) / 1_000 + 1;
    }

    /// Returns whether the heartbeat shows that the link works in both directions.
    boolean received(Heartbeat heartbeat, long start) {
        peerStamp = heartbeat.stamp();
        peerStampAt = clock.now();
        isWantedByPeer = heartbeat.isWanted();
        isPeerSlow = heartbeat.isSlow();
        long timeout = Math.min(heartbeat.timeoutMillis() * 1_000_000L, 3 * Timing.MAX_TIMEOUT.toNanos());
        silence = Math.max(timing.silence(), new Timing(timeout).silence());
        hashes.received(heartbeat.reports());
        isPeerDeaf = heartbeat.hearing() == Hearing.NOTHING;
        if (isPeerDeaf) {
            return false;
        }
        boolean isFresh = heartbeat.echo() >= stamp(changedAt, start);
        if (isFresh) {
            measured(stamp(clock.now(), start) - heartbeat.echo() - heartbeat.heldMicros());
        }
        return isUp || isFresh;
    }

    /// A busy process only adds to a sample, so a shorter one counts at once.
    private void measured(long micros) {
        int sample = Math.clamp(micros, 1, Integer.MAX_VALUE);
        boolean isShorter = roundTripMicros == 0 || sample < roundTripMicros;
        roundTripMicros = isShorter ? sample : roundTripMicros + (sample - roundTripMicros) / 8;
    }

    void wentUp() {
        assert !isUp : "the watch is up already";
        isUp = true;
        wasUp = true;
        changedAt = clock.now();
    }

    void wentDown() {
        assert isUp : "the watch is down already";
        isUp = false;
        changedAt = clock.now();
    }

    /// A silent member wants nothing, and a bridge needs a link.
    void fellSilent() {
        assert !isUp : "a silent watch is down";
        isWantedByPeer = false;
        isBridge &= peer != null;
    }

    void becameNeighbour() {
        isNeighbour = true;
    }

    /// A working watch remains as a bridge, because it can be the only way to the member.
    void replacedAsNeighbour() {
        assert isNeighbour : "only a neighbour can be replaced";
        isNeighbour = false;
        isBridge |= isUp;
    }

    void becameBridge() {
        isBridge = true;
    }

    /// Ends the bridge if other links lead to the member.
    void releaseBridge(Graph graph) {
        if (!isBridge || isNeighbour) {
            return;
        }
        if (!isUp) {
            isBridge = graph.needsUpdate() || !graph.isReachable(member);
        } else if (age() >= timing.timeout() && necessaryIn != graph.version()) {
            necessaryIn = graph.version();
            isBridge = !graph.hasShorterLinksTo(member);
        }
    }

    void roundTripReported() {
        reportedMicros = roundTripMicros;
    }

    /// Whether the watch has never been up, and still has time for it.
    boolean isAwaited() {
        return !wasUp && clock.now() < Math.min(awaitedUntil, changedAt + timing.slowStart());
    }

    /// Gives a new watch more time. While handshakes are slow, a substitute would only add another one.
    void await() {
        awaitedUntil = isAwaited() ? Math.max(awaitedUntil, clock.now() + timing.broken()) : awaitedUntil;
    }

    /// This node has not run for this time.
    void excuse(long nanos) {
        awaitedUntil += nanos;
        if (peer != null) {
            long latest = Math.min(clock.now(), peer.receivedAt() + timing.excuse());
            excusedUntil = Math.min(latest, heardAt() + nanos);
        }
    }

    long heardAt() {
        return peer == null ? changedAt : Math.max(peer.receivedAt(), excusedUntil);
    }

    long silentAt() {
        return heardAt() + silence;
    }

    boolean isSilent() {
        return peer == null || clock.now() >= silentAt();
    }

    /// When the last bytes have arrived, in milliseconds since 1970.
    long heardMillis() {
        return clock.wallMillis() - (peer == null ? 0 : (clock.now() - peer.receivedAt()) / 1_000_000);
    }

    boolean isPeerDeaf() {
        return isPeerDeaf;
    }

    boolean isPeerSlow() {
        return isPeerSlow;
    }

    boolean isUp() {
        return isUp;
    }

    /// Whether the watch has been down for this time. A new watch also gets the time to go up.
    boolean hasFailed(long patience) {
        return !isUp && !isAwaited() && age() >= patience + (wasUp ? 0 : silence);
    }

    /// For how long the watch is up or down.
    long age() {
        return clock.now() - changedAt;
    }

    boolean isWanted() {
        return isNeighbour || isBridge;
    }

    int roundTripMicros() {
        return roundTripMicros;
    }

    int reportedMicros() {
        return reportedMicros;
    }

    @Nullable
    Peer peer() {
        return peer;
    }

    boolean isNeighbour() {
        return isNeighbour;
    }

    boolean isBridge() {
        return isBridge;
    }

    boolean isWantedByPeer() {
        return isWantedByPeer;
    }
}
