package dev.rumor.tcp;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorException;
import dev.rumor.host.feature.FeatureHost;
import dev.rumor.host.feature.HostedKeys;
import dev.rumor.protocol.Effect;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/// Applies the decisions about the identity of this node: it is ready, a peer accepts it, or it is a duplicate.
@NullMarked
final class NodeReadiness {

    private final FeatureHost host;
    private final SavedIdentity identity;
    private final HostedKeys keys;
    private final Lifecycle lifecycle;
    private final Logger log;

    /// Empty unless this node is a duplicate.
    private volatile String refusal = "";

    NodeReadiness(FeatureHost host, SavedIdentity identity, HostedKeys keys, Lifecycle lifecycle, Logger log) {
        this.host = host;
        this.identity = identity;
        this.keys = keys;
        this.lifecycle = lifecycle;
        this.log = log;
    }

    /// Any thread can call this method.
    boolean isDuplicate() {
        return !refusal.isEmpty();
    }

    void openOrigin(Effect.OpenOrigin open) {
        host.requests().setReady(false);
        host.store().openOrigin(open.origin());
    }

    void ready(Effect.Ready open) {
        host.requests().setReady(true);
        // After a failure, the end of the stop completes the future.
        keys.whenUsable(() -> lifecycle.ready().complete(open.origin()));
    }

    void accepted() {
        identity.accepted();
    }

    /// The keys and services of a duplicate would never change again, so its clients must use another node.
    void refuse(Effect.RefuseIdentity effect) {
        refusal = effect.reason();
        log.error("{}", refusal);
        identity.refused(effect.holder());
        RumorException reason = RumorException.of(ErrorCode.NOT_READY, refusal);
        host.tryPost(() -> {
            lifecycle.closeRequests(reason);
            keys.refuse(refusal);
            host.subscriptions().refuse(refusal);
            lifecycle.ready().completeExceptionally(reason);
        });
    }
}
