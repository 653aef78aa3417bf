package dev.rumor.wire;

import dev.rumor.node.Version;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.cluster.Proof;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.node.Node;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.wire.records.RunCodec;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;

/// A protocol node that receives generated messages on two connections. On the first connection, the node has
/// not received a valid hello message; on the second, it has accepted a peer. The test replaces the network and
/// the disk.
public final class FuzzedNode {

    private static final long NONE = 0;
    private static final long TICK_NANOS = Duration.ofMillis(20).toNanos();

    /// A new node starts after this number of messages, because the invalid messages change the state of a node
    /// until it refuses most others.
    private static final int MAX_MESSAGES = 2_000;

    private static final int STATUS_EVERY = 64;

    private final Deque<Event> events = new ArrayDeque<>();
    private Node node;
    private long now;
    private long alarm;
    private long lastLink;
    private long unknownLink;
    private long peerLink;
    private long admissions;
    private long received;

    /// Every second node uses security.
    private boolean hasSecurity;

    public FuzzedNode() {
        restart();
    }

    /// Accepts most signatures, so that generated messages reach the checks that follow them.
    private static final class LenientSignatures implements Signatures {
        @Override
        public String key() {
            return "own";
        }

        @Override
        public String admission() {
            return "";
        }

        @Override
        public Proof sign(String statement) {
            return new Proof(key(), "", "");
        }

        @Override
        public boolean isSigned(String statement, String signature, String key) {
            return statement.hashCode() % 4 != 0;
        }

        @Override
        public boolean isSigned(Run run, String key) {
            return run.end().hash() % 4 != 0;
        }

        @Override
        public long keyedHash(String statement) {
            return 0;
        }

        @Override
        public boolean hasOwnSeal(Origin origin, Position position) {
            return position.hash() % 4 == 0;
        }

        @Override
        public boolean isSignedByAdmin(String statement, String signature) {
            return isSigned(statement, signature, "");
        }

        @Override
        public boolean hasAuthority() {
            return false;
        }

        @Override
        public boolean isAdmitted(String name, Proof proof) {
            return true;
        }
    }

    /// How often the node has accepted the peer. This happens repeatedly, because the node disconnects it after
    /// an invalid message.
    public long admissions() {
        return admissions;
    }

    /// @throws RuntimeException if the node has a bug
    public void receive(Message message) {
        now += TICK_NANOS;
        if (now >= alarm) {
            alarm = Long.MAX_VALUE;
            handle(new Event.AlarmExpired());
        }
        connectBoth();
        handle(new Event.Received(unknownLink, message));
        handle(new Event.Received(peerLink, message));
        if (++received % STATUS_EVERY == 0) {
            node.status();
        }
        if (received % MAX_MESSAGES == 0) {
            restart();
        }
    }

    private void restart() {
        Settings.Retention retention = new Settings.Retention(4_000, 16_000, Duration.ZERO, Settings.WhenFull.MAJORITY);
        Settings settings = Settings.of("n1", "rumor", List.of("n1:7400"), false, Version.TEXT)
                .withRetention(retention);
        hasSecurity = received / MAX_MESSAGES % 2 == 1;
        node = new Node(settings, new SplittableRandom(1), hasSecurity ? new LenientSignatures() : null);
        alarm = Long.MAX_VALUE;
        events.clear();
        unknownLink = NONE;
        peerLink = NONE;
        handle(Event.Started.empty(SampleMessages.MILLIS));
    }

    /// Connects again if the node has closed a connection.
    private void connectBoth() {
        if (unknownLink == NONE) {
            unknownLink = connect();
        }
        if (peerLink == NONE) {
            peerLink = connect();
            handle(new Event.Received(
                    peerLink,
                    new Message.Hello(
                            "rumor",
                            2,
                            SampleMessages.ORIGIN,
                            peerLink,
                            1,
                            true,
                            0,
                            "0.7.0",
                            ClusterVersion.LOWEST,
                            null)));
        }
    }

    private long connect() {
        handle(new Event.Connected(++lastLink, false));
        if (hasSecurity) {
            handle(new Event.Authenticated(lastLink, "peer"));
        }
        return lastLink;
    }

    private void handle(Event event) {
        events.add(event);
        while (!events.isEmpty()) {
            for (Effect effect : node.handle(events.remove(), now)) {
                perform(effect);
            }
        }
    }

    private void perform(Effect effect) {
        switch (effect) {
            case Effect.OpenOrigin _ -> events.add(new Event.OriginOpened());
            case Effect.Append append -> stored(append.run());
            case Effect.AppendOwn own -> stored(RunCodec.encode(own));
            case Effect.SendRuns send -> events.add(sent(send));
            case Effect.Trim _ -> events.add(new Event.Trimmed(List.of(), 0));
            case Effect.SetAlarm set -> alarm = set.time();
            case Effect.Accept accept -> accepted(accept.link());
            case Effect.Close close -> disconnect(close.link());
            case Effect.Stop _ -> restart();
            default -> {}
        }
    }

    private void stored(Run run) {
        events.add(new Event.Stored(run.origin(), run.previous(), run.end()));
    }

    /// Reports half of the runs as sent, and the others as unreadable.
    private static Event sent(Effect.SendRuns send) {
        return send.reference() % 2 == 0
                ? new Event.Sent(send.reference(), send.upTo())
                : new Event.NotSent(send.reference());
    }

    /// Replaces the first connection if the node has accepted it because of a generated hello message.
    private void accepted(long link) {
        admissions += link == peerLink ? 1 : 0;
        if (link == unknownLink) {
            disconnect(link);
        }
    }

    private void disconnect(long link) {
        events.add(new Event.Disconnected(link));
        unknownLink = link == unknownLink ? NONE : unknownLink;
        peerLink = link == peerLink ? NONE : peerLink;
    }
}
