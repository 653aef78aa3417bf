package dev.rumor.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.Address;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Subscription;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Approval;
import dev.rumor.client.security.Token;
import dev.rumor.host.DropReason;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Tokens and rights of TCP clients.
class AccessTest extends SecuredNodes {

    private static void assertDenied(String right, ThrowingCallable request) {
        assertThatThrownBy(request)
                .isInstanceOf(RumorException.class)
                .hasMessageContaining("lacks the right '" + right + "'");
    }

    @Test
    @DisplayName("Threat model: a client cannot use other topics, or use other keys (over TCP)")
    void aClientCanUseOnlyItsTopicsAndKeys() throws IOException {
        Token token =
                addToken("billing", "write orders.* read orders.* read news set billing/ set inbox/ get billing/");
        Rumor node = startWithSecret("n1", "secret");
        node.broadcast("newsletter", DATA).join();
        node.set("hr/pay", DATA).join();
        RumorClient client = connect(node, token);
        client.broadcast("orders.eu", DATA);
        client.set("billing/rate", DATA);

        assertDenied("write", () -> client.broadcast("news", DATA));
        assertDenied(
                "read",
                () -> client.read(ReadOptions.start().topic("newsletter")).toList());
        assertDenied(
                "set",
                () -> client.write(
                        List.of(KeyChange.set("billing/x", DATA), KeyChange.delete("hr/pay")), Wait.local()));
        assertDenied(
                "get", () -> client.write(List.of(KeyChange.set("inbox/x", DATA).ifAbsent()), Wait.local()));
        assertDenied("get", () -> client.get("hr/pay"));
        assertDenied("get", () -> client.history("hr/pay"));
        assertDenied("get", () -> client.list("hr/"));
        assertDenied("admin", () -> client.leave(TIMEOUT));
        assertDenied("admin", () -> client.evict("n2", true));

        assertThat(client.read(ReadOptions.start())
                        .map(each -> ((ReadEvent.Received) each).record().topic()))
                .containsExactly("orders.eu");
        assertThat(client.list("")).extracting(KeyValue::key).containsExactly("billing/rate");
        assertThat(AssembledNode.of(node).tcp().dropCount(DropReason.PERMISSION_DENIED))
                .isEqualTo(9);
        assertThat(log()).contains("client 'billing' lacks the right 'write' for 'news'");
    }

    @Test
    void changedRightsApplyToOpenConnections() throws IOException {
        Token token = addToken("web", "write * read *");
        Rumor node = startWithSecret("n1", "secret");
        RumorClient client = connect(node, token);
        Subscription records = closeLater(client.subscribe(ReadOptions.start()));

        write("access", "web wirte *");
        reload(node);
        assertThat(log()).contains("line 1: unknown right", "continues with the previous content");
        client.broadcast("a", DATA);
        records.next();

        write("access", "web read b # a comment", "web token " + token.id());
        reload(node);
        assertDenied("write", () -> client.broadcast("a", DATA));
        node.broadcast("a", DATA).join();
        node.broadcast("b", DATA).join();
        assertThat(((ReadEvent.Received) records.next()).record().topic()).isEqualTo("b");
        assertThat(security(node).rightsOfBearer(token.bearer())).isPresent();

        write("access", "web read *");
        reload(node);
        assertThat(AssembledNode.of(node).tcp().dropCount(DropReason.CREDENTIALS_REVOKED))
                .isEqualTo(2);
        assertThatThrownBy(client::status).isInstanceOf(RumorException.class);
        assertThatThrownBy(records::next).hasMessageContaining("the token is not in the access file");
        assertThat(security(node).rightsOfBearer(token.bearer())).isEmpty();
    }

    @Test
    void onlyAnAdminTokenOfTheAccessFileApprovesAnEviction() throws IOException {
        Token admin = addToken("ops", "admin");
        Token reader = addToken("web", "read *");
        Rumor node = startWithSecret("n1", "secret");
        List<Rumor> others = List.of(
                startWithSecret("n2", "secret"), startWithSecret("n3", "secret"), startWithSecret("n4", "secret"));
        awaitCluster();
        Token local = security(node).localToken();
        assertThatThrownBy(() -> connect(others.getFirst(), local.withTrust(admin.trust())))
                .hasMessageContaining("not in the access file");
        byte[] statement = Approval.statement("default", "n3~1");
        assertThat(security(node).isSignedByAdmin(statement, Approval.sign(reader, "default", "n3~1")))
                .isFalse();
        assertThat(security(node).isSignedByAdmin(statement, Approval.sign(admin, "default", "n3~2")))
                .isFalse();

        others.forEach(each -> AssembledNode.of(each).tcp().close().join());
        assertThat(connect(node, local).evict("n2", true)).isFalse();
        assertThat(connect(node, admin).evict("n3", true)).isTrue();
    }

    @Test
    void theKeysInTheDataDirectoryArePrivateAndSurviveARestart() throws IOException {
        Path data = Files.createDirectory(file("data"));
        NodeSecurity.Options options = new NodeSecurity.Options(
                "n1",
                "default",
                new NodeSecurity.Secret(file("secret")),
                Optional.empty(),
                Optional.of(data),
                List.of("localhost"),
                List.of());
        NodeSecurity first = NodeSecurity.open(options);
        first.saveLocalToken(new Address("127.0.0.1", 1));
        NodeSecurity second = NodeSecurity.open(options);
        assertThat(NodeKey.verify(first.key().publicKey(), DATA, second.key().sign(DATA)))
                .isTrue();
        assertThat(second.httpsCertificate()).isEqualTo(first.httpsCertificate());
        assertThat(second.localToken().id()).isEqualTo(first.localToken().id());
        for (String each : List.of("identity.key", "https.key", "local.token")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve(each))))
                    .isEqualTo("rw-------");
        }
        Files.writeString(data.resolve("identity.key"), "A".repeat(43));
        assertThatThrownBy(() -> NodeSecurity.open(options)).hasMessageContaining("identity.key is damaged");
    }
}
