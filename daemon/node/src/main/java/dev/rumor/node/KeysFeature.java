package dev.rumor.node;

import dev.rumor.host.Callback;
import dev.rumor.host.DropReason;
import dev.rumor.host.KeyHealth;
import dev.rumor.host.feature.FeatureHost;
import dev.rumor.host.feature.HostedKeys;
import dev.rumor.host.feature.NodeFeature;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.keys.replica.MajorityContact;
import dev.rumor.keys.replica.OwnLineage;
import dev.rumor.keys.replica.RolloutAccess;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.state.cluster.Contact;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Connects the keys to the host.
@NullMarked
record KeysFeature(FeatureHost host, KeyValues keys, OwnLineage lineage, MajorityContact majority)
        implements NodeFeature, HostedKeys {

    KeysFeature(FeatureHost host, KeyValues keys, OwnLineage lineage) {
        this(
                host,
                keys,
                lineage,
                new MajorityContact(
                        () -> reachesMajority(host, keys),
                        () -> host.node().status().members().size() == 1,
                        () -> knownRecords(host),
                        origin -> keys.map().applied(origin),
                        task -> host.loop().schedule(task, roundMillis(host), TimeUnit.MILLISECONDS)));
    }

    /// The old hosts of a restored cluster reach each other, but are out of contact. A node that has evicted the last
    /// other member remains out of contact for some seconds.
    private static boolean reachesMajority(FeatureHost host, KeyValues keys) {
        return host.node().reachesMajority()
                && (keys.outOfContact().isEmpty() || host.node().activeMembers() == 1);
    }

    /// In a mesh, an offer can pass a member in between. In a tree, a returning member must first find a parent.
    private static long roundMillis(FeatureHost host) {
        return host.node().isInTree() ? 3_000 : 500;
    }

    private static Map<Origin, Long> knownRecords(FeatureHost host) {
        Map<Origin, Long> numbers = new HashMap<>(host.node().fetchTargets());
        host.node().status().members().stream()
                .map(each -> each.member().origin())
                .forEach(origin ->
                        numbers.merge(origin, host.subscriptions().logs().last(origin), Math::max));
        return numbers;
    }

    @Override
    public void start() {
        host.node().knownMembers().ifPresent(lineage::start);
        host.subscriptions().old().setElsewhere(this::earlierRecords);
    }

    /// The vector of a peer that is new itself says nothing about the cluster, so the node then waits for the keys. A
    /// copied map has a vector too, which survives a restart before the records have arrived.
    private Optional<Map<Origin, Long>> earlierRecords() {
        Contact contact = keys.contact();
        Optional<Map<Origin, Long>> ofPeer = host.node().catchUpTarget();
        if (contact.isWaiting() && !contact.hasLostKeys() && (ofPeer.isEmpty() || contact.hasMetNewMember())) {
            return Optional.empty();
        }
        Map<Origin, Long> numbers = new HashMap<>(keys.map().versionVector());
        ofPeer.orElse(Map.of()).forEach((origin, number) -> numbers.merge(origin, number, Math::max));
        return Optional.of(numbers);
    }

    @Override
    public @Nullable Event eventOccurred(Event event) {
        return keys.eventOccurred(event);
    }

    @Override
    public void effectPerformed(Effect effect) {
        keys.effectPerformed(
                effect instanceof Effect.Trim trim ? host.subscriptions().limit(trim, host.node()) : effect);
    }

    @Override
    public void eventHandled(Event event, List<Effect> effects) {
        keys.owned().eventHandled(event, effects, host.node().membersVersion());
        majority.update();
    }

    @Override
    public void whenUsable(Runnable task) {
        Callback<Void> usable = Callback.of(none -> task.run(), stopped -> {});
        keys.whenWritable(usable);
        keys.whenReadable(Map.of(), usable); // a node with a gap in its own log serves only reads while it is alone
    }

    @Override
    public boolean isSynchronised() {
        return keys.isSynchronised();
    }

    @Override
    public boolean isUnavailable() {
        return keys.whyNotReady().isPresent();
    }

    @Override
    public boolean isBehind() {
        return keys.isBehind();
    }

    @Override
    public KeyHealth health() {
        return keys;
    }

    @Override
    public void close(String reason) {
        keys.close(reason, !host.hasInternalError());
    }

    @Override
    public void refuse(String reason) {
        keys.refuse(reason);
    }

    @Override
    public void awaitEnd() {
        keys.awaitEnd();
    }

    /// The calls from the keys to the host.
    record ToHost(FeatureHost host, RolloutAccess.Local rollouts, boolean isSecure) implements KeyValues.Node {

        @Override
        public void handle(Event event) {
            host.handle(event);
        }

        @Override
        public void send(long link, Message message) {
            host.send(List.of(link), message);
        }

        @Override
        public void warn(String text) {
            host.warn(text);
        }

        @Override
        public void dropped(DropReason reason, String text) {
            host.dropped(reason, text);
        }

        @Override
        public Status status() {
            return host.node().status();
        }

        @Override
        public List<String> silentSeeds() {
            return host.silentSeeds();
        }

        @Override
        public boolean isLivenessKnown() {
            return host.node().isLivenessKnown();
        }

        @Override
        public boolean isLogWritable() {
            return host.node().diskProblem().isEmpty();
        }

        @Override
        public long nanos() {
            return host.now();
        }
    }
}
