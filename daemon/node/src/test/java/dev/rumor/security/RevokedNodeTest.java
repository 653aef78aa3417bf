package dev.rumor.security;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.access.StatementFile;
import dev.rumor.client.AccessResult;
import dev.rumor.client.Finding;
import dev.rumor.client.KeyChange;
import dev.rumor.client.Member;
import dev.rumor.client.ReservedPorts;
import dev.rumor.client.Wait;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.Token;
import dev.rumor.host.DropReason;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Config;
import dev.rumor.node.Rumor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The certificate of the host n3 is revoked.
class RevokedNodeTest extends GrantingNodes {

    private TestAuthority authority;

    @BeforeEach
    void createAuthority() throws IOException {
        authority = new TestAuthority();
        ops = ops.withTrust(new Token.Trust(List.of(), Certificates.read(write("ca", authority.pem())), "default"));
    }

    /// Keeps the certificate and the directory of an earlier call. An empty value removes a setting.
    @Override
    Rumor start(String name, String... more) throws IOException {
        Path pem = file(name + ".pem");
        try {
            if (Files.notExists(pem)) {
                authority.issue(pem, "default/node/" + name);
            }
        } catch (Exception e) {
            throw new IOException(e);
        }
        Map<String, String> settings = new HashMap<>(Map.of("name", name, "listen", ReservedPorts.address()));
        settings.putAll(Map.of("data-dir", "" + file(name), "access-file", "" + file("access")));
        settings.putAll(Map.of("tls-cert", "" + pem, "tls-key", "" + pem, "tls-ca", "" + file("ca")));
        for (int k = 0; k < more.length; k += 2) {
            settings.put(more[k], more[k + 1]);
        }
        settings.values().removeIf(String::isEmpty);
        Rumor node = closeLater(Rumor.start(Config.of(settings)));
        node.status();
        return node;
    }

    private static List<String> names(Rumor node) {
        return node.members().stream().map(Member::name).toList();
    }

    private static void awaitLinks(Rumor... all) {
        eventually(() -> Stream.of(all)
                .allMatch(node -> node.status().connected() == all.length - 1
                        && node.members().stream()
                                        .filter(each -> each.state().equals("active"))
                                        .count()
                                == all.length));
    }

    private static void setOnAll(Rumor node, String key) {
        node.write(List.of(KeyChange.set(key, DATA)), Wait.all(TIMEOUT)).join();
    }

    private AccessResult revoke(Rumor node) throws IOException {
        return admin(node).revokeCertificate("n3", file("n3.pem"));
    }

    /// Returns when the stolen host has tried to connect since the last write of both sides.
    private static void assertShutOut(Rumor stolen, Rumor member) {
        stolen.set("forged", DATA).join();
        setOnAll(member, "private");
        awaitDrops(
                member,
                DropReason.AUTHENTICATION_FAILED,
                1 + (int) AssembledNode.of(member).tcp().dropCount(DropReason.AUTHENTICATION_FAILED));
        assertThat(member.get("forged")).isEmpty();
        assertThat(stolen.status().connected()).isZero();
        assertThat(stolen.get("private")).isEmpty();
    }

    @Test
    void allMembersRemoveAndRefuseTheNodeAndKeepItsEarlierRecords() throws IOException {
        Rumor n1 = start("n1");
        Rumor n2 = join("n2", n1);
        Rumor n3 = join("n3", n1);
        awaitLinks(n1, n2, n3);
        setOnAll(n3, "earlier");

        assertThat(revoke(n1)).isEqualTo(new Contents.OfAccessResult(2, Map.of(), false).result());

        // The result itself is the proof, so nothing waits here.
        for (Rumor each : List.of(n1, n2)) {
            assertThat(names(each)).containsExactly("n1", "n2");
        }
        assertShutOut(n3, n1);
        assertThat(log()).contains("evicted 'n3', because its certificate was revoked", "of 'n3' was revoked");
        Rumor n4 = join("n4", n2);
        eventually(() -> n4.get("earlier").isPresent());
        assertThat(names(n4)).doesNotContain("n3");
    }

    @Test
    void aMemberThatWasAbsentShutsTheNodeOutWhenItHasMetAnotherOne() throws IOException {
        Rumor n1 = start("n1");
        Rumor n2 = join("n2", n1);
        Rumor n3 = join("n3", n1);
        awaitLinks(n1, n2, n3);
        n2.close();
        // A running n3 would receive its own revocation, and pass it on. A thief would withhold it.
        n3.close();
        assertThat(revoke(n1).missing()).containsOnlyKeys("n2");
        n1.close();

        Rumor stolen = start("n3");
        Rumor returned = start("n2", "seeds", "" + stolen.address());
        eventually(() -> returned.status().connected() == 1);
        assertThat(security(returned).revokedNodes()).isEmpty();
        Rumor restarted = start("n1", "seeds", "" + returned.address());

        eventually(() -> names(returned).equals(List.of("n1", "n2")));
        awaitLinks(restarted, returned);
        assertShutOut(stolen, returned);
        assertThat(revoke(restarted).isComplete()).isTrue();
    }

    @Test
    void theNodeCannotReturnWithAnotherDirectoryButItsNameCanWithAnotherKey() throws IOException {
        Rumor n1 = start("n1");
        Rumor n2 = join("n2", n1);
        Rumor n3 = join("n3", n1);
        awaitLinks(n1, n2, n3);
        revoke(n1);
        n3.close();
        Rumor again = start("n3", "data-dir", "" + file("empty"), "seeds", "" + n2.address());
        awaitDrops(
                n2,
                DropReason.AUTHENTICATION_FAILED,
                2 + (int) AssembledNode.of(n2).tcp().dropCount(DropReason.AUTHENTICATION_FAILED));
        assertThat(names(n2)).containsExactly("n1", "n2");
        again.close();

        Path revoked = Files.move(file("n3.pem"), file("revoked.pem"));
        Rumor successor = join("n3", n2, "data-dir", "" + file("successor"));
        awaitLinks(n1, n2, successor);
        assertThat(admin(n1).revokeCertificate("n3", revoked))
                .isEqualTo(new Contents.OfAccessResult(3, Map.of(), false).result());
        assertThat(names(n1)).containsExactly("n1", "n2", "n3");
        assertThat(successor.status().connected()).isEqualTo(2);
    }

    @Test
    void onlyAValidAdmissionShowsThatAMemberIsRevoked() throws IOException {
        Rumor n1 = start("n1");
        NodeSecurity n3 = security(start("n3"));
        revoke(n1);

        byte[] key = n3.key().publicKey();
        assertThat(security(n1).isRevoked("n3", key, n3.admission())).isTrue();
        assertThat(security(n1).isRevoked("n3", key, new byte[0])).isFalse();
        assertThat(security(n1).isRevoked("n3", security(n1).key().publicKey(), n3.admission()))
                .isFalse();
    }

    @Test
    void aReturningMemberListsANodeThatHasReplacedItsRevokedCertificate() throws IOException {
        Rumor n1 = start("n1");
        Rumor n2 = join("n2", n1);
        Rumor n3 = join("n3", n1);
        awaitLinks(n1, n2, n3);
        n2.close();
        n3.close();
        Path leaked = Files.move(file("n3.pem"), file("leaked.pem"));
        Rumor renewed = start("n3", "seeds", "" + n1.address());
        eventually(() -> AssembledNode.of(n1).tcp().state().join().status().members().stream()
                .anyMatch(each -> Arrays.equals(
                        Base64.getDecoder().decode(each.member().proof().admission()),
                        security(renewed).admission())));
        admin(n1).revokeCertificate("n3", leaked);
        // With this file, the member has the revocation before the new entry.
        eventually(
                () -> !StatementFile.read(file("n1")).orElseThrow().statements().isEmpty());
        Files.copy(file("n1/access-statements"), file("n2/access-statements"), REPLACE_EXISTING);

        Rumor returned = start("n2", "seeds", "" + n1.address());

        awaitLinks(n1, returned, renewed);
    }

    @Test
    void aMemberWithoutAnAccessFileIsNoSuccess() throws IOException {
        Rumor n1 = start("n1");
        Rumor n2 = join("n2", n1, "access-file", "");
        awaitLinks(n1, n2, join("n3", n1));

        AccessResult result = revoke(n1);

        assertThat(result.isRefused()).isTrue();
        assertThat(result.missing().get("n2")).contains("still accepts the node");
        eventually(() -> n1.doctor().findings().stream()
                .filter(each -> each.member().equals("n2"))
                .map(Finding::message)
                .anyMatch("it has no access file, so it accepts the revoked certificate of n3"::equals));
    }

    @Test
    void aClusterThatIsHeldBackRevokesANode() throws IOException {
        Rumor n2 = start("n2", "max-cluster-version", "0.7");
        Rumor n1 = join("n1", n2);
        Rumor n3 = join("n3", n1);
        awaitLinks(n1, n2, n3);

        assertThat(revoke(n1).isComplete()).isTrue();
    }

    @Test
    void aNodeRefusesTheRevocationOfItsOwnKey() throws IOException {
        Rumor n3 = start("n3");
        assertThatThrownBy(() -> revoke(n3)).hasMessageContaining("this node itself uses the key");
        assertThat(admin(n3).list("n3")).isEmpty();
    }

    @Test
    void anAdminCanSignTheRevocationAgainAfterAChangeToASecret() throws IOException {
        Rumor n1 = start("n1");
        start("n3");
        revoke(n1);
        n1.close();
        ops = addToken("root", "admin");

        Rumor changed = start("n1", "tls-cert", "", "tls-key", "", "tls-ca", "", "secret-file", "" + file("secret"));

        assertThat(admin(changed).signAgain(_ -> true))
                .contains(new Contents.OfAccessResult(1, Map.of(), false).result());
    }

    @Test
    void aClusterWithASecretHasNoCertificateToRevoke() throws Exception {
        ops = addToken("root", "admin");
        Rumor node = startWithSecret("n1", "secret");
        authority.issue(file("n3.pem"), "default/node/n3");
        assertThatThrownBy(() -> revoke(node)).hasMessageContaining("replace the secret, and then evict it");
    }
}
