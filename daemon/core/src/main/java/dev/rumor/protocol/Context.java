package dev.rumor.protocol;

import dev.rumor.protocol.liveness.Clock;
import dev.rumor.protocol.message.Message;
import java.util.ArrayList;
import java.util.List;

/// The event that the node is handling: its time, and the effects that it has caused so far.
final class Context implements Clock {

    /// The peer of a link.
    public interface Recipient {

        long id();

        /// Empty until the peer has identified itself.
        String name();
    }

    /// No time is later than this one.
    static final long NEVER = Long.MAX_VALUE;

    private long now = Long.MIN_VALUE;
    private List<Effect> effects = new ArrayList<>();
    private boolean isStopped;

    /// The difference between the wall clock and [#now], in milliseconds.
    private long wallOffset;

    private final Signatures signatures;

    /// Whether this event has caused a warning about a peer.
    private boolean hasRefused;

    /// @param signatures null without security
    Context(Signatures signatures) {
        this.signatures = signatures;
    }

    /// Whether the node has to assume that another member can be compromised.
    boolean hasSecurity() {
        return signatures != null;
    }

    Signatures signatures() {
        return signatures;
    }

    void begin(long time) {
        hasRefused = false;
        now = Math.max(now, time);
        effects = new ArrayList<>(4);
    }

    List<Effect> effects() {
        return effects;
    }

    /// Monotonic time in nanoseconds.
    @Override
    public long now() {
        return now;
    }

    void setWallClock(long millis) {
        wallOffset = millis - now / 1_000_000;
    }

    /// Milliseconds since 1970, as the host has reported them last plus the time since then.
    @Override
    public long wallMillis() {
        return wallOffset + now / 1_000_000;
    }

    void add(Effect effect) {
        effects.add(effect);
    }

    void send(Recipient link, Message message) {
        effects.add(new Effect.Send(List.of(link.id()), message));
    }

    void send(List<? extends Recipient> links, Message message) {
        if (!links.isEmpty()) {
            effects.add(new Effect.Send(links.stream().map(Recipient::id).toList(), message));
        }
    }

    void warn(String text) {
        warn(Effect.Warn.Kind.OTHER, text);
    }

    void warn(Effect.Warn.Kind kind, String text) {
        effects.add(new Effect.Warn(kind, text));
    }

    /// Warns about the first statement of a message that this node does not believe.
    void refuse(Effect.Warn.Kind kind, Recipient link, String text) {
        if (!hasRefused) {
            hasRefused = true;
            warn(kind, "refused from '" + link.name() + "' " + text);
        }
    }

    void stop(String reason) {
        isStopped = true;
        effects.add(new Effect.Stop(reason));
    }

    boolean isStopped() {
        return isStopped;
    }
}
