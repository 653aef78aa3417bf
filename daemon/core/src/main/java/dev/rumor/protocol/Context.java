package dev.rumor.protocol;

import dev.rumor.protocol.liveness.Clock;
import dev.rumor.protocol.message.Message;
import java.util.ArrayList;
import java.util.List;

/// The event that the node is handling: its time, and the effects that it has caused so far.
public final class Context implements Clock {

    /// The peer of a link.
    public interface Recipient {

        long id();

        /// Empty until the peer has identified itself.
        String name();
    }

    /// No time is later than this one.
    public static final long NEVER = Long.MAX_VALUE;

    private long now = Long.MIN_VALUE;
    private List<Effect> effects = new ArrayList<>();
    private boolean isStopped;

    /// The difference between the wall clock and [#now], in milliseconds.
    private long wallOffset;

    private final Signatures signatures;

    /// Whether this event has caused a warning about a peer.
    private boolean hasRefused;

    /// @param signatures null without security
    public Context(Signatures signatures) {
        this.signatures = signatures;
    }

    /// Whether the node has to assume that another member can be compromised.
    public boolean hasSecurity() {
        return signatures != null;
    }

    public Signatures signatures() {
        return signatures;
    }

    public void begin(long time) {
        hasRefused = false;
        now = Math.max(now, time);
        effects = new ArrayList<>(4);
    }

    public List<Effect> effects() {
        return effects;
    }

    /// Monotonic time in nanoseconds.
    @Override
    public long now() {
        return now;
    }

    public void setWallClock(long millis) {
        wallOffset = millis - now / 1_000_000;
    }

    /// Milliseconds since 1970, as the host has reported them last plus the time since then.
    @Override
    public long wallMillis() {
        return wallOffset + now / 1_000_000;
    }

    public void add(Effect effect) {
        effects.add(effect);
    }

    public void send(Recipient link, Message message) {
        effects.add(new Effect.Send(List.of(link.id()), message));
    }

    public void send(List<? extends Recipient> links, Message message) {
        if (!links.isEmpty()) {
            effects.add(new Effect.Send(links.stream().map(Recipient::id).toList(), message));
        }
    }

    public void warn(String text) {
        warn(Effect.Warn.Kind.OTHER, text);
    }

    public void warn(Effect.Warn.Kind kind, String text) {
        effects.add(new Effect.Warn(kind, text));
    }

    /// Warns about the first statement of a message that this node does not believe.
    public void refuse(Effect.Warn.Kind kind, Recipient link, String text) {
        if (!hasRefused) {
            hasRefused = true;
            warn(kind, "refused from '" + link.name() + "' " + text);
        }
    }

    public void stop(String reason) {
        isStopped = true;
        effects.add(new Effect.Stop(reason));
    }

    public boolean isStopped() {
        return isStopped;
    }
}
