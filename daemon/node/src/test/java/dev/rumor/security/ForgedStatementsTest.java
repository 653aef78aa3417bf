package dev.rumor.security;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.rumor.client.AccessClient;
import dev.rumor.client.AccessEntry;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorException;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.security.Encoding;
import dev.rumor.client.security.SigningKey;
import dev.rumor.client.security.StatementSigner;
import dev.rumor.client.security.Token;
import dev.rumor.node.Rumor;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.query.Question;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.peers.PeerCodec;
import dev.rumor.wire.questions.AccessCodec;
import dev.rumor.wire.questions.AccessCodec.Announcement;
import dev.rumor.wire.questions.AccessCodec.Page;
import dev.rumor.wire.questions.AccessCodec.Pull;
import dev.rumor.wire.questions.AccessCodec.Step;
import java.io.DataInputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// A scripted member has the secret, but no admin token.
class ForgedStatementsTest extends GrantingNodes {

    private Socket link;
    private long queries;

    @Test
    @DisplayName("Threat model: one compromised member cannot grant access, or revoke access")
    void onlyCurrentStatementsOfAdminsForThisClusterChangeRights() throws Exception {
        Token former = addToken("former", "admin");
        Token writer = addToken("writer", "set *");
        Rumor node = start("n1");
        AccessClient admin = admin(node);
        Token narrowed = grant(admin, "narrowed", "set *");
        Token revoked = grant(admin, "revoked", "set *");
        List<AccessStatement> replays = List.copyOf(security(node).clients().statements());
        admin.change("narrowed", "get *", NEVER);
        admin.revoke("revoked");
        admin.revoke("former");
        List<AccessEntry> before = admin.list();
        Token own = Token.generate("own", ops.trust());
        List<AccessStatement> valid = attempts(signer(ops), own, narrowed);

        List<AccessStatement> invalid = new ArrayList<>(replays);
        for (AccessStatement each : valid) {
            invalid.add(unsigned(each));
            invalid.add(edited(
                    each,
                    body -> body.setSubject(ByteString.copyFrom(writer.key().publicKey()))));
        }
        invalid.add(edited(valid.getFirst(), body -> body.getGrantBuilder().setRights("set * write *")));
        Token ofOtherSecret = ops.withTrust(Token.Trust.ofKeys(List.of(Encoding.text(Encoding.random()))));
        for (Token each :
                List.of(former, writer, revoked, security(node).localToken().withTrust(ops.trust()), ofOtherSecret)) {
            invalid.addAll(attempts(signer(each), own, narrowed));
        }
        invalid.addAll(attempts(new StatementSigner(ops, "ops", ops.trust().clusterIds("staging")), own, narrowed));
        // A compromised node can offer the key of another client when an admin revokes a name.
        List.of(writer, narrowed).forEach(each -> invalid.add(signer(ops).revoke(key(each), "revoked", true)));
        connectMember(node);
        // The pull precedes each message with which the node could get newer keys.
        assertThat(next()).isInstanceOf(Message.AccessSync.class);
        send(new Page(List.of(), AccessCodec.BUCKETS));
        for (AccessStatement each : invalid) {
            serve(List.of(each));
            push(each);
        }
        serve(List.of()); // as if it had deleted all statements

        assertThat(admin.list()).isEqualTo(before);
        assertThat(Stream.of(own, revoked, narrowed, writer).map(each -> accepts(node, each)))
                .containsExactly(false, false, true, true);
        assertThat(log()).contains("its signature is invalid");

        // Both ways work for valid statements.
        serve(List.of(valid.getFirst()));
        push(valid.getLast());
        assertThat(List.of(accepts(node, own), accepts(node, narrowed))).containsExactly(true, false);
    }

    @Test
    void aNewMemberAcceptsNoGrantUntilItsCopyIsComplete() throws Exception {
        ServerSocket silentSeed = closeLater(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        Rumor node = start("n1", "seeds", "127.0.0.1:" + silentSeed.getLocalPort());
        Token ci = Token.generate("ci", ops.trust());
        connectMember(node);
        push(signer(ops).grant(ci, "get *", NEVER));
        send(new Announcement("other", 0));
        receive(Pull.class);
        send(new Page(List.of(), 100));
        receive(Pull.class);

        assertThatThrownBy(() -> connect(node, ci))
                .isInstanceOfSatisfying(
                        RumorException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.NOT_READY));
        assertThatThrownBy(() -> admin(node).list()).hasMessageContaining("not ready");

        send(new Page(List.of(), AccessCodec.BUCKETS));
        eventually(() -> accepts(node, ci));
    }

    private static List<AccessStatement> attempts(StatementSigner signer, Token own, Token victim) {
        return List.of(signer.grant(own, "set *", NEVER), signer.revoke(key(victim), victim.name(), false));
    }

    private static AccessStatement unsigned(AccessStatement statement) {
        byte[] bytes = statement.bytes();
        Arrays.fill(bytes, bytes.length - SigningKey.SIGNATURE_BYTES, bytes.length, (byte) 0);
        return new AccessStatement(bytes);
    }

    private void connectMember(Rumor node) throws Exception {
        NodeSecurity member = credentials("member", new NodeSecurity.Secret(file("secret")));
        link = authenticate(openTls(node, member.tcpContext(false)), member);
        Message hello = new Message.Hello(
                "default", 2, new Origin("member", 9), 7, 5, true, 3, "0.7.0", ClusterVersion.LOWEST, null);
        send(link, Framing.PEER_PREFACE.getBytes(US_ASCII), PeerCodec.encode(hello));
        receive(Announcement.class);
    }

    /// Makes the node pull these statements, and returns when it has handled them.
    private void serve(List<AccessStatement> statements) throws Exception {
        send(new Announcement("other", 0));
        Pull pull = receive(Pull.class);
        send(new Page(statements, AccessCodec.BUCKETS));
        send(pull);
        receive(Page.class);
    }

    private void push(AccessStatement statement) throws Exception {
        byte[] content = AccessCodec.encode(new AccessCodec.Submission(List.of(statement), ""));
        send(
                link,
                PeerCodec.encode(new Message.Query(
                        ++queries, 0, Question.Topic.ACCESS.ordinal(), new Message.Content(content))));
        Message message;
        do {
            message = next();
        } while (!(message instanceof Message.QueryAnswer));
    }

    private void send(Step step) {
        send(link, PeerCodec.encode(new Message.AccessSync(new Message.Content(AccessCodec.encode(step)))));
    }

    private <T extends Step> T receive(Class<T> type) throws Exception {
        while (true) {
            if (next() instanceof Message.AccessSync message) {
                Step step = AccessCodec.decodeStep(message.content().bytes()).orElseThrow();
                if (type.isInstance(step)) {
                    return type.cast(step);
                }
            }
        }
    }

    private Message next() throws Exception {
        DataInputStream in = new DataInputStream(link.getInputStream());
        return PeerCodec.decode(ByteBuffer.wrap(in.readNBytes(in.readInt())));
    }
}
