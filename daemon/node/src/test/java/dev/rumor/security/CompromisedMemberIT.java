package dev.rumor.security;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.RecordId;
import dev.rumor.client.ReservedPorts;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Token;
import dev.rumor.metrics.NodeMetrics;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Config;
import dev.rumor.node.Rumor;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.tcp.peers.NodeSignatures;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.peers.PeerCodec;
import dev.rumor.wire.records.Format1Stream;
import dev.rumor.wire.records.RecordCodec;
import dev.rumor.wire.records.RunCodec;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Checks signatures with real keys, connections and disks. `CompromisedMemberTest` of the core has all attacks.
class CompromisedMemberIT extends SecuredNodes {

    private Rumor start(String name, Rumor seed, NodeMetrics metrics) throws IOException {
        Config config = Config.of(Map.of(
                "name",
                name,
                "listen",
                ReservedPorts.address(),
                "seeds",
                seed == null ? "" : seed.address().toString(),
                "data-dir",
                file(name).toString(),
                "secret-file",
                file("secret").toString(),
                "access-file",
                file("access").toString()));
        return closeLater(Rumor.start(config, metrics)).ready().join();
    }

    private Rumor start(String name, Rumor seed) throws IOException {
        return start(name, seed, new NodeMetrics());
    }

    private static List<String> activeMembers(Rumor node) {
        return node.members().stream()
                .filter(each -> each.state().equals("active"))
                .map(each -> each.name())
                .toList();
    }

    @Test
    @DisplayName("Threat model: one compromised member cannot write under the name of another member, or remove"
            + " another member (with real keys)")
    void aHostWithTheSecretCannotActForAnotherMember() throws IOException {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        NodeMetrics metrics = new NodeMetrics();
        metrics.bindTo(registry);
        Rumor victim = start("n1", null, metrics);
        Rumor stopped = start("n2", victim);
        Origin origin = AssembledNode.of(stopped).tcp().ready().join();
        await().atMost(TIMEOUT).until(() -> activeMembers(victim).size() == 2);
        stopped.close();

        NodeSecurity attacker = credentials("attacker", new NodeSecurity.Secret(file("secret")));
        NodeSignatures signatures = new NodeSignatures(attacker, "default");
        Run run = RunCodec.encode(new Effect.AppendOwn(
                origin, Position.START, 1, 1, List.of(new Run.Draft(List.of(RecordCodec.encode("", DATA))))));
        Removal removal = new Removal(origin, Removal.Reason.LEFT, 1, 0, signatures.sign(""));
        Socket socket = authenticate(openTls(victim, attacker.tcpContext(false)), attacker);
        send(socket, Framing.PEER_PREFACE.getBytes(US_ASCII), hello("default", "attacker"));
        for (Message message : List.of(
                signedMember(new Origin("attacker", 9), signatures),
                new Message.Runs(new Message.Delivery(false, false), List.of(signatures.sign(run))),
                signedMember(origin, signatures),
                new Message.Entries(
                        List.of(removal.withProof(signatures.sign(removal.statement("default")))), false))) {
            send(socket, PeerCodec.encode(message));
        }
        Socket second = authenticate(openTls(victim, attacker.tcpContext(false)), attacker);
        send(second, Framing.PEER_PREFACE.getBytes(US_ASCII), hello("default", "n2"));
        awaitClose(second);

        await().atMost(TIMEOUT)
                .until(() -> drops(registry, "forged_message") == 3 && drops(registry, "unconfirmed_message") == 1);
        assertThat(victim.status().records()).isZero();
        assertThat(activeMembers(victim)).containsExactly("attacker", "n1", "n2");
        assertThat(log()).contains("their origin has not signed them");
    }

    @Test
    void aChecksumDoesNotReplaceTheRunningHash() throws IOException {
        assertWrongHash(new Run(new Origin("attacker", 9), Position.START, 1, 1, new int[1], new byte[0], 42));
    }

    @Test
    void aRunWithTheHashOfAMigratedRecordCannotChangeKeys() throws IOException {
        byte[] recordOfTheKindState = {8, 1};
        assertWrongHash(new Format1Stream("attacker", 9, 0).run(1, 1, recordOfTheKindState));
    }

    private void assertWrongHash(Run run) throws IOException {
        Rumor victim = start("n1", null);
        NodeSecurity attacker = credentials("attacker", new NodeSecurity.Secret(file("secret")));
        Socket socket = authenticate(openTls(victim, attacker.tcpContext(false)), attacker);
        send(socket, Framing.PEER_PREFACE.getBytes(US_ASCII), hello("default", "attacker"));
        send(
                socket,
                PeerCodec.encode(
                        new Message.Runs(new Message.Delivery(false, false), List.of(RunCodec.withChecksum(run)))));
        awaitClose(socket);
        assertThat(log()).contains("has a wrong hash");
    }

    @Test
    void aNewMemberReceivesRecordsFromTheTimeBeforeSecurity() throws IOException {
        RecordId id;
        try (Rumor insecure = Rumor.start(Config.of(Map.of(
                "name",
                "n1",
                "listen",
                ReservedPorts.address(),
                "data-dir",
                file("n1").toString())))) {
            id = insecure.broadcast("", DATA).join();
        }
        Rumor joined = start("n2", start("n1", null));
        await().atMost(TIMEOUT).until(() -> hasRecord(joined, id));
    }

    private static Message signedMember(Origin origin, NodeSignatures signatures) {
        Member member = new Member(origin, Member.MAX_VERSION, true, 1, false, List.of(), "");
        return new Message.Entries(List.of(member.withProof(signatures.sign(member.statement("default")))), false);
    }

    private static double drops(SimpleMeterRegistry registry, String reason) {
        return registry.get("rumor.drops")
                .tag("reason", reason)
                .functionCounter()
                .count();
    }

    @Test
    void theRecordsOfAnEvictedMemberRemainValidAfterARestart() throws IOException {
        Token admin = addToken("ops", "admin");
        Rumor first = start("n1", null);
        Rumor second = start("n2", first);
        Rumor evicted = start("n3", first);
        await().atMost(TIMEOUT)
                .until(() -> activeMembers(evicted).size() == 3
                        && activeMembers(second).size() == 3);
        RecordId id = evicted.broadcast("", DATA, Wait.all(TIMEOUT)).join().first();
        evicted.close();
        connect(first, admin).evict("n3", false);
        await().atMost(TIMEOUT).until(() -> activeMembers(second).equals(List.of("n1", "n2")));
        first.close();
        second.close();

        Rumor joined = start("n4", start("n2", null));
        await().atMost(TIMEOUT).until(() -> hasRecord(joined, id));
    }

    private static boolean hasRecord(Rumor node, RecordId id) {
        return AssembledNode.of(node)
                .api()
                .openEmbedded()
                .record(id)
                .handle((record, failure) -> record != null)
                .join();
    }
}
