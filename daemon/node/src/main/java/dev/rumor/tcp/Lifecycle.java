package dev.rumor.tcp;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorException;
import dev.rumor.host.feature.FeatureHost;
import dev.rumor.host.feature.FeatureList;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.tcp.channel.EventLoops;
import dev.rumor.tcp.clients.ClientConnections;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Knows the phase of a host, and stops its parts in their order. Call the methods on the event loop.
@NullMarked
final class Lifecycle {

    /// A host passes through all phases, in this order.
    private enum Phase {
        RUNNING,
        SENDING_LAST_MESSAGES,
        CLOSING_CONNECTIONS,
        /// The event for the last peer can arrive after its connection is closed.
        AWAITING_LAST_EVENTS,
        /// The node gets no more events. Another thread closes the store.
        CLOSED
    }

    private static final int STOP_TIMEOUT_SECONDS = 2;

    private final FeatureHost host;
    private final HostConnections connections;
    private final Alarm alarm;
    private final Supplier<FeatureList> features;
    private final Supplier<SavedIdentity> identity;
    private final CompletableFuture<Origin> ready = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean isHostStopping;
    private boolean hasInternalError;
    private Phase phase = Phase.RUNNING;
    private @Nullable RumorException failure;

    /// The suppliers need no values until the host starts.
    Lifecycle(
            FeatureHost host,
            HostConnections connections,
            Alarm alarm,
            Supplier<FeatureList> features,
            Supplier<SavedIdentity> identity) {
        this.host = host;
        this.connections = connections;
        this.alarm = alarm;
        this.features = features;
        this.identity = identity;
    }

    /// Completes when the node can store records and keys. Any thread can call this method.
    CompletableFuture<Origin> ready() {
        return ready;
    }

    /// Completes when everything is closed. Any thread can call this method.
    CompletableFuture<Void> ended() {
        return ended;
    }

    /// Any thread can call this method.
    void setHostStopping() {
        isHostStopping = true;
    }

    boolean isStopping() {
        return phase != Phase.RUNNING;
    }

    boolean hasInternalError() {
        return hasInternalError;
    }

    boolean acceptsEvents() {
        return !hasInternalError && phase != Phase.CLOSED;
    }

    void eventHandled() {
        if (isStopping()) {
            host.tryPost(this::closeConnectionsIfIdle);
        }
    }

    void stopAfter(Throwable bug) {
        hasInternalError = true;
        host.tryPost(() -> stop(internalError(bug)));
    }

    private static RumorException internalError(Throwable bug) {
        return RumorException.failed("internal error: " + bug);
    }

    /// @param reason the problem that stops the node, or null if the user stops it
    void stop(@Nullable RumorException reason) {
        if (phase == Phase.RUNNING) {
            phase = Phase.SENDING_LAST_MESSAGES;
            failure = reason;
            connections.stopConnecting();
            host.handle(new Event.StopRequested(isHostStopping));
            host.loop().schedule(this::closeConnections, STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (failure != null) {
                closeRequests(failure);
            }
            closeConnectionsIfIdle();
        }
    }

    /// Closes the connections if the node has failed, or if all broadcasts are answered and the linked peers
    /// have received them.
    private void closeConnectionsIfIdle() {
        if (isStopping()
                && (failure != null
                        || !host.requests().hasUnstoredBroadcasts()
                                && host.node().isIdle())) {
            closeConnections();
        }
    }

    private void closeConnections() {
        if (phase == Phase.SENDING_LAST_MESSAGES) {
            phase = Phase.CLOSING_CONNECTIONS;
            host.requests().endWaits();
            connections.closeAll(() -> {
                phase = Phase.AWAITING_LAST_EVENTS;
                finishStopIfDisconnected();
            });
        }
    }

    void closeRequests(RumorException reason) {
        String message = String.valueOf(reason.getMessage());
        host.requests().close(message);
        features.get().close(message);
        host.subscriptions().close();
    }

    /// Completes [#ended] if all connections are closed and the node has received all their events.
    void finishStopIfDisconnected() {
        if (phase == Phase.AWAITING_LAST_EVENTS && connections.peerConnections().isEmpty()) {
            phase = Phase.CLOSED;
            alarm.cancel();
            RumorException reason =
                    failure == null ? RumorException.of(ErrorCode.STOPPED, ClientConnections.STOPPED) : failure;
            closeRequests(reason);
            // Closing the store waits for the disk, which must not block the event loop.
            Thread.ofVirtual().name("rumor-close").start(() -> {
                identity.get().awaitEnd();
                Optional<Throwable> bug = features.get().awaitEnd(); // the store unlocks the directory
                host.store().close();
                EventLoops.release();
                ready.completeExceptionally(reason);
                Optional.ofNullable(failure)
                        .or(() -> bug.map(Lifecycle::internalError))
                        .ifPresentOrElse(ended::completeExceptionally, () -> ended.complete(null));
            });
        }
    }
}
