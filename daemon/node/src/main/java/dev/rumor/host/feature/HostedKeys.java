package dev.rumor.host.feature;

import dev.rumor.host.KeyHealth;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import org.jspecify.annotations.Nullable;

/// The keys are the only feature on which a host depends: they decide when the node is ready, which cluster it can
/// join, and when it trims its log. Call the methods on the event loop, except [#health].
public interface HostedKeys {

    /// Returns an event that the node must handle before this one, or null.
    @Nullable
    Event eventOccurred(Event event);

    /// Also performs an [Effect.Trim].
    void effectPerformed(Effect effect);

    /// Runs the task once when the keys accept writes, and once when they serve reads, unless the node stops first.
    void whenUsable(Runnable task);

    boolean isSynchronised();

    /// Whether the keys can remain unreadable for a long time.
    boolean isUnavailable();

    /// Whether the host should stop reading from its clients, so that their writes are not refused.
    boolean isBehind();

    /// After [NodeFeature#close]: the node continues to run, and gives its clients this reason.
    void refuse(String reason);

    KeyHealth health();

    HostedLineage lineage();
}
