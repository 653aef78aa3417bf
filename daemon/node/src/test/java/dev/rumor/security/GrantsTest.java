package dev.rumor.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.rumor.access.StatementFile;
import dev.rumor.access.StatementSet;
import dev.rumor.backup.BackupFiles;
import dev.rumor.client.AccessClient;
import dev.rumor.client.AccessEntry;
import dev.rumor.client.Credentials;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.security.Approval;
import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Encoding;
import dev.rumor.client.security.StatementSigner;
import dev.rumor.client.security.Token;
import dev.rumor.host.DropReason;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Grants and revocations between honest members.
class GrantsTest extends GrantingNodes {

    @Test
    void aGrantIsChangedAndRevokedOnAllMembers() throws IOException {
        Rumor first = start("n1", "log-changes", "true");
        Rumor second = join("n2", first);
        AccessClient admin = admin(second);
        Token ci = grant(admin, "ci", "write a");
        eventually(() -> accepts(first, ci));
        RumorClient client = connect(first, ci);
        client.broadcast("a", DATA);
        assertThatThrownBy(() -> client.access().list()).hasMessageContaining("lacks the right 'admin'");
        assertThatThrownBy(() -> grant(admin, "ci", "get *")).hasMessageContaining("is in use");

        eventually(() -> admin.change("ci", "write b", NEVER).isComplete());
        AssembledNode.of(first).tcp().queues().join();
        client.broadcast("b", DATA);
        assertThatThrownBy(() -> client.broadcast("a", DATA)).hasMessageContaining("permission denied");

        eventually(() -> admin.revoke("ci").equals(new Contents.OfAccessResult(2, Map.of(), false).result()));
        awaitDrops(first, DropReason.CREDENTIALS_REVOKED, 1);
        assertThatThrownBy(client::status).isInstanceOf(RumorException.class);
        assertThat(accepts(second, grant(admin, "ci", "get *"))).isTrue();
        assertThatThrownBy(() -> connect(first, ci)).hasMessageContaining("the token was revoked");
        assertThat(admin.list())
                .extracting(AccessEntry::name, AccessEntry::state, AccessEntry::rights)
                .containsExactly(
                        tuple("ci", "revoked", ""), tuple("ci", "active", "get *"), tuple("ops", "active", "admin"));
        assertThat(log())
                .containsPattern("change: grant name=\"ci\" token=\\w+ rights=\"write b\" author=\"ops\"")
                .containsPattern("change: revoke name=\"ci\" token=\\w+ author=\"ops\"");
    }

    @Test
    void invalidChangesAreRefused() throws IOException {
        Rumor node = start("n1");
        AccessClient admin = admin(node);
        AccessClient local = connect(node, Credentials.token(file("n1").resolve(Token.LOCAL_FILE)))
                .access();
        AccessClient disguised = connect(node, security(node).localToken().withTrust(ops.trust()))
                .access();

        assertThatThrownBy(() -> grant(admin, "ci", "get * admin")).hasMessageContaining("cannot include admin");
        assertThatThrownBy(() -> grant(admin, "ci", "get " + "x".repeat(1_021))).hasMessageContaining("limit is 1024");
        assertThatThrownBy(() -> grant(local, "ci", "get *")).hasMessageContaining("cannot sign for other hosts");
        assertThatThrownBy(() -> grant(disguised, "ci", "get *")).hasMessageContaining("does not accept the signer");
        assertThatThrownBy(() -> admin.revoke("ops")).hasMessageContaining("one admin remains");
        assertThatThrownBy(() -> admin.revoke("local")).hasMessageContaining("local.token cannot be revoked");
        assertThatThrownBy(() -> admin.revoke("typo")).hasMessageContaining("knows no token of 'typo'");
        assertThatThrownBy(() -> admin.change("ops", "get *", NEVER)).hasMessageContaining("from the access file");
        assertThat(local.list()).extracting(AccessEntry::name).containsExactly("ops");
    }

    @Test
    void anExpiryClosesTheConnections() throws IOException {
        Rumor node = start("n1");
        AccessClient admin = admin(node);
        Token ci = grant(admin, "ci", "get *");
        connect(node, ci).status();

        admin.change("ci", "get *", Optional.of(Instant.now().plusMillis(500)));

        awaitDrops(node, DropReason.CREDENTIALS_REVOKED, 1);
        assertThatThrownBy(() -> connect(node, ci)).hasMessageContaining("the token has expired");
        assertThatThrownBy(() -> admin.changeRights("ci", "get a")).hasMessageContaining("change its expiry too");
        admin.changeExpiry("ci", NEVER);
        assertThat(accepts(node, ci)).isTrue();
    }

    @Test
    void statementsSurviveAnAbsenceARestartAndANewSecret() throws IOException {
        Token ofFile = addToken("old", "set *");
        Rumor first = start("n1");
        join("n2", first).close();
        Token ci = grant(admin(first), "ci", "get *");
        assertThat(admin(first).revoke("old").missing()).containsOnlyKeys("n2");
        write("secret", ClusterSecrets.generate());
        reload(first);

        Rumor returned = join("n2", first);
        eventually(() -> accepts(returned, ci) && !accepts(returned, ofFile));
        Rumor added = join("n3", first);
        assertThat(List.of(accepts(added, ci), accepts(added, ofFile))).containsExactly(true, false);

        List.of(added, returned, first).forEach(Rumor::close);
        Rumor isolated = start("n3");
        assertThat(List.of(accepts(isolated, ci), accepts(isolated, ofFile))).containsExactly(true, false);

        Files.delete(file("n1").resolve(StatementFile.NAME));
        isolated.close();
        Rumor repaired = start("n1");
        assertThat(security(repaired).awaitsGrants()).isTrue();
        join("n3", repaired);
        eventually(() -> accepts(repaired, ci) && !accepts(repaired, ofFile));
    }

    @Test
    void aMemberIsReturningUntilItsFirstExchangeOrForTenSeconds() throws IOException {
        start("n1").close();
        Rumor first = start("n1");
        assertThat(security(first).mayLackGrants()).as("a lone node").isFalse();
        join("n2", first).close();
        Token ci = grant(admin(first), "ci", "get *");
        first.close();

        Rumor returned = start("n2");
        assertThatThrownBy(() -> connect(returned, ci)).hasMessageContaining("not ready");
        eventually(() -> !security(returned).mayLackGrants());
        assertThatThrownBy(() -> connect(returned, ci)).hasMessageContaining("has no grant");

        Rumor other = join("n1", returned);
        eventually(() -> accepts(returned, ci));
        // The exchange ends the wait long before its limit.
        await().atMost(Duration.ofSeconds(8)).until(() -> !security(other).mayLackGrants());
    }

    @Test
    void aBackupRestoresStatementsUnderANewNameAndSecret() throws IOException {
        Token ofFile = addToken("old", "set *");
        Rumor original = start("n1");
        Token ci = grant(admin(original), "ci", "get *");
        admin(original).revoke("old");
        try (OutputStream out = Files.newOutputStream(file("backup"))) {
            connect(original, ops).backup(out, (_, _) -> {});
        }
        write("secret", ClusterSecrets.generate());
        ops = ops.withTrust(
                Token.Trust.ofKeys(ClusterSecrets.read(file("secret")).publicKeys()));

        var result = new BackupFiles(() -> "r1", InputStream.nullInputStream())
                .restore(file("backup"), file("r1"), "r1", false, (_, _) -> {});
        Rumor joined = join("r2", start("r1", "cluster", "second"), "cluster", "second");

        assertThat(result.statements()).isEqualTo(2);
        assertThat(List.of(accepts(joined, ci), accepts(joined, ofFile))).containsExactly(true, false);
        admin(joined).revoke("ci");
        assertThat(accepts(joined, ci)).isFalse();
    }

    @Test
    void theRevocationOfAnAdminSignsItsStatementsAgain() throws IOException {
        Token alice = addToken("alice", "admin");
        Token ofFile = addToken("old", "set *");
        Rumor first = start("n1");
        AccessClient former = connect(first, alice).access();
        Token ci = grant(former, "ci", "get *");
        former.revoke("old");
        RumorClient client = connect(first, ci);
        AccessClient admin = admin(first);
        assertThatThrownBy(() -> admin.revoke("alice")).hasMessageContaining("has signed grants");

        List<AccessEntry> shown = new ArrayList<>();
        admin.revoke("alice", shown::addAll);

        assertThat(shown).extracting(AccessEntry::name).containsExactly("ci", "old");
        Rumor added = join("n2", first);
        assertThat(Stream.of(ci, ofFile, alice).map(each -> accepts(added, each)))
                .containsExactly(true, false, false);
        assertThat(client.status().name()).isEqualTo("n1");
        assertThat(security(added).isSignedByAdmin(Approval.statement("c", "o"), Approval.sign(alice, "c", "o")))
                .isFalse();
    }

    @Test
    void aNewAdminTakesOverAfterTheLossOfAllOthers() throws IOException {
        Rumor node = start("n1");
        Token ci = grant(admin(node), "ci", "get *");
        write("access");
        ops = addToken("rescue", "admin");
        reload(node);

        assertThatThrownBy(() -> connect(node, ci)).hasMessageContaining("no longer an admin");
        awaitFindings(node, "n1: the signer of the statements about ci is no longer an admin");
        assertThat(admin(node).signAgain(_ -> false)).isEmpty();
        assertThat(admin(node).signAgain(_ -> true)).isPresent();
        assertThat(accepts(node, ci)).isTrue();
        awaitFindings(node);
    }

    private static void awaitFindings(Rumor node, String... starts) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(node.doctor().findings())
                        .filteredOn(each -> Set.of("access", "unknown").contains(each.kind()))
                        .zipSatisfy(
                                List.of(starts),
                                (found, start) -> assertThat(found.member() + ": " + found.message())
                                        .startsWith(start)));
    }

    @Test
    void aTokenThatOneFileStillHasIsReported() throws IOException {
        Path clean = Files.copy(file("access"), file("clean"));
        addToken("reader", "get *");
        Token team = addToken("team", "set team/");
        Rumor first = start("n1", "access-file", "" + clean);
        Rumor second = join("n2", first);
        awaitFindings(
                first,
                "n2: the client team (" + AccessStatement.idOf(key(team)) + ") has 'set team/*' on n2, but not on n1");

        String original = Files.readString(clean);
        write("clean", Files.readString(file("access")).replace("set team/", "deploy team/"));
        reload(first);
        awaitFindings(first, "n1: the client team", "n2: the client team");
        write("clean", original);
        reload(first);

        write("access", Files.readString(file("access")).strip() + "  # Only here: the canary\r");
        reload(second);
        awaitFindings(first);

        AccessClient admin = admin(first);
        grant(admin, "team", "get *");
        eventually(
                () -> admin.revoke("team").missing().getOrDefault("n2", "").contains("another token with this name"));
    }

    @Test
    void aMemberThatLacksTheAdminIsNamedAndCatchesUp() throws IOException {
        Path outdated = Files.copy(file("access"), file("outdated"));
        ops = addToken("alice", "admin # only here");
        Rumor first = start("n1");
        Rumor second = join("n2", first, "access-file", "" + outdated);
        AccessClient admin = admin(first);
        Token ci = grant(admin, "ci", "get *");

        eventually(() -> admin.change("ci", "get a", NEVER).isRefused());
        awaitFindings(first, "n2: its grants and revocations differ from those of n1");
        write("outdated", Files.readString(file("access")));
        reload(second);
        eventually(() -> accepts(second, ci));
    }

    @Test
    void aMemberWithoutAnAdminRefusesABackupAndDelaysNoNewMember() throws IOException {
        Rumor gateway = start("n1");
        grant(admin(gateway), "ci", "get *");
        Rumor plain = join("n2", gateway, "access-file", "" + write("empty"));
        RumorClient local = connect(plain, security(plain).localToken());
        assertThatThrownBy(() -> local.backup(OutputStream.nullOutputStream(), (_, _) -> {}))
                .hasMessageContaining("would lack the grants");

        connect(gateway, ops).leave(TIMEOUT);

        assertThat(admin(join("n3", plain)).list()).hasSize(1);
    }

    @Test
    void aGrantThatExpiresSoonIsReported() throws Exception {
        Instant now = Instant.now();
        Optional<Instant> end = Optional.of(now.plus(Duration.ofDays(3)));
        AccessStatement brief = signer(ops).grant(Token.generate("brief", ops.trust()), "get *", end);
        AccessStatement old = edited(
                signer(ops).grant(Token.generate("old", ops.trust()), "get *", end),
                body -> body.setTimeMs(now.minus(Duration.ofDays(87)).toEpochMilli()));

        awaitFindings(startWith(List.of(brief, old)), "n1: the access of old expires soon");
    }

    /// A node does not verify its own file again.
    private Rumor startWith(List<AccessStatement> statements) throws IOException {
        start("n1").close();
        new StatementFile(true, List.of(), statements).write(file("n1"));
        return start("n1");
    }

    @Test
    void atTheLimitOnlyNewGrantsAreRefused() throws Exception {
        Token ofFile = addToken("old", "set *");
        Token ci = Token.generate("ci", ops.trust());
        List<AccessStatement> all = new ArrayList<>(List.of(signer(ops).grant(ci, "get *", NEVER)));
        while (all.size() < StatementSet.MAX_STATEMENTS - 1) {
            all.add(edited(
                    all.getFirst(),
                    body -> body.setName("other")
                            .setSubject(ByteString.copyFrom(Encoding.random()))
                            .getGrantBuilder()
                            .setBearerHash(body.getSubject())));
        }
        Rumor node = startWith(all);
        AccessClient admin = admin(node);
        grant(admin, "last", "get *");

        assertThatThrownBy(() -> grant(admin, "more", "get *")).hasMessageContaining("limit of 20,000 grants");
        admin.revoke("ci");
        admin.revoke("old");
        assertThat(List.of(accepts(node, ci), accepts(node, ofFile))).containsOnly(false);
        assertThat(admin.list()).hasSize(StatementSet.MAX_STATEMENTS + 2);
        awaitFindings(node, "n1: the grants and revocations use 100 %");
    }

    @Test
    void aNewMemberCopiesSeveralPages() throws IOException {
        StatementSigner signer = signer(ops);
        List<AccessStatement> all = Stream.generate(() -> signer.revoke(Encoding.text(Encoding.random()), "old", false))
                .limit(200)
                .toList();

        assertThat(security(join("n2", startWith(all))).clients().statements()).hasSameElementsAs(all);
    }

    @Test
    void aRevocationHoldsWithAFullMapTooLittleMemoryAndAFaultyDisk() throws IOException {
        Rumor first = start("n1", "max-keys", "4");
        for (int k = 0; k < 4; k++) {
            first.set("k" + k, new byte[900_000]).join();
        }
        assertThatThrownBy(() -> first.set("more", DATA).join()).hasMessageContaining("limit");
        Rumor small = join("n2", first, "key-capacity", "1MiB");
        eventually(() -> AssembledNode.of(small)
                .api()
                .keys()
                .whyNotReady()
                .filter(why -> why.getMessage().contains("too small"))
                .isPresent());
        AccessClient admin = admin(first);
        Token ci = grant(admin, "ci", "get *");
        eventually(() -> admin.change("ci", "get a", NEVER).isComplete());
        assertThat(accepts(small, ci)).isTrue();
        Path obstacle = Files.createDirectories(file("n2").resolve(StatementFile.NAME + ".new/obstacle"));

        eventually(() -> admin.revoke("ci").missing().getOrDefault("n2", "").contains("only in memory"));
        assertThat(accepts(small, ci)).isFalse();
        awaitFindings(first, "n2: it cannot save");

        Files.delete(obstacle);
        eventually(() -> admin.revoke("ci").isComplete());
        assertThat(StatementFile.read(file("n2")).orElseThrow().statements())
                .singleElement()
                .matches(AccessStatement::isRevocation);
    }

    @Test
    void aRevocationCoversTheKeyOfACertificateButNotItsName() throws Exception {
        TestAuthority authority = new TestAuthority();
        ops = ops.withTrust(new Token.Trust(List.of(), Certificates.read(write("ca", authority.pem())), "default"));
        write("access", Files.readString(file("access")), "web get *");
        Rumor node = startWithCertificate("n1", authority, "ca");
        Path pem = authority.issue(file("web.pem"), "default/client/web");
        Credentials credentials = Credentials.certificate(pem, pem, file("ca"));
        connect(node, credentials).status();
        AccessClient admin = admin(node);
        assertThatThrownBy(() -> admin.revoke("web")).hasMessageContaining("--cert");
        assertThatThrownBy(() -> admin.revokeCertificate("other", pem)).hasMessageContaining("not to the client");

        admin.revokeCertificate("web", pem);

        awaitDrops(node, DropReason.CREDENTIALS_REVOKED, 1);
        assertThatThrownBy(() -> connect(node, credentials)).hasMessageContaining("was revoked");
        authority.issue(pem, "default/client/web");
        assertThat(connect(node, credentials).status().name()).isEqualTo("n1");
    }
}
