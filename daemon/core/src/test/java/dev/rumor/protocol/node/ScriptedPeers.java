package dev.rumor.protocol.node;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/// One node, whose peers send only heartbeats and what the test lets them send. The tag of a peer is also the number of
/// its link.
final class ScriptedPeers {

    static final Origin A = new Origin("a", 1);
    static final Origin B = new Origin("b", 2);
    static final Origin C = new Origin("c", 3);

    final TestHost host;

    ScriptedPeers(TestHost host) {
        this.host = host;
    }

    /// An active member that has joined before the node.
    static Member older(Origin origin) {
        return new Member(origin, 1, true, origin.tag(), false, List.of(origin.name() + ":1"), TestHost.SOFTWARE);
    }

    /// An active member that has joined after the node.
    static Member younger(Origin origin) {
        return new Member(
                origin,
                1,
                true,
                TestHost.WALL_MILLIS + origin.tag(),
                false,
                List.of(origin.name() + ":1"),
                TestHost.SOFTWARE);
    }

    void connect(Origin... peers) {
        for (Origin peer : peers) {
            host.connectScripted(peer.tag(), peer);
        }
    }

    List<Effect> send(Origin peer, Message message) {
        return host.handle(new Event.Received(peer.tag(), message));
    }

    void sendEntries(Origin peer, Entry... entries) {
        send(peer, new Message.Entries(List.of(entries), false));
    }

    void sendRuns(Origin peer, Run... runs) {
        send(peer, new Message.Runs(new Message.Delivery(false, false), List.of(runs)));
    }

    /// The peer states that it has stored this log up to the position.
    void offer(Origin peer, Origin log, Position upTo) {
        send(
                peer,
                new Message.Vector(List.of(new Message.Stored(log, upTo, Position.START, 0, 0)), false, false, true));
    }

    /// The peer announces that these members have stored the run.
    void commit(Origin peer, Run run, Origin... members) {
        int hash = Arrays.stream(members).mapToInt(each -> (int) Hash.of(each)).sum();
        send(
                peer,
                new Message.Commits(List.of(new Message.Commit(run.origin(), run.end(), members.length, hash, true))));
    }

    Run broadcast(int bytes, Quorum quorum) {
        host.handle(
                new Event.BroadcastRequested(1, new Run.Draft(List.of(new byte[bytes])), quorum, TestHost.WALL_MILLIS));
        return host.runs(host.origin()).getLast();
    }

    void pass(int seconds) {
        TestHost.pass(Duration.ofSeconds(seconds), host);
    }

    /// The messages of this type that the node has sent to the peer so far.
    <M extends Message> List<M> sentTo(Origin peer, Class<M> type) {
        return host.effects(Effect.Send.class).stream()
                .filter(each -> each.links().contains((long) peer.tag()) && type.isInstance(each.message()))
                .map(each -> type.cast(each.message()))
                .toList();
    }
}
