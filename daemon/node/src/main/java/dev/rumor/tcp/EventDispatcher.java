package dev.rumor.tcp;

import dev.rumor.host.NodeObserver;
import dev.rumor.host.feature.FeatureHost;
import dev.rumor.host.feature.FeatureList;
import dev.rumor.host.feature.HostedKeys;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/// Passes events to the node, and its effects to the other parts and the features. Call the methods on the event loop.
@NullMarked
final class EventDispatcher {

    /// The parts that get the effects of each event.
    record Receivers(
            NodeObserver observer,
            EffectPerformer performer,
            HostedKeys keys,
            FeatureList features,
            KnownVersions versions) {

        private void pass(Event event, List<Effect> effects) {
            observer.observe(event, effects);
            performer.prepare(effects);
            for (Effect effect : effects) {
                versions.note(effect);
                performer.perform(effect, event);
                keys.effectPerformed(effect);
            }
            features.eventHandled(event, effects);
            versions.update();
        }
    }

    private final FeatureHost host;
    private final Receivers receivers;
    private final DiskMonitor disk;
    private final Lifecycle lifecycle;
    private final Logger log;
    private boolean hasStarted;
    private boolean waitsForSeeds;
    private boolean handling;

    EventDispatcher(
            FeatureHost host,
            Receivers receivers,
            DiskMonitor disk,
            Lifecycle lifecycle,
            Logger log,
            boolean waitsForSeeds) {
        this.host = host;
        this.receivers = receivers;
        this.disk = disk;
        this.lifecycle = lifecycle;
        this.log = log;
        this.waitsForSeeds = waitsForSeeds;
    }

    void start(Event.Started started) {
        handle(started);
        hasStarted = true;
        disk.start();
    }

    boolean isHandling() {
        return handling;
    }

    /// Passes one event to the node and performs its effects in their order.
    void handle(Event event) {
        if (handling) {
            throw new IllegalStateException(event + " occurred while another event was handled");
        }
        if (!lifecycle.acceptsEvents()) {
            return;
        }
        try {
            Event preceding = receivers.keys().eventOccurred(event);
            if (preceding != null) {
                handle(preceding);
            }
            handling = true;
            long now = host.now();
            host.subscriptions().eventOccurred(event);
            receivers.pass(event, host.node().handle(event, now));
        } catch (RuntimeException | Error bug) {
            log.error("internal error, stopping the node; event: {}", event, bug);
            lifecycle.stopAfter(bug);
        } finally {
            handling = false;
        }
        disk.update(receivers.keys());
        reportSynchronisation();
        lifecycle.eventHandled();
    }

    private void reportSynchronisation() {
        if (waitsForSeeds && hasStarted && receivers.keys().isSynchronised()) {
            waitsForSeeds = false;
            host.tryPost(() -> handle(new Event.Synchronised()));
        }
    }
}
