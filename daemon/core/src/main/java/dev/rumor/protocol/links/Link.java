package dev.rumor.protocol.links;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.liveness.Peer;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message.Hello;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// A connection to another node, or to another member of a host without connections.
///
/// The link itself knows when bytes have travelled. Its parts hold the other state for this peer, so that this state
/// disappears together with the connection.
@NullMarked
public final class Link implements Peer, Context.Recipient {

    /// After such a pause, the parts of the next message begin a new transfer.
    private static final long PAUSE_NANOS = Duration.ofMillis(200).toNanos();

    private final long id;
    private final boolean isDialler;
    private final long connectedAt;
    private final LinkHandshake handshake = new LinkHandshake();
    private final SendProgress progress = new SendProgress(this);
    private final Comparison comparison = new Comparison();
    private final HubPeriod hubPeriod = new HubPeriod();
    private final RouteUse route;

    /// When the last bytes have arrived.
    private long receivedAt;

    /// When the last part of an incomplete message has arrived, and since when such parts follow each other.
    private long partAt = Long.MIN_VALUE / 2;

    private long partsSince;

    /// Since when this node expects a reaction of the peer, or [Context#NEVER].
    private long unansweredSince = Context.NEVER;

    /// Whether the transport cannot take more messages at the moment.
    private boolean isFull;

    Link(long id, boolean isDialler, long connectedAt) {
        this.id = id;
        this.isDialler = isDialler;
        this.connectedAt = connectedAt;
        this.route = new RouteUse(connectedAt);
    }

    // --- parts

    LinkHandshake handshake() {
        return handshake;
    }

    public SendProgress progress() {
        return progress;
    }

    public RouteUse route() {
        return route;
    }

    public Comparison comparison() {
        return comparison;
    }

    public HubPeriod hubPeriod() {
        return hubPeriod;
    }

    // --- traffic

    void messageArrived(long now) {
        unansweredSince = Context.NEVER;
        receivedAt = now;
    }

    /// A part of a large message has arrived. Returns true once for each [#PAUSE_NANOS] that the transfer lasts.
    boolean partArrived(long now) {
        boolean hasPaused = receivedAt > partAt && now - partAt > PAUSE_NANOS;
        partsSince = hasPaused ? now : partsSince;
        boolean hasLasted = (now - partsSince) / PAUSE_NANOS > Math.max(0, partAt - partsSince) / PAUSE_NANOS;
        partAt = now;
        receivedAt = now;
        return hasLasted;
    }

    /// This node has sent records, or doubts that the peer runs. Any complete message counts as the answer.
    public void answerExpected(long now) {
        unansweredSince = Math.min(unansweredSince, now);
    }

    void sendBufferChanged(boolean hasFilled) {
        isFull = hasFilled;
    }

    @Override
    public long receivedAt() {
        return receivedAt;
    }

    public long partAt() {
        return partAt;
    }

    public long partsSince() {
        return partsSince;
    }

    public long unansweredSince() {
        return unansweredSince;
    }

    @Override
    public boolean isFull() {
        return isFull;
    }

    @Override
    public boolean isTreeEdge() {
        return route.isTreeEdge();
    }

    // --- identity

    @Override
    public long id() {
        return id;
    }

    public boolean isDialler() {
        return isDialler;
    }

    @Override
    public long connectedAt() {
        return connectedAt;
    }

    /// Whether the handshake is complete. Apart from claims, [Links] passes only accepted links to other components.
    public boolean isAccepted() {
        return handshake.isAccepted();
    }

    /// The identification of the peer. Each accepted link has one.
    public Hello hello() {
        return handshake.hello();
    }

    /// The public key of the peer; empty without security.
    public String key() {
        return handshake.key();
    }

    @Override
    public Origin origin() {
        return hello().origin();
    }

    @Override
    public String name() {
        return handshake.isIdentified() ? origin().name() : "";
    }

    public boolean isTo(Origin origin) {
        return handshake.isIdentified() && origin().equals(origin);
    }

    @Override
    public String toString() {
        return name() + " (" + id + ")";
    }
}
