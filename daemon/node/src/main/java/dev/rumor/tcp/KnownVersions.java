package dev.rumor.tcp;

import dev.rumor.client.Versions;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.NodeLoop;
import dev.rumor.protocol.Effect;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The versions of the members, for other threads. Each connection of a client begins with a request for them, which
/// must not wait for the event loop.
@NullMarked
final class KnownVersions {

    private final NodeLoop node;
    private final NodeExecutor executor;

    /// Null until the node has handled its first event.
    private volatile @Nullable Versions versions;

    private boolean mayHaveChanged = true;

    KnownVersions(NodeLoop node, NodeExecutor executor) {
        this.node = node;
        this.executor = executor;
    }

    /// Any thread can call this method.
    CompletableFuture<Versions> get() {
        Versions known = versions;
        return known != null
                ? CompletableFuture.completedFuture(known)
                : executor.call(() -> ApiMapper.versions(node.view().state()));
    }

    void note(Effect effect) {
        mayHaveChanged |= effect instanceof Effect.SaveEntry
                || effect instanceof Effect.DeleteEntry
                || effect instanceof Effect.SaveClusterVersion;
    }

    /// Call this method after the effects of an event.
    void update() {
        if (mayHaveChanged) {
            mayHaveChanged = false;
            versions = ApiMapper.versions(node.view().state());
        }
    }
}
