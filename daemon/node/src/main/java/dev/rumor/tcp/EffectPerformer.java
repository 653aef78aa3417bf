package dev.rumor.tcp;

import dev.rumor.host.feature.FeatureHost;
import dev.rumor.host.feature.FeatureList;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.tcp.peers.PeerManager;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Passes each effect of the node to the part of the host that performs it. A result reaches the node later, as a new
/// event on the event loop.
@NullMarked
final class EffectPerformer {

    private final FeatureHost host;
    private final PeerManager peers;
    private final RunSender sender;
    private final StoreEffects store;
    private final NodeReadiness readiness;
    private final Alarm alarm;
    private final FeatureList features;

    EffectPerformer(
            FeatureHost host,
            PeerManager peers,
            RunSender sender,
            StoreEffects store,
            NodeReadiness readiness,
            Alarm alarm,
            FeatureList features) {
        this.host = host;
        this.peers = peers;
        this.sender = sender;
        this.store = store;
        this.readiness = readiness;
        this.alarm = alarm;
        this.features = features;
    }

    /// Call this method before the first of the effects is performed.
    void prepare(List<Effect> effects) {
        sender.scheduleFlush(effects);
    }

    void perform(Effect effect, Event cause) {
        switch (effect) {
            case Effect.OpenOrigin open -> readiness.openOrigin(open);
            case Effect.Ready ready -> readiness.ready(ready);
            case Effect.RefuseIdentity refuse -> readiness.refuse(refuse);
            case Effect.Stop stop -> host.closeWithFailure(stop.reason());
            case Effect.SetAlarm set -> alarm.set(set.time());
            case Effect.Warn warn -> host.warn(warn.text());
            case Effect.Send send -> host.send(send.links(), send.message());
            case Effect.SendRuns send -> sender.send(send);
            case Effect.Accept accept -> accept(accept);
            case Effect.Close close -> peers.close(close);
            case Effect.Connect connect -> peers.connect(connect);
            case Effect.Disconnect disconnect -> peers.disconnect(disconnect);
            case Effect.Append append -> store.append(append, cause);
            case Effect.AppendOwn own -> store.appendOwn(own);
            case Effect.Skip skip -> store.skip(skip);
            case Effect.MoveRecords move -> store.move(move);
            case Effect.Forget forget -> store.forget(forget);
            case Effect.SaveEntry save -> store.saveEntry(save);
            case Effect.DeleteEntry delete -> store.deleteEntry(delete);
            case Effect.SaveClusterVersion save -> store.saveClusterVersion(save);
            case Effect.Deliver deliver -> host.subscriptions().recordsDelivered(deliver);
            case Effect.Acknowledge acknowledge -> host.requests().acknowledge(acknowledge);
            case Effect.Confirm confirm -> host.requests().confirm(confirm);
            case Effect.Reject reject -> host.requests().reject(reject);
            case Effect.ReportStatus report -> host.requests().reportStatus(report);
            case Effect.Complete complete -> host.requests().complete(complete);
            case Effect.ReceiveState _, Effect.Trim _ -> {}
        }
    }

    private void accept(Effect.Accept effect) {
        peers.accept(effect);
        readiness.accepted();
        features.linked(effect.link(), effect.name());
    }
}
