package dev.rumor.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.host.DropReason;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Replaces the credentials of five running nodes, one node at a time, while a client writes at each node.
@Tag("node")
class RotationIT extends SecuredNodes {

    private static final List<String> NAMES = List.of("n1", "n2", "n3", "n4", "n5");

    private final AtomicBoolean isDone = new AtomicBoolean();
    private final Set<RecordId> written = ConcurrentHashMap.newKeySet();
    private final List<CompletableFuture<Void>> writers = new ArrayList<>();

    private interface Change {
        void apply(String node) throws Exception;
    }

    @Test
    void theSecretIsReplacedUnderLoad() throws Exception {
        String old = Files.readString(file("secret"));
        String next = ClusterSecrets.generate();
        Token token = addToken("load", "write * read *");
        for (String name : NAMES) {
            write(name, old);
            startWithSecret(name, name);
        }
        startLoad(token);
        changeAll(name -> write(name, old, next));
        Token renewed = token.withTrust(
                Token.Trust.ofKeys(ClusterSecrets.read(file("n1")).publicKeys()));
        changeAll(name -> write(name, next));
        checkRecords(renewed);
        checkRefused(token, credentials("n6", new NodeSecurity.Secret(file("secret"))));
    }

    @Test
    void allCertificatesAndTheAuthorityAreReplacedUnderLoad() throws Exception {
        TestAuthority old = new TestAuthority();
        TestAuthority next = new TestAuthority();
        Path both = write("both", old.pem(), next.pem());
        Token token = addToken("load", "write * read *").withTrust(trust(write("old", old.pem())));
        for (String name : NAMES) {
            write(name, old.pem());
            startWithCertificate(name, old, name);
        }
        startLoad(token);
        changeAll(name -> write(name, old.pem(), next.pem()));
        changeAll(name -> next.issue(file(name + ".pem"), "default/node/" + name));
        changeAll(name -> write(name, next.pem()));
        // A node that has never trusted the old authority must accept all members and their records.
        startWithCertificate("n6", next, "n1");
        checkRecords(token.withTrust(trust(both)));
        Path pem = old.issue(file("n7.pem"), "default/node/n7");
        checkRefused(token, credentials("n7", new NodeSecurity.Authority(pem, pem, both)));
    }

    private static Token.Trust trust(Path authorities) throws IOException {
        return new Token.Trust(List.of(), Certificates.read(authorities), "default");
    }

    private void startLoad(Token token) throws IOException {
        awaitCluster();
        for (Rumor node : nodes.all()) {
            RumorClient client = connect(node, token);
            writers.add(CompletableFuture.runAsync(
                    () -> {
                        while (!isDone.get()) {
                            Acknowledgement result = client.broadcast("load", DATA, Wait.all(TIMEOUT));
                            assertThat(result.reached()).isTrue();
                            written.add(result.first());
                        }
                    },
                    Thread::startVirtualThread));
        }
    }

    private void changeAll(Change change) throws Exception {
        for (Rumor node : nodes.all()) {
            change.apply(node.name());
            reload(node);
            int target = written.size() + 4 * NAMES.size();
            await().pollInterval(Duration.ofMillis(10)).atMost(TIMEOUT).until(() -> written.size() >= target);
        }
    }

    private void checkRecords(Token token) throws IOException {
        isDone.set(true);
        writers.forEach(CompletableFuture::join);
        awaitCluster();
        for (Rumor node : nodes.all()) {
            await().atMost(TIMEOUT).until(() -> node.status().records() >= written.size());
            List<RecordId> stored =
                    connect(node, token).read("load", 0).map(ReceivedRecord::id).toList();
            assertThat(stored).hasSameSizeAs(written);
            assertThat(Set.copyOf(stored)).isEqualTo(written);
        }
    }

    private void checkRefused(Token oldToken, NodeSecurity oldNode) {
        Rumor node = nodes.all().getFirst();
        assertThat(AssembledNode.of(node).tcp().dropCount(DropReason.CREDENTIALS_REVOKED))
                .isPositive();
        assertThatThrownBy(() -> connect(node, oldToken)).hasMessageContaining("the node is not trusted");
        assertThatThrownBy(() -> authenticate(openTls(node, oldNode.tcpContext(false)), oldNode))
                .isInstanceOf(SSLException.class);
        awaitDrops(node, DropReason.AUTHENTICATION_FAILED, 1);
    }
}
